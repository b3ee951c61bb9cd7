package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"

	"ticketing/domain"
)

// maxOmissionChecks limits how often [Omitted] renders a text whose quotes resemble each other.
const maxOmissionChecks = 8

// Omissions are the parts of a text that the rules have skipped, as in [ForRulesWithout].
type Omissions struct{ Quotes, Attributions domain.QuoteSet }

// Omitted returns what the rules have skipped of a Markdown text, given the text that they got. The proof is that
// [ForRulesWithout] reproduces that text exactly, so evidence that differs for any other reason yields nothing. A quote
// does not count if the rules have read its words elsewhere.
func Omitted(source, evaluated string) Omissions {
	if evaluated == "" || (MayHaveHiddenText(source) && evaluated == LegacyText(source)) {
		return Omissions{}
	}

	found, ok := omittedUnder(rulesParser(), source, evaluated)
	if ok || !mayDependOnGrammar(source) {
		return found
	}

	found, _ = omittedUnder(firstRulesParser(), source, evaluated)
	return renumberQuotes(source, found)
}

// omittedUnder is [Omitted] for one grammar. It reports whether that grammar reproduces the evidence.
func omittedUnder(p parser.Parser, source, evaluated string) (Omissions, bool) {
	s := omissionSearch{parser: p, source: source, evaluated: evaluated, quotes: ruleQuotes(p, source)}
	read := compact(evaluated)
	found, ok := s.match(0, read, Omissions{})
	for i, q := range s.quotes {
		if containsAll(read, q.lines) {
			found.Quotes &^= 1 << i
		}
	}
	return found, ok
}

// A ruleQuote is what rules would get of a top-level quote, in compact form.
type ruleQuote struct {
	before         string   // the text since the previous quote
	whole, passage string   // with and without the attribution
	lines          []string // of the passage, and its link targets and titles
}

func ruleQuotes(p parser.Parser, source string) (quotes []ruleQuote) {
	doc, in := parse(p, source)
	var before strings.Builder
	for n := doc.FirstChild(); n != nil && len(quotes) < domain.MaxQuotes; n = n.NextSibling() {
		if !isBlockQuote(n) {
			before.WriteString(compactBlock(n, in))
			continue
		}

		q := ruleQuote{before: before.String(), whole: compactBlock(n, in)}
		cutAttribution(n, in)
		q.passage = compactBlock(n, in)
		q.lines = compactLines(new(writer).renderNode(n, in))
		quotes = append(quotes, q)
		before.Reset()
	}
	return quotes
}

// compactBlock renders a block without its link targets and titles, which rules get at the end of the text.
func compactBlock(n ast.Node, in []byte) string {
	w := writer{source: in}
	_ = ast.Walk(n, w.visit) // it returns no error
	return compact(w.out.String())
}

func compact(text string) string { return strings.Join(compactLines(text), "") }

// An omissionSearch aligns a text with its evidence by backtracking.
type omissionSearch struct {
	parser            parser.Parser
	source, evaluated string
	quotes            []ruleQuote
	checks            int
}

// match completes o with the quotes from index i on. rest is the compact evidence that follows the earlier quotes.
func (s *omissionSearch) match(i int, rest string, o Omissions) (Omissions, bool) {
	if s.checks == maxOmissionChecks {
		return Omissions{}, false
	}
	if i == len(s.quotes) {
		s.checks++
		return o, renderForRules(s.parser, s.source, o) == s.evaluated
	}

	q := s.quotes[i]
	choices := [...]struct {
		text      string
		omissions Omissions
	}{
		{q.whole, o},
		{q.passage, Omissions{o.Quotes, o.Attributions | 1<<i}},
		{"", Omissions{o.Quotes | 1<<i, o.Attributions}},
	}

	rest, aligned := strings.CutPrefix(rest, q.before)
	for k, choice := range choices {
		repeated := k > 0 && choice.text == choices[k-1].text
		if !aligned || repeated || !strings.HasPrefix(rest, choice.text) {
			continue
		}
		if found, ok := s.match(i+1, rest[len(choice.text):], choice.omissions); ok {
			return found, true
		}
	}
	return Omissions{}, false
}
