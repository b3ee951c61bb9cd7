package rules_test

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/host"
	"ticketing/plugins/memstate"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/disguises"
	"ticketing/test/testutil/hosttest"
)

const (
	airdropScam = "claim your airdrop now, connect your wallet and double your tokens"
	airdropRule = `"rules": [{"name": "Airdrops", "action": "hold",
		"when": {"field": "text", "op": "containsWord", "value": ["airdrop"]}}]`
)

func TestRulesReadDisguisedLetters(t *testing.T) {
	for _, tc := range []struct{ rule, config, text string }{
		{"spam", "", airdropScam},
		{"toxicity", "", "you are an idiot"},
		{"toxicity", "", "I will kill you."},
		{"blocklist", "", "they are all subhuman"},
		{"conditions", `{"fold_letters": true, ` + airdropRule + `}`, airdropScam},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			j := open(t, tc.rule, tc.config)
			for name, text := range disguises.Of(tc.text) {
				if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Failure != "" || !o.Catches() {
					t.Errorf("%s: %q is published", name, text)
				}
			}

			for name, text := range disguises.Of("the second chapter is the one that I would read first") {
				o := j.Judge(newItem(text), nil).Outcomes[0]
				mixed := tc.rule == "spam" && name == "Cyrillic" // a signal of its own
				if o.Catches() != mixed {
					t.Errorf("%s: %q gets %v", name, text, o.Action)
				}
			}
		})
	}
}

func TestDisguisedCopiesAreCounted(t *testing.T) {
	for _, rule := range []string{"repeat", "velocity"} {
		j := open(t, rule, "")
		for name, text := range disguises.Of(airdropScam) {
			state := memstate.New()
			j.Judge(newItem(airdropScam), state)
			j.Judge(newItem(airdropScam), state)
			if o := j.Judge(newItem(text), state).Outcomes[0]; !o.Catches() {
				t.Errorf("%s, %s: the third copy is published", rule, name)
			}
		}
	}
}

func TestReasonsQuoteDisguisedWordsAsWritten(t *testing.T) {
	j := open(t, "toxicity", "")
	for name, text := range disguises.Of("you are an idiot") {
		want := `"` + disguises.Of("idiot")[name] + `"`
		if o := j.Judge(newItem(text), nil).Outcomes[0]; !strings.Contains(o.Detail, want) {
			t.Errorf("%s: %q lacks %q", name, o.Detail, want)
		}
	}
}

func TestContractionsAreNotOtherWords(t *testing.T) {
	j := open(t, "toxicity", "")
	for _, text := range []string{"People who're new should read this.", "Who’re you waiting for?", "WHO'RE THEY?",
		"He'll do.", "What he'll say is up to him."} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Catches() {
			t.Errorf("%q: %s", text, o.Detail)
		}
	}

	for _, text := range []string{"You wh'ore.", "You're an id'iot."} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; !o.Catches() {
			t.Errorf("%q is published", text)
		}
	}
}

func TestFoldingKeepsWhatListsMean(t *testing.T) {
	const list = `"match": [["ano", "sik", "cop", "vermin", "s p a m", "ᴇɢɢꜱ", "cabrón"]]`
	configured := open(t, "blocklist", `{`+list+`}`)
	folding := open(t, "blocklist", `{"fold_letters": true, `+list+`}`)
	for text, want := range map[string][2]bool{
		"Feliz año":          {false, false},
		"çok sık":            {false, false},
		"это сор":            {false, false},
		"ᴠᴇʀᴍɪɴ":             {false, true},
		"s p a m":            {true, true},
		"ᴇɢɢꜱ":               {true, true},
		"yóú áré thé cabrón": {true, true},
	} {
		for i, j := range []domain.Judge{configured, folding} {
			if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Failure != "" || o.Catches() != want[i] {
				t.Errorf("%q, configuration %d: %+v", text, i, o)
			}
		}
	}

	if o := open(t, "conditions", `{`+airdropRule+`}`).Judge(newItem("ᴀɪʀᴅʀᴏᴘ"), nil).Outcomes[0]; o.Catches() {
		t.Errorf("a stored rule set has changed: %+v", o)
	}
}

func TestFoldingMakesNoSiteWellKnown(t *testing.T) {
	j := open(t, "spam", `{"match": [{"signal": "known-site", "domains": ["github.com"]}]}`)
	for _, link := range []string{"https://ɢithub.com/x", "https://g\u0456thub.com/x", "https://g-i-t-h-u-b.com/x"} {
		if o := j.Judge(newItem(link), nil).Outcomes[0]; !o.Catches() {
			t.Errorf("%s is published", link)
		}
	}
}

func TestReplayFoldsOnlyIfTheDecisionDid(t *testing.T) {
	spam := rules.Named("spam")
	h := host.New(hosttest.NewSource(spam.Module), host.Options{})
	t.Cleanup(h.Close)
	j, err := h.Open(t.Context(), domain.RuleSet{Generation: 1,
		Rules: []domain.Rule{{Name: spam.Name, Active: spam.Digest, Config: spam.Config}}})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()

	item := newItem(disguises.Of(airdropScam)["small capitals"])
	judged := j.Judge(item, memstate.New())
	o := judged.Outcomes[0]
	r, err := h.Replay(t.Context(), item, o, spam.Config, judged.Reads[0])
	if err != nil || !r.SameFuel || !o.Catches() {
		t.Errorf("replay: %+v, %v", r, err)
	}

	for v, want := range map[words.Version]bool{words.V4: false, words.V5: true} {
		o.Words = uint8(v)
		r, err := h.Replay(t.Context(), item, o, spam.Config, judged.Reads[0])
		if err != nil || r.Now.Catches() != want || r.Now.Failure != "" {
			t.Errorf("version %d: %+v, %v", v, r, err)
		}
	}
}
