package raid

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/letters"
	"ticketing/internal/text/words"
)

const maxTerms = 2048 // read from the start of a text

// A clause is the text between two punctuation marks.
type clause struct {
	from, to int // its terms
	length   int // in characters, up to domain.RaidMinLength
	usages   usage
	end      rune // ',', ':', '?', '.', or '\n' for a line that ends without punctuation
	quoted   bool
	hasLink  bool
	ownLine  bool // nothing else is on its line
}

func (c *clause) endsSentence() bool { return c.end != ',' && c.end != ':' }

// A parser splits a text into clauses and terms. Its state is scratch memory.
type parser struct {
	splitter words.Units
	units    []unit
	terms    []term
	clauses  []clause
	open     clause // the clause that is being read
	// counted reports whether a link is evidence of a raid. Other links are common words.
	counted func(link) bool
}

// parse overwrites p.terms and p.clauses.
func (p *parser) parse(text string) {
	text = letters.Fold(text)

	p.terms, p.clauses, p.open = p.terms[:0], p.clauses[:0], clause{}
	for line := range strings.Lines(words.FoldLookAlikes(text)) {
		first := len(p.clauses)
		line, blockQuote := strings.CutPrefix(strings.TrimSpace(line), ">")
		p.open.quoted = false
		for line != "" && len(p.terms) < maxTerms {
			var prose string
			var l link
			prose, l, line = cutLink(line)
			p.addProse(prose)
			p.addLink(l)
		}
		p.closeClause('\n')
		for i := first; i < len(p.clauses); i++ {
			c := &p.clauses[i]
			c.quoted = c.quoted || blockQuote
			c.ownLine = len(p.clauses) == first+1
		}
	}
}

// addProse reads a part of a line that has no links.
func (p *parser) addProse(text string) {
	start := 0
	for i, r := range text {
		next := i + utf8.RuneLen(r)
		end := punctuation(r)
		if end == 0 || len(p.terms) >= maxTerms || (r < utf8.RuneSelf && end != '"' && joinsWords(text, i)) {
			continue
		}
		p.addWords(text[start:i])
		start = next
		if end == '"' {
			p.closeClause(',')
			p.open.quoted = !p.open.quoted
		} else {
			p.closeClause(end)
		}
	}
	p.addWords(text[start:])
}

// punctuation returns the ASCII equivalent of a character that ends a clause, or 0.
func punctuation(r rune) rune {
	switch r {
	case ',', ';', '，', '、', '；', '،':
		return ','
	case ':', '：':
		return ':'
	case '?', '？', '؟':
		return '?'
	case '.', '!', '。', '！', '…', '।':
		return '.'
	case '"', '“', '”', '„', '«', '»', '「', '」':
		return '"'
	}
	return 0
}

// joinsWords reports whether the punctuation at an offset is part of a number, such as 1.2 or 10:30.
func joinsWords(text string, at int) bool {
	return at > 0 && at+1 < len(text) && unicode.IsDigit(rune(text[at-1])) && unicode.IsDigit(rune(text[at+1]))
}

func (p *parser) addWords(text string) {
	if text != "" && len(p.terms) < maxTerms {
		p.open.usages |= p.addTerms(text)
		p.open.length += length(text)
	}
}

// addLink adds a link as one term. Split into its parts, it would make all links to one site look alike.
func (p *parser) addLink(l link) {
	if l.text == "" {
		return
	}
	address, isPage := l.address()
	t := term{hash: domain.Hash64([]byte(address)), weight: wordWeight}
	switch {
	case !p.counted(l):
		t.weight = 1
		t.role = roleCommon
	case isPage:
		t.role = roleAddress
	}
	p.terms = append(p.terms, t)
	p.open.length += length(l.text)
	p.open.hasLink = true
}

func (p *parser) closeClause(end rune) {
	if c := p.open; len(p.terms) > c.from {
		c.to = len(p.terms)
		c.end = end
		p.clauses = append(p.clauses, c)
	} else if last := len(p.clauses) - 1; last >= 0 && end != '\n' && p.clauses[last].end == ',' {
		p.clauses[last].end = end // punctuation after a closing quotation mark
	}
	p.open = clause{from: len(p.terms), quoted: p.open.quoted}
}

// length counts the characters of a text, up to [domain.RaidMinLength]. A run of spaces and punctuation counts as one.
// Chinese, Japanese and Korean characters count more, because they say more.
func length(text string) int {
	halves := 0
	gap := false
	for _, r := range text {
		wasGap := gap
		gap = !words.IsLetter(r) && (r < utf8.RuneSelf || !unicode.Is(unicode.So, r))
		switch {
		case gap && wasGap:
		case gap || r < 0x1100:
			halves += 2
		case unicode.Is(unicode.Han, r):
			halves += 5
		case unicode.In(r, unicode.Hiragana, unicode.Katakana, unicode.Hangul):
			halves += 4
		default:
			halves += 2
		}
		if halves >= 2*domain.RaidMinLength {
			return domain.RaidMinLength
		}
	}
	return halves / 2
}
