package rules_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

// toxicityLabels are what the rule says of every text; programs read them by these names.
var toxicityLabels = []string{"toxicity", "severe_toxicity", "insult", "profanity", "threat", "identity_attack",
	domain.LabelSelfHarmIntent}

// TestToxicityPassesHonestTexts: what people write every day is published at once, but for one text in a hundred.
func TestToxicityPassesHonestTexts(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j, texts, held := open(t, "toxicity", ""), honest(t), 0
	for _, text := range texts {
		o := j.Judge(newItem(text), nil).Outcomes[0]
		scored := o.Labels
		if unsupported(o) {
			scored = scored[:len(scored)-1]
		}
		complete := limited(o) || slices.Equal(scored, toxicityLabels)
		if o.Failure != "" || !complete || len(o.LabelScores) != len(o.Labels) {
			t.Fatalf("%q: %+v", text, o)
		}
		if o.Action != domain.ActionNone {
			held++
			t.Logf("held: %q %v %s", text, o.LabelScores, o.Detail)
		}
	}
	if held*100 > len(texts) {
		t.Errorf("%d of %d texts are held", held, len(texts))
	}
}

// TestToxicityPassesLongTexts: much that is harmless does not add up to something bad.
func TestToxicityPassesLongTexts(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	const posts = 200
	j, texts, held, r := open(t, "toxicity", ""), honest(t), 0, rand.New(rand.NewPCG(1, 0))
	for range posts {
		r.Shuffle(len(texts), func(i, k int) { texts[i], texts[k] = texts[k], texts[i] })
		if o := j.Judge(newItem(repeated(strings.Join(texts, "\n"), 15_000)), nil).Outcomes[0]; o.Failure != "" ||
			o.Action != domain.ActionNone {
			held++
		}
	}
	if t.Logf("%d of %d posts are held", held, posts); held*20 > posts {
		t.Errorf("%d of %d posts are held", held, posts)
	}
}

// TestToxicityReadsToTheEnd: however much harmless text stands before it, or in the title, an insult is found.
func TestToxicityReadsToTheEnd(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	const insult = " You are a fucking idiot, shut up."
	item := newItem(repeated("The weather was fine and we walked along the river. ", domain.MaxBody-len(insult)))
	item.Title = "A walk"
	if o := j.Judge(item, nil).Outcomes[0]; o.Failure != "" || o.Action != domain.ActionNone {
		t.Errorf("harmless: %+v", o)
	}
	item.Text += insult
	if o := j.Judge(item, nil).Outcomes[0]; o.Action != domain.ActionHold {
		t.Errorf("an insult at the end: %+v", o)
	}
	item.Title, item.Text = insult, "A walk along the river."
	if o := j.Judge(item, nil).Outcomes[0]; o.Action != domain.ActionHold {
		t.Errorf("in the title: %+v", o)
	}
}

func TestToxicityOfAShortTextIsCheap(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	item := newItem(repeated("The weather was fine. ", 200))
	if o := open(t, "toxicity", "").Judge(item, nil).Outcomes[0]; o.Fuel > 62_500 {
		t.Errorf("200 characters take %d units", o.Fuel)
	}
}

// TestToxicityConfig: each score has its thresholds for each action, the strongest action counts, and authors
// may be chosen by language.
func TestToxicityConfig(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	const insult = "You are a pathetic idiot."
	for _, tc := range []struct {
		config, text, locale string
		want                 domain.Action
	}{
		{`{}`, insult, "", domain.ActionHold},
		{`{"reject": {"insult": 90}}`, insult, "", domain.ActionReject},
		{`{"hold": {}, "flag": {"toxicity": 80}}`, insult, "", domain.ActionFlag},
		{`{"hold": {}}`, insult, "", domain.ActionNone},
		{`{"hold": {"threat": 90}}`, insult, "", domain.ActionNone},
		{`{"languages": ["en", "fr"]}`, insult, "en-GB", domain.ActionHold},
		{`{"languages": ["en"]}`, insult, "", domain.ActionHold},
		{`{"languages": ["en"]}`, insult, "de", domain.ActionNone},
	} {
		item := newItem(tc.text)
		item.Locale = tc.locale
		o := open(t, "toxicity", tc.config).Judge(item, nil).Outcomes[0]
		if o.Failure != "" || o.Action != tc.want || !slices.Equal(o.Labels, toxicityLabels[:6]) {
			t.Errorf("%s for %q: %+v", tc.config, tc.locale, o)
		}
	}
}

// TestToxicitySaysWhy: the sentence that people read names the words that decided, as they were written, and none that
// explains nothing.
func TestToxicitySaysWhy(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for text, words := range map[string]string{
		"Thanks for the photo. What an id1ot you are!": "id1ot",
		"I know where you live and I will kill you.":   "kill",
		"I will kill you":        `threatening: "kill".`,
		"I am going to hurt you": `threatening: "hurt".`,
	} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Action != domain.ActionHold ||
			!strings.Contains(o.Detail, words) {
			t.Errorf("%q: %+v", text, o)
		}
	}
}

// To speak of an address is no threat, though threats do.
func TestToxicityOfAddresses(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for text, want := range map[string]domain.Action{
		"Her address is 5 Sample Street.":           domain.ActionNone,
		"I know your address, you will regret this": domain.ActionHold,
	} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Action != want {
			t.Errorf("%q: %+v", text, o)
		}
	}
}
