package words

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/text/unicode15"
)

// odd are characters that normalization treats in ways of their own: marks, parts of syllables, what becomes
// many or nothing, what sorts.
var odd = []rune("aA1. \u00a0éÉ\u0301\u0327\u0338\u0345\u034f\u200b\u200d\ufe0f\u00adﷺﷻﬁ㌀㋿㍍ｱﾞｶﾟ한각ᄒ\u1161\u11ab語😀𝐚ΐΣς\u0344İı\u0ddc\u0dca\U0001d160\u0f73\u0f71ℌ①ａ．。ѕо\u0374" +
	"ёşе\u0308أيه\u0654۴™🅱🇦ß")

// TestSegmentsFoldAsTheWhole: texts are folded and made skeletons piece by piece, with the same result as in one.
func TestSegmentsFoldAsTheWhole(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	f := NewFolder(Oldest)
	k := Skeletons{Version: Oldest}
	for range 100_000 {
		text := make([]rune, r.IntN(12))
		for i := range text {
			if text[i] = odd[r.IntN(len(odd))]; r.IntN(8) == 0 {
				text[i] = rune(r.IntN(0x30000))
			}
		}
		s := string(text)
		long := s + strings.Repeat(string(odd[r.IntN(len(odd))]), r.IntN(100)/99*70)
		if got, want := f.Append(nil, long), appendLetters(nil, unicode15.NFKC.String(long)); !slices.Equal(got, want) {
			t.Fatalf("%+q folds to %+q, not %+q", long, got, want)
		}
		visible := strings.Map(func(r rune) rune {
			if invisible(r) {
				return -1
			}
			return r
		}, s)
		if got, want := k.Append(nil, s), oldConfusables().skeleton(visible); string(got) != want {
			t.Fatalf("the skeleton of %+q is %+q, not %+q", s, got, want)
		}
	}
}

// BenchmarkFold measures the forms of the longest text that is made of one character.
func BenchmarkFold(b *testing.B) {
	for _, c := range []string{"e", "é", "語", "한", "ﷺ"} {
		text := strings.Repeat(c, domain.MaxBody)
		b.Run(c+"/folded", func(b *testing.B) {
			for b.Loop() {
				new(Folder).Append(nil, text)
			}
		})
		b.Run(c+"/skeleton", func(b *testing.B) {
			for b.Loop() {
				new(Skeletons).Append(nil, text)
			}
		})
	}
}
