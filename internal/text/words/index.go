package words

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"math/bits"
	"slices"
	"unsafe"
)

// An Index holds folded words, and finds those with which a text ends. It is immutable.
//
// The words are stored backward and sorted. The words with which a text ends are then prefixes of the reversed text,
// and each of them is also a prefix of the last word that sorts before it. A binary search finds that word, and links
// lead from there to the shorter ones. The size of an index does not depend on the alphabets of its words.
type Index struct {
	words  []word
	text   []byte   // the reversed text of all words
	traits []traits // the distinct values; see entryTraits

	// Both tables are set by sort.
	byLastByte [257]int32      // where the words that end with each byte start in words
	lastPairs  [1 << 10]uint64 // a bit for each pair of bytes that can be the end of a word
}

// A word is one pattern of a word set, folded.
type word struct {
	key         uint64 // the first eight bytes of the reversed text, big-endian, which decide most comparisons
	start, size int32  // in Index.text
	number      int32  // in its set
	shorter     int32  // the next word that ends wherever this one does, or noWord
	traits      int32  // in Index.traits
	set         uint16
	flags       wordFlags
}

const noWord = -1

type wordFlags uint8

const (
	boundedStart wordFlags = 1 << iota // a word boundary is required at the start
	boundedEnd
	isDomain // the boundary rules for domains apply
	hasSpace
)

func (w *word) has(flags wordFlags) bool { return w.flags&flags != 0 }

// IndexSize returns the approximate memory of an index with n words of the given total size, in bytes.
func IndexSize(n, size int) int { return n*int(unsafe.Sizeof(word{})) + size }

// Index compiles the words that were added to the list, for [List.Include].
func (l *List) Index() *Index {
	x := new(l.own) // a copy, so that the list's scratch memory can be freed
	x.sort()
	return x
}

// add appends a word with its folded text.
func (x *Index) add(w word, text []byte) {
	w.start = int32(len(x.text))
	w.size = int32(len(text))
	w.key = 0
	for _, c := range text {
		w.key = shiftIn(w.key, lowerASCII(c))
	}
	for _, c := range slices.Backward(text) {
		x.text = append(x.text, lowerASCII(c))
	}
	x.words = append(x.words, w)
}

// shiftIn returns the key of a text that continues with c.
func shiftIn(key uint64, c byte) uint64 { return key>>8 | uint64(c)<<56 }

func lowerASCII(c byte) byte {
	if 'A' <= c && c <= 'Z' {
		return c + 'a' - 'A'
	}
	return c
}

// reversed returns the text of a word, backward.
func (x *Index) reversed(w *word) []byte { return x.text[w.start:][:w.size] }

// compare orders a word and a reversed text, which has the given key.
func (x *Index) compare(w *word, key uint64, reversed []byte) int {
	if w.key != key {
		return cmp.Compare(w.key, key)
	}
	return bytes.Compare(x.reversed(w), reversed)
}

// sort orders the words, removes duplicates, and fills the links and the tables.
func (x *Index) sort() {
	compareText := func(a, b *word) int { return x.compare(a, b.key, x.reversed(b)) }
	compareKind := func(a, b *word) int {
		return cmp.Or(cmp.Compare(a.set, b.set), cmp.Compare(a.flags, b.flags), cmp.Compare(a.traits, b.traits))
	}
	slices.SortFunc(x.words, func(a, b word) int {
		if order := compareText(&a, &b); order != 0 {
			return order
		}
		return cmp.Or(compareKind(&a, &b), cmp.Compare(a.number, b.number))
	})
	x.words = slices.CompactFunc(x.words, func(a, b word) bool {
		return compareText(&a, &b) == 0 && compareKind(&a, &b) == 0
	})

	// Links lead backward, and must reach words with equal texts in the order of their sets and numbers.
	for from, to := 0, 0; from < len(x.words); from = to {
		for to < len(x.words) && compareText(&x.words[from], &x.words[to]) == 0 {
			to++
		}
		slices.SortFunc(x.words[from:to], func(a, b word) int {
			return cmp.Or(cmp.Compare(b.set, a.set), cmp.Compare(b.number, a.number))
		})
	}

	x.link()
	x.fillTables()
}

// link sets the member shorter of each word.
func (x *Index) link() {
	for i := range x.words {
		w := &x.words[i]
		w.shorter = x.longestPrefix(int32(i)-1, w.key, x.reversed(w))
	}
}

func (x *Index) fillTables() {
	for i := range x.words {
		w := &x.words[i]
		x.byLastByte[w.key>>56+1]++

		pair := w.key >> 48
		x.lastPairs[pair/64] |= 1 << (pair % 64)
		if w.size == 1 { // any byte may precede it
			for n := range uint64(256 / 64) {
				x.lastPairs[pair/64+n] = ^uint64(0)
			}
		}
	}

	for c := range 256 {
		x.byLastByte[c+1] += x.byLastByte[c]
	}
}

// longestAtEnd returns the longest word with which a text ends, or noWord. It gets the text backward, and its key.
func (x *Index) longestAtEnd(key uint64, reversed []byte) int32 {
	if pair := key >> 48; x.lastPairs[pair/64]>>(pair%64)&1 == 0 {
		return noWord
	}

	low := x.byLastByte[key>>56]
	high := x.byLastByte[key>>56+1]
	for low < high {
		if middle := low + (high-low)/2; x.compare(&x.words[middle], key, reversed) <= 0 {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return x.longestPrefix(low-1, key, reversed)
}

// longestPrefix follows the links from the word n, and returns the first word that is a prefix of a reversed text.
func (x *Index) longestPrefix(n int32, key uint64, reversed []byte) int32 {
	if n == noWord {
		return noWord
	}

	common := bits.LeadingZeros64(x.words[n].key^key) / 8
	if common == 8 {
		common = commonPrefix(x.reversed(&x.words[n]), reversed)
	}
	for n != noWord && int(x.words[n].size) > common {
		n = x.words[n].shorter
	}
	return n
}

// commonPrefix returns the number of leading bytes that a and b share.
func commonPrefix(a, b []byte) (n int) {
	size := min(len(a), len(b))
	for n+8 <= size && binary.LittleEndian.Uint64(a[n:]) == binary.LittleEndian.Uint64(b[n:]) {
		n += 8
	}
	for n < size && a[n] == b[n] {
		n++
	}
	return n
}
