package explain

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/links"
)

// A token is a link, a word, a run of punctuation or symbols, or one character of a script without spaces.
type token struct {
	start, end int // in the document's source
	term       int
}

// A term is what the tokens that differ only in case have in common.
type term struct {
	text   string
	domain string // of a link
	tokens []int
}

// A document is an item's title and text as tokens.
type document struct {
	source   string // the title, a line break and the text
	titleEnd int
	tokens   []token
	terms    []term
	index    map[string]int // of terms, by lowercase text
}

func newDocument(item *domain.Item) *document {
	d := &document{source: item.Title + "\n" + item.Text, titleEnd: len(item.Title), index: map[string]int{}}
	at := 0
	for _, l := range links.Spans(d.source) {
		l = trimLink(d.source, l)
		d.addWords(at, l.Start)
		d.add(l.Start, l.End, strings.TrimPrefix(strings.ToLower(d.source[l.Host:l.HostEnd]), "www."))
		at = l.End
	}
	d.addWords(at, len(d.source))
	return d
}

// trimLink leaves out the punctuation after a link, and text without spaces that touches it.
func trimLink(source string, l links.Span) links.Span {
	name := strings.TrimLeftFunc(source[l.Host:l.HostEnd], unspaced)
	if l.Start == l.Host && strings.IndexByte(name, '.') > 0 {
		l.Host = l.HostEnd - len(name)
		l.Start = l.Host
	}
	path := source[l.HostEnd:l.End]
	if i := strings.IndexFunc(path, func(r rune) bool { return unspaced(r) || unicode.IsSpace(r) }); i >= 0 {
		path = path[:i]
	}
	l.End = l.HostEnd + len(strings.TrimRight(path, ".,;!?。，、\ufeff"))
	return l
}

func unspaced(r rune) bool {
	return r >= 0x0e00 && (r == 'ー' || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai,
		unicode.Lao, unicode.Khmer, unicode.Myanmar))
}

func inWord(r rune) bool {
	return unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark) && !unspaced(r)
}

// joins reports whether a character keeps the letters on both sides in one word, as in "don't" and "f*ck".
func joins(r rune) bool { return strings.ContainsRune("'’*@$_", r) || unicode.Is(unicode.Cf, r) }

func (d *document) addWords(at, end int) {
	for at < end {
		text := d.source[at:end]
		r, n := utf8.DecodeRuneInString(text)
		switch {
		case unicode.IsSpace(r):
			at += n
			continue
		case unspaced(r):
			n = len(text) - len(strings.TrimLeftFunc(text[n:], unicode.IsMark))
		case inWord(r):
			rest := strings.TrimLeftFunc(text, func(r rune) bool { return inWord(r) || joins(r) })
			n = len(strings.TrimRightFunc(text[:len(text)-len(rest)], joins))
		default:
			n = len(text) - len(strings.TrimLeftFunc(text, func(r rune) bool {
				return (unicode.IsMark(r) && !unspaced(r)) || (!inWord(r) && !unspaced(r) && !unicode.IsSpace(r))
			}))
		}
		d.add(at, at+n, "")
		at += n
	}
}

func (d *document) add(start, end int, linkDomain string) {
	text := d.source[start:end]
	key := strings.ToLower(text)
	n, known := d.index[key]
	if !known {
		n = len(d.terms)
		d.index[key], d.terms = n, append(d.terms, term{text: text, domain: linkDomain})
	}
	d.terms[n].tokens = append(d.terms[n].tokens, len(d.tokens))
	d.tokens = append(d.tokens, token{start, end, n})
}

// edits returns an edit for each term, in the order of the text.
func (d *document) edits() []edit {
	all := make([]edit, len(d.terms))
	for n := range all {
		all[n] = edit{Change: domain.Change{Kind: d.kind(n)}, phrase: []int{n}}
	}
	return all
}

func (d *document) kind(term int) domain.ChangeKind {
	if d.terms[term].domain != "" {
		return domain.ChangeLink
	}
	return domain.ChangeWords
}

// compareTerms puts the more specific term first: a link, the rarer one, or the longer one.
func (d *document) compareTerms(a, b int) int {
	x := &d.terms[a]
	y := &d.terms[b]
	return cmp.Or(len(y.domain)-len(x.domain), len(x.tokens)-len(y.tokens), len(y.text)-len(x.text))
}

// occurrences returns the first token of each occurrence of a phrase.
func (d *document) occurrences(phrase []int) (first []int) {
	if len(phrase) == 0 {
		return nil
	}
	for _, at := range d.terms[phrase[0]].tokens {
		tokens := d.tokens[at:min(at+len(phrase), len(d.tokens))]
		if slices.EqualFunc(tokens, phrase, func(t token, term int) bool { return t.term == term }) {
			first = append(first, at)
		}
	}
	return first
}

// covered returns, for each token, 1 plus the index of an edit that removes it, or 0.
func (d *document) covered(edits []edit) []int {
	by := make([]int, len(d.tokens))
	for i, e := range edits {
		for _, at := range d.occurrences(e.phrase) {
			for n := e.keepFirst; n < len(e.phrase)-e.keepLast; n++ {
				by[at+n] = i + 1
			}
		}
	}
	return by
}

// remove deletes the covered tokens from an item, each with one space after it.
func (d *document) remove(item *domain.Item, covered []int) {
	d.replace(item, covered, "")
	tags := slices.DeleteFunc(item.Tags.List(), func(tag string) bool { // a post's tags are also in its text
		return strings.Contains(d.source, tag) && !strings.Contains(item.Text, tag)
	})
	item.Tags = domain.Tags(strings.Join(tags, " "))
}

func (d *document) replace(item *domain.Item, covered []int, with string) {
	out := make([]byte, 0, len(d.source))
	at := 0
	titleEnd := d.titleEnd
	for i, t := range d.tokens {
		if covered[i] == 0 {
			continue
		}
		out = append(append(out, d.source[at:t.start]...), with...)
		at = t.end
		if with == "" && strings.HasPrefix(d.source[at:], " ") && (len(out) == 0 || out[len(out)-1] <= ' ') {
			at++
		}
		if t.start < d.titleEnd {
			titleEnd = len(out) + d.titleEnd - at
		}
	}
	out = append(out, d.source[at:]...)
	item.Title = string(out[:titleEnd])
	item.Text = string(out[titleEnd+1:])
}

// relink returns the edit that makes a link lead to a neutral site.
func (d *document) relink(link edit) edit {
	return edit{
		Change: domain.Change{Kind: domain.ChangeDomain, Text: neutralDomain},
		set: func(v *domain.Variant) {
			d.replace(&v.Item, d.covered([]edit{link}), "https://"+neutralDomain)
		},
	}
}

// A neighbor is a term next to a phrase.
type neighbor struct {
	alone  edit // removes the term where it is next to the phrase
	joined edit // removes both
}

// maxNeighbors bounds the replays for one step of widening a frequent word.
const maxNeighbors = 8

func (d *document) neighbors(phrase []int) (all []neighbor) {
	add := func(joined []int, keepFirst, keepLast int) {
		e := edit{Change: domain.Change{Kind: domain.ChangeWords}, phrase: joined}
		known := slices.ContainsFunc(all, func(n neighbor) bool { return slices.Equal(n.joined.phrase, joined) })
		if !known && len(all) < maxNeighbors {
			all = append(all, neighbor{edit{phrase: joined, keepFirst: keepFirst, keepLast: keepLast}, e})
		}
	}
	for _, at := range d.occurrences(phrase) {
		if d.continues(at) {
			add(slices.Concat([]int{d.tokens[at-1].term}, phrase), 0, len(phrase))
		}
		if next := at + len(phrase); d.continues(next) {
			add(slices.Concat(phrase, []int{d.tokens[next].term}), len(phrase), 0)
		}
	}
	return all
}

// continues reports whether a token can be in one phrase with the token before it.
func (d *document) continues(i int) bool {
	if i <= 0 || i >= len(d.tokens) {
		return false
	}
	a := d.tokens[i-1]
	b := d.tokens[i]
	return d.terms[a.term].domain+d.terms[b.term].domain == "" && !strings.Contains(d.source[a.end:b.start], "\n")
}

// maxInTextOrder is the most changes that keep the order of the text. Of more, the strongest come first.
const maxInTextOrder = 5

// changes returns the distinct runs of tokens that edits remove. rules are those of each edit.
func (d *document) changes(edits []edit, rules [][]string) (all []domain.Change) {
	covered := d.covered(edits)
	index := map[string]int{}
	rank := map[string]int{}
	for first, end := 0, 0; first < len(covered); first = end {
		end = first + 1
		if covered[first] == 0 {
			continue
		}
		for d.continues(end) && covered[end] != 0 {
			end++
		}
		text := d.span(first, end)
		term := d.tokens[first].term
		n, known := index[strings.ToLower(text)]
		if !known {
			n, rank[text] = len(all), slices.Min(covered[first:end])
			index[strings.ToLower(text)] = n
			all = append(all, domain.Change{
				Kind:     d.kind(term),
				Text:     text,
				Domain:   d.terms[term].domain,
				Contexts: d.contexts(first, end),
			})
		}
		for _, by := range covered[first:end] {
			for _, rule := range rules[by-1] {
				if !slices.Contains(all[n].Rules, rule) {
					all[n].Rules = append(all[n].Rules, rule)
				}
			}
		}
	}
	if len(all) > maxInTextOrder {
		slices.SortStableFunc(all, func(a, b domain.Change) int { return rank[a.Text] - rank[b.Text] })
	}
	return all
}

func (d *document) span(first, end int) string {
	return d.source[d.tokens[first].start:d.tokens[end-1].end]
}

// contexts returns a run of tokens with the word before it, and with the word after it.
func (d *document) contexts(first, end int) (all []string) {
	isWord := func(i int) bool { return strings.ContainsFunc(d.span(i, i+1), unicode.IsLetter) }
	if d.continues(first) && isWord(first-1) {
		all = append(all, d.span(first-1, end))
	}
	if d.continues(end) && isWord(end) {
		all = append(all, d.span(first, end+1))
	}
	return all
}
