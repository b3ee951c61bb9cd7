package words

import (
	"iter"
	"slices"
	"strings"
	"unicode"
)

// A Query is a parsed search query. Its words may match as prefixes, and its quoted phrases must match consecutive
// words.
type Query struct {
	version Version
	phrases []phrase
	scratch *unitScratch // nil unless [Query.WithScratch] made the query
}

// unitScratch is the memory for splitting one text at a time.
type unitScratch struct {
	Units
	units []unit
}

// split returns the units of a text, which are valid until the next call.
func (s *unitScratch) split(text string) []unit {
	s.units = appendUnits(s.units[:0], &s.Units, text)
	return s.units
}

// WithScratch returns a copy of the query that reuses its memory from text to text. It is not safe for concurrent use.
func (q *Query) WithScratch() *Query {
	return &Query{version: q.version, phrases: q.phrases, scratch: q.splitter()}
}

func (q *Query) splitter() *unitScratch {
	if q.scratch != nil {
		return q.scratch
	}
	return &unitScratch{Units: Units{folder: NewFolder(q.version)}}
}

type phrase struct {
	units  []unit
	open   bool // the last word may be a prefix
	quoted bool
	forms  *Forms  // of the last word, or nil
	joins  bool    // a word also matches if the text has apostrophes in it
	bare   *phrase // the phrase without its apostrophes, or nil
}

type unit struct {
	text         string
	single, next bool
	place        Place  // in the folded text
	joined       string // see [Units.joined]
	joinedEnd    int
}

func (u unit) isPictograph() bool { return isPictograph(firstRune(u.text, 0)) }

// A Term is an index term that every match of a query has.
type Term struct {
	Text   string
	Begins bool   // Text is a prefix of the term
	Forms  *Forms // if not nil, the term must also match these, and may have [Forms.OtherPrefixes]
}

// canBePrefix reports whether the unit is long enough to match the start of longer words.
func (u unit) canBePrefix() bool { return !u.single && Beginning(u.text) != "" }

const (
	quotationMarks = "\"“”„‟«»‹›＂「」『』〝〞〟"
	termSeparators = ",;/|、，"
)

// NewQuery parses a query. One without words finds nothing, and repeated words and phrases count once. The version must
// be that of the index.
func NewQuery(v Version, text string) *Query {
	q := &Query{version: v}
	u := Units{folder: NewFolder(v)}
	for part, quoted := range queryParts(text) {
		open := !quoted || strings.HasSuffix(part, "*")
		p := phrase{units: unitsOf(&u, part), open: open, quoted: quoted, joins: true}
		if len(p.units) > 0 && !slices.ContainsFunc(q.phrases, p.equal) {
			p.bare = p.withoutApostrophes()
			q.phrases = append(q.phrases, p)
		}
	}
	return q
}

func (p *phrase) equal(other phrase) bool {
	same := func(a, b unit) bool { return a.text == b.text && a.next == b.next }
	return p.open == other.open && p.quoted == other.quoted && slices.EqualFunc(p.units, other.units, same)
}

// queryParts yields the words and the phrases of a query, and whether each was in quotation marks.
func queryParts(text string) iter.Seq2[string, bool] {
	separates := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(termSeparators, r) }
	return func(yield func(string, bool) bool) {
		quoted := false
		from := 0
		for i, r := range text + `"` {
			if !strings.ContainsRune(quotationMarks, r) {
				continue
			}
			for part := range strings.FieldsFuncSeq(text[from:i], func(r rune) bool { return !quoted && separates(r) }) {
				if !yield(part, quoted) {
					return
				}
			}
			quoted = !quoted
			from = i + len(string(r))
		}
	}
}

func unitsOf(u *Units, text string) []unit { return appendUnits(nil, u, text) }

func appendUnits(units []unit, u *Units, text string) []unit {
	u.Reset(text)
	folded := string(u.folded.Text)
	for w := u.Unit(); w != nil; w = u.Unit() {
		next := unit{single: u.Single, next: u.Next, place: Place{u.start, u.offset()}}
		next.text = folded[u.start:min(u.start+len(w), len(folded))] // most units need no string of their own
		if next.text != string(w) {
			next.text = string(w)
		}
		if joined, end := u.joined(nil); end > 0 {
			next.joined = string(joined)
			next.joinedEnd = end
		}
		units = append(units, next)
	}
	return units
}

// Empty reports whether the query has no words.
func (q *Query) Empty() bool { return len(q.phrases) == 0 }

// Terms returns the distinct index terms of the query as it was typed. See [Query.Spellings].
func (q *Query) Terms() (terms []Term) {
	for _, p := range q.phrases {
		for i, u := range p.units {
			t := Term{Text: u.text}
			last := i == len(p.units)-1
			switch {
			case u.single && !last && p.units[i+1].single && p.units[i+1].next:
				t.Text += p.units[i+1].text
			case u.single && u.next:
				continue // the second character of a bigram
			case last && p.forms != nil:
				t = Term{Text: p.forms.prefixes[0], Begins: true, Forms: p.forms}
			case u.single, last && p.open:
				t.Begins = Beginning(u.text) != ""
			}
			if !slices.Contains(terms, t) {
				terms = append(terms, t)
			}
		}
	}
	return terms
}

// In reports whether every word and phrase of the query occurs in at least one of the texts.
func (q *Query) In(texts ...string) bool {
	if q.Empty() {
		return false
	}

	s := q.splitter()
	found := make([]bool, len(q.phrases))
	for _, text := range texts {
		units := s.split(text)
		for i := range q.phrases {
			found[i] = found[i] || q.phrases[i].in(units)
		}
	}
	return !slices.Contains(found, false)
}

// Places returns the ranges of a text that match the query's words and phrases, in order and without overlaps.
func (q *Query) Places(text string) (found []Place) {
	u := Units{folder: NewFolder(q.version)}
	units := unitsOf(&u, text)
	origin := u.folder.Origins(nil, text)
	for _, p := range q.phrases {
		for i := range units {
			if n, _ := p.match(units[i:]); n > 0 {
				found = append(found, Place{int(origin[units[i].place.From]), int(origin[units[i+n-1].place.To])})
			}
		}
	}
	return Joined(found)
}

// in reports whether the phrase is somewhere in a text.
func (p *phrase) in(text []unit) bool {
	for i := range text {
		if n, _ := p.match(text[i:]); n > 0 {
			return true
		}
	}
	return false
}

// match returns how many units the phrase covers at the start of a text, or 0 if the text does not start with it, and
// the weight of that match.
func (p *phrase) match(text []unit) (size int, weight float64) {
	size, weight = p.matchAsTyped(text)
	if size == 0 && p.bare != nil {
		size, _ = p.bare.matchAsTyped(text)
		weight = formWeight
	}
	return size, weight
}

// matchAsTyped is match without p.bare. Emoji between two words do not interrupt a phrase.
func (p *phrase) matchAsTyped(text []unit) (size int, weight float64) {
	weight = 1
	for i := range p.units {
		u := &p.units[i]
		for i > 0 && !u.isPictograph() && size < len(text) && text[size].isPictograph() {
			size++
		}
		if size == len(text) {
			return 0, 0
		}

		word := &text[size]
		last := i == len(p.units)-1
		same := word.text == u.text && (i == 0 || !u.next || word.next)
		switch {
		case same && (last || word.joined != u.text || !p.joins):
		case same: // the phrase may leave out the s of a possessive
			if p.units[i+1].text != "s" {
				size += joinedUnits(text[size:]) - 1
			}
		case p.joins && word.joinedEnd > 0 && word.joined == u.text:
			size += joinedUnits(text[size:]) - 1
			weight = formWeight
		case last && p.forms.has(word.text):
			weight = formWeight
		case last && p.open && strings.HasPrefix(word.text, u.text) && u.canBePrefix():
			weight = prefixWeight
		default:
			return 0, 0
		}
		size++
	}
	return size, weight
}
