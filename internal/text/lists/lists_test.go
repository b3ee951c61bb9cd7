package lists

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// What people paste for one site is one entry.
func TestDomain(t *testing.T) {
	for want, forms := range map[string][]string{
		"bad.example": {"bad.example", "https://bad.example/", "HTTP://Bad.Example", "www.bad.example", "*.bad.example",
			".bad.example", "bad.example.", "bad.example/", "//bad.example", "bad。example", "ｂａｄ．ｅｘａｍｐｌｅ", " bad.example ",
			"https://www.bad.example:8443/", "@bad.example", "https://user:word@bad.example/"},
		"xn--bcher-kva.example": {"bücher.example", "BÜCHER.example", "bu\u0308cher.example", "xn--bcher-kva.example",
			"https://www.bücher.example/"},
		"www.github.io":       {"www.github.io"}, // one site of many there
		"bad.example/c/Xyz":   {"https://bad.example/c/Xyz", "www.bad.example/c/Xyz"},
		"bad.example/?id=1#a": {"http://bad.example/?id=1#a"},
		".xyz":                {".xyz", "*.xyz", ".XYZ"},
		"192.0.2.7":           {"192.0.2.7", "http://192.0.2.7/"},
		"my_site.example":     {"my_site.example"},
		"xn--fiqs8s.example":  {"中国。example"},
	} {
		for _, form := range forms {
			if got, err := Domain(form); got != want || err != nil && want != "" {
				t.Errorf("%q: %q, %v, want %q", form, got, err, want)
			}
		}
	}
	for form, why := range map[string]string{
		"": "missing", "*": "missing", "casino": "no dot", "ann@bad.example": "email", "bad.example b.example": "space",
		"a.*.example": "at the start", "bad..example": "two dots", "1.5": "a number", "bad$.example": "not a valid domain",
		strings.Repeat("a", 64) + ".example": "long",
	} {
		if got, err := Domain(form); err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("%q: %q, %v, want %q", form, got, err, why)
		}
	}
}

// A stored entry finds both spellings of itself, and no other site than before.
func TestSpellings(t *testing.T) {
	for entry, want := range map[string][]string{
		"bad.example":               {"bad.example", "bad。example"},
		"https://bad.example:81/x/": {"bad.example:81/x/", "bad。example:81/x/"},
		"*.bad.example":             {"bad.example", "bad。example"},
		"bücher.example": {"xn--bcher-kva.example", "xn--bcher-kva。example", "bücher.example",
			"bücher。example"},
		"a.b.example": {"a.b.example", "a.b。example", "a。b.example", "a。b。example"},
		"a.b.c.d.e.f": {"a.b.c.d.e.f", "a。b。c。d。e。f"},
		"casino":      {"casino"}, "some words": {"some words"},
	} {
		if got := Spellings(entry); !slices.Equal(got, want) {
			t.Errorf("%q: %q, want %q", entry, got, want)
		}
	}
}

func TestDomains(t *testing.T) {
	l := Domains("# a list\r\n\r\n0.0.0.0 one.example two.example # both\n127.0.0.1\tlocalhost\n" +
		"::1 localhost ip6-loopback\n" +
		"! ads\n! and more\n||three.example^\n||four.example^$important\naddress=/five.example/0.0.0.0\n" +
		"https://one.example/ # again\nnonsense\n@@||good.example^\nsix.example")
	want := []string{"one.example", "two.example", "three.example", "four.example", "five.example", "six.example"}
	if !slices.Equal(l.Entries, want) {
		t.Errorf("%q", l.Entries)
	}
	if len(l.Refused) != 2 || l.Refused[0].Line != 12 || l.Refused[1].Line != 13 {
		t.Errorf("%v", l.Refused)
	}
}

func TestWords(t *testing.T) {
	l := Words("# a list\n casino \n\n#metoo\nfree   money\r\ncasino\n\\# one\n**\na*b\nbad|other\n/bad.*/\n" +
		"subscribe*\nC#\n")
	want := []string{"casino", "#metoo", "free money", "# one", "a*b", "bad|other", "/bad.*/", "subscribe*", "C#"}
	if !slices.Equal(l.Entries, want) {
		t.Errorf("%q", l.Entries)
	}
	if len(l.Refused) != 1 || l.Refused[0].Line != 8 || len(l.Warned) != 3 || l.Warned[0].Line != 9 {
		t.Errorf("%v, %v", l.Refused, l.Warned)
	}
	if again := Words(Text(l.Entries)); !slices.Equal(again.Entries, want) || again.Refused != nil {
		t.Errorf("%q, %v", again.Entries, again.Refused)
	}
}

// What other programs keep in one line, or with marks around it, would never be found.
func TestWordsOfOtherLists(t *testing.T) {
	for line, warns := range map[string]bool{
		"casino, poker": true, "casino;poker": true, "赌场，扑克": true, "赌场、扑克": true, "casino\tblock": true,
		`"casino"`: true, "“casino”": true, "- casino": true, "• casino": true, "12. casino": true, "* casino": false,
		"1,000,000 views": false, "e-mail": false, "-ish": false, "3.5 mm": false, "don't": false, "free money": false,
	} {
		if l := Words(line); (len(l.Warned) == 1) != warns || len(l.Entries) != 1 {
			t.Errorf("%q: %q, %v", line, l.Entries, l.Warned)
		}
	}
}

func TestCommentsAfterWords(t *testing.T) {
	l := Words("jackpot  # seen in May, June\ncasino\t#\nwe are # 1  # a slogan\nbuy  #crypto\n\\# one  # two\n#\tthree")
	want := []string{"jackpot", "casino", "we are # 1", "buy #crypto", "# one"}
	if !slices.Equal(l.Entries, want) {
		t.Errorf("got %q, want %q", l.Entries, want)
	}
	if len(l.Warned) != 1 || l.Warned[0].Line != 3 || !strings.Contains(l.Warned[0].Why, "two spaces") {
		t.Errorf("the warnings are %v", l.Warned)
	}
	if again := Words(Text(l.Entries)); !slices.Equal(again.Entries, want) {
		t.Errorf("the entries came back as %q", again.Entries)
	}
}

func TestWideningWarningsComeFirst(t *testing.T) {
	stored := StoredWords([]string{"ｃo", "bｅ", "*@", "ｓｐａｍ", "*.example", "🍆*"}, []string{"bｅ"})
	for i := range MaxNotes {
		stored = slices.Insert(stored, 0, fmt.Sprint("a, b", i))
	}

	all := WordWarnings(stored)
	if len(all) != MaxNotes || !strings.Contains(all[0].Why, `also matches "be"`) ||
		!strings.HasSuffix(all[1].Why, `every "@"`) || all[2].Line != 1 {
		t.Errorf("%d warnings, starting with %v", len(all), all[:3])
	}
}

func TestEverySpaceCountsBeforeAComment(t *testing.T) {
	for line, want := range map[string][]string{
		"jackpot\u00a0\u00a0#\u00a0seen in May": {"jackpot"},
		"jackpot \u00a0# seen in May, June":     {"jackpot"},
		"jackpot\u3000\u202f#":                  {"jackpot"},
		"\u00a0#\u00a0Gambling":                 nil,
		"we are\u00a0#\u00a01":                  {"we are # 1"},
	} {
		if got := Words(line).Entries; !slices.Equal(got, want) {
			t.Errorf("the list %q has %q, want %q", line, got, want)
		}

		got := Pasted.Split(line)
		for i := range got {
			got[i] = strings.Join(strings.Fields(got[i]), " ")
		}
		if !slices.Equal(got, want) {
			t.Errorf("the pasted text %q has %q, want %q", line, got, want)
		}
	}

	if got := Pasted.Split("“a, b”\u00a0, c"); !slices.Equal(got, []string{"a, b", "c"}) {
		t.Errorf("a quoted entry before a no-break space: %q", got)
	}
	if got := Domains("bad.example\u00a0# seen in May").Entries; !slices.Equal(got, []string{"bad.example"}) {
		t.Errorf("a domain: %q", got)
	}
}

func TestHost(t *testing.T) {
	for text, want := range map[string]string{
		" Board.example.org ": "board.example.org", "board:8080": "board:8080", "10.0.0.1": "10.0.0.1", "::1": "::1",
		"[::1]": "::1", "127.0.0.1:5173": "127.0.0.1:5173",
		"[::1]:8080": "[::1]:8080", "bücher.example": "xn--bcher-kva.example", "my_app": "my_app",
	} {
		if got, err := Host(text); got != want || err != nil {
			t.Errorf("%q: %q, %v", text, got, err)
		}
	}
	for _, text := range []string{"", "a b", "https://a", `"a"`, "a:x", "a:0", "a..b", "a/b", "*"} {
		if got, err := Host(text); err == nil {
			t.Errorf("%q became %q", text, got)
		}
	}
}
