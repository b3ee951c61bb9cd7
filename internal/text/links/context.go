package links

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// From words.V4 on, the text around a link decides whether it counts. Replay depends on everything in this file.

// How far the search for code and for markup looks from a link, in bytes.
const (
	codeContext   = 40
	markupContext = 200
)

var (
	// Names with these endings are links even in code.
	siteEndings = setOf("com biz ru tk xyz bet casino vip рф")
	// These endings are also common members and packages, and these are objects and packages that have them.
	memberEndings = setOf("net io info")
	codeRoots     = setOf("system java javax android asp ado vb console log logger logging self this")

	// A variable, a member of a result, or a module in an import statement.
	codeBefore      = regexp.MustCompile(`(\$|->|[)\]]\.)$`)
	importBefore    = regexp.MustCompile(`(^|\n)[ \t]*(using|import|from|package|namespace)( static)? $`)
	importAfter     = regexp.MustCompile(`^(\.\*)?(;| as | import |[ \t\r]*(\n|$))`)
	codeAfter       = regexp.MustCompile(`^(\(|\[[^\]]*\]($|[^(])| ?[-+!]?=)`) // a call, an index or an assignment
	statementEnding = regexp.MustCompile(`^\)*;[ \t\r]*(\n|$)`)

	// The markup between a label and its target in Markdown, and between a target and its label in HTML.
	markdownGap = regexp.MustCompile(`^[^\[\]\n]*\]\(<?(\w+://)?$`)
	htmlGap     = regexp.MustCompile(`^"[^<>]*>[^<]*$`)
)

// Refine filters the links of one text in place. It removes identifiers in source code, and the visible text of a
// Markdown or HTML link if that repeats the target. The links must be in the order of the text.
func Refine(links []Link, text []byte) []Link {
	kept := links[:0]
	spans := codeSpans{text: text}
	for _, l := range links {
		switch last := len(kept) - 1; {
		case isCode(l, text, &spans):
		case last >= 0 && isLabel(kept[last], l) && separatedBy(kept[last], l, text, markdownGap):
			kept[last] = l
		case last >= 0 && isLabel(l, kept[last]) && separatedBy(kept[last], l, text, htmlGap):
		default:
			kept = append(kept, l)
		}
	}
	return kept
}

// isCode reports whether l looks like an identifier in source code, such as logger.info. A link with a scheme, a path,
// a leading "www." or one of siteEndings never does. Calls that share spans must follow the order of the text.
func isCode(l Link, text []byte, spans *codeSpans) bool {
	root, _, _ := strings.Cut(l.Address, ".")
	ending := l.Address[strings.LastIndexByte(l.Address, '.')+1:]
	if l.hasScheme || l.hostLen < len(l.Address) || root == "www" || siteEndings[ending] {
		return false
	}
	end := min(l.start+l.hostLen, len(text))
	before := text[max(l.start-codeContext, 0):l.start]
	after := text[end:min(end+codeContext, len(text))]
	return spans.contains(l.start) || strings.Contains(strings.TrimLeft(l.Address, "_"), "_") ||
		(memberEndings[ending] && (codeRoots[root] || statementEnding.Match(after))) ||
		codeBefore.Match(before) || codeAfter.Match(after) || (importAfter.Match(after) && importBefore.Match(before))
}

// isLabel reports whether label has the host of target and a prefix of its path. It ignores "www.", Markdown emphasis,
// and the label's trailing dots and slashes.
func isLabel(label, target Link) bool {
	host := func(l Link) string { return strings.TrimPrefix(strings.TrimLeft(l.Host(), "_"), "www.") }
	path := strings.TrimRight(label.Path(), "/*_~`.")
	return host(label) == host(target) && strings.HasPrefix(target.Path(), path)
}

// separatedBy reports whether second follows first closely, and the text between them matches markup.
func separatedBy(first, second Link, text []byte, markup *regexp.Regexp) bool {
	return first.end <= second.start && second.start-first.end <= markupContext &&
		markup.Match(text[first.end:second.start])
}

// codeSpans finds Markdown's code spans and fenced blocks: text between two runs of as many backticks.
type codeSpans struct {
	text       []byte
	start, end int   // of the last span found
	unclosed   []int // lengths of runs that have no partner in the rest of the text
}

// contains reports whether an offset is inside a span. Offsets must be less than the length of the text, and must not
// decrease from call to call.
func (s *codeSpans) contains(offset int) bool {
	for s.end <= offset {
		start, n := s.nextRun(s.end)
		s.start = start
		s.end = start + n
		if n == 0 || n > 4 || slices.Contains(s.unclosed, n) { // which bounds the searches that find nothing
			continue
		}
		end, m := s.nextRun(s.end)
		for m != n && m != 0 {
			end, m = s.nextRun(end + m)
		}
		if m == 0 {
			s.unclosed = append(s.unclosed, n)
		} else {
			s.end = end + m
		}
	}
	return s.start <= offset
}

// nextRun returns the offset and the length of the next run of backticks, or the end of the text and 0.
func (s *codeSpans) nextRun(from int) (start, n int) {
	i := bytes.IndexByte(s.text[from:], '`')
	if i < 0 {
		return len(s.text), 0
	}
	return from + i, prefixLen(s.text[from+i:], func(r rune) bool { return r == '`' })
}
