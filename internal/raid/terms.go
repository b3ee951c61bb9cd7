package raid

import (
	"unicode"
	"unicode/utf8"
)

// wordWeight is the weight of a distinctive word. A common word weighs 1.
const wordWeight = 4

// A unit is a word, or one character of a script without spaces.
type unit struct {
	hash     uint64
	weight   uint8 // of the term that it starts; 0 for a unit that is common in any language
	unspaced bool
}

// A term is what texts are compared by: a word, a common phrase, a pair of characters in a script without spaces, or
// the address of a page.
type term struct {
	hash   uint64
	weight uint8
	role   role
	echo   bool // it repeats a post or comment by a newcomer
}

// asciiLookAlikes merges the ASCII letters and digits that stand in for each other.
var asciiLookAlikes = [256]byte{'l': 'i', '1': 'i', '0': 'o', '3': 'e', '4': 'a', '5': 's', '7': 't'}

// split returns the units of a text whose look-alike letters are folded. They are valid until the next call.
func (p *parser) split(text string) []unit {
	p.units = p.units[:0]
	p.splitter.Reset(text)
	for word := p.splitter.Unit(); word != nil; word = p.splitter.Unit() {
		u := unit{weight: weightOf(word, p.splitter.Single), unspaced: p.splitter.Single}
		for _, c := range word { // FNV-1a. Sketches are exchanged between nodes, so the hash must not change.
			if to := asciiLookAlikes[c]; to != 0 {
				c = to
			}
			u.hash = (u.hash ^ uint64(c)) * 1099511628211
		}
		p.units = append(p.units, u)
	}
	return p.units
}

// weightOf gives the pairs of characters in an unspaced word about the same total weight as a word has.
func weightOf(word []byte, unspaced bool) uint8 {
	const firstHangul = 0x1100
	first, _ := utf8.DecodeRune(word)
	switch {
	case unspaced && unicode.Is(unicode.Han, first):
		return wordWeight / 2
	case unspaced && unicode.Is(unicode.Hiragana, first):
		return 0
	case unspaced:
		return 1
	case !unicode.IsLetter(first), first < firstHangul && utf8.RuneCount(word) <= 2:
		return 0
	}
	return wordWeight
}

// addTerms appends the terms of a text without links, and returns the usages that they have.
func (p *parser) addTerms(text string) (usages usage) {
	var previous unit // the distinctive unspaced unit before this one
	paired := false
	inCommonRun := false
	for units := p.split(text); len(units) > 0 && len(p.terms) < maxTerms; {
		u := units[0]
		n, hash, found := longestEntry(units)
		isCommon := n > 0 || u.weight == 0
		if n == 0 {
			n, hash = 1, mix(u.hash)
		}
		switch last := len(p.terms) - 1; {
		case isCommon && u.unspaced && inCommonRun: // single particles would make all texts in a language similar
			p.terms[last].hash = mix(p.terms[last].hash ^ hash)
		case isCommon:
			p.terms = append(p.terms, term{hash: hash, weight: 1, role: roleCommon})
		case u.unspaced && previous.unspaced:
			if !paired { // the pair replaces its first character
				p.terms = p.terms[:last]
			}
			p.terms = append(p.terms, term{hash: mix(mix(previous.hash) ^ u.hash), weight: u.weight})
		default:
			p.terms = append(p.terms, term{hash: hash, weight: u.weight})
		}
		paired = u.unspaced && previous.unspaced
		inCommonRun = isCommon && u.unspaced
		previous = u
		if isCommon {
			previous = unit{}
		}
		units = units[n:]
		usages |= found
	}
	return usages
}

// mix is one step of the SplitMix64 generator, used as a hash function.
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
