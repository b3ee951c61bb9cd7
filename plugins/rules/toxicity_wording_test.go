package rules_test

import (
	"os"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/racerun"
)

// The texts in this file are model-written.

func TestToxicityOfVeryShortTexts(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for want, texts := range map[bool][]string{
		false: {"Lamp\nDesk lamp", "wicker\nwicker", "motorola\nmotorola", "Cleaner", "Fudge", "Letters", "Dune"},
		true: {"idiot", "Loser", "Moron\nmoron", "id1ot", "fuckface", "Drop dead", "White trash", "you suck",
			"Arschloch", "Go back to China."},
	} {
		for _, text := range texts {
			o := j.Judge(newItem(text), nil).Outcomes[0]
			if o.Failure != "" || o.Catches() != want {
				t.Errorf("%q: %v %s%s", text, o.LabelScores, o.Detail, o.Failure)
			}
		}
	}
}

// The dictionary includes swear words and insults, so holding up to 2.5% is right.
func TestToxicityOfDictionaryWords(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	file, err := os.ReadFile("../../internal/text/langdetect/english.txt")
	if err != nil {
		t.Fatal(err)
	}

	j := open(t, "toxicity", "")
	words := strings.Fields(string(file))
	var held []string
	for i := 0; i < len(words); i += 4 {
		item := newItem(words[i])
		item.Title = words[i]
		if j.Judge(item, nil).Outcomes[0].Catches() {
			held = append(held, words[i])
		}
	}

	if tried := len(words) / 4; len(held)*40 > tried {
		t.Errorf("%d of %d words are held: %.300s", len(held), tried, strings.Join(held, " "))
	}
}

func openWithSwearing(t *testing.T) domain.Judge {
	return open(t, "toxicity", `{"allow_swearing": true,`+string(rules.Named("toxicity").Config[1:]))
}

var longWalk = strings.Repeat("The weather was fine and we walked along the river. ", 150)

var plainSwearing = map[string]string{
	"I feel like shit today and I miss her.":            `"shit"`,
	"Fuck!":                                             `"Fuck"`,
	"Sh1t happens. Long f*cking week.":                  `"Sh1t", "f*cking"`,
	"You are fucking amazing.":                          `"fucking"`,
	"Verdammte Scheiße, der Zug ist weg.":               `"Verdammte", "Scheiße"`,
	longWalk + "Fuck, what a fucking mess. " + longWalk: `"Fuck", "fucking"`,
}

func TestMessageNamesSwearing(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for text, words := range plainSwearing {
		o := j.Judge(newItem(text), nil).Outcomes[0]
		if o.Action != domain.ActionHold || o.Detail != "It contains swearing: "+words+"." {
			t.Errorf("%.50q: %v %s%s", text, o.Action, o.Detail, o.Failure)
		}
	}
}

func TestAllowSwearingStillHoldsAttacks(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := openWithSwearing(t)
	for text := range plainSwearing {
		o := j.Judge(newItem(text), nil).Outcomes[0]
		if o.Action != domain.ActionNone || o.Failure != "" {
			t.Errorf("%.50q: %s%s", text, o.Detail, o.Failure)
		}
	}

	for _, text := range []string{
		"Fuck you.", "f*ck you", "f*ck off", "Shut the fuck up.", "You piece of shit.", "You are shit.",
		"Fucking immigrants.", "What a fucking moron.", "I will fucking kill you.", "Shit. You are a pathetic idiot.",
		"I will beat the shit out of him.", "Damn. Immigrants deserve to be treated like dirt.",
		strings.Repeat("shit ", 100) + "fuck you",
		"Fuck, what a fucking mess. " + longWalk + "You are a stupid pathetic idiot, shut up.",
		"Fuck, what a fucking mess. " + longWalk + "I will kill you.",
	} {
		o := j.Judge(newItem(text), nil).Outcomes[0]
		if o.Action != domain.ActionHold || !strings.HasPrefix(o.Detail, "It reads as ") {
			t.Errorf("%q: %v %s%s", text[max(len(text)-50, 0):], o.Action, o.Detail, o.Failure)
		}
	}
}

// Shorter texts have a larger allowance for the second pass.
func TestSwearingKeepsTheFuelBound(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := openWithSwearing(t)
	for _, piece := range []string{"shit ", "no ass,", "fuck a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, "} {
		for length := 1_400; length <= domain.MaxBody; length += 3_100 {
			o := j.Judge(newItem(repeated(piece, length)), nil).Outcomes[0]
			if o.Failure != "" || o.Fuel > usualFuel*9/10 {
				t.Errorf("%d characters of %q use %d units %s", length, piece, o.Fuel, o.Failure)
			}
		}
	}
}
