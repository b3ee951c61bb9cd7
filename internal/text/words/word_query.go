package words

import (
	"slices"
	"strings"
	"unicode"

	"ticketing/internal/text/unicode15"
)

// A WordQuery is a [Query] that selects content for moderation. It splits and compares text in the same way, but a word
// matches the start of a longer word only if it ends with "*". Each term also matches as an entry of a word list does,
// which covers symbols, a leading "*" and Korean particles.
type WordQuery struct{ terms []queryTerm }

type queryTerm struct {
	phrase phrase // has no units if only the entry can match
	entry  *Marker
}

// SplitQuery returns the words and phrases of a query, without quotation marks and surrounding punctuation. Parts that
// are only punctuation are left out, unless there is nothing else.
func SplitQuery(text string) []string {
	var terms, punctuation []string
	for part := range queryParts(text) {
		term := strings.TrimFunc(part, func(r rune) bool {
			return unicode.IsSpace(r) || (isIgnorable(r) && !isTag(r)) ||
				(unicode15.IsPunct(r) && !strings.ContainsRune("*#@%", r))
		})
		if strings.Trim(term, "*") != "" {
			terms = append(terms, term)
		} else if part = strings.TrimSpace(part); part != "" {
			punctuation = append(punctuation, part)
		}
	}
	if terms == nil {
		return punctuation
	}
	return terms
}

// NewWordQuery parses a query. One without terms matches every text.
func NewWordQuery(text string) *WordQuery {
	q := &WordQuery{}
	var u Units
	terms := SplitQuery(text)
	for i, term := range terms {
		if slices.Contains(terms[:i], term) {
			continue
		}
		q.terms = append(q.terms, queryTerm{phrase{units: unitsOf(&u, term), open: strings.HasSuffix(term, "*")},
			NewMarker([]Entry{{Spelled: term}})})
	}
	return q
}

// In reports whether a text has all terms.
func (q *WordQuery) In(text string) bool {
	var units []unit
	return !slices.ContainsFunc(q.terms, func(t queryTerm) bool {
		if len(Places(text, t.entry)) > 0 { // much faster than tokenizing
			return false
		}
		if units == nil {
			units = unitsOf(&Units{}, text)
		}
		return len(t.phrase.units) == 0 || !t.phrase.in(units)
	})
}

// Places returns the ranges of a text that match a term, in order and without overlaps.
func (q *WordQuery) Places(text string) (found []Place) {
	var tokens Query
	for _, t := range q.terms {
		found = append(found, Places(text, t.entry)...)
		tokens.phrases = append(tokens.phrases, t.phrase)
	}
	return Joined(append(found, tokens.Places(text)...))
}

// Prefilter returns what a text must contain to match. Apply it to folded text [WithoutAccents].
func (q *WordQuery) Prefilter() (p Prefilter) {
	for _, t := range q.terms {
		var needle Needle
		for _, u := range t.phrase.units {
			// The unit "party" also stands for "parties".
			needle = append(needle, strings.FieldsFunc(strings.TrimSuffix(u.text, "y"), isNoLetter)...)
		}
		p = append(p, []Needle{needle})
	}
	return p
}

// PrefixQuery returns the query in which each word outside quotes also matches longer words, as it does in a [Query].
// It returns "" if that changes nothing.
func PrefixQuery(text string) string {
	var parts []string
	var u Units
	changed := false
	for part, quoted := range queryParts(text) {
		switch units := unitsOf(&u, part); {
		case quoted:
			part = `"` + part + `"`
		case len(units) > 0 && !strings.Contains(part, "*") && units[len(units)-1].canBePrefix():
			part = strings.Join(SplitQuery(part), "") + "*"
			changed = true
		}
		parts = append(parts, part)
	}
	if !changed {
		return ""
	}
	return strings.Join(parts, " ")
}

// Unspaced reports whether a text starts with a character of a script that has no spaces between words. A search finds
// such a text inside longer runs of that script.
func Unspaced(text string) bool {
	w := writingOf(firstRune(text, 0))
	return w == unspaced || w == katakana
}

// Split returns the words of a text as a word list sees them: invisible characters do not end a word, and are removed.
// A run of a script without spaces counts as one word.
func Split(text string) (all []string) {
	var f Folder
	origin := f.Origins(nil, text)
	folded := string(f.scratch.Text) + " "
	start := -1
	for i, r := range folded {
		if IsLetter(r) && start < 0 {
			start = i
		} else if !IsLetter(r) && start >= 0 {
			if word := strings.Map(visible, text[origin[start]:origin[i]]); word != "" {
				all = append(all, word)
			}
			start = -1
		}
	}
	return all
}

func visible(r rune) rune {
	if isIgnorable(r) {
		return -1
	}
	return r
}
