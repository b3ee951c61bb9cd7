package words

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func FuzzSignaturePassesWhatThePrefilterPasses(f *testing.F) {
	for _, seed := range [][2]string{{"Visit CASINO.example", "casino.example"}, {"去赌场玩", "赌场"}, {"a b", "a"}, {"", "🎰"},
		{"Straße", "strasse"}, {"megacasinos", "casino"}, {"caf\xc3", "caf"}} {
		f.Add(seed[0], seed[1])
	}
	f.Fuzz(func(t *testing.T, text, entry string) {
		p := Prefilter{{NeedleOf("unrelated"), NeedleOf(entry)}}
		for _, text := range []string{text, text + entry + text} {
			folded := new(Folder).Append(nil, text)
			signature := new(Signer).Append([]uint64{1}, slices.Clone(folded))[1:]
			if p.Passes(folded) && !p.ForSignatures().Passes(signature) {
				t.Errorf("the signature of %q is ruled out for %q", text, entry)
			}
		}
	})
}

func TestSignaturesRuleOutMostTexts(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	const texts = 5_000
	passed := map[string]int{"kys": 0, "scam": 0, "casino": 0}
	var signer Signer
	for range texts {
		var text strings.Builder
		for range 100 {
			text.WriteByte("bdefghjlpqrtuvwxz    "[r.IntN(21)])
		}
		signature := signer.Append(nil, []byte(text.String()))
		for word := range passed {
			if (Prefilter{{NeedleOf(word)}}).ForSignatures().Passes(signature) {
				passed[word]++
			}
		}
	}
	if passed["kys"] > texts/10 || passed["scam"] > texts/100 || passed["casino"] > texts/1_000 {
		t.Errorf("of %d texts without these words, %v passed", texts, passed)
	}
}
