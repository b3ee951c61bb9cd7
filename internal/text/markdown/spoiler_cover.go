package markdown

import (
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"

	"ticketing/domain"
)

// spoilerMask replaces a spoiler where the reader cannot uncover it.
const spoilerMask = "▒▒▒▒"

// Covered is [Readable] without the text of spoilers, and the attributions of quoted items. It is for notifications.
func Covered(f domain.TextFormat, text string) string { return ForEmail(f, text, "") }

// ForEmail is [Covered] with the site's URL before the targets of local links.
func ForEmail(f domain.TextFormat, text, home string) string {
	if f != domain.Markdown {
		return text
	}

	doc, in := parse(theParser(), text)
	cutItemAttributions(doc, in)
	return (&writer{readable: true, cover: true, home: home}).renderNode(doc, in)
}

// CoveredHTML is [HTML] without the text of spoilers. It is for feeds, which have no stylesheet to cover them.
func CoveredHTML(source string) string { return renderCoveredHTML(theParser(), source) }

func renderCoveredHTML(p parser.Parser, source string) string {
	doc, in := parse(p, source)
	maskSpoilers(doc)
	return renderTree(doc, in, source)
}

func maskSpoilers(parent ast.Node) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		if n.Kind() != kindSpoiler {
			maskSpoilers(n)
			continue
		}

		mask := verbatim([]byte(spoilerMask))
		parent.ReplaceChild(parent, n, mask)
		n = mask
	}
}
