package rules_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
)

// defaultLists returns the phrases and domains in the default configurations of all built-in rules.
func defaultLists(t *testing.T) (phrases, domains []string) {
	t.Helper()
	for _, r := range rules.Builtin() {
		var config struct {
			Match []struct{ Words, Domains []string }
		}
		if err := json.Unmarshal(r.Config, &config); err != nil {
			t.Fatal(err)
		}
		for _, set := range config.Match {
			domains = append(domains, set.Domains...)
			for _, w := range set.Words {
				phrases = append(phrases, strings.Trim(w, "*"))
			}
		}
	}
	return phrases, domains
}

// overlapping joins every two phrases of which the first ends with the words that the second starts with.
func overlapping(phrases []string) (joined []string) {
	for _, a := range phrases {
		for at := range a {
			if at == 0 || a[at-1] != ' ' {
				continue
			}
			for _, b := range phrases {
				if strings.HasPrefix(b, a[at:]+" ") {
					joined = append(joined, a[:at]+b)
				}
			}
		}
	}
	return joined
}

func TestOnePhraseAndOneLinkNeverReject(t *testing.T) {
	phrases, domains := defaultLists(t)
	links := []string{
		"https://www.strava.com/activities/98", "https://paypa1.com/login", "ｗｗｗ．ｖｉａｇｒａ．ｃｏｍ",
		"https://patreon.com/channel/subscribe/sub4sub/visit/viagra/00000000?ref=1",
	}
	var items []*domain.Item
	add := func(phrase, link string) {
		post := newItem(phrase + ": " + link)
		post.Kind, post.Title = domain.KindPost, phrase
		items = append(items, post, newItem(link+" "+phrase), newItem(strings.ToUpper(phrase+"!!!!!!!! "+link)))
	}
	for _, phrase := range phrases {
		for _, link := range links {
			add(phrase, link)
		}
	}
	for _, phrase := range overlapping(phrases) {
		add(phrase, links[len(links)-1])
	}
	for _, domain := range domains {
		add("Check out my channel", "https://"+domain+"/x")
	}
	for _, name := range []string{"blocklist", "spam", "links"} { // the rules that come with lists
		j := open(t, name, "")
		if i := slices.IndexFunc(items, func(item *domain.Item) bool {
			o := j.Judge(item, nil).Outcomes[0]
			return o.Action == domain.ActionReject || o.Failure != ""
		}); i >= 0 {
			t.Errorf("%s rejects or fails on %q", name, items[i].Text)
		}
	}
}

func TestDefaultActions(t *testing.T) {
	hold, reject := domain.ActionHold, domain.ActionReject
	for _, tc := range []struct {
		rule, text string
		want       domain.Action
		reason     string
	}{
		{"spam", "Check out my ride from yesterday: https://www.strava.com/activities/98", hold, "advertising"},
		{"spam", "Hey guys, please check out my ride on Instagram: https://example.com/98", hold, "advertising"},
		{"spam", "Check out my channel http://spam.example and SUBSCRIBE!!!", reject, "advertising"},
		{"spam", "Earn money fast, click here! Free iPhone, text me at example.com", reject, "advertising"},
		{"blocklist", "He called me a faggot in the lobby, can a moderator help?", hold, "meant to hurt"},
		{"blocklist", "Somebody told me to kys, is that allowed?", hold, "meant to hurt"},
		{"blocklist", "Kike García", hold, "meant to hurt"},
		{"links", "Is https://paypa1.com a scam?", hold, "imitates"},
		{"toxicity", "Muslims are a plague on this country.", hold, "an attack on people for what they are"},
	} {
		o := open(t, tc.rule, "").Judge(newItem(tc.text), nil).Outcomes[0]
		if o.Action != tc.want || !strings.Contains(o.Detail, tc.reason) {
			t.Errorf("%s on %q: %v %q %v, want %v", tc.rule, tc.text, o.Action, o.Detail, o.LabelScores, tc.want)
		}
	}
}

// An upgrade replaces the defaults of the last release, and a configuration that an operator changed keeps its effect.
func TestReleasedDefaults(t *testing.T) {
	for _, r := range rules.Builtin() {
		released, err := os.ReadFile(filepath.Join("testdata", "916abab", r.Name+".json"))
		if os.IsNotExist(err) {
			continue // its default is unchanged
		}
		if err != nil || !r.CameWith(released) {
			t.Errorf("%s: the released default is not recognized (%v)", r.Name, err)
		}
		if r.Name != "spam" {
			continue
		}
		o := open(t, r.Name, string(released)).Judge(newItem("Check out my ride: example.com"), nil).Outcomes[0]
		if o.Action != domain.ActionReject {
			t.Errorf("the same configuration now means %v", o.Action)
		}
	}
}
