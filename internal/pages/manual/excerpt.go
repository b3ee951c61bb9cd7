package manual

import (
	"math/bits"
	"slices"
	"strings"
)

// The length of an excerpt and of the context before its first match, in bytes. Both grow to whole words.
const (
	excerptLength = 240
	excerptLead   = 40
)

// Span is a part of an excerpt.
type Span struct {
	Text  string
	Match bool
}

// hit is a word of a section's text that matches the term with the given index.
type hit struct{ start, end, term int }

// excerpt returns the passage of a section that contains the most terms.
func (s *section) excerpt(terms []string) (spans []Span) {
	hits := s.hits(terms)
	start := strings.LastIndexByte(s.text[:max(0, densest(hits)-excerptLead)], ' ') + 1
	end := min(start+excerptLength, len(s.text))
	end += max(0, strings.IndexByte(s.text[end:], ' ')) // the text ends with a space
	if start > 0 {
		spans = append(spans, Span{Text: "… "})
	}
	for _, h := range hits {
		if h.start >= start && h.end <= end {
			spans = append(spans, Span{Text: s.text[start:h.start]}, Span{Text: s.text[h.start:h.end], Match: true})
			start = h.end
		}
	}
	spans = append(spans, Span{Text: s.text[start:end]})
	if strings.TrimSpace(s.text[end:]) != "" {
		spans = append(spans, Span{Text: " …"})
	}
	return spans
}

// hits returns the matching words in the order of the text.
func (s *section) hits(terms []string) (hits []hit) {
	for i, term := range terms {
		for _, start := range occurrences(s.folded.text, term) {
			end := start + len(term)
			for end < len(s.text) && inWord(s.folded.text[end]) {
				end++
			}
			hits = append(hits, hit{start, end, i})
		}
	}
	slices.SortFunc(hits, func(a, b hit) int { return a.start - b.start })
	return hits
}

// densest returns the offset of the first hit that is followed by the most distinct terms within one excerpt.
func densest(hits []hit) (offset int) {
	most := 0
	for i, first := range hits {
		var seen uint
		for _, h := range hits[i:] {
			if h.end > first.start+excerptLength-excerptLead {
				break
			}
			seen |= 1 << h.term
		}
		if n := bits.OnesCount(seen); n > most {
			most = n
			offset = first.start
		}
	}
	return offset
}
