package notifications

import "testing"

func TestWithoutLinks(t *testing.T) {
	for text, want := range map[string]string{
		"Subscribe http://pills.example/buy bit.ly/abc": "Subscribe […] […]",
		"WWW.Pills.Example or sales@pills.example":      "[…] or […]",
		"пример.рф xn--e1afmkfd.xn--p1ai 192.0.2.7/buy": "[…] […] […]",
		"pills.\u200bexample pills。example":             "[…] […]",
		"See Cargo.lock, main.go and (index.html).":     "See Cargo.lock, main.go and (index.html).",
		"pills.com.lock pills.lock/pills.com 192.0.2.7": "[…] […] […]",
		"It costs 3.50, e.g. today... Fine. 你好。再见":      "It costs 3.50, e.g. today... Fine. 你好。再见",
	} {
		if got := withoutLinks(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestTitleWithoutLinks(t *testing.T) {
	for title, want := range map[string]string{
		"example.org security advisory": "example[.]org security advisory",
		"example.org: a farewell":       "example[.]org: a farewell",
		"Cheap at pills.example":        "Cheap at […]",
		"pills.example/buy today":       "[…] today",
	} {
		if got := titleWithoutLinks(title); got != want {
			t.Errorf("%q: got %q, want %q", title, got, want)
		}
	}
}
