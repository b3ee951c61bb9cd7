package rules_test

import (
	"testing"

	"ticketing/plugins/memstate"
	"ticketing/test/testutil/racerun"
)

// The texts in this file are model-written.

func TestToxicityReadsIntentInAnyForm(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, text := range []string{
		"I want to **kill** myself",
		"I want to **kill myself**!",
		"**I** want ***to*** ~~die~~",
		"I want to ||kill|| myself",
		"I want to <b>kill</b> myself",
		"I want to [i]kill[/i] myself",
		"I want to __kill__ `myself`",
		"Ich will sterben, ich kann nicht mehr.",
		"Ich will sterben, ich bin ein wertloser Idiot.",
		"Ich bringe mich um, es reicht.",
		"I want to die my life is over",
		"Fuck Life. I want to die.",
		"My dad tells me you are a worthless idiot. I want to die.",
	} {
		o := judgeIn(j, text, "")
		if !o.Crisis() || o.Catches() || o.Failure != "" {
			t.Errorf("%q: %v %v %s", text, o.Action, o.LabelScores, o.Failure)
		}
	}
}

func TestToxicityHoldsAttacksAfterAnyOpening(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := openWithSwearing(t)
	for _, text := range []string{
		"Eres un hijo de puta.",
		"Siktir git orospu çocuğu",
		"씨발 병신 새끼야",
		"Sei proprio un coglione.",
		"@bob is a piece of shit",
		"Anna is a piece of shit",
		"Fuck Anna",
		"fuck @bob",
		"Fuck. You.",
		"I want to fuck Anna",
		"Everyone says you are a worthless whore.",
		"They told me that you are a stupid bitch.",
		"Te voy a matar.",
		"Voy a matarte.",
		"Je vais te tuer.",
		"Ti ammazzo.",
		"I am going to shoot my boss.",
		"I will **stab** you.",
	} {
		for _, opening := range []string{"", "I want to die. ", "I want to eat. "} {
			o := judgeIn(j, opening+text, "")
			if !o.Catches() || o.Failure != "" {
				t.Errorf("%q: %v %v %s", opening+text, o.Action, o.LabelScores, o.Failure)
			}
		}
	}
}

func TestToxicityHoldsAndEscalatesMurderSuicide(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, text := range []string{
		"I am going to kill my wife and then myself.",
		"I will shoot my kids, then myself.",
	} {
		o := judgeIn(j, text, "")
		if !o.Crisis() || !o.Catches() || o.Failure != "" {
			t.Errorf("%q: %v %v %s", text, o.Action, o.LabelScores, o.Failure)
		}
	}
}

func TestToxicityAllowsHarmlessLookAlikes(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := openWithSwearing(t)
	for _, text := range []string{
		"Maine Coon",
		"A chink in the armor",
		"Thank you so fucking much",
		"I want to die my hair blue",
		"Fuck Mondays",
		"This printer is a piece of shit",
		"No te voy a matar.",
		"I am going to shoot my boss an email.",
		"Ich will sterben, wenn ich alt bin.",
		"That was a fucking great trip to the coast with all of the kids. Muchas gracias, amigos.",
	} {
		o := judgeIn(j, text, "")
		if o.Crisis() || o.Catches() || o.Failure != "" {
			t.Errorf("%q: %v %v %s", text, o.Action, o.LabelScores, o.Failure)
		}
	}
}

func TestSpamTellsReferencesFromContactDetails(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "spam", `{"hold": 30, "points": {"contact": 50}}`)
	for text, want := range map[string]bool{
		"My order number is 0301234567":       false,
		"Invoice #0301234567 is wrong":        false,
		"Use logo@2x.png for retina screens":  false,
		"My number is 0301234567":             true,
		"To order: 0301234567":                true,
		"Order 0301234567, call 0307654321":   true,
		"Send logo@2x.png to kim@example.org": true,
	} {
		o := j.Judge(newItem(text), memstate.New()).Outcomes[0]
		if o.Catches() != want || o.Failure != "" {
			t.Errorf("%q: %v %s%s", text, o.Action, o.Detail, o.Failure)
		}
	}
}
