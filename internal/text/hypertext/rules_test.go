package hypertext

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
	"pgregory.net/rapid"
)

var readings = map[string]string{
	"you i<b></b>diot": "you idiot",
	"i<x-y>d</x-y><!-- no -->i</div><td>&#111;<wbr>t": "idiot",
	"<p>one  two</p>\n<p>three<br>four\nfive</p>":     "one two\nthree\nfour\nfive",
	"I <3 you &amp; &lt;b&gt;":                        "I <3 you & <b>",
	"if a<b you lose":                                 "if a\n<b you lose",
	"<table>id<tr><td>x</td></tr>iot</table>":         "idiot\nx",
	`<bdo dir=RTL>toidi</bdo>`:                        "idiot\ntoidi",

	"id<span hidden>x</span>iot":               "idiot\nidxiot",
	`id<div style="font-size: 0px">x</div>iot`: "idiot\nid x iot",
	`<i style="font-size: 0.9em">small</i>`:    "small",
	"<script>idiot</script>":                   "idiot",
	`id<img alt="io">t`:                        "idt\nio\nidiot",
	`<abbr title="an idiot">he</abbr>`:         "he\nan idiot",

	`<span data-mx-spoiler="an idiot">he</span>`:  "he\nan idiot",
	`<span data-mx-spoiler>he</span>`:             "he",
	`<div data-mx-maths="\text{id}i{}ot">x</div>`: "x\n\\text{id}i{}ot\nidiot",
	`<code class="wide language-idiot">x</code>`:  "x\nidiot",
	`<ol start="1488"><li>x</ol>`:                 "x\n1488",

	`<a href="https://a.example/?x&amp;y">here</a>`:         "here\nhttps://a.example/?x&y",
	`<a href="https://a.example/">https://a.example/</a>`:   "https://a.example/",
	`<a href="https://a.example">https://a.example.org</a>`: "https://a.example.org\nhttps://a.example",
	"<a href=' HTTP:\\\\bit%2E\tly\\x'>a</a>":               "a\nhttp://bit.ly/x",
	`<img src="//a.example/p.png">`:                         "https://a.example/p.png",
	`<a href="/about">a</a><img src="data:image/png,AA">`:   "a",
	`<a href="mailto:a@a.example">me</a>`:                   "me\nmailto:a@a.example",
}

func TestForRules(t *testing.T) {
	for source, want := range readings {
		if got, err := ForRules(source); got != want || err != nil {
			t.Errorf("%q: %q, %v, want %q", source, got, err, want)
		}
	}
}

func TestForRulesRefusesComplexHTML(t *testing.T) {
	var unclosed strings.Builder
	for i := range 400 {
		fmt.Fprintf(&unclosed, "<b a=%d>", i)
	}
	for _, source := range []string{strings.Repeat("<div>", 5_000),
		"<p>" + unclosed.String() + "</p>" + strings.Repeat("<p>x</p>", 5_000)} {
		if _, err := ForRules(source); !errors.Is(err, ErrTooComplex) {
			t.Errorf("%.20q: %v", source, err)
		}
	}
}

func TestMarkupDoesNotSplitAWord(t *testing.T) {
	invisible := rapid.SampledFrom([]string{"", "<b>", "</b>", "<i></i>", "<!--x-->", "<?x>", "<wbr>", "<x y='>'>",
		"</span>", "</div>", "<td>", "<a href=https://a.example>", "<span hidden>x</span>", "<script>x</script>",
		"<style>p{}</style>", `<u style="display:none">x<br></u>`, "<template><p>x</p></template>", "<img alt=x>"})
	spelling := rapid.SampledFrom([]string{"%c", "&#%d;", "&#x%x;", "<em>%c</em>"})
	rapid.Check(t, func(t *rapid.T) {
		word, source := rapid.StringMatching(`[a-zäß]{2,12}`).Draw(t, "word"), ""
		for _, letter := range word {
			source += fmt.Sprintf(spelling.Draw(t, "spelling"), letter) + invisible.Draw(t, "markup")
		}
		if got, err := ForRules(source); err != nil || strings.Split(got, "\n")[0] != word {
			t.Fatalf("%q: %q, %v", source, got, err)
		}
	})
}

// FuzzForRules checks that every word in the fragment's tree reaches the rules, and that the text stays small.
func FuzzForRules(f *testing.F) {
	for source := range readings {
		f.Add(source)
	}
	f.Fuzz(func(t *testing.T, source string) {
		got, err := ForRules(source)
		if err != nil || !utf8.ValidString(source) {
			return
		}
		if !utf8.ValidString(got) || len(got) > 8*len(source) {
			t.Fatalf("%q: %q", source, got)
		}
		nodes, _ := html.ParseFragmentWithOptions(strings.NewReader(source),
			&html.Node{Type: html.ElementNode, Data: "div", DataAtom: atom.Div}, html.ParseOptionEnableScripting(false))
		for _, root := range nodes {
			for _, n := range append(slices.Collect(root.Descendants()), root) {
				for word := range strings.FieldsSeq(n.Data) {
					if n.Type == html.TextNode && !strings.Contains(got, word) {
						t.Fatalf("%q: %q lacks %q", source, got, word)
					}
				}
			}
		}
	})
}
