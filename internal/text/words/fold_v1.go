package words

import (
	"iter"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"ticketing/internal/text/unicode15"
)

// invisible reports whether the oldest version drops a character: format characters (zero-width spaces, byte order
// marks, soft hyphens, direction marks) and variation selectors.
func invisible(r rune) bool {
	return r >= 0x80 && (unicode15.Is(unicode.Cf, r) || (r >= 0xfe00 && r <= 0xfe0f))
}

// An oldestFolder implements the oldest version of folding: NFKC, lowercasing letter by letter, and removal of
// invisible characters.
type oldestFolder struct {
	it    norm.Iter
	alone map[rune]string // caches the folded forms of characters that NFKC changes
}

// append appends the folded form of s. Characters that NFKC changes are cached, because some expand to many characters
// and take a hundred times as long as others.
func (f *oldestFolder) append(b []byte, s string) []byte {
	for {
		n := norm.NFKC.QuickSpanString(s) // a text that is normal today was normal in Unicode 15
		b = appendLetters(b, s[:n])
		s = s[n:]
		if s == "" {
			return b
		}
		n = segment(unicode15.NFKC, s)
		b = f.appendSegment(b, s[:n])
		s = s[n:]
	}
}

// appendSegment appends the folded form of a character and its combining marks.
func (f *oldestFolder) appendSegment(b []byte, s string) []byte {
	r, size := utf8.DecodeRuneInString(s)
	if size < len(s) {
		return f.appendSlowly(b, s)
	}
	folded, known := f.alone[r]
	if !known {
		if f.alone == nil {
			f.alone = map[rune]string{}
		}
		folded = string(f.appendSlowly(nil, s))
		f.alone[r] = folded
	}
	return append(b, folded...)
}

func (f *oldestFolder) appendSlowly(b []byte, s string) []byte {
	for _, normal := range f.segments(s) {
		b = appendLetters(b, normal)
	}
	return b
}

// segments yields the segments of s in NFKC, with their offsets in s. Each is valid until the next.
func (f *oldestFolder) segments(s string) iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		start := 0
		for run, later := range unicode15.Runs(s) {
			if later && !yield(start, []byte(run)) {
				return
			}
			for f.it.InitString(norm.NFKC, run); !later && !f.it.Done(); {
				from := start + f.it.Pos()
				if !yield(from, f.it.Next()) {
					return
				}
			}
			start += len(run)
		}
	}
}

// segment returns the length in bytes of the first normalization segment of s.
func segment(form unicode15.Form, s string) int {
	n := max(1, form.PropertiesString(s).Size())
	for n < len(s) {
		next := form.PropertiesString(s[n:])
		if next.BoundaryBefore() {
			break
		}
		n += max(1, next.Size())
	}
	return n
}

func (f *oldestFolder) origins(at []int32, s string) []int32 {
	var scratch [64]byte
	for from, normal := range f.segments(s) {
		for range appendLetters(scratch[:0], normal) {
			at = append(at, int32(from))
		}
	}
	return append(at, int32(len(s)))
}

func appendLetters[T string | []byte](b []byte, segment T) []byte {
	for len(segment) > 0 {
		if c := segment[0]; c < utf8.RuneSelf {
			if 'A' <= c && c <= 'Z' {
				c += 'a' - 'A'
			}
			b = append(b, c)
			segment = segment[1:]
			continue
		}
		r, n := utf8.DecodeRuneInString(string(segment[:min(len(segment), utf8.UTFMax)]))
		segment = segment[n:]
		if !invisible(r) {
			b = utf8.AppendRune(b, unicode15.ToLower(r))
		}
	}
	return b
}
