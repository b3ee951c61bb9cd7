package markdown

import (
	"slices"
	"strings"
	"testing"
)

func TestParts(t *testing.T) {
	for text, want := range map[string][]string{
		"no link, http:// and ://":                         nil,
		"see http://a.example/x?a=1&b=2.":                  {"http://a.example/x?a=1&b=2"},
		"(https://a.example/Go_(game)), HTTP://B.example!": {"https://a.example/Go_(game)", "HTTP://B.example"},
		"(see https://a.example/)":                         {"https://a.example/"},
		"https://a.example/\"onclick=x":                    {"https://a.example/"},
		"<https://a.example/b>\nhttps://a.example/c":       {"https://a.example/b", "https://a.example/c"},
		"访问https://a.example。":                             {"https://a.example"},
		"javascript://a.example xhttp://a.example ftp://a": nil,
		"http://https://a.example":                         {"http://https://a.example"},
		"http://..., http://)":                             nil,
	} {
		var got []string
		var whole strings.Builder
		for _, p := range Parts(text) {
			whole.WriteString(p.Text)
			if p.Href != "" {
				got = append(got, p.Href)
			}
		}
		if !slices.Equal(got, want) || whole.String() != text {
			t.Errorf("%q: %q in %q", text, got, whole.String())
		}
	}
}

func FuzzParts(f *testing.F) {
	f.Add("a http://b.example/(c), d")
	f.Fuzz(func(t *testing.T, text string) {
		var whole strings.Builder
		for _, p := range Parts(text) {
			whole.WriteString(p.Text)
			if p.Href != "" && (p.Href != p.Text || !strings.HasPrefix(strings.ToLower(p.Href), "http")) {
				t.Errorf("%q leads to %q", p.Text, p.Href)
			}
		}
		if whole.String() != text {
			t.Errorf("%q became %q", text, whole.String())
		}
	})
}
