package links

import (
	"strings"
	"unicode/utf8"
)

// Excerpt returns the part of a text in which [Find] finds the same hosts, and is much faster than it. That part is the
// URLs with a scheme, or the whole text if a name without one may be a link.
func Excerpt(text string) string {
	var urls []string
	for rest := text; ; {
		before, _, found := strings.Cut(rest, "://")
		if mayHaveBareName(before) {
			return text
		}
		if !found {
			return strings.Join(urls, " ")
		}

		url := rest[len(before):]
		if end := strings.IndexAny(url, " \n"); end >= 0 {
			url = url[:end]
		}
		_, path, _ := strings.Cut(url[len("://"):], "/")
		if mayHaveBareName(path) {
			return text
		}
		urls = append(urls, "http"+url)
		rest = rest[len(before)+len(url):]
	}
}

// mayHaveBareName reports whether a text has a full-width dot, or a dot after "www" or before a known ending. Folding
// can turn other characters into any of these, so an ending outside ASCII counts too.
func mayHaveBareName(text string) bool {
	if strings.Contains(text, "．") {
		return true
	}

	for {
		before, after, found := strings.Cut(text, ".")
		if !found {
			return false
		}

		var ending [8]byte
		n := 0
		for n < min(len(after), len(ending)) && 'a' <= after[n]|32 && after[n]|32 <= 'z' {
			ending[n] = after[n] | 32
			n++
		}
		unusual := n < len(after) && after[n] >= utf8.RuneSelf
		afterWWW := strings.EqualFold(before[max(len(before)-3, 0):], "www")
		if unusual || afterWWW || linkEndings[string(ending[:n])] || ambiguousEndings[string(ending[:n])] {
			return true
		}
		text = after
	}
}
