package words

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

// invented returns a list of n words of 4 to 12 letters, and a text of ordinary length that has none of them.
func invented(b *testing.B, n int) (*List, string) {
	b.Helper()
	r := rand.New(rand.NewPCG(3, 0))
	word := func() string {
		w := make([]byte, 4+r.IntN(9))
		for i := range w {
			w[i] = "etaoinshrdlcumwfgypbvkjxqz"[min(r.IntN(26), r.IntN(26))]
		}
		return string(w)
	}
	l := NewList(Newest)
	for i := range n {
		if err := l.Add(0, i, word()+"q", false); err != nil {
			b.Fatal(err)
		}
	}
	text := &strings.Builder{}
	for text.Len() < 200 {
		text.WriteString(word() + "s ")
	}
	return l, text.String()
}

// BenchmarkFirst looks for short and long lists in 200 bytes.
func BenchmarkFirst(b *testing.B) {
	for _, n := range []int{20, 1_000, 100_000} {
		l, text := invented(b, n)
		f, err := l.Build(1, MaxEnding)
		if err != nil {
			b.Fatal(err)
		}
		hits, t := make([]Hit, 1), Trail{}
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			for b.Loop() {
				if First(f, text, hits, &t) > 0 {
					b.Fatal(hits)
				}
			}
		})
	}
}

// BenchmarkBuild makes the finder of a long list.
func BenchmarkBuild(b *testing.B) {
	for b.Loop() {
		l, _ := invented(b, 100_000)
		f, err := l.Build(1, MaxEnding)
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(float64(IndexSize(f.Len(), len(f.parts[0].text)))/(1<<20), "MiB")
	}
}

// typicalComments have about 150 characters each.
var typicalComments = []struct{ language, text string }{
	{"english", "I tried the wider tires last weekend and I can’t believe the difference. The ride is smoother, and " +
		"I was no slower on the climb. Thanks for the tip! 👍"},
	{"german", strings.Repeat("Ich bin am Wochenende die große Runde gefahren, und die Straße war viel schöner. ", 2)},
	{"turkish", strings.Repeat("Hafta sonu geniş lastikleri denedim, sürüş çok daha rahattı. Sık sık çıkacağım. ", 2)},
	{"russian", strings.Repeat("В выходные я попробовал широкие шины, и всё стало гораздо удобнее. Спасибо! ", 2)},
	{"greek", strings.Repeat("Δοκίμασα τα φαρδιά λάστιχα το Σάββατο και η διαφορά είναι πολύ μεγάλη. ", 2)},
	{"persian", strings.Repeat("آخر هفته لاستیک های پهن را امتحان کردم و خیلی راحت تر بود. ممنون از راهنمایی. ", 2)},
	{"japanese", strings.Repeat("週末に太いタイヤを試してみましたが、乗り心地がとても良くなりました。", 4)},
}

// BenchmarkMatchComment folds a comment and looks for 1,000 words in it, by each version.
func BenchmarkMatchComment(b *testing.B) {
	l, _ := invented(b, 1_000)
	for _, c := range typicalComments {
		for _, v := range []Version{V2, V3} {
			l.version = v
			f, err := l.Build(1, MaxEnding)
			if err != nil {
				b.Fatal(err)
			}
			folder, folded, hits, t := NewFolder(v), Folded{}, make([]Hit, 1), Trail{}
			b.Run(fmt.Sprint(c.language, "/v", v), func(b *testing.B) {
				for b.Loop() {
					folder.Fold(&folded, c.text)
					folded.First(f, hits, &t)
				}
			})
		}
	}
}
