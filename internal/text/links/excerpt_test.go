package links

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestAnExcerptHasTheSameHosts(t *testing.T) {
	pieces := strings.Split("https://|HTTP://|a|b-c|www|.|.|.com|.COM|.me|.Length|/|/x|?| | |\n|`|(|)|[|]|@|:|é|．|.рф", "|")
	r := rand.New(rand.NewPCG(1, 0))
	for range 20_000 {
		var text string
		for range r.IntN(9) {
			text += pieces[r.IntN(len(pieces))]
		}
		if got, want := Domains(Excerpt(text), 9), Domains(text, 9); !slices.Equal(got, want) {
			t.Fatalf("%q has %q, and its excerpt %q", text, want, got)
		}
	}

	if got := Excerpt("Call items.Length, as https://docs.example/a says."); got != "http://docs.example/a" {
		t.Errorf("the excerpt is %q", got)
	}
}
