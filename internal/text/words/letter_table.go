package words

import (
	"encoding/binary"
	"math/bits"
	"sync"
	"unicode/utf8"
)

// A letterTable has the folded forms of single characters, for those below its length. The entry is zero for
// characters that attach to others, vanish, or become several.
type letterTable [0x3400]letter

type letter struct {
	utf8    uint32 // the folded character's bytes, little endian
	size    uint8  // how many they are
	traits  trait
	changed uint8 // 1 if foldedCluster.changed is set; a number, so that the loop needs no branch
}

// The tables take some milliseconds to make.
var (
	lettersV2 = sync.OnceValue(func() *letterTable { return newLetterTable(V2) })
	lettersV3 = sync.OnceValue(func() *letterTable { return newLetterTable(V3) })
	lettersV6 = sync.OnceValue(func() *letterTable { return newLetterTable(V6) })
)

func lettersOf(v Version) *letterTable {
	switch {
	case v == V2:
		return lettersV2()
	case v.before(V6):
		return lettersV3()
	}
	return lettersV6() // V7 differs only in characters beyond the table
}

func newLetterTable(v Version) *letterTable {
	t := new(letterTable)
	for r := range rune(len(t)) {
		s := string(r)
		if attaches(s, r) || isIgnorable(r) {
			continue
		}
		c := foldClusterBy(v, s)
		if utf8.RuneCountInString(c.text) == 1 {
			t[r] = letter{binary.LittleEndian.Uint32([]byte(c.text + "\x00\x00\x00")), uint8(len(c.text)), c.traits, 0}
			if c.changed {
				t[r].changed = 1
			}
		}
	}
	return t
}

// foldSimple folds s from offset i until a character needs a closer look, and returns where it stopped. Each
// character becomes exactly one. This is the hot loop of folding.
func (t *letterTable) foldSimple(x *Folded, s string, i int) (end int) {
	b := x.Text
	changed := uint8(0)
	for i < len(s) {
		l := &t[s[i]]
		n := 1
		switch c := s[i]; {
		case c < utf8.RuneSelf && i+8 <= len(s) && s[i+1] < utf8.RuneSelf && c != 'I':
			lower, n := lowerPrefix(binary.LittleEndian.Uint64([]byte(s[i : i+8])))
			b = binary.LittleEndian.AppendUint64(b, lower)[:len(b)+n]
			i += n
			continue
		case c < utf8.RuneSelf:
		case c&0xe0 == 0xc0 && c >= 0xc2 && i+1 < len(s) && s[i+1]&0xc0 == 0x80:
			l = &t[int(c&0x1f)<<6|int(s[i+1]&0x3f)]
			n = 2
		default:
			var r rune
			if r, n = utf8.DecodeRuneInString(s[i:]); int(r) < len(t) {
				l = &t[r]
			} else if r <= 0x9fff || (r >= 0xac00 && r <= 0xd7a3) { // Chinese characters and Korean syllables
				b = append(b, s[i], s[i+1], s[i+2])
				i += 3
				continue
			} else {
				l = &letter{}
			}
		}
		if l.size == 0 {
			break
		}
		from := len(b)
		b = binary.LittleEndian.AppendUint32(b, l.utf8)[:from+int(l.size)]
		i += n
		changed |= l.changed
		if l.traits != 0 {
			x.traits.set(from, len(b), l.traits)
		}
	}
	x.Text = b
	x.Changed = x.Changed || changed != 0
	return i
}

// lowerPrefix converts eight bytes to lower case at once. The result is valid for the first n of them, which are ASCII
// and not I, the only ASCII character with a trait.
func lowerPrefix(eight uint64) (lower uint64, n int) {
	const ones, high = 0x0101010101010101, 0x8080808080808080
	ascii := eight &^ high
	capitals := (ascii + (0x80-'A')*ones) &^ (ascii + (0x7f-'Z')*ones) & high
	stops := (eight | ^((ascii ^ 'I'*ones) + 0x7f*ones)) & high
	return eight | capitals>>2, bits.TrailingZeros64(stops) / 8
}
