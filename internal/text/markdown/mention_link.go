package markdown

import (
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"
)

// A ProfileLinker returns the URL that a handle leads to, or "" if the mention stays text.
type ProfileLinker func(handle string) string

// HTMLWithMentions is [HTML], with each @handle as a link.
func HTMLWithMentions(source string, link ProfileLinker) string {
	if !hasAtSign(source) {
		return HTML(source)
	}
	doc, in := parse(theParser(), source)
	markMentions(doc, in)
	return mentionMarker.ReplaceAllStringFunc(renderTree(doc, in, source), func(marker string) string {
		typed := strings.TrimSuffix(strings.TrimPrefix(marker, "<var>"), "</var>")
		if href := link(handleOf(typed)); href != "" {
			return `<a class="mention" href="` + html.EscapeString(href) + `">` + typed + `</a>`
		}
		return typed
	})
}

// A mention passes the sanitizer as a var element and becomes a link afterwards, so that the sanitizer can keep
// refusing classes on links. Users cannot write this element, because their "<" is always escaped.
var mentionMarker = regexp.MustCompile(`<var>[^<]+</var>`)

func renderMention(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if entering {
		write(w, "<var>", n.(*mention).Typed, "</var>")
	}
	return ast.WalkSkipChildren, nil
}

// PartsWithMentions is [Parts], with each @handle as a part of its own.
func PartsWithMentions(text string, link ProfileLinker) (out []Part) {
	for _, p := range Parts(text) {
		done := 0
		for start, end := nextMention(p.Text, 0); end > 0 && p.Href == ""; start, end = nextMention(p.Text, end) {
			typed := p.Text[start:end]
			out = append(out, Part{Text: p.Text[done:start]}, Part{typed, link(handleOf(typed))})
			done = end
		}
		out = append(out, Part{p.Text[done:], p.Href})
	}
	return out
}

// IsMention reports whether a part is an @handle.
func (p Part) IsMention() bool { return p.Href != "" && strings.IndexAny(p.Text, atSigns) == 0 }
