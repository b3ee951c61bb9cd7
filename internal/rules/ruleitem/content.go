// Package ruleitem builds the items that rules evaluate. Real content and test items go through the same functions, so
// that a rule reads the same text in a test as in production.
package ruleitem

import (
	"cmp"
	"strings"
	"unicode"

	"ticketing/domain"
	"ticketing/internal/text/hypertext"
	"ticketing/internal/text/markdown"
)

// MaxHTML is the most bytes of HTML, including markup, that one text can have.
const MaxHTML = 200_000

// SetFields gives an item the fields of a revision. Rules get the text as people read it, along with the targets of
// links, so markup neither hides a word nor adds one.
func SetFields(item *domain.Item, format domain.TextFormat, f domain.PublicFields, omit markdown.Omissions) {
	source := f.Text
	text, body := markdown.ForRulesAndBody(format, source, omit)
	f.Text = text
	item.SetPublicFields(f)
	item.SetBody(body, source)
}

// FromHTML returns the text for rules, and its start that a browser shows. It fails if the HTML is too complex.
func FromHTML(source string) (text, body string, err error) {
	text, body, err = hypertext.ForRulesAndBody(source)

	// Markup without any text, such as <hr>, still needs a verdict and something for moderators to see.
	text = cmp.Or(WithoutControls(text), (&domain.Item{Text: source}).Excerpt(domain.MaxTitle))
	return text, WithoutControls(body), err
}

// WithoutControls replaces each control character other than white space by a zero-width space. Readers see neither,
// but rules skip only the latter, so a control character cannot split a listed word. Code point offsets do not change.
func WithoutControls(s string) string {
	if isPlainASCII(s) {
		return s
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !unicode.IsSpace(r) {
			return '\u200b'
		}
		return r
	}, s)
}

// isPlainASCII reports whether s has only printable ASCII characters and newlines.
func isPlainASCII(s string) bool {
	for _, c := range []byte(s) {
		if (c < ' ' || c > '~') && c != '\n' {
			return false
		}
	}
	return true
}
