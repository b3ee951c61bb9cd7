package web

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func TestDecorations(t *testing.T) {
	for source, want := range map[string]string{
		"```go\nreturn \"<b>\"\n```":       `<span class="k">return</span> <span class="s">&#34;&lt;b&gt;&#34;</span>`,
		"```klingon\n<b>\n```":             `<small>klingon</small>` + "\n" + `<code tabindex="0">&lt;b&gt;`,
		"`a` and\n\n    </code></pre>":     "<code>a</code> and</p>\n" + `<pre><code tabindex="0">&lt;/code&gt;&lt;/pre&gt;`,
		"- [x] \"Done\"\n- [ ] Open":       `<input type="checkbox" disabled checked aria-label="&#34;Done&#34;">`,
		"- [ ] Open\n\n- [ ] **Loose**":    `<p><input type="checkbox" disabled aria-label="…"> <strong>`,
		"It was ||the \"butler\"||, sadly": `<span class="spoiler" tabindex="0">the &#34;butler&#34;</span>`,
		"a||b||c, or a || b || c":          "a||b||c, or a || b || c",
	} {
		if got := string(NewWritten(domain.Markdown, source).HTML); !strings.Contains(got, want) {
			t.Errorf("%q:\n%s\nlacks %s", source, got, want)
		}
	}
}
