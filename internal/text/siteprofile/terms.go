package siteprofile

import (
	"net/netip"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/links"
)

const (
	maxDomains   = 16      // of one text
	maxHosts     = 200     // that are examined in one text
	maxTextBytes = 2 << 10 // of prose that are read for words
	minLetters   = 4       // shorter words are mostly grammar
	stemLetters  = 6       // words with the same start count as one, which covers most inflections

	hashSeed  = 2166136261 // of FNV-1a
	hashPrime = 16777619
)

// privateEndings name hosts in the reader's own network.
var privateEndings = []string{".local", ".localhost", ".lan", ".internal"}

// Domains returns the registered domains that a title and a text link to, except well-known and private ones.
func Domains(title, text string) (domains []string) {
	for _, part := range []string{title, text} {
		for _, host := range links.Domains(links.Excerpt(part), maxHosts) {
			name := links.Registered(host)
			counts := name != "" && !links.IsWellKnown(name) && !isPrivate(name)
			if counts && len(domains) < maxDomains && !slices.Contains(domains, name) {
				domains = append(domains, name)
			}
		}
	}
	return domains
}

func isPrivate(name string) bool {
	if name[0] <= '9' {
		if addr, err := netip.ParseAddr(name); err == nil {
			return addr.IsPrivate() || addr.IsLinkLocalUnicast() || addr.IsUnspecified()
		}
	}
	return slices.ContainsFunc(privateEndings, func(ending string) bool { return strings.HasSuffix(name, ending) })
}

// wordsOf returns the sorted hashes of the different words in a title and at the start of a text. It leaves out URLs
// and code, whose words are unfamiliar on every site.
func wordsOf(title, text string) []uint32 {
	words := appendWords(make([]uint32, 0, 256), title)
	left := maxTextBytes
	for text != "" && left > 0 {
		var prose string
		prose, text = cutCode(text)
		prose = prose[:min(len(prose), left)]
		left -= len(prose)
		for prose != "" {
			var before string
			before, prose = cutURL(prose)
			words = appendWords(words, before)
		}
	}

	slices.Sort(words)
	return slices.Clone(slices.Compact(words))
}

// cutURL splits a text around its first URL, which ends at white space.
func cutURL(text string) (before, after string) {
	before, url, _ := strings.Cut(text, "http")
	if end := strings.IndexFunc(url, unicode.IsSpace); end >= 0 {
		return before, url[end:]
	}
	return before, ""
}

// cutCode splits a text around its first piece of Markdown code.
func cutCode(text string) (before, after string) {
	start := strings.IndexByte(text, '`')
	if start < 0 {
		return text, ""
	}

	code := strings.TrimLeft(text[start:], "`")
	if _, after, closed := strings.Cut(code, text[start:len(text)-len(code)]); closed {
		return text[:start], after
	}
	return text, ""
}

// appendWords appends a hash for each word. In scripts without spaces, each pair of letters stands for a word.
func appendWords(words []uint32, text string) []uint32 {
	var stem uint32 = hashSeed
	var letters int
	var previous rune // an unspaced letter
	endWord := func() {
		if letters >= minLetters {
			words = append(words, stem)
		}
		stem = hashSeed
		letters = 0
	}

	for _, r := range text {
		switch {
		case isUnspaced(r):
			endWord()
			if previous != 0 {
				words = append(words, mix(mix(hashSeed, previous), r))
			}
			previous = r
			continue
		case unicode.IsLetter(r) || (r >= utf8.RuneSelf && unicode.IsMark(r)):
			if letters < stemLetters {
				stem = mix(stem, unicode.ToLower(r))
			}
			letters++
		default:
			endWord()
		}
		previous = 0
	}
	endWord()
	return words
}

// isUnspaced also includes Korean, whose words have too few characters for the usual minimum.
func isUnspaced(r rune) bool {
	return r >= 0xe00 && unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai,
		unicode.Lao, unicode.Khmer, unicode.Myanmar)
}

func mix(hash uint32, r rune) uint32 { return (hash ^ uint32(r)) * hashPrime }

func hash(text string) uint32 {
	var h uint32 = hashSeed
	for _, r := range text {
		h = mix(h, r)
	}
	return h
}
