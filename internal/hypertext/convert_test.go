package hypertext

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestText(t *testing.T) {
	for _, tc := range []struct{ in, want string }{
		{"plain, I <3 this & that", "plain, I <3 this & that"},
		{"<p>Hello, <b>World</b>.</p><p>Tom &amp; Ann</p>", "Hello, World.\n\nTom & Ann"},
		{"<p>one</p>\n\n\n<p>two<br>three</p>\n", "one\n\ntwo\nthree"},
		{"typed on\ntwo lines", "typed on\ntwo lines"},
		{`see <a href="https://a.example/x?a=1&amp;b=2">this</a>!`, "see this https://a.example/x?a=1&b=2!"},
		{`<a href="http://a.example/long/way">a.example/long...</a>`, "http://a.example/long/way"},
		{`<a href="http://a.example/" rel="nofollow">http://a.example/</a>`, "http://a.example/"},
		{`<a href="http://disq.us/url?url=https%3A%2F%2Fa.example%2Fx%3Fb%3AsIg-n&amp;cuid=1">a.example</a>`,
			"https://a.example/x?b"},
		{`<a href="http://disq.us/url?url=http%3A%2F%2Fa.example&amp;cuid=1">this</a>`, "this http://a.example"},
		{`<a href="http://disq.us/p/1abc">here</a>`, "here http://disq.us/p/1abc"},
		{`<a href="javascript:alert(1)">click</a>`, "click"},
		{"<blockquote><p>so</p><p>they say</p></blockquote><p>Yes.</p>", "> so\n> \n> they say\n\nYes."},
		{"<ul><li>a</li><li>b</li></ul>", "- a\n- b"},
		{`<img src="https://a.example/cat.png">`, "https://a.example/cat.png"},
		{"a<script>alert('x')</script>b<style>p {}</style>", "ab"},
		{"<blockquote>never closed", "> never closed"},
		{"&lt;b&gt; stays text", "<b> stays text"},
	} {
		if got := Text(tc.in); got != tc.want {
			t.Errorf("%q: %q, want %q", tc.in, got, tc.want)
		}
	}
}

func FuzzText(f *testing.F) {
	f.Add(`<p>a <a href="x">y</a></p><blockquote><li>`)
	f.Fuzz(func(t *testing.T, s string) {
		if got := Text(s); utf8.ValidString(s) && !utf8.ValidString(got) || strings.Contains(got, "\n\n\n") {
			t.Errorf("%q: %q", s, got)
		}
	})
}
