package hypertext

import (
	"strings"

	"golang.org/x/net/html"
)

// WithoutLeadingElement removes the element with a lowercase name that a fragment starts with. It returns the fragment
// unchanged if parsers could disagree about where the element ends, as with an end tag inside an attribute.
func WithoutLeadingElement(source, name string) string {
	if !strings.HasPrefix(source, "<"+name+">") {
		return source
	}
	z := html.NewTokenizer(strings.NewReader(source))
	read := 0
	for z.Next() != html.ErrorToken {
		raw := strings.ToLower(string(z.Raw()))
		read += len(z.Raw())
		if raw == "</"+name+">" && z.Token().Type == html.EndTagToken {
			return source[read:]
		} else if strings.Contains(raw, "</"+name) {
			break
		}
	}
	return source
}
