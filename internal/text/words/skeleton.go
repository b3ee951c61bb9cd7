package words

import (
	"sync"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// maxSkeletons is the size of the cache of character skeletons.
const maxSkeletons = 4096

// Skeletons computes UTS #39 skeletons, which are equal for strings that look alike. It first removes invisible
// characters, as newer versions of the standard do. It holds only scratch memory and a cache, because some characters
// take a hundred times as long as others.
type Skeletons struct {
	Version Version // set before the first use
	visible []byte
	alone   map[rune]string
}

// The skeletons of ASCII.
var (
	oldASCII = sync.OnceValue(func() *asciiSkeletons { return oldConfusables().ascii() })
	newASCII = sync.OnceValue(func() *asciiSkeletons { return newConfusables().ascii() })
)

type asciiSkeletons [utf8.RuneSelf]string

func (c confusables) ascii() *asciiSkeletons {
	all := new(asciiSkeletons)
	for r := range all {
		all[r] = c.skeleton(string(rune(r)))
	}
	return all
}

// Append appends the skeleton of s to b.
func (k *Skeletons) Append(b []byte, s string) []byte {
	k.visible = k.visible[:0]
	for _, r := range s {
		if !invisible(r) {
			k.visible = utf8.AppendRune(k.visible, r)
		}
	}
	from := len(b)
	ascii := newASCII()
	if k.Version.before(V3) {
		ascii = oldASCII()
	}
	for s := string(k.visible); s != ""; {
		if s[0] < utf8.RuneSelf && (len(s) == 1 || s[1] < utf8.RuneSelf) {
			b = append(b, ascii[s[0]]...)
			s = s[1:]
			continue
		}
		n := segment(unicode15.NFD, s)
		start := len(b)
		b = k.appendSegment(b, s[:n])
		if b[start] == 'l' && !k.Version.before(V3) && endsSentence(s, n) {
			b = append(b[:start], s[:n]...)
		}
		s = s[n:]
	}
	return append(b[:from], unicode15.NFD.Bytes(b[from:])...)
}

// endsSentence reports whether the first n bytes of s are punctuation at the end of a word. The full stops of Hindi and
// Burmese look like an l, which would turn every link at the end of a sentence into a look-alike of another.
func endsSentence(s string, n int) bool {
	next := firstRune(s, n)
	return unicode15.Is(unicode.Terminal_Punctuation, firstRune(s, 0)) &&
		(next >= utf8.RuneSelf || (!IsLetter(next) && next != '.' && next != '-'))
}

// appendSegment appends the skeleton of a character and its combining marks.
func (k *Skeletons) appendSegment(b []byte, s string) []byte {
	r, size := utf8.DecodeRuneInString(s)
	if size < len(s) {
		return append(b, confusablesOf(k.Version).skeleton(s)...)
	}
	alike, known := k.alone[r]
	if !known {
		if k.alone == nil || len(k.alone) == maxSkeletons {
			k.alone = map[rune]string{}
		}
		alike = confusablesOf(k.Version).skeleton(s)
		k.alone[r] = alike
	}
	return append(b, alike...)
}
