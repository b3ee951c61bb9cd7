package markdown

import (
	"math/rand/v2"
	"testing"

	"ticketing/domain"
)

func TestQuotesOfEarlierReleasesStayVerified(t *testing.T) {
	for _, c := range []struct {
		source, evidence string
		want             domain.QuoteSet
	}{
		{"> Quoted.\n\nSee [this](/rules).", "See [this](/rules).", 1},
		{"> Quoted.\n\nSee [this](www.a.example).", "See [this](www.a.example).", 1},
		{"> Quoted.\n\na\n\n---\n\nb", "a\n\n---\n\nb", 1},
		{"> Quoted.\n\na\n\n1. b\n1. c", "a\n\n1. b\n1. c", 1},
		{"1. > Quoted.\n1. b", "1.\n\n1. b", 1},
		{"> a\n---\n> b\n\n> Quoted.\n\nc", "> a\n---\nb\nc", 4},
		{"> Quoted.\n\nSee [this](/rules).", "> Quoted.\nSee [this](/rules).", 0},
	} {
		if got := Omitted(c.source, c.evidence).Quotes; got != c.want {
			t.Errorf("%q: the verified quotes are %b, want %b", c.source, got, c.want)
		}
	}
}

func TestQuotesFindTheirSourceInBothGrammars(t *testing.T) {
	const source = "Read the [rules](/rules) first.\n\n---\n\n1. Be kind.\n1. Be brief."
	for _, selected := range []string{"Read the rules first.", "Be kind.\nBe brief.", "first.\n\nBe kind."} {
		reply := QuoteSelection(domain.Markdown, source, selected, "Ann", "https://a.example/") + "Yes."
		if !Quotes(reply)[0].IsFrom(OwnWords(domain.Markdown, source)) {
			t.Errorf("%q is not verified", reply)
		}
	}

	stored := NewOutline(domain.Markdown, FormatQuote(domain.PlainText, source, "Ann", "https://a.example/"))
	if !NewOutline(domain.Markdown, source).HasInOwnWords(&stored.Blocks[0]) {
		t.Error("a quote of what earlier releases showed has lost its source")
	}
}

func FuzzGrammarFilter(f *testing.F) {
	r := rand.New(rand.NewPCG(5, 0))
	for range 200 {
		source, _ := generate(r)
		f.Add(source)
	}
	f.Fuzz(func(t *testing.T, source string) {
		if !mayDependOnGrammar(source) && Text(source) != renderText(firstRulesParser(), source) {
			t.Fatalf("the filter misses %q", source)
		}
	})
}
