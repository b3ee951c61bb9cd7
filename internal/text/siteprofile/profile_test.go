package siteprofile

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

const (
	garden = "roses tulips compost mulch pruning seedlings watering shade frost harvest weeds spade soil roots " +
		"blossom hedge orchard greenhouse slugs bulbs"
	cream = "wrinkles collagen moisture peptides smoother serum radiant youthful formula ingredients elastic complexion"
)

// history returns texts of twelve words from a vocabulary.
func history(vocabulary string, n int, trusted bool) (texts []Text) {
	words := strings.Fields(vocabulary)
	r := rand.New(rand.NewPCG(1, 0))
	for range n {
		r.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
		text := Read("", strings.Join(words[:12], " "))
		text.Trusted = trusted
		texts = append(texts, text)
	}
	return texts
}

func TestEveryTextFitsAYoungSite(t *testing.T) {
	for n, want := range map[int]bool{0: true, MinTexts - 1: true, MinTexts: false, MaxTexts: false} {
		for _, trusted := range []bool{true, false} {
			p := Build(history(garden, n, trusted))
			if p.Fits("", cream) != want || !p.Fits("", garden) || !p.Fits("Serum", "Too short to tell") {
				t.Errorf("with %d texts, trusted %t, the cutoff is %.2f", n, trusted, p.cutoff)
			}
		}
	}
}

func TestOnlyTrustedTextsChangeTheSubject(t *testing.T) {
	for _, trusted := range []bool{true, false} {
		linked := Read("", garden+" https://www.shop.cream.example/offer")
		linked.Trusted = trusted
		p := Build(slices.Concat(history(garden, MinTexts, false), history(cream, 500, trusted), []Text{linked, linked}))
		if p.Fits("", cream) != trusted || p.IsNew("cream.example") == trusted {
			t.Errorf("trusted %t: fits %t, new %t", trusted, p.Fits("", cream), p.IsNew("cream.example"))
		}
	}
}

func TestWordsIgnoreInflectionCodeAndURLs(t *testing.T) {
	want := wordsOf("", "pruning seedlings")
	for _, text := range []string{
		"PRUNING, a seedling!", "pruning `wrinkles` seedlings", "pruning\n```go\nserum `a`\n```\nseedlings",
		"pruning seedlings (https://cream.example/serum)",
	} {
		if !slices.Equal(wordsOf("", text), want) {
			t.Errorf("%q has other words", text)
		}
	}
	if got := len(wordsOf("玫瑰修剪", "长春花")); got != 5 {
		t.Errorf("Chinese has %d pairs", got)
	}
}

func TestDomains(t *testing.T) {
	got := Domains("See a.shop.co.uk", "https://b.shop.co.uk/x https://kim.github.io https://en.wikipedia.org/wiki/Rose "+
		"http://localhost:8080 http://192.168.1.4 http://nas.local http://203.0.113.9/x ｓｅｅｄｓ．ｃｏｍ ann@mail.com")
	if want := []string{"shop.co.uk", "kim.github.io", "203.0.113.9", "seeds.com"}; !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestProfileIsBounded(t *testing.T) {
	letters := strings.NewReplacer("0", "q", "1", "r", "2", "s", "3", "t", "4", "u", "5", "v", "6", "w", "7", "x",
		"8", "y", "9", "z")
	var texts []Text
	for i := range MaxTexts / 10 {
		var b strings.Builder
		for n := range 1_000 {
			word := letters.Replace(fmt.Sprintf("%06x", i/2*1_000+n))
			fmt.Fprintf(&b, "%s %[1]s.com ", word)
		}
		text := Read("", b.String())
		text.Trusted = true
		texts = append(texts, text)
	}
	if size := Build(texts).Size(); size > 100<<10 {
		t.Errorf("a tenth of the texts takes %d bytes", size)
	}
}

func FuzzRead(f *testing.F) {
	for _, seed := range []string{"", "`", "``a`", "http://", "http://.", "a.com", "\xff.\xffa", "玫瑰", "http://1"} {
		f.Add(seed, seed)
	}
	f.Fuzz(func(t *testing.T, title, text string) {
		got := Read(title, text)
		if len(got.domains) > maxDomains || len(got.words) > (len(title)+maxTextBytes)/2 || !slices.IsSorted(got.words) {
			t.Errorf("%d domains and %d words", len(got.domains), len(got.words))
		}
	})
}
