package words

import (
	"bytes"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// A Version identifies an algorithm for folding text and matching words. A version's behavior never changes.
type Version uint8

const (
	// Oldest folds letter by letter, and matches a word only if no letter is adjacent. See fold_v1.go.
	Oldest Version = 1
	// V2 folds clusters by NFKC and full case folding, and knows scripts without spaces.
	V2 Version = 2
	// V3 also merges keyboard variants, checks candidates against the traits that folding removes, uses the confusables
	// of Unicode 18, and gives regular expressions Unicode word boundaries.
	V3 Version = 3
	// V4 is V3 in this package. With it, rule sets do not take code for links, count a link's label and target once,
	// and give regular expressions the text with normalized line endings and without surrounding white space.
	V4 Version = 4
	// V5 is V3 in this package. With it, rules can ask for the folding of package letters.
	V5 Version = 5
	// V6 folds to the same text as V3, but does not widen an entry that has only punctuation. See punctuation.go.
	V6 Version = 6
	// V7 folds to the same text as V3, and lets an entry require the widths of its letters. See as_typed.go.
	V7 Version = 7
	// Newest is the default: the zero Version, and the zero value of every type here, behave like it.
	Newest = V7
)

func (v Version) before(other Version) bool { return v != 0 && v < other }

// A Folder folds text. It holds only scratch memory, which is reused between calls. The zero value uses the newest
// version.
type Folder struct {
	version  Version
	oldest   *oldestFolder // nil for all later versions
	clusters map[string]foldedCluster
	scratch  Folded
}

// maxClusters is the size of the cache of folded clusters, and longCluster is the longest cached cluster, in bytes.
const (
	maxClusters = 4096
	longCluster = 32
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

// Origins maps each byte of the folded form of s, and its end, to the offset of the source character in s. It
// overwrites at.
func (f *Folder) Origins(at []int32, s string) []int32 {
	at = at[:0]
	if f.oldest != nil {
		return f.oldest.origins(at, s)
	}
	f.scratch.reset()
	f.fold(&f.scratch, s, &at)
	return append(at, int32(len(s)))
}

// fold folds a text cluster by cluster. A cluster is a character with the combining and invisible characters that
// follow it. Most clusters are single characters that are folded by a table lookup. x must be empty. If at is not nil,
// it receives the offset in s for each byte of the result.
func (f *Folder) fold(x *Folded, s string, at *[]int32) {
	table := lettersOf(f.version)
	var flags flagPairs
	for i := 0; ; {
		simple := i
		i = table.foldSimple(x, s, i)
		recordOrigins(at, x.Text, s[:i], simple)
		if i == len(s) {
			return
		}
		// Where the cluster begins, in s and in x.Text.
		from := i
		kept := len(x.Text)
		r, n := utf8.DecodeRuneInString(s[i:])
		if simple < i && f.attaches(s[i:], r) {
			from = i - utf8.RuneLen(lastRune(s, i))
			kept -= utf8.RuneLen(lastRune(x.Text, kept))
			x.Text = x.Text[:kept]
			x.traits = x.traits[:min(kept, len(x.traits))]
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
		x.Text = append(x.Text, c.text...)
		x.Changed = x.Changed || c.changed
		if c.traits != 0 {
			x.traits.set(kept, len(x.Text), c.traits)
		}
		recordOrigin(at, x.Text, from)
	}
}

// attaches is the function of that name, except that since V3 a keycap belongs to its digit.
func (f *Folder) attaches(s string, r rune) bool {
	return (r == keycap && !f.version.before(V3)) || attaches(s, r)
}

// appendLower appends s with its ASCII letters in lowercase.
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

// recordOrigin records from as the source offset of the bytes that were just appended to b.
func recordOrigin(at *[]int32, b []byte, from int) {
	if at != nil {
		for len(*at) < len(b) {
			*at = append(*at, int32(from))
		}
	}
}

// recordOrigins is like recordOrigin for a run of characters in s, each of which has become one character in b.
func recordOrigins(at *[]int32, b []byte, s string, from int) {
	if at == nil {
		return
	}
	for i := range s[from:] {
		_, n := utf8.DecodeRune(b[len(*at):])
		recordOrigin(at, b[:len(*at)+n], from+i)
	}
}

// cluster folds one cluster. Results are cached, because some clusters take a hundred times as long as others.
func (f *Folder) cluster(s string) foldedCluster {
	folded, known := f.clusters[s]
	if known {
		return folded
	}
	folded = foldClusterBy(f.version, s)
	if len(s) <= longCluster {
		if f.clusters == nil || len(f.clusters) == maxClusters {
			f.clusters = map[string]foldedCluster{}
		}
		f.clusters[s] = folded
	}
	return folded
}

// foldCluster defines folding: NFKC and full case folding, with invisible characters and optional marks removed.
func foldCluster(s string) []byte {
	b := bytes.Map(func(r rune) rune {
		switch {
		case r == '´': // NFKC would turn it into a space with an accent
			return '\''
		case isIgnorable(r):
			return -1
		}
		return r
	}, []byte(s))
	b = unicode15.Fold(unicode15.NFKC.Bytes(b))
	before := rune(0)
	b = bytes.Map(func(r rune) rune {
		dotted := r == '\u0307' && before == 'i' // the dot that folding leaves of a Turkish İ
		before = keyboardForm(r)
		if dotted || isOptionalMark(r) {
			return -1
		}
		return before
	}, b)
	return bytes.Map(func(r rune) rune {
		if isIgnorable(r) { // normalization inserts an invisible character into long runs of accents
			return -1
		}
		return r
	}, unicode15.NFKC.Bytes(b))
}

// attaches reports whether the character r, with which s begins, belongs to the cluster of the one before it.
func attaches(s string, r rune) bool {
	if r < 0x300 || (r >= 0x1f300 && r <= 0x1faff) { // spares Latin letters and emoji the lookups
		return r == 0xad
	}
	return (isIgnorable(r) || !unicode15.NFKC.PropertiesString(s).BoundaryBefore())
}

// isIgnorable reports whether a character has no visible form of its own: zero-width spaces and joiners, soft hyphens,
// direction marks, variation selectors, fillers, and the Arabic tatweel.
func isIgnorable(r rune) bool {
	return r >= 0xad && (unicode15.Is(unicode.Cf, r) || r == 'ـ' ||
		unicode15.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector))
}

// isOptionalMark reports whether a mark can be dropped without changing the word: strike-through and enclosing marks,
// and the vowel points of Hebrew, Arabic and Syriac, which are identified by their combining classes.
func isOptionalMark(r rune) bool {
	if r < 0x300 || !unicode15.Is(unicode.M, r) {
		return false
	}
	class := unicode15.NFKC.PropertiesString(string(r)).CCC()
	return class == 1 || (class >= 10 && class <= 36) || unicode15.Is(unicode.Me, r)
}

// keyboardForm maps the typographic characters that phones and word processors substitute back to their keyboard forms.
func keyboardForm(r rune) rune {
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
	switch { // Cherokee should fold to uppercase, but the library swaps the cases
	case r >= 0xab70 && r <= 0xabbf:
		return r - 0xab70 + 'Ꭰ'
	case r >= 0x13f8 && r <= 0x13fd:
		return r - 8
	}
	return r
}

// IsASCII reports whether s is ASCII, and so needs no folding beyond what a [Finder] does itself. It tests eight bytes
// at a time, which the compiler combines into one load.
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
