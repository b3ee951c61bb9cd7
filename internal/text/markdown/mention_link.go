package markdown

import (
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"
)

// HTMLWithMentions is [HTML], with each @handle as a link to profiles + handle.
func HTMLWithMentions(source, profiles string) string {
	if !strings.Contains(source, "@") {
		return HTML(source)
	}
	doc, in := parse(theParser(), source)
	markMentions(doc, in)
	href := html.EscapeString(profiles)
	return mentionMarker.ReplaceAllStringFunc(renderTree(doc, in, source), func(marker string) string {
		handle := strings.TrimSuffix(strings.TrimPrefix(marker, "<var>@"), "</var>")
		return `<a class="mention" href="` + href + handle + `">@` + handle + `</a>`
	})
}

// A mention passes the sanitizer as a var element and becomes a link afterwards, so that the sanitizer can keep
// refusing relative URLs. Users cannot write this element, because their "<" is always escaped.
var mentionMarker = regexp.MustCompile(`<var>@[\w-]+</var>`)

func renderMention(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if entering {
		write(w, "<var>@", n.(*mention).Handle, "</var>")
	}
	return ast.WalkSkipChildren, nil
}

// PartsWithMentions is [Parts], with each @handle as a part that leads to profiles + handle.
func PartsWithMentions(text, profiles string) (out []Part) {
	for _, p := range Parts(text) {
		done := 0
		for start, end := nextMention(p.Text, 0); end > 0 && p.Href == ""; start, end = nextMention(p.Text, end) {
			out = append(out, Part{Text: p.Text[done:start]}, Part{p.Text[start:end], profiles + p.Text[start+1:end]})
			done = end
		}
		out = append(out, Part{p.Text[done:], p.Href})
	}
	return out
}

// IsMention reports whether a part is an @handle.
func (p Part) IsMention() bool { return p.Href != "" && strings.HasPrefix(p.Text, "@") }
