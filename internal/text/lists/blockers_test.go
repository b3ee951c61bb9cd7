package lists

import (
	"slices"
	"strings"
	"testing"
)

const (
	testLimit     Limit = 1 << 20
	adBlockHeader       = "[Adblock Plus 2.0]\n"
)

func TestRulesThatBlockASiteBecomeEntries(t *testing.T) {
	for line, want := range map[string]string{
		"||bad.example^":                  "bad.example",
		"||bad.example":                   "bad.example",
		"||bad.example/":                  "bad.example",
		"||*.bad.example^|":               "bad.example",
		"||bad.example^$important":        "bad.example",
		"||bad.example^$all":              "bad.example",
		"||bad.example^$document,popup":   "bad.example",
		"||192.0.2.7^":                    "192.0.2.7",
		"bad.example":                     "bad.example",
		"0.0.0.0 bad.example":             "bad.example",
		"*://*.bad.example/*":             "bad.example",
		"*://www.bad.example/* # a note":  "bad.example",
		"https://*.bad.example/*":         "bad.example",
		"*://*.xyz/*":                     ".xyz",
		"*://*.videos.example/@spammer/*": "videos.example/@spammer",
		"*://videos.example/a/page.html":  "videos.example/a/page.html",
	} {
		for _, header := range []string{"", adBlockHeader, "---\nname: My list\n---\n"} {
			l := testLimit.Domains(header + line)
			if !slices.Equal(l.Entries, []string{want}) || l.Invalid > 0 || l.Skipped != (Skipped{}) {
				t.Errorf("%q: %q, %v, %v; want %q", header+line, l.Entries, l.Refused, l.Warned, want)
			}
		}
	}
}

func TestOtherRulesAreSkipped(t *testing.T) {
	for reason, lines := range map[SkipReason][]string{
		Conditional: {"||shop.example^$popup,domain=other.example", "||y.example^$removeparam=utm",
			"||social.example^$third-party", "||a.example^$popup", "||a.example^$document,domain=b.example",
			"||a.example^$all,~document", "||a.example^$script,badfilter"},
		StyleRule: {"news.example##.banner", "a.example,b.example##div > a[href^=\"https://c.example/\"]",
			"news.example#@#.ad", "news.example#?#p:has(a)", "news.example##+js(nowebrtc)", "news.example$$script",
			strings.Repeat("a.example,", maxLine) + "b.example##.ad"},
		URLPattern: {".php?ad=", ".com/ads/", "/banner/ads.", "&ad_type=", "||news.example/ads/", "||ads.example.",
			"||ad*.example^", "||bank.example-$doc", "|https://a.example/x",
			"a.example/ads$third-party", ".gif$image", `/a\.example\/.*/i`,
			"title/Casino/", "*://*/*", "*://*.a.example/*/ads/*", "*://a.example/"},
		Exception: {"@@||good.example^", "@@/ads.js$script", "||x.example^$badfilter", "@*://*.good.example/*"},
	} {
		var want Skipped
		want[reason] = 1
		for _, line := range lines {
			for _, header := range []string{"", adBlockHeader} {
				l := testLimit.Domains(header + line)
				if len(l.Entries) > 0 || l.Invalid > 0 || l.Skipped != want {
					t.Errorf("%.80q: %.80q, %v, %v; want %v", header+line, l.Entries, l.Refused, l.Skipped, want)
				}
			}
			if l := Domains(line); l.Invalid != 1 {
				t.Errorf("a setting accepts %.80q", line)
			}
		}
	}
}

func TestHeaderDecidesWhatIsAURL(t *testing.T) {
	const text = "news.example/ads/\nbanner.gif\n_ad.example\n##.banner\n"
	if l := testLimit.Domains(text); len(l.Entries) != 3 || l.Skipped != (Skipped{}) {
		t.Errorf("without a header: %q, %v", l.Entries, l.Skipped)
	}

	l := testLimit.Domains("! Title: Ads\n" + text)
	want := []Note{
		{5, "##.banner", "skipped 1 rule that restyles pages"},
		{2, "news.example/ads/", "skipped 3 URL patterns"},
	}
	if len(l.Entries) > 0 || !slices.Equal(l.Warned, want) {
		t.Errorf("with a header: %q, %v", l.Entries, l.Warned)
	}
}

func TestURLsAreNotRules(t *testing.T) {
	for _, line := range []string{"//a.example/", "//a.example/b", "https://a.example/#/b", "a.example/b?c=d&e=$5"} {
		if l := testLimit.Domains(line); len(l.Entries) != 1 {
			t.Errorf("%q: %v, %v", line, l.Refused, l.Warned)
		}
	}
}

func TestExceptionsCancelEntries(t *testing.T) {
	l := testLimit.Domains("||a.example^\n||a.example^$badfilter\n@@||b.example^\n||b.example^\n" +
		"||c.example^\n@@||c.example^$domain=d.example\n*://e.example/*\n@*://e.example/*")
	if !slices.Equal(l.Entries, []string{"c.example"}) {
		t.Errorf("got %q", l.Entries)
	}
}

func TestEditingKeepsStoredRules(t *testing.T) {
	stored := []string{"news.example##.banner", ".php?ad="}
	text := Text(stored) + "other.example##.banner\n"
	if l := testLimit.EditedDomains(text, stored); !slices.Equal(l.Entries, stored) || l.Skipped[StyleRule] != 1 {
		t.Errorf("after an edit: %q, %v", l.Entries, l.Skipped)
	}
	if l := testLimit.EditedDomains(adBlockHeader+text, stored); len(l.Entries) > 0 {
		t.Errorf("after importing the list again: %q", l.Entries)
	}
}

// A list that was downloaded and saved again loses no entry.
func FuzzDomainsSurviveAnEdit(f *testing.F) {
	for _, seed := range []string{"||a.example^$all", "*://*.a.example/b/*", "a.example##b", "https://a.example/$script"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		stored := testLimit.Domains(text).Entries
		if again := testLimit.EditedDomains(Text(stored), stored); again.Skipped != (Skipped{}) {
			t.Errorf("%q gave %q, and then %v", text, stored, again.Warned)
		}
	})
}
