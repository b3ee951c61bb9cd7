package markdown

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/yuin/goldmark/parser"

	"ticketing/domain"
)

// contextWords is how many words on each side of a word with asterisks are repeated with it, so that listed phrases
// match.
const contextWords = 2

// ForRules returns the text that rules evaluate: [Plain], followed by the passages in which asterisks split a word,
// without the asterisks. Pages show "k*y*s" as it was typed, but a client that renders CommonMark shows "kys".
//
// Code blocks, and code spans that have a link and split no word, are between backticks, so that rules can tell them
// from prose.
//
// Both additions are left out where they would make the text longer than [domain.MaxBody], which the rules' limits are
// sized for.
func ForRules(f domain.TextFormat, source string) string { return ForRulesWithout(f, source, 0, 0) }

// ForRulesWithout is [ForRules] without some of the text's [Quotes], and without the attributions of others.
func ForRulesWithout(f domain.TextFormat, source string, quotes, attributions domain.QuoteSet) string {
	text, _ := ForRulesAndBody(f, source, Omissions{quotes, attributions})
	return text
}

// ForRulesAndBody is [ForRulesWithout], and also returns the start of the text that readers see: without the link
// targets and the repeated passages.
func ForRulesAndBody(f domain.TextFormat, source string, omit Omissions) (text, body string) {
	if f != domain.Markdown {
		return source, source
	}
	body, text = renderWithNotes(rulesParser(), source, omit)
	return withJoinedWords(text), body
}

func renderForRules(p parser.Parser, source string, omit Omissions) string {
	_, text := renderWithNotes(p, source, omit)
	return withJoinedWords(text)
}

// renderWithNotes returns the plain text without and with the link targets and titles that follow it.
func renderWithNotes(p parser.Parser, source string, omit Omissions) (body, text string) {
	doc, in := parse(p, source)
	for i, quote := range blockQuotes(doc) {
		if omit.Quotes.Has(i) {
			doc.RemoveChild(doc, quote)
		} else if omit.Attributions.Has(i) {
			cutAttribution(quote, in)
		}
	}

	w := &writer{markCode: true}
	text = w.renderNode(doc, in)
	if utf8.RuneCountInString(text) > domain.MaxBody {
		w = new(writer)
		text = w.renderNode(doc, in)
	}
	return text[:w.bodySize], text
}

// withJoinedWords appends the passages in which asterisks split a word, without the asterisks.
func withJoinedWords(text string) string {
	if strings.Count(text, "*") < 2 {
		return text
	}
	words := strings.Fields(text)
	room := domain.MaxBody - utf8.RuneCountInString(text)
	var out strings.Builder
	out.WriteString(text)
	separator := "\n"
	for i, word := range words {
		near := words[max(0, i-contextWords):min(len(words), i+contextWords+1)]
		if isURL(word) || !slices.ContainsFunc(near, isSplit) { // a repeated URL would count as another link
			separator = "\n"
			continue
		}
		word = separator + strings.ReplaceAll(word, "*", "")
		room -= utf8.RuneCountInString(word)
		if room < 0 {
			break
		}
		out.WriteString(word)
		separator = " "
	}
	return out.String()
}

func hasLink(text string) bool { return isURL(text) || strings.Contains(text, www) }

func isURL(word string) bool { return strings.Contains(word, "://") }

// isSplit reports whether a word has an asterisk between other characters.
func isSplit(word string) bool { return strings.Contains(strings.Trim(word, "*"), "*") && !isURL(word) }
