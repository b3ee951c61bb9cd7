package manual

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
)

// A search scans the manual once per term, so maxTerms bounds its cost.
const (
	maxTerms       = 8
	maxResults     = 30
	resultsPerPage = 3
)

// Parameters of the BM25 ranking. A match in a heading or a title counts in addition to those in the text.
const (
	saturation    = 1.2
	lengthWeight  = 0.5
	typicalLength = 1000 // of a section, in bytes
	headingBoost  = 2
	titleBoost    = 1.5
)

var stopWords = strings.Fields("an and are can do does for how in is it my of on or the to what when where why with")

// Result is a section that matches a query.
type Result struct {
	URL     string
	Page    string // the page's title
	Section string // the heading; empty for the page's introduction
	Excerpt []Span
}

// match is a section's relevance to a query.
type match struct {
	*section
	terms int // how many of the query's terms it contains
	score float64
}

// index makes a page searchable.
func (m *Manual) index(page *Page) {
	for _, s := range page.sections {
		s.folded.page, s.folded.heading, s.folded.text = fold(page.Title), fold(s.Title), fold(s.text)
		m.sections = append(m.sections, s)
	}
}

// Search returns the sections that contain every word of a query, best first. If there are none, it returns those that
// contain the most words. A word matches regardless of its case and ending.
func (m *Manual) Search(query string) (results []Result) {
	terms := termsOf(query)
	matches := m.rank(terms)
	shown := map[*Page]int{}
	for _, found := range matches {
		if found.terms < matches[0].terms || len(results) == maxResults {
			break
		}
		shown[found.page]++
		if shown[found.page] > resultsPerPage {
			continue
		}
		result := Result{URL: found.page.URL, Page: found.page.Title, Excerpt: found.excerpt(terms)}
		if found.section != found.page.sections[0] {
			result.URL += "#" + found.ID
			result.Section = found.Title
		}
		results = append(results, result)
	}
	return results
}

// rank returns the sections that contain any term, ordered by the number of terms and then by score.
func (m *Manual) rank(terms []string) []match {
	matches := make([]match, len(m.sections))
	weights := make([]float64, len(m.sections))
	for _, term := range terms {
		containing := 0
		for i, s := range m.sections {
			if weights[i] = s.weight(term); weights[i] > 0 {
				containing++
			}
		}
		rarity := math.Log(1 + float64(len(m.sections))/float64(1+containing))
		for i, weight := range weights {
			if weight > 0 {
				matches[i] = match{m.sections[i], matches[i].terms + 1, matches[i].score + weight*rarity}
			}
		}
	}
	matches = slices.DeleteFunc(matches, func(found match) bool { return found.terms == 0 })
	slices.SortStableFunc(matches, func(a, b match) int {
		return cmp.Or(cmp.Compare(b.terms, a.terms), cmp.Compare(b.score, a.score))
	})
	return matches
}

// weight returns how much a section is about a term, or 0 if the term does not occur.
func (s *section) weight(term string) float64 {
	n := float64(len(occurrences(s.folded.text, term)))
	length := 1 - lengthWeight + lengthWeight*float64(len(s.text))/typicalLength
	weight := n * (saturation + 1) / (n + saturation*length)
	if occurrences(s.folded.heading, term) != nil {
		weight += headingBoost
	}
	if occurrences(s.folded.page, term) != nil {
		weight += titleBoost
	}
	return weight
}

// termsOf returns the distinct stems of a query's words, without single letters and stop words.
func termsOf(query string) (terms []string) {
	separator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) }
	for word := range strings.FieldsFuncSeq(fold(query), separator) {
		term := stem(word)
		if len(word) < 2 || slices.Contains(stopWords, word) || slices.Contains(terms, term) {
			continue
		}
		if terms = append(terms, term); len(terms) == maxTerms {
			break
		}
	}
	return terms
}

// stem removes a common English ending. Terms match as prefixes, so "deleting" then finds "delete" and "deletion".
func stem(word string) string {
	const shortest = 4
	for _, ending := range []string{"ing", "ies", "ed", "es", "s", "e", "y"} {
		if rest, ok := strings.CutSuffix(word, ending); ok && len(rest) >= shortest {
			return rest
		}
	}
	return word
}

// fold lowercases ASCII letters only, so that offsets into the result are also valid in the original.
func fold(text string) string {
	folded := []byte(text)
	for i, c := range folded {
		if 'A' <= c && c <= 'Z' {
			folded[i] += 'a' - 'A'
		}
	}
	return string(folded)
}

// occurrences returns the offsets of the words in a folded text that start with term.
func occurrences(folded, term string) (offsets []int) {
	for at := 0; ; at += len(term) {
		i := strings.Index(folded[at:], term)
		if i < 0 {
			return offsets
		}
		at += i
		if at == 0 || !inWord(folded[at-1]) {
			offsets = append(offsets, at)
		}
	}
}

func inWord(c byte) bool { return ('a' <= c && c <= 'z') || ('0' <= c && c <= '9') }
