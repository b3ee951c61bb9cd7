package markdown

import (
	"regexp"
	"strings"
	"testing"
)

func TestInlineHTML(t *testing.T) {
	for source, want := range map[string]string{
		"Read [the FAQ](https://example.org/faq).": `Read <a href="https://example.org/faq">the FAQ</a>.`,
		"See https://example.org/wiki, or /faq":    `See <a href="https://example.org/wiki">https://example.org/wiki</a>, or /faq`,
		"**Hi**\r\n\r\n      - one\r\n- two\n# 1":  "<strong>Hi</strong><br><br>- one<br>- two<br># 1",
		"שלום\n\nhello":                            "שלום<br><br>hello",
		"<p>a</p> [b](javascript:c)":               "&lt;p&gt;a&lt;/p&gt; [b](javascript:c)",
	} {
		if got := strings.ReplaceAll(InlineHTML(source), ` rel="`+rel+`"`, ""); got != want {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}
}

func TestInlineForEmail(t *testing.T) {
	got := InlineForEmail("Read **[the FAQ](/faq)**.\n\n- one\n- two", "https://forum.example")
	if want := "Read the FAQ.\n\n- one\n- two\nhttps://forum.example/faq"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

var inlineTag = regexp.MustCompile(`</?(br|em|strong|del|code|a)( [^<>]*)?>`)

func FuzzInlineHTML(f *testing.F) {
	f.Add("> a\n\n```\n<b>\n```\n\n| a |\n|---|\n\n[x](/y \"</p>\") www.example.org ~~a~~ `b` ||c||")
	f.Fuzz(func(t *testing.T, source string) {
		if html := InlineHTML(source); strings.ContainsAny(inlineTag.ReplaceAllString(html, ""), "<>") {
			t.Errorf("%q has other elements: %q", source, html)
		}
	})
}
