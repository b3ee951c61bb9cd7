package markdown

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"ticketing/domain"
)

// visibleText returns the text nodes of an HTML fragment.
func visibleText(fragment string) string {
	var b strings.Builder
	for z := html.NewTokenizer(strings.NewReader(fragment)); z.Next() != html.ErrorToken; {
		if t := z.Token(); t.Type == html.TextToken {
			b.WriteString(t.Data)
		}
	}
	return strings.TrimSpace(b.String())
}

// attributeValues returns the values of the named attributes in an HTML fragment.
func attributeValues(fragment string, names ...string) (values []string) {
	for z := html.NewTokenizer(strings.NewReader(fragment)); z.Next() != html.ErrorToken; {
		for _, a := range z.Token().Attr {
			if slices.Contains(names, a.Key) {
				values = append(values, a.Val)
			}
		}
	}
	return values
}

func TestOrdinaryProseSurvives(t *testing.T) {
	for _, prose := range []string{
		"Leser*innen und Autor*innen", "Leser*innen/Autor*innen", "ein*e Bürger*innenmeister*in", "les lecteur*rice*s",
		"2*3*4", "a*b*c", "(a+b)*(c+d)*(e+f)", "2*(3)*4 + 2*(5)", "2 * 3 * 4", "x**2 + y**2", "2**3**4",
		"f**k this s**t", "f***ing s***", "*.txt and *.md", "snake_case_name",
		"3. Mai\n7. Juni\n9. Juli", "1. Mai\n1. Juni", "03. Mai\n04. Mai", "3. Mai\n\n7. Juni", "5) a\n2) b",
		"3. Mai", "3. Mai war gut", "24. Dezember\n25. Dezember",
		"1. Jan. frei\n1. MÄRZ zu", "1. ledna\n1. května", "Thanks\n--\nAnn", "awww.so.cute", "www.a",
		`[s](#top "Top")`, "handlers[i](request)", "![cat](cat.png)", "[a]()",
	} {
		if got := Text(prose); got != prose {
			t.Errorf("the text of %q is %q", prose, got)
		}
		if got := HTML(prose); visibleText(got) != strings.ReplaceAll(prose, "\n\n", "\n") {
			t.Errorf("the HTML of %q is %q", prose, got)
		}
	}
}

func TestEmphasis(t *testing.T) {
	for source, want := range map[string]string{
		"**注意：**正文":                  "<strong>注意：</strong>正文",
		"这是**“重点”**内容":               "这是<strong>“重点”</strong>内容",
		"これは**「重要」**です。**次**":        "これは<strong>「重要」</strong>です。<strong>次</strong>",
		"**스크립트(script)**라고":         "<strong>스크립트(script)</strong>라고",
		"这是*重点*内容":                   "这是<em>重点</em>内容",
		"*Leser*innen*":              "<em>Leser*innen</em>",
		"Leser*innen sind *wichtig*": "Leser*innen sind <em>wichtig</em>",
		"un**believ**able":           "un<strong>believ</strong>able",
		"(*a*), ***b*** and _c_":     "(<em>a</em>), <em><strong>b</strong></em> and <em>c</em>",
	} {
		if got := HTML(source); got != "<p>"+want+"</p>\n" {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}
}

func TestRulesSeeThroughAsterisks(t *testing.T) {
	for source, want := range map[string]string{
		"k*y*s": "kys", "k**y**s": "kys", "*k*ys": "kys", "ky*s*": "kys", "k***y***s": "kys", "k*y**s***": "kys",
		"visit sp*a*m.example now": "spam.example", "go k*ill your*self": "go kill yourself",
		"ki*l*l yourself": "kill yourself", "k**ill your**self": "kill yourself", "f*ck this sh*t": "f*ck this sh*t",
	} {
		if got := ForRules(domain.Markdown, source); !strings.Contains(got, want) {
			t.Errorf("%q: rules get %q, without %q", source, got, want)
		}
	}
	if got := ForRules(domain.Markdown, "a*b https://x.example c*d"); strings.Count(got, "://") != 1 {
		t.Errorf("the link is repeated: %q", got)
	}
	if got := ForRules(domain.Markdown, strings.Repeat("a*b ", domain.MaxBody/5)); len(got) > domain.MaxBody {
		t.Errorf("rules get %d characters", len(got))
	}
}

func TestRulesSeeWhereCodeIs(t *testing.T) {
	for source, want := range map[string]string{
		"Run `get https://a.example`.":   "Run `get https://a.example`.",
		"a\n\n    b\n\nc":                "a\n```\nb\n```\nc",
		"~~~go\nb\n~~~":                  "```\ngo\nb\n```",
		"bad `word`":                     "bad word",
		"bad`word https://a.example`":    "badword https://a.example",
		"`https://spam.ex`**ample** now": "https://spam.example now",
		"`https://spam`.example now":     "https://spam.example now",
	} {
		if got := ForRules(domain.Markdown, source); got != want {
			t.Errorf("%q: rules get %q, want %q", source, got, want)
		}
	}
}

func TestAutolinksEnd(t *testing.T) {
	const site = "https://a.example"
	// The URL is in braces.
	for _, c := range []string{
		"„{%/seite}“", "‚{%/seite}‘", "«{%/page}»", "»{%/side}«", "‹{%/x}›", "「{%/x}」", "〈{%/x}〉",
		"انظر {%/page}، ثم", "{%/page}؟", "{%/page}؛", "{%/x}۔", "{%/x}। फिर", "{%/x}։", "{%/x}።", "{%/x}။", "{%/x}．",
		"{%}を見て", "{%}를 보세요", "{%}ดูที่นี่", "{%:8080}を見て", "{http://127.0.0.1}を見て", "{https://例え.テスト}を見て",
		"{https://пример.рф}", "{https://www.abc商店.jp/x}", "{http://[::1]:80/x}.", "{%}'s page", "{%}’s", "{%},and",
		"{%/x}—it is", "{%/x}…", "{%/x}👍", "{%/x}❤️", "{%/x}™", "{%/x}\u200f", "{%/x}\u200b", "{%/x}\u200d",
		"{%/wiki/Köln}", "{%/wiki/東京}。", "{%/wiki/हिन्दी}", "{%/wiki/می\u200cشود}", "{%/wiki/Moore's_law}",
		"{%/watch?v=abc123_}", "{%/watch?v=abc123-}", "{%/?f=a|b}", "|{%/x}|y|", "{%/?a[]=1}", "({%/x})and",
		"_{%/x}_", "__{%/a_b}__", "**{%/x}**", "_a_ {%/x_}",
	} {
		c = strings.Replace(c, "%", site, 1)
		want := []string{c[strings.Index(c, "{")+1 : strings.Index(c, "}")]}
		text := strings.NewReplacer("{", "", "}", "").Replace(c)
		var got []string
		for _, p := range Parts(text) {
			if p.Href != "" {
				got = append(got, p.Href)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("plain text %q links to %q", text, got)
		}
		if page := HTML(text); !strings.Contains(page, ">"+html.EscapeString(want[0])+"</a>") {
			t.Errorf("Markdown %q is %q", text, page)
		}
	}
	if page := HTML("**" + site + "/x**を見て"); !strings.Contains(page, "/x</a></strong>を見て") {
		t.Errorf("the link takes the end of the emphasis: %q", page)
	}
}

func TestEachBlockHasItsDirection(t *testing.T) {
	page := HTML("Hello\n\n# שלום\n\n> مرحبا\n\n- אחת\n- two\n\nhttps://a.example/ ו `f()`\n\n    קוד")
	for _, want := range []string{
		`<p dir="ltr">Hello`, `<h3 dir="rtl">`, `<blockquote dir="rtl">`, `<ul dir="rtl">`, `<li dir="rtl">אחת`,
		`<li dir="ltr">two`, `<p dir="rtl"><a `, ` dir="ltr">https://a.example/</a>`, `<code dir="ltr">f()`,
		`<pre dir="ltr">`,
	} {
		if !strings.Contains(page, want) {
			t.Errorf("%s is missing in\n%s", want, page)
		}
	}
}

func TestWords(t *testing.T) {
	for source, want := range map[string]string{
		"> A **quote**\n\n- one\n- [two](https://a.test/ \"title\")\n\n1. three": "A quote one two three",
		"# T\n```go\n1 > 0\n```\nhttps://a.test/ - no":                           "T 1 > 0 https://a.test/ - no",
	} {
		if got := Words(source); got != want {
			t.Errorf("Words(%q) = %q, want %q", source, got, want)
		}
	}
}

func TestReadableKeepsStrikethroughAndCells(t *testing.T) {
	for source, want := range map[string][2]string{ // Readable and Text
		"It is ~~not~~ **off**, 3~5": {"It is ~~not~~ off, 3~5", "It is not off, 3~5"},
		"> ~~a *b*~~\n\n1. ~~c~~":    {"> ~~a b~~\n1. ~~c~~", "> a b\n1. c"},
		"a|b|c\n-|-|-\n||~~x~~|\n`y\\|`||z\n\nd|e": {"| a | b | c |\n| | ~~x~~ |\n| y\\| | | z |\nd|e",
			"a b c\nx\ny| z\nd|e"},
	} {
		if got := [2]string{Readable(domain.Markdown, source), Text(source)}; got != want {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}
}
