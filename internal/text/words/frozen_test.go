package words

import (
	"crypto/sha256"
	"fmt"
	"iter"
	"testing"
)

// everyCharacter yields all code points of the planes that have characters, 64 at a time, each between two letters.
func everyCharacter() iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, plane := range []rune{0, 1, 2, 3, 14} {
			for first := plane << 16; first < (plane+1)<<16; first += 64 {
				var text []rune
				for r := first; r < first+64; r++ {
					text = append(text, 'I', r, 's', ' ')
				}
				if !yield(string(text)) {
					return
				}
			}
		}
	}
}

// Stored decisions and search indexes depend on every detail of their version, including the Unicode tables of Go and
// golang.org/x/text. If an update of either changes a digest, add the exception to package unicode15. The
// digests of Oldest and V2 were computed with the code of release 916abab.
func TestVersionsNeverChange(t *testing.T) {
	for v, want := range map[Version]string{
		Oldest: "7c0db60b9ec34a28a5e9c334",
		V2:     "cef482d28ce8d1bd199b84f1",
		V3:     "09e15fcb8f83139f2732e474",
		V6:     "3a636a2f23f35df466dd6fdb",
		V7:     "e49069c104ab1e13910e20b2",
	} {
		t.Run(fmt.Sprint(v), func(t *testing.T) {
			t.Parallel()
			if got := digestOf(v); got != want {
				t.Errorf("the digest is %s, want %s", got, want)
			}
		})
	}
}

func digestOf(v Version) string {
	h := sha256.New()
	folder, skeletons, disguise, terms := NewFolder(v), Skeletons{Version: v}, Disguise{Version: v}, NewTerms(v)
	var folded, plain Folded
	for text := range everyCharacter() {
		folder.Fold(&folded, text)
		disguise.Reveal(&plain, &folded)
		h.Write(folded.Text)
		h.Write(folded.traits)
		h.Write(skeletons.Append(nil, text))
		h.Write(plain.Text)
		if v == Oldest { // it was never used for search
			continue
		}
		terms.Reset(text)
		for term := terms.Term(); term != nil; term = terms.Term() {
			h.Write(term)
			h.Write([]byte{0})
		}
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:12])
}
