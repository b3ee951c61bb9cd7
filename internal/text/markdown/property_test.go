package markdown

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"ticketing/domain"
)

// Fragments of generated documents. Each @ becomes a word that occurs nowhere else.
var (
	linePrefixes = []string{"", "", "", " ", "  ", "   ", "    ", "      ", "\t", " \t", "> ", ">", ">\t", "- ", "-\t",
		"* ", "+     ", "1. ", "2. ", "7) ", "007. ", "# ", "###### ", "```", "~~~", "````"}
	inlines = []string{"@", "@", "@ @", "*@*", "**@**", "_@_", "@*@*@", "`@`", "``@", "\\@", "<@>", "<@:@>",
		"<a @=\"@\">", "<!-- @ -->",
		"[@](https://a.example/@)", "[@](https://a.example \"@\")", "[@](https://a.example '@\n@')",
		"[@](@)", "[@](<@ @> (@))", "[@](javascript:@)", "[](@)", "![@](https://a.example/@ \"@\")", "![@](@ \"@\")",
		"[![@](@)](https://a.example/@)", "![[@](https://a.example/@)](@)", "[@][@]", "[@]: @ \"@\"", "[^@]", "[@", "](@)",
		"https://a.example/@", "<https://a.example/@>", "| @ | @ |", "@|@\n-|-\n@|@|@", "|@|\n|:-:|\n",
		"[@](/@)", "[@](//@)", "[@](/\\@)", "[@](www.@.example)", "[www.a.example](www.a.example)", "www.@.example",
		"**www.a.example/@**", "\n---\n", "\n* * *\n", "___", "\n1. @\n1. @",
		"|-|-|", "|", "`@\\|@`", "@\\|@", "~~@~~", "~@~", "~~@", ":@:", ":tada:",
		"---", "===", "#", "&@;", "א @", "  ", "\\", ""}
)

// generate returns a Markdown document and the words in it.
func generate(r *rand.Rand) (source string, words []string) {
	var b strings.Builder
	switch r.IntN(40) { // exceed the parser's bounds
	case 0:
		b.WriteString(strings.Repeat(linePrefixes[10+r.IntN(10)], maxDepth+2))
	case 1:
		b.WriteString(strings.Repeat("*a* ", maxEmphasis/2-r.IntN(3)))
	case 2:
		b.WriteString(strings.Repeat("[a][b] ", maxBrokenLinks-r.IntN(3)))
	}
	for range 1 + r.IntN(10) {
		for range r.IntN(4) {
			b.WriteString(linePrefixes[r.IntN(len(linePrefixes))])
		}
		for range r.IntN(4) {
			b.WriteString(inlines[r.IntN(len(inlines))] + " "[:r.IntN(2)])
		}
		b.WriteString([]string{"\n", "\n", "\n\n", "\r\n", ""}[r.IntN(5)])
	}
	source = regexp.MustCompile("@").ReplaceAllStringFunc(b.String(), func(string) string {
		words = append(words, fmt.Sprintf("w%dx", len(words)))
		return words[len(words)-1]
	})
	return source, words
}

// rendered returns what a browser can show of a text: its text nodes, link targets and tooltips.
func rendered(source string) string {
	page := HTML(source)
	return visibleText(page) + " " + strings.Join(attributeValues(page, "href", "title"), " ")
}

func TestEveryWordIsRenderedAndEvaluated(t *testing.T) {
	const seed = 1
	r := rand.New(rand.NewPCG(seed, 0))
	for i := range 5000 {
		source, words := generate(r)
		text, page, legacy := Text(source), rendered(source), LegacyText(source)
		for _, word := range words {
			if !strings.Contains(text, word) || !strings.Contains(page, word) {
				t.Fatalf("seed %d, document %d: %s is lost\nsource: %q\ntext:   %q\npage:   %q", seed, i, word, source,
					text, page)
			}
			if !strings.Contains(legacy, word) && !MayHaveHiddenText(source) {
				t.Fatalf("seed %d, document %d: the filter misses %s in %q", seed, i, word, source)
			}
		}
	}
}

func TestReadableOnlyAddsDelimiters(t *testing.T) {
	const seed = 3
	r, bare := rand.New(rand.NewPCG(seed, 0)), regexp.MustCompile(`[\s~|\\>-]`)
	for i := range 1000 {
		source, _ := generate(r)
		got := Readable(domain.Markdown, source)
		if bare.ReplaceAllString(got, "") != bare.ReplaceAllString(Text(source), "") {
			t.Fatalf("seed %d, document %d: %q became %q", seed, i, source, got)
		}
	}
}

// characterReference matches syntax that stands for other characters than its own: entities and emoji shortcodes.
var characterReference = regexp.MustCompile(`&#?\w+;|:[a-z0-9_+-]+:`)

func FuzzEveryWord(f *testing.F) {
	r := rand.New(rand.NewPCG(2, 0))
	for range 50 {
		source, _ := generate(r)
		f.Add(source)
	}
	f.Add("```a")
	f.Fuzz(func(t *testing.T, source string) {
		if !utf8.ValidString(source) || strings.Contains(source, "\x00") || characterReference.MatchString(source) {
			return
		}
		text, page := Text(source), rendered(source)
		if out := HTML(source); !strings.Contains(out, "href") && policy().Sanitize(out) != out {
			t.Fatalf("the sanitizer would change %q, from %q", out, source)
		}
		for word := range strings.FieldsFuncSeq(source, func(r rune) bool { return !isWordRune(r) }) {
			// Browsers number lists themselves, and get link targets percent-encoded and with a lowercase scheme.
			asciiLetters := !strings.ContainsFunc(word, func(r rune) bool { return r > 'z' || !unicode.IsLetter(r) })
			if !strings.Contains(text, word) ||
				asciiLetters && !strings.Contains(strings.ToLower(page), strings.ToLower(word)) {
				t.Fatalf("%q is lost\nsource: %q\ntext:   %q\npage:   %q", word, source, text, page)
			}
		}
	})
}

func TestLegacyRenderingLeavesOutUnevaluatedText(t *testing.T) {
	for source, hidden := range map[string]bool{
		"Nice.\n\n    kys": true, "\tkys": true, "Nice.\n\n    a\n\nkys": true, "- a\n\n      kys\n- b": true,
		">     kys": true, `[ok](https://a.example "kys")`: true, "[ok](kys)": true, "```kys\n```": true,
		"kys": false, "a\n    kys": false, "[ok](https://a.example/kys)": false, "```\nkys\n```": false, "1. kys": false,
	} {
		if HasHiddenText(source) != hidden || strings.Contains(LegacyHTML(source), "kys") == hidden ||
			strings.Contains(LegacyText(source), "kys") == hidden {
			t.Errorf("%q: hidden is %v, and pages show %q", source, HasHiddenText(source), LegacyHTML(source))
		}
	}
}
