package markdown

import (
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/net/html"
)

const (
	attributes = ` rel="nofollow ugc noopener"`
	tableStart = "<table tabindex=\"0\">\n<thead>\n<tr>\n"
)

var texts = []struct{ name, source, html, text string }{
	{"emphasis", "**bold** and *it*", "<p><strong>bold</strong> and <em>it</em></p>", "bold and it"},
	{"a divided word", "ba**dw**ord b`ad`", "<p>ba<strong>dw</strong>ord b<code>ad</code></p>", "badword bad"},
	{"lines", "a\nb\n\nc", "<p>a<br>\nb</p>\n<p>c</p>", "a\nb\n\nc"},
	{"a quote", "> ka\n> kb\n\nno", "<blockquote>\n<p>ka<br>\nkb</p>\n</blockquote>\n<p>no</p>", "> ka\nkb\nno"},
	{"lists", "- a\n- b\n\n3. c", "<ul>\n<li>a</li>\n<li>b</li>\n</ul>\n<ol start=\"3\">\n<li>c</li>\n</ol>",
		"- a\n- b\n3. c"},
	{"code", "```go\na *b* <c>\n```", "<pre><small>go</small>\n<code>a *b* &lt;c&gt;\n</code></pre>", "go\na *b* <c>"},
	{"headings", "# One\n###### Six", "<h3>One</h3>\n<h6>Six</h6>", "One\nSix"},
	{"a link", "[a](https://x.example/b?c&d)", `<p><a href="https://x.example/b?c&amp;d"` + attributes + ">a</a></p>",
		"a\nhttps://x.example/b?c&d"},
	{"a link that lies", "[https://bank.example](https://bad.example)",
		`<p><a href="https://bad.example"` + attributes + ">https://bank.example</a></p>",
		"https://bank.example\nhttps://bad.example"},
	{"a link that does not", "[https://x.example](https://x.example)",
		`<p><a href="https://x.example"` + attributes + ">https://x.example</a></p>", "https://x.example"},
	{"two links to a page", "[a](http://x.example) [b](http://x.example)", `<p><a href="http://x.example"` + attributes +
		`>a</a> <a href="http://x.example"` + attributes + ">b</a></p>", "a b\nhttp://x.example"},
	{"an address", "see(https://x.example/_a_b*c*), ok", `<p>see(<a href="https://x.example/_a_b*c"` + attributes +
		">https://x.example/_a_b*c</a>*), ok</p>", "see(https://x.example/_a_b*c*), ok"},
	{"an address in brackets", "<https://x.example>", `<p><a href="https://x.example"` + attributes +
		">https://x.example</a></p>", "https://x.example"},
	{"an image", "![a cat](https://x.example/cat.png)", `<p><a href="https://x.example/cat.png"` + attributes +
		">a cat</a></p>", "a cat\nhttps://x.example/cat.png"},
	{"a script's address", "[a](javascript:alert(1)) [b](//x.example) [c](https://%62ad.example)",
		"<p>[a](javascript:alert(1)) [b](//x.example) [c](https://%62ad.example)</p>",
		"[a](javascript:alert(1)) [b](//x.example) [c](https://%62ad.example)"},
	{"HTML", "<b onclick=x>a</b> <script>", "<p>&lt;b onclick=x&gt;a&lt;/b&gt; &lt;script&gt;</p>",
		"<b onclick=x>a</b> <script>"},
	{"what stands for itself", `\*a\* &#98;ad &amp;lt; C:\dir`, `<p>*a* bad &amp;lt; C:\dir</p>`, `*a* bad &lt; C:\dir`},
	{"what it does not know", "a\n--\n==b== | c\n[d]: https://x.example", "<p>a<br>\n--<br>\n==b== | c<br>\n[d]: " +
		`<a href="https://x.example"` + attributes + ">https://x.example</a></p>",
		"a\n--\n==b== | c\n[d]: https://x.example"},
	{"indented code", "Run this:\n\n    make run\n\nThen open the page.",
		"<p>Run this:</p>\n<pre><code>make run\n</code></pre>\n<p>Then open the page.</p>",
		"Run this:\nmake run\nThen open the page."},
	{"a leading tab", "\tDear all", "<pre><code>Dear all\n</code></pre>", "Dear all"},
	{"indented code in a list", "- a\n\n      deep\n- b",
		"<ul>\n<li>\n<p>a</p>\n<pre><code>deep\n</code></pre>\n</li>\n<li>\n<p>b</p>\n</li>\n</ul>", "- a\ndeep\n- b"},
	{"a link title", `[ok](https://x.example "a <title>")`,
		`<p><a href="https://x.example" title="a &lt;title&gt;"` + attributes + ">ok</a></p>",
		"ok\nhttps://x.example\na <title>"},
	{"a list that counts up", "1. a\n2.\n3. c", "<ol>\n<li>a</li>\n<li></li>\n<li>c</li>\n</ol>", "1. a\n2.\n3. c"},
	{"strikethrough", "ba~~dw~~ord 3~5 7~9 a ~~~b~~~", "<p>ba<del>dw</del>ord 3~5 7~9 a ~~~b~~~</p>",
		"badword 3~5 7~9 a ~~~b~~~"},
	{"a table", "Sizes:\n| a | *b* |\n|:-|-:|\n| `c \\| d` | e \\| f |", "<p>Sizes:</p>\n" + tableStart +
		"<th align=\"left\">a</th>\n<th align=\"right\"><em>b</em></th>\n</tr>\n</thead>\n<tbody>\n<tr>\n" +
		"<td align=\"left\"><code>c | d</code></td>\n<td align=\"right\">e | f</td>\n</tr>\n</tbody>\n</table>",
		"Sizes:\na b\nc | d e | f"},
	{"rows longer and shorter than the header", "a|b\n-|-\nc||extra\nd", tableStart +
		"<th>a</th>\n<th>b</th>\n</tr>\n</thead>\n<tbody>\n<tr>\n<td>c</td>\n<td></td>\n<td>extra</td>\n</tr>\n" +
		"<tr>\n<td>d</td>\n</tr>\n</tbody>\n</table>", "a b\nc extra\nd"},
	{"a header that does not fit", "a|b|c\n-|-", "<p>a|b|c<br>\n-|-</p>", "a|b|c\n-|-"},
	{"emoji", ":tada::+1: :no_such: `:x:` 10:100:5 std::x::y a[:-1:]",
		"<p>🎉👍 :no_such: <code>:x:</code> 10:100:5 std::x::y a[:-1:]</p>", "🎉👍 :no_such: :x: 10:100:5 std::x::y a[:-1:]"},
	{"a local link", "ba[dw](/rules)ord", `<p>ba<a href="/rules"` + attributes + ">dw</a>ord</p>", "badword\n/rules"},
	{"a target without a scheme", "[a](www.x.example)", `<p><a href="http://www.x.example"` + attributes + ">a</a></p>",
		"a\nwww.x.example"},
	{"a break ends a code span", "`\n***\nb&#97;d`", "<p>`</p>\n<hr>\n<p>bad`</p>", "`\n---\nbad`"},
	{"nothing", "", "", ""},
}

func TestTexts(t *testing.T) {
	for _, c := range texts {
		t.Run(c.name, func(t *testing.T) {
			if got := strings.TrimSpace(HTML(c.source)); got != c.html {
				t.Errorf("browsers get\n%s, want\n%s", got, c.html)
			}
			if got := Text(c.source); got != c.text {
				t.Errorf("people read\n%s, want\n%s", got, c.text)
			}
		})
	}
}

// letters are what a browser shows of a text, without white space and the marks of quotes and lists.
func letters(s string) string {
	var b strings.Builder
	for z := html.NewTokenizer(strings.NewReader(s)); z.Next() != html.ErrorToken; {
		if t := z.Token(); t.Type == html.TextToken {
			b.WriteString(t.Data)
		}
	}
	return strings.Join(strings.Fields(b.String()), "")
}

// Rules see what browsers show, whatever somebody types, and hardly more than was typed.
func FuzzText(f *testing.F) {
	for _, c := range texts {
		f.Add(c.source)
	}
	for _, c := range []string{">", "- ", "-\n", "[", "[a](", "*a", "a**b", "`", "&#", "http://a<", "é*"} {
		f.Add(strings.Repeat(c, 3))
	}
	f.Fuzz(func(t *testing.T, source string) {
		if len(source) > 2000 || !utf8.ValidString(source) || strings.ContainsAny(source, "\x00\r") {
			t.Skip()
		}
		text := Text(source)
		if n := utf8.RuneCountInString(source); utf8.RuneCountInString(text) > n+1 {
			t.Errorf("%d characters of %d: %q", utf8.RuneCountInString(text), n, text)
		}
		rest := strings.Join(strings.Fields(text), "")
		for _, r := range letters(HTML(source)) {
			i := strings.IndexRune(rest, r)
			if i < 0 {
				t.Fatalf("%q is shown, and is not in %q", r, text)
			}
			if skipped := strings.Trim(rest[:i], ">-0123456789.)"); skipped != "" { // browsers draw the markers
				t.Fatalf("%q is not shown of %q", skipped, text)
			}
			rest = rest[i+utf8.RuneLen(r):]
		}
	})
}

func BenchmarkComment(b *testing.B) {
	text := "I **would** take wide tyres, and *nothing* that you could not carry.\n\n> Two weeks, mostly on gravel.\n\n" +
		"See [this list](https://example.org/list) or https://example.org/more for some."
	b.Run("html", func(b *testing.B) {
		for b.Loop() {
			HTML(text)
		}
	})
	b.Run("text", func(b *testing.B) {
		for b.Loop() {
			Text(text)
		}
	})
}
