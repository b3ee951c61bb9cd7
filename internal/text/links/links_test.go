package links

import (
	"strings"
	"testing"
)

func addressesIn(text string) (all []string) {
	for _, l := range Append(nil, []byte(text)) {
		all = append(all, l.Address)
	}
	return all
}

func TestLinks(t *testing.T) {
	for text, want := range map[string]string{
		"see http://a.example, www.b.example. and c.com!": "a.example www.b.example c.com",
		"https://user:pw@a.example:8080/p?q=1.":           "a.example/p?q=1",
		"casino-royal.example, royal.bet, config.example": "casino-royal.example royal.bet",
		"[a.com/x](https://b.com/y)":                      "a.com/x b.com/y",
		"bit.ly/x, but not so.it or main.rs or me@a.com":  "bit.ly/x",
		"http://10.0.0.1/ http://пример.рф/путь":          "10.0.0.1/ пример.рф/путь",
		"http:// ... a.b 1.5 ://":                         "",
	} {
		if got := strings.Join(addressesIn(text), " "); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func FuzzLinks(f *testing.F) {
	for _, text := range []string{"https://u@a.example:1/p b.com", "http://。", "a.com/://@:", "看a.com吧", "\xff.com/\xff"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, l := range Append(nil, []byte(text)) {
			if l.hostLen >= MaxHost || len(l.Address)-l.hostLen > maxPath ||
				strings.ContainsAny(l.Host(), "/?#@: ") {
				t.Errorf("%q has the link %+v", text, l)
			}
		}
	})
}
