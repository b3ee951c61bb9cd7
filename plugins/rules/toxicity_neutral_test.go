package rules_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/racerun"
)

// The texts in this file are model-written.

func TestNeutralWordsAreNoEvidence(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for want, texts := range map[bool][]string{
		false: {"Vocês são demais!", "Obrigado! Vocês são todos muito simpáticos.", "Os sintomas são esses mesmo.",
			"Você é demais", "That is a darn useful table.", "Darn, I missed it.",
			longWalk + "Darn, darn, darn, that darn table. " + longWalk},
		true: {"Vocês são uns idiotas", "Vocês são todos uns vermes", "Vocês são uma vergonha", "You darn idiot",
			"Darn, I will kill you.", "Darn. Go back to China.", "Vocês são demais! Seus vermes."},
	} {
		for _, text := range texts {
			o := j.Judge(newItem(text), nil).Outcomes[0]
			if o.Failure != "" || o.Catches() != want || strings.Contains(o.Detail, "Vocês") {
				t.Errorf("%.60q: %v %s%s", text, o.LabelScores, o.Detail, o.Failure)
			}
		}
	}
}

func TestNeutralWordsBesideAllowedSwearing(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	o := openWithSwearing(t).Judge(newItem("Porra! Vocês são demais!"), nil).Outcomes[0]
	if o.Failure != "" || o.Catches() {
		t.Errorf("%+v", o)
	}
}
