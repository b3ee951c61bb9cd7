package hypertext

import (
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/internal/text/markdown"
)

func TestConvertToPlainText(t *testing.T) {
	for source, want := range map[string]string{
		"plain, I <3 this & *that*":                     "plain, I <3 this & *that*",
		"<p>one</p>\n\n\n<p>two<br>three<br />\n4.</p>": "one\n\ntwo\nthree\n4.",
		"typed on\ntwo lines":                           "typed on\ntwo lines",
		"if a<b then stop. Thanks":                      "if a<b then stop. Thanks",
		"a<b and c>d, List<String>, Box<B>":             "a<b and c>d, List<String>, Box<B>",
		"use <?php echo 1; ?> or <script> here":         "use <?php echo 1; ?> or <script> here",
		"&lt;b&gt; stays text":                          "<b> stays text",
		"in <del>May</del> March":                       "in ~~May~~ March",
		"10<sup>3</sup>, H<sub>2</sub>O, e<sup>x</sup>": "10³, H₂O, e^(x)",
		"un<b>believ</b>able":                           "unbelievable",

		"<table><tr><th>a<th>b<tr><td>10<td><p>20</table>":                  "a | b\n10 | 20",
		"a<script>alert('x')</script>b<!-- <p>c --><i hidden>d</i>":         "ab",
		`<a href="http://a.example/long/way">a.example/long...</a>`:         "http://a.example/long/way",
		`<a href="http://a.example/" rel="nofollow">http://a.example/</a>`:  "http://a.example/",
		`<a href="javascript:alert(1)">click</a>`:                           "click",
		`<a href="mailto:a@a.example">me</a>`:                               "me (a@a.example)",
		`<img src="https://a.example/cat.png">`:                             "https://a.example/cat.png",
		`<img src="//a.example/cat.png">`:                                   "https://a.example/cat.png",
		`<img src="//a.example/d.png" alt=":dog:" class="tk-owo-emotion">`:  ":dog:",
		`hi <img src="https://a.example/s.gif" alt=":)" class="wp-smiley">`: "hi :)",
	} {
		if got, isMarkdown := Convert(source); got != want || isMarkdown {
			t.Errorf("%q: %q, %v, want %q", source, got, isMarkdown, want)
		}
	}
}

func TestConvertToMarkdown(t *testing.T) {
	for source, want := range map[string]string{
		"<p>Hello, <b>World</b>.</p><p>Tom &amp; Ann</p>":         "Hello, **World**.\n\nTom & Ann",
		"<i>so</i> 2*3 my_name\n3. May\n# 1":                      "*so* 2\\*3 my_name\n3\\. May\n\\# 1",
		`I use <a href="https://mulch.example/shop">Mulch</a>`:    "I use [Mulch](https://mulch.example/shop)",
		`<a href="https://a.example/x">a.example</a>`:             "[a.example](https://a.example/x)",
		`Run <a href="http://test.py">test.py</a>`:                "Run [test.py](http://test.py)",
		`<a href="http://disq.us/p/1abc">here</a>`:                "[here](http://disq.us/p/1abc)",
		"<b>see</b> https://a.example/_x?a&b.":                    "**see** <https://a.example/_x?a&b>.",
		"<blockquote><p>so</p><p>they say</blockquote><p>Yes.":    "> so\n>\n> they say\n\nYes.",
		"<blockquote>never closed":                                "> never closed",
		"<ul><li>a<li>b<ul><li>c</ul></ul>":                       "- a\n- b\n\n  - c",
		"<ol start=3><li>Cut<li>Feed</ol><ol><li>Rest</ol>Step 4": "3. Cut\n4. Feed\n\n1) Rest\n\nStep 4",
		"<ol reversed><li>b<li>a</ol><ol type=a><li>c</ol>":       "2\\. b\n1\\. a\n\na\\. c",
		"<pre><code>if a<b {\n\t```\n}</code></pre>":              "````\nif a<b {\n\t```\n}\n````",
		"<h2>C#</h2><code><?php $a_*b ?></code>":                  "## C\\#\n\n`<?php $a_*b ?>`",

		`<a href="http://disq.us/url?url=http%3A%2F%2Fa.example%3AsIg&amp;cuid=1">it</a>`: "[it](http://a.example)",
	} {
		if got, isMarkdown := Convert(source); got != want || !isMarkdown {
			t.Errorf("%q: %q, %v, want %q", source, got, isMarkdown, want)
		}
	}
}

var renderedTag = regexp.MustCompile(`<[^>]*>`)

// Readers see exactly the characters of the source, whatever Markdown would make of them.
func TestConvertKeepsVisibleText(t *testing.T) {
	texts := []string{"word", " ", " ", "\n", "\n\n", "    ", "*", "**", "_", "a_b", "`", "```", "[", "]", "(x)",
		"!", "#", "# ", "> ", "- ", "+ ", "1. ", "7) ", "~~~", `\`, "&", "&amp;", "<", "<b>", "注意：", ".",
		"https://a.example/_x_ ", "正文", "(", `"`}
	elements := []string{"b", "em", "code", "pre", "p", "blockquote", "h1", "span",
		`a href="https://a.example/(y"`, "ul"}
	random := rand.New(rand.NewPCG(1, 2))
	var generate func(depth int) (source, visible string)
	generate = func(depth int) (source, visible string) {
		for range 1 + random.IntN(4) {
			text := texts[random.IntN(len(texts))]
			part := html.EscapeString(text)
			if depth < 3 && random.IntN(3) == 0 {
				tag := elements[random.IntN(len(elements))]
				if part, text = generate(depth + 1); tag == "ul" {
					part = "<li>" + part + "</li>"
				}
				part = "<" + tag + ">" + part + "</" + strings.Fields(tag)[0] + ">"
			}
			source, visible = source+part, visible+text
		}
		return source, visible
	}
	letters := func(s string) string {
		return strings.ReplaceAll(strings.Join(strings.Fields(s), ""), "https://a.example/(y", "")
	}
	for range 3_000 {
		source, want := generate(0)
		text, isMarkdown := Convert(source)
		got := text
		if isMarkdown {
			got = html.UnescapeString(renderedTag.ReplaceAllString(markdown.HTML(text), ""))
		}
		if letters(got) != letters(want) {
			t.Fatalf("%q became %q, which reads %q", source, text, got)
		}
	}
}

func FuzzConvert(f *testing.F) {
	f.Add(`<p>a <a href="http://x">y</a></p><blockquote><ol start=2><li><sup>1−2</sup><table><td><pre>`)
	f.Fuzz(func(t *testing.T, s string) {
		if got, _ := Convert(s); utf8.ValidString(s) && !utf8.ValidString(got) || len(got) > 40*len(s) {
			t.Errorf("%q: %q", s, got)
		}
	})
}
