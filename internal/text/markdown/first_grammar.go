package markdown

import (
	"strings"
	"sync"

	"github.com/yuin/goldmark/parser"
)

// The releases of cluster formats 6 to 8 showed these as typed: thematic breaks, underlined headings, lists that repeat
// the number 1, and links without a scheme. They showed consecutive dates as a list. Their evidence and their quotes
// are still stored, so the results of these parsers must never change.
var (
	firstPageParser  = sync.OnceValue(func() parser.Parser { return newParser(firstGrammar, spoilers{loose: true}) })
	firstRulesParser = sync.OnceValue(func() parser.Parser { return newParser(firstGrammar, spoilers{}) })
)

// mayDependOnGrammar reports false only if the first and the current grammar read a text alike. It does not parse it.
func mayDependOnGrammar(source string) bool {
	if strings.Count(source, "](") > strings.Count(source, "](http") ||
		strings.Count(source, "1.")+strings.Count(source, "1)") > 1 {
		return true
	}

	for line := range strings.Lines(source) {
		ending := line[len(strings.TrimRight(line, "-*_ \t\v\f\r\n")):]
		if len(compact(ending)) >= len("---") || mayStartWithDate(line) {
			return true
		}
	}
	return false
}

// mayStartWithDate reports whether a month follows a line's first period, as in a numbered line that [isDates] accepts.
func mayStartWithDate(line string) bool {
	day, rest, found := strings.Cut(line, ".")
	return found && strings.TrimRight(day, "0123456789") != day && startsWithMonth([]byte(rest))
}

// A span is a range of bytes in a source.
type span struct{ start, end int }

func quoteSpans(p parser.Parser, source string) (spans []span) {
	doc, in := parse(p, source)
	for _, quote := range blockQuotes(doc) {
		b := locate(quote, in)
		spans = append(spans, span{b.start, b.end})
	}
	return spans
}

// renumberQuotes converts omissions from the first grammar, in which a thematic break did not end a quote.
func renumberQuotes(source string, first Omissions) (current Omissions) {
	before := quoteSpans(firstRulesParser(), source)
	for i, now := range quoteSpans(rulesParser(), source) {
		for k, then := range before {
			if first.Quotes.Has(k) && then.start <= now.start && now.end <= then.end {
				current.Quotes |= 1 << i
			}
			if first.Attributions.Has(k) && now.end == then.end {
				current.Attributions |= 1 << i
			}
		}
	}
	return current
}
