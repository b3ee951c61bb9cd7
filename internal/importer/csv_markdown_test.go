package importer

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/internal/text/markdown"
)

var foreignMarkdown = map[string]string{
	"More __sun__":                            "More __sun__",
	"Type `<b>x</b>`":                         "Type `<b>x</b>`",
	"```html\n<p>x</p>\n```":                  "```html\n<p>x</p>\n```",
	"<script>x</script>":                      "<script>x</script>",
	"Salt &amp; <b>pepper</b>, **sun**":       "Salt & **pepper**, **sun**",
	`See <a href="https://a.example">it</a>`:  "See [it](https://a.example)",
	"One<br>two\r\nthree":                     "One\ntwo\nthree",
	"A List<String> is <i>slow</i>":           `A List\<String> is *slow*`,
	"这是<b>重点</b>内容":                           "这是**重点**内容",
	"[It][1]\n\n[1]: https://a.example":       "[It](https://a.example)",
	"![Beans](https://a.example/b.png)":       "Beans <https://a.example/b.png>",
	"Beans\n=====":                            "# Beans",
	"<blockquote>\n\n*a*\n\n</blockquote>\nb": "> *a*\n\nb",
}

func TestCSVConvertsForeignMarkdown(t *testing.T) {
	for _, start := range []string{"uri,id,mode,text\n/a,1,1,", "url,objectId,nick,comment\n/a,1,Ann,"} {
		for source, want := range foreignMarkdown {
			rows, _, errs := readCSV(t, start+`"`+strings.ReplaceAll(source, `"`, `""`)+`"`, "", nil)
			if len(rows) != 1 || rows[0].Text != want || rows[0].Format != "markdown" {
				t.Errorf("%q: got %+v %s, want %q", source, rows, errs, want)
			}
		}

		if rows, _, _ := readCSV(t, start+"<p>2*3*4</p>", "", nil); rows[0].Format != "html" {
			t.Errorf("a row of HTML: %+v", rows[0])
		}
		rows, _, _ := readCSV(t, start+"<b>x</b>", "", map[string]string{"format": "markdown"})
		if rows[0].Text != "<b>x</b>" {
			t.Errorf("with a chosen format: %+v", rows[0])
		}
	}
}

// A comment renders the same whichever of its parts are written in HTML.
func TestMixedMarkdownRendersLikePureMarkdown(t *testing.T) {
	phrases := [][]string{
		{"word"}, {"a_b"}, {"1 < 2", "1 &lt; 2"}, {":smile:"}, {"||secret||"}, {"https://a.example/_x_/y"},
		{"**bold**", "<b>bold</b>", "<STRONG>bold</STRONG>"},
		{"(*aside*)", "(<em>aside</em>)"},
		{"很**好**的", "很<b>好</b>的"},
		{"~~old~~", "<del>old</del>"},
		{"`<b>x</b>`", "<code>&lt;b&gt;x&lt;/b&gt;</code>"},
		{"[it](https://a.example/?a=1&b=2)", `<a rel=nofollow href="https://a.example/?a=1&amp;b=2">it</a>`},
	}
	blocks := []string{"%s", "%s\nnext line", "> %s", "- %s\n- second\n\nend", "## %s", "%s\n\n---",
		"%s\n\n```go\nif a<b {}\n```", "| a | b |\n|---|---|\n| c | d |\n\n%s"}

	random := rand.New(rand.NewPCG(1, 2))
	for range 1_000 {
		var pure, mixed string
		for range 1 + random.IntN(3) {
			var pureLine, mixedLine []string
			for range 1 + random.IntN(4) {
				spellings := phrases[random.IntN(len(phrases))]
				pureLine = append(pureLine, spellings[0])
				mixedLine = append(mixedLine, spellings[random.IntN(len(spellings))])
			}

			block := blocks[random.IntN(len(blocks))] + "\n\n"
			pure += fmt.Sprintf(block, strings.Join(pureLine, " "))
			mixed += fmt.Sprintf(block, strings.Join(mixedLine, " "))
		}

		if got, want := markdown.HTML(convertMarkdown(mixed)), markdown.HTML(pure); got != want {
			t.Fatalf("%q renders as\n%s\nwant\n%s", mixed, got, want)
		}
	}
}

func TestExpensiveMarkdownStaysAsTyped(t *testing.T) {
	for _, source := range []string{
		"<b>x</b>" + strings.Repeat("[a](", 30_000),
		"[a]: https://a.example/" + strings.Repeat("x", 2_000) + "\n\n" + strings.Repeat("[a] ", 1_000),
	} {
		if got := convertMarkdown(source); got != source {
			t.Errorf("%.30q was converted to %d bytes", source, len(got))
		}
	}
}

func FuzzConvertMarkdown(f *testing.F) {
	for source := range foreignMarkdown {
		f.Add(source)
	}
	f.Fuzz(func(t *testing.T, source string) {
		got := convertMarkdown(source)
		if (got == "") != (source == "") || (utf8.ValidString(source) && !utf8.ValidString(got)) {
			t.Errorf("%q became %q", source, got)
		}
		if !strings.ContainsAny(source, "<[=") && got != source {
			t.Errorf("%q has no foreign syntax, but became %q", source, got)
		}
	})
}
