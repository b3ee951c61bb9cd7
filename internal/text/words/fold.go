package words

import (
	"bytes"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// A Version is a way of folding texts and of finding words in them. It never changes.
type Version uint8

const (
	// Oldest folds letter by letter, and wants no letter beside a word. Its own code is in oldest.go.
	Oldest Version = 1
	// V2 folds clusters by NFKC and full case folding, and knows scripts without spaces.
	V2 Version = 2
	// V3 also merges keyboard variants, checks candidates against the traits that folding removes, uses the confusables
	// of Unicode 18, and gives regular expressions Unicode word boundaries.
	V3 Version = 3
	// V4 is V3 in this package. With it, rule sets do not take code for links, count a link's label and target once,
	// and give regular expressions the text with normalized line endings and without surrounding white space.
	V4 Version = 4
	// Newest is the default: the zero Version, and the zero value of every type here, behave like it.
	Newest = V4
)

func (v Version) before(other Version) bool { return v != 0 && v < other }

// A Folder folds texts. Its state is only scratch memory, which the next text uses again. The zero value is of the
// newest version.
type Folder struct {
	version  Version
	oldest   *oldestFolder // nil for all later versions
	clusters map[string]foldedCluster
	scratch  Folded
}

// mostClusters bounds the folded clusters that are at hand, and longCluster their length in bytes.
const (
	mostClusters = 4096
	longCluster  = 32
)

// NewFolder returns a folder of a version.
func NewFolder(v Version) Folder {
	if v == Oldest {
		return Folder{version: v, oldest: &oldestFolder{}}
	}
	return Folder{version: v}
}

// Append appends the folded form of s.
func (f *Folder) Append(b []byte, s string) []byte {
	f.Fold(&f.scratch, s)
	return append(b, f.scratch.Text...)
}

// Fold overwrites x with the folded form of s.
func (f *Folder) Fold(x *Folded, s string) {
	x.reset()
	if f.oldest != nil {
		x.Text = f.oldest.append(x.Text, s)
		return
	}
	f.fold(x, s, nil)
}

// Origins returns, for each byte of the folded form of s and for its end, where in s the character begins that it comes
// from. It overwrites at.
func (f *Folder) Origins(at []int32, s string) []int32 {
	at = at[:0]
	if f.oldest != nil {
		return f.oldest.origins(at, s)
	}
	f.scratch.reset()
	f.fold(&f.scratch, s, &at)
	return append(at, int32(len(s)))
}

// fold folds a text cluster by cluster: a character, and those behind it that combine with it or are not seen. Most
// clusters are one character that becomes one other, which a table knows. x begins empty. If at is not nil, it gets the
// place in s for each byte of the result.
func (f *Folder) fold(x *Folded, s string, at *[]int32) {
	table := lettersOf(f.version)
	var flags flagPairs
	for i := 0; ; {
		simple := i
		i = table.foldSimple(x, s, i)
		noteEach(at, x.Text, s[:i], simple)
		if i == len(s) {
			return
		}
		from, kept := i, len(x.Text) // where the cluster begins, in s and in x.Text
		r, n := utf8.DecodeRuneInString(s[i:])
		if simple < i && f.attaches(s[i:], r) {
			from, kept = i-utf8.RuneLen(lastRune(s, i)), kept-utf8.RuneLen(lastRune(x.Text, kept))
			x.Text, x.traits = x.Text[:kept], x.traits[:min(kept, len(x.traits))]
			if at != nil {
				*at = (*at)[:kept]
			}
		}
		for i += n; i < len(s); i += n {
			if r, n = utf8.DecodeRuneInString(s[i:]); !f.attaches(s[i:], r) {
				break
			}
		}
		c := f.cluster(s[from:i])
		if !f.version.before(V3) && flags.completes(s, from, i) {
			c.traits |= flagEnd
		}
		x.Text, x.Changed = append(x.Text, c.text...), x.Changed || c.changed
		if c.traits != 0 {
			x.traits.set(kept, len(x.Text), c.traits)
		}
		note(at, x.Text, from)
	}
}

// attaches is the function of that name, except that since V3 a keycap belongs to its digit.
func (f *Folder) attaches(s string, r rune) bool {
	return (r == keycap && !f.version.before(V3)) || attaches(s, r)
}

// appendLower appends the lower case of a text in ASCII.
func appendLower(b []byte, s string) []byte {
	from := len(b)
	b = append(b, s...)
	for i, c := range b[from:] {
		if 'A' <= c && c <= 'Z' {
			b[from+i] = c + 'a' - 'A'
		}
	}
	return b
}

// note says of the bytes that b has got where they come from.
func note(at *[]int32, b []byte, from int) {
	if at != nil {
		for len(*at) < len(b) {
			*at = append(*at, int32(from))
		}
	}
}

// noteEach does the same for the characters of s from an offset on, of which each has become one character of b.
func noteEach(at *[]int32, b []byte, s string, from int) {
	if at == nil {
		return
	}
	for i := range s[from:] {
		_, n := utf8.DecodeRune(b[len(*at):])
		note(at, b[:len(*at)+n], from+i)
	}
}

// cluster folds one cluster. Some take a hundred times as long as others, so each is folded once.
func (f *Folder) cluster(s string) foldedCluster {
	folded, known := f.clusters[s]
	if known {
		return folded
	}
	folded = foldClusterBy(f.version, s)
	if len(s) <= longCluster {
		if f.clusters == nil || len(f.clusters) == mostClusters {
			f.clusters = map[string]foldedCluster{}
		}
		f.clusters[s] = folded
	}
	return folded
}

// foldCluster is what folding is: NFKC and full case folding, without what a reader does not see or need.
func foldCluster(s string) []byte {
	b := bytes.Map(func(r rune) rune {
		switch {
		case r == '´': // which NFKC takes for a space with an accent
			return '\''
		case unseen(r):
			return -1
		}
		return r
	}, []byte(s))
	b = cases.Fold().Bytes(norm.NFKC.Bytes(b))
	before := rune(0)
	b = bytes.Map(func(r rune) rune {
		dotted := r == '\u0307' && before == 'i' // what is left of a Turkish capital
		before = typed(r)
		if dotted || optional(r) {
			return -1
		}
		return before
	}, b)
	return bytes.Map(func(r rune) rune {
		if unseen(r) { // normalization puts such a character into long rows of accents
			return -1
		}
		return r
	}, norm.NFKC.Bytes(b))
}

// attaches reports whether the character r, with which s begins, belongs to the cluster of the one before it.
func attaches(s string, r rune) bool {
	if r < 0x300 || (r >= 0x1f300 && r <= 0x1faff) { // spares Latin letters and emoji the lookups
		return r == 0xad
	}
	return (unseen(r) || !norm.NFKC.PropertiesString(s).BoundaryBefore())
}

// unseen reports whether a character shows nothing of its own: zero-width spaces and joiners, soft hyphens, direction
// marks, variation selectors, fillers, and the stroke that makes Arabic words longer.
func unseen(r rune) bool {
	return r >= 0xad && (unicode.Is(unicode.Cf, r) || r == 'ـ' ||
		unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector))
}

// optional reports whether a mark makes no other word of one: strokes through letters and circles around them, and the
// vowel points of Hebrew, Arabic and Syriac, which Unicode knows by their combining classes.
func optional(r rune) bool {
	if r < 0x300 || !unicode.Is(unicode.M, r) {
		return false
	}
	class := norm.NFKC.PropertiesString(string(r)).CCC()
	return class == 1 || (class >= 10 && class <= 36) || unicode.Is(unicode.Me, r)
}

// typed returns what a keyboard has for a character that phones and word processors put in its place.
func typed(r rune) rune {
	switch r {
	case '‘', '’', '‛', 'ʼ', 'ʻ', '′', '׳':
		return '\''
	case '‐', '‑', '‒', '–', '−', '־':
		return '-'
	case 'ı':
		return 'i'
	case '\u0085', '\u2028', '\u2029':
		return '\n'
	}
	switch { // Cherokee folds to capitals, and the library exchanges them
	case r >= 0xab70 && r <= 0xabbf:
		return r - 0xab70 + 'Ꭰ'
	case r >= 0x13f8 && r <= 0x13fd:
		return r - 8
	}
	return r
}

// IsASCII reports whether s needs no folding beyond what a [Finder] does itself. It takes eight bytes at a time: the
// compiler makes one load of them.
func IsASCII(s string) bool {
	for ; len(s) >= 8; s = s[8:] {
		word := uint64(s[0]) | uint64(s[1])<<8 | uint64(s[2])<<16 | uint64(s[3])<<24 |
			uint64(s[4])<<32 | uint64(s[5])<<40 | uint64(s[6])<<48 | uint64(s[7])<<56
		if word&0x8080808080808080 != 0 {
			return false
		}
	}
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}
