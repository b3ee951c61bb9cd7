package rules_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/memstate"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

// TestBuiltinTogether: the built-in rules pass the same checks as uploaded ones, and work together.
func TestBuiltinTogether(t *testing.T) {
	var modules [][]byte
	set := domain.RuleSet{Generation: 1}
	for _, r := range rules.Builtin() {
		modules = append(modules, r.Module)
		set.Rules = append(set.Rules, domain.Rule{Name: r.Name, Active: domain.DigestOf(r.Module), Trusted: true, Config: r.Config})
	}
	h := host.New(hosttest.NewSource(modules...), host.Options{})
	t.Cleanup(h.Close)
	for _, m := range modules {
		if _, err := h.Check(m); err != nil {
			t.Error(err)
		}
	}
	if err := h.Prepare(t.Context(), set); err != nil {
		t.Fatal(err)
	}
	j, err := h.Open(t.Context(), set)
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	for _, o := range j.Judge(newItem("What a fine day for a walk."), memstate.New()).Outcomes {
		if o.Failure != "" || o.Action != domain.ActionNone || len(o.Sure()) != 0 || o.Detail != "" {
			t.Errorf("%+v", o)
		}
	}
}

// TestBuiltinGolden: the golden tests of every built-in rule pass, its default configuration fits its schema, and its manifest
// says that it is the rule by whose name it is registered.
func TestBuiltinGolden(t *testing.T) {
	for _, r := range rules.Builtin() {
		h := host.New(hosttest.NewSource(r.Module), host.Options{})
		t.Cleanup(h.Close)
		m, err := h.Check(r.Module)
		if err != nil || m.Name != r.Name || m.Golden < 5 || len(m.Config) == 0 {
			t.Errorf("%s: manifest of %q, %d golden tests, schema of %d bytes: %v", r.Name, m.Name, m.Golden, len(m.Config), err)
		}
		faults, err := h.Probe(t.Context(), domain.DigestOf(r.Module))
		if err != nil {
			t.Errorf("%s: %v", r.Name, err)
		}
		for _, f := range faults {
			t.Errorf("%s: %s: want %s, got %s", r.Name, f.Case, f.Want, f.Got)
		}
		open(t, r.Name, "")
	}
}

func TestBlocklist(t *testing.T) {
	j := open(t, "blocklist", `{"match": [
		{"label": "abuse", "action": "reject", "words": ["vermin", "get lost*"]},
		{"label": "short \"links\"", "action": "hold", "detail": "It hides where a link goes.", "domains": ["sho.rt"]},
		{"label": "topic", "action": "flag", "words": ["politics"]},
		["plain"]
	]}`)
	for _, tc := range []struct {
		title, text string
		action      domain.Action
		labels      string
		detail      string
	}{
		{"", "nothing here", domain.ActionNone, "", ""},
		{"", "You VERMIN!", domain.ActionReject, "abuse", "It contains a blocked word."},
		{"", "ovvermination", domain.ActionNone, "", ""},
		{"Get  lostest", "fine", domain.ActionReject, "abuse", "It contains a blocked word."},
		{"", "see https://a.sho.rt/x", domain.ActionHold, `short "links"`, "It hides where a link goes."},
		{"", "politics", domain.ActionFlag, "topic", "It contains a blocked word."},
		{"", "politics at sho.rt", domain.ActionHold, `short "links",topic`, "It hides where a link goes."},
		{"politics", "vermin", domain.ActionReject, "abuse,topic", "It contains a blocked word."},
		{"", "plain", domain.ActionReject, "", "It contains a blocked word."},
	} {
		item := newItem(tc.text)
		item.Title = tc.title
		o := j.Judge(item, nil).Outcomes[0]
		if o.Failure != "" || o.Action != tc.action || strings.Join(o.Labels, ",") != tc.labels || o.Detail != tc.detail {
			t.Errorf("%q: %+v", tc.text, o)
		}
	}
}

// A domain is found in all its spellings, and a stored entry goes on to mean what it meant.
func TestBlockedDomains(t *testing.T) {
	j := open(t, "blocklist", `{"match": [{"domains": ["bücher.example", "xn--mnchen-3ya.example", "*.below.example", "https://scheme.example/",
		"www.narrow.example", "site.example/bad", "casino"]}]}`)
	for text, want := range map[string]domain.Action{
		"http://xn--bcher-kva.example/": domain.ActionReject,
		"see BÜCHER.example":            domain.ActionReject,
		"http://below。example/":         domain.ActionReject,
		"请看scheme.example吧":             domain.ActionReject,
		"http://münchen.example/x":      domain.ActionReject,
		"http://a.below.example":        domain.ActionReject,
		"http://below.example":          domain.ActionReject,
		"http://scheme.example":         domain.ActionReject,
		"https://www.narrow.example/":   domain.ActionReject,
		"https://narrow.example/":       domain.ActionNone,
		"https://site.example/bad/x":    domain.ActionReject,
		"https://site.example/good":     domain.ActionNone,
		"a casino":                      domain.ActionReject,
		"http://other.example/":         domain.ActionNone,
	} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Failure != "" || o.Action != want {
			t.Errorf("%q: %+v", text, o)
		}
	}
}

// What a configuration escapes is what authors read.
func TestDetailsAreUnescaped(t *testing.T) {
	for detail, want := range map[string]string{
		`Schimpfw\u00f6rter\nsind`:    "Schimpfwörter\nsind",
		`\"a\" \\ \/ \t\r\b\f.`:       "\"a\" \\ / \t\r\b\f.",
		`\u20AC \ud83d\ude00 \u0041`:  "€ 😀 A",
		`\ud83d! \ude00 \ud83d\u0041`: "\ufffd! \ufffd \ufffdA",
		`\u0000!`:                     "\ufffd!",
		`ö`:                           "ö",
	} {
		j := open(t, "blocklist", `{"match": [{"words": ["x"], "action": "reject", "label": "l", "detail": "`+detail+`"}]}`)
		if o := j.Judge(newItem("x"), nil).Outcomes[0]; o.Failure != "" || o.Detail != want {
			t.Errorf("%s: %q (%s), want %q", detail, o.Detail, o.Failure, want)
		}
	}
}

func TestConfigsAreRefused(t *testing.T) {
	for _, tc := range []struct{ rule, config string }{
		{"blocklist", `{"match": [{"action": "burn", "words": ["x"]}]}`},
		{"blocklist", `{"match": [{"label": "` + strings.Repeat("x", 65) + `", "words": ["x"]}]}`},
		{"spam", `{"hold": "much"}`},
		{"spam", `{"hold": 0}`},
		{"spam", `{"points": {"link": 101}}`},
		{"spam", `{"rate": {"seconds": 0}}`},
		{"spam", `{"match": [{"signal": "unknown", "points": 1, "words": ["x"]}]}`},
		{"spam", `{"match": [{"signal": "plea", "points": 1.5, "words": ["x"]}]}`},
		{"velocity", `{"author": [{"items": 0, "seconds": 60}]}`},
		{"velocity", `{"author": [{"items": 5}]}`},
		{"velocity", `{"text": [{"items": 5, "seconds": 60, "action": "burn"}]}`},
		{"repeat", `{"keep": 33}`},
		{"repeat", `{"action": "none"}`},
		{"links", `{"imitated": ["PayPal.com"]}`},
		{"links", `{"imitation": "burn"}`},
		{"links", `{"max_links": -1}`},
	} {
		for _, r := range rules.Builtin() {
			if r.Name != tc.rule {
				continue
			}
			h := host.New(hosttest.NewSource(r.Module), host.Options{})
			err := h.Prepare(t.Context(), domain.RuleSet{Generation: 1, Rules: []domain.Rule{
				{Name: r.Name, Active: domain.DigestOf(r.Module), Config: []byte(tc.config)},
			}})
			if domain.KindOf(err) != domain.Invalid {
				t.Errorf("%s accepts %s: %v", tc.rule, tc.config, err)
			}
			h.Close()
		}
	}
}

// TestSpamLeavesPeopleAlone holds texts that a discussion is made of.
func TestSpamLeavesPeopleAlone(t *testing.T) {
	j := open(t, "spam", "")
	for _, text := range []string{
		"I think the second chapter is the best one.",
		"Could you please explain how the cache works? Thanks for your time!",
		"He said no. Come on, that cannot be right. It is what it is.",
		"The release has 2 147 483 647 downloads, up from 851.247.920 last year.",
		"I'll check it out tomorrow, it looks good.",
		"We use Node.js and ASP.NET here, e.g. for the API.",
		"PLEASE READ THE MANUAL",
		"Soooo good, hahahaha!!!!!",
		"My blog post about it got three readers, all of them cats.",
		"The channel tunnel opened in 1994.",
		"You can subscribe or not, I do not mind.",
		"The value is 0.123456789012 and the other one 1234567890.",
		"Mail him @work or ask @anna.",
		"very very good",
		"I saw it.It was fine. We know.me too.",
		"Ich fände es schön, wenn alle kämen.",
		"我觉得第二章最好。",
		"",
	} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Failure != "" || o.Action != domain.ActionNone {
			t.Errorf("%q: %+v", text, o)
		}
	}
}

func TestSpamSignals(t *testing.T) {
	j := open(t, "spam", "")
	for _, tc := range []struct {
		text   string
		action domain.Action
		labels string
		detail string
	}{
		{"http://example.com/x", domain.ActionHold, "link,mostly-links", "A moderator will check it first: it contains " +
			"a link and has no text beside links."},
		{"ｈｔｔｐ：／／ｅｘａｍｐｌｅ．ｊｐ/x", domain.ActionHold, "link,mostly-links", ""},
		{"Subscribe!", domain.ActionHold, "promotion", ""},
		{"a nice song http://example.com/?ref=4711", domain.ActionHold, "link,money", ""},
		{"look: http://example.com/x", domain.ActionNone, "", ""},
		{"it is all at www.example.com, example.net and ftp://example.org/x today", domain.ActionNone, "", ""},
		{"https://en.wikipedia.org/wiki/Elbe", domain.ActionNone, "", ""},
		{"visit my channel at example.com now", domain.ActionHold, "promotion,link", "It looks like advertising: it asks people to visit, watch or follow something and contains a link."},
		{"write to ann.lee@example.org and we shall see what comes", domain.ActionNone, "", ""},
		{"check out my shop, or write to ann.lee@mail.example.org", domain.ActionHold, "promotion,contact", ""},
		{"visit us, or call me: +44 7935 454150", domain.ActionHold, "promotion,contact",
			"Flagged because it has wording that is common in spam and gives contact details."},
		{"VISIT US, IT IS ALL AT EXAMPLE.COM for those who want to know it", domain.ActionHold, "promotion,link", ""},
		{"Subscribe to my channel", domain.ActionHold, "promotion", ""},
		{"Work from home and earn money: example.com", domain.ActionHold, "link,money", ""},
		{"CHECK OUT MY NEW STUFF IT IS THE BEST", domain.ActionHold, "promotion,shouting", ""},
		{"check out my my my my my stuff!!!!!!!!!!", domain.ActionHold, "promotion,repetition", ""},
	} {
		o := j.Judge(newItem(tc.text), nil).Outcomes[0]
		if o.Failure != "" || o.Action != tc.action || strings.Join(o.Labels, ",") != tc.labels || tc.detail != "" && o.Detail != tc.detail {
			t.Errorf("%q: %+v", tc.text, o)
		}
	}
}

func TestSpamKnownAuthors(t *testing.T) {
	j := open(t, "spam", "")
	item := newItem("more about all of this, and of that, at www.example.com today")
	item.Counts.Approved = 3
	if o := j.Judge(item, nil).Outcomes[0]; o.Action != domain.ActionNone {
		t.Errorf("%+v", o)
	}
	item.Text = "subscribe to my channel, all of it is at example.com"
	if o := j.Judge(item, nil).Outcomes[0]; o.Action != domain.ActionHold {
		t.Errorf("%+v", o)
	}
}

func TestSpamRate(t *testing.T) {
	state := memstate.New()
	j := open(t, "spam", `{"rate": {"items": 3, "seconds": 60}}`)
	for i := range 5 {
		item := newItem("fine")
		item.At = item.At.Add(time.Duration(i) * time.Second)
		o := j.Judge(item, state).Outcomes[0]
		if held := o.Action == domain.ActionHold; held != (i >= 3) || o.Failure != "" {
			t.Errorf("item %d: %+v", i, o)
		}
		if i >= 3 && (o.Code != 9 || o.Detail != "It is one of many sent in a short time.") {
			t.Errorf("item %d: %+v", i, o)
		}
	}
	state = memstate.New()
	j = open(t, "spam", `{"rate": {"items": 0}}`)
	j.Judge(newItem("fine"), state)
	if n := state.Len(); n != 0 {
		t.Errorf("counts although there is no limit: %d", n)
	}
}

// Who moderates a place says what its rules block: staff pass, unless an operator says otherwise.
func TestStaffPass(t *testing.T) {
	for name, text := range map[string]string{
		"blocklist": "Please do not write kys here.", "spam": "Check out my channel, subscribe to my mixtape!", "toxicity": "You are a pathetic idiot.",
	} {
		for _, r := range rules.Builtin() {
			if r.Name != name {
				continue
			}
			strict := strings.Replace(string(r.Config), "{", `{"judge_staff": true,`, 1)
			for _, tc := range []struct {
				roles  domain.Roles
				config string
				passes bool
			}{{domain.RoleUser, "", false}, {domain.RoleUser | domain.RoleModerator, "", true}, {domain.RoleOperator, "", true}, {domain.RoleModerator, strict, false}} {
				item := newItem(text)
				item.Roles = tc.roles
				if o := open(t, name, tc.config).Judge(item, memstate.New()).Outcomes[0]; o.Failure != "" || (o.Action == domain.ActionNone) != tc.passes {
					t.Errorf("%s, %v: %+v", name, tc.roles.Names(), o)
				}
			}
		}
	}
}

// BenchmarkSpam measures how the rule does with the length of a text.
func BenchmarkSpam(b *testing.B) {
	j := open(b, "spam", "")
	for _, n := range []int{200, 2_000, 20_000} {
		item := newItem(strings.Repeat("The weather was fine and we walked along the river. ", n/50)[:n])
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			b.SetBytes(int64(n))
			for b.Loop() {
				j.Judge(item, nil)
			}
		})
	}
}
