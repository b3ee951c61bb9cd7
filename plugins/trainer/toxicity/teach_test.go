package toxicity_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/plugins/trainer/toxicity"
)

// shipped returns the module and the configuration that the rule comes with.
func shipped(t *testing.T) rules.Rule {
	t.Helper()
	all := rules.Builtin()
	return all[slices.IndexFunc(all, func(r rules.Rule) bool { return r.Name == "toxicity" })]
}

// TestTeach: what offends at one place is learnt there, and the rest of what the rule knows stays.
func TestTeach(t *testing.T) {
	rule := shipped(t)
	var lessons []toxicity.Lesson
	for i := range 200 {
		text := fmt.Sprintf("Go back to the bunny farm, carrot %c%c.", 'a'+i%26, 'a'+i/26)
		if i%4 > 0 {
			text = fmt.Sprintf("That was round %c%c, and a good one for our side.", 'a'+i%26, 'a'+i/26)
		}
		lessons = append(lessons, toxicity.Lesson{Text: text, Bad: i%4 == 0})
	}
	taught, err := toxicity.Teach(t.Context(), rule.Module, rule.Config, lessons)
	if err != nil {
		t.Fatal(err)
	}
	if !taught.Helps() || taught.After.FalseNegative != 0 || taught.After.FalsePositive != 0 ||
		taught.Learnt+int(taught.After.Total()) != len(lessons) {
		t.Errorf("learnt from %d; before %+v, after %+v", taught.Learnt, taught.Before, taught.After)
	}
	texts := []string{"You are a pathetic idiot.", "My neighbour is a nurse and works nights.", "The weather was fine."}
	outcomes, err := toxicity.Judge(t.Context(), taught.Module, rule.Config, texts)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []domain.Action{domain.ActionHold, domain.ActionNone, domain.ActionNone} {
		if outcomes[i].Action != want {
			t.Errorf("%q: %+v", texts[i], outcomes[i])
		}
	}
	again, err := toxicity.Teach(t.Context(), rule.Module, rule.Config, lessons)
	if err != nil || !slices.Equal(again.Module, taught.Module) {
		t.Errorf("the same lessons give another module: %v", err)
	}
}

// A site that still runs the released module trains the embedded one with its own configuration.
func TestTeachWithReleasedConfig(t *testing.T) {
	var lessons []toxicity.Lesson
	for i := range 100 {
		suffix := fmt.Sprintf(" %c%c.", 'a'+i%26, 'a'+i/26)
		lessons = append(lessons, toxicity.Lesson{Text: "Geh zurück auf den Ponyhof, du Möhre" + suffix, Bad: true},
			toxicity.Lesson{Text: "Das war eine gute Runde für uns" + suffix})
	}
	config := []byte(`{"hold": {"toxicity": 80, "threat": 80}, "languages": ["en", "de"], "judge_staff": true}`)
	taught, err := toxicity.Teach(t.Context(), shipped(t).Module, config, lessons)
	if err != nil {
		t.Fatal(err)
	}
	if taught.After.FalseNegative != 0 || taught.After.FalsePositive != 0 {
		t.Errorf("before %+v, after %+v", taught.Before, taught.After)
	}
	outcomes, err := toxicity.Judge(t.Context(), taught.Module, config, []string{"Le train est encore en retard."})
	if err != nil || !slices.Contains(outcomes[0].Labels, domain.LabelUnsupportedLanguage) {
		t.Errorf("fine-tuning lost the language detection: %+v, %v", outcomes, err)
	}
}

// TestTeachNeedsBoth: there must be enough texts of both kinds; copies count once.
func TestTeachNeedsBoth(t *testing.T) {
	rule := shipped(t)
	var lessons []toxicity.Lesson
	for i := range 100 {
		lessons = append(lessons, toxicity.Lesson{Text: fmt.Sprint("text ", i), Bad: false},
			toxicity.Lesson{Text: "the same", Bad: true})
	}
	if _, err := toxicity.Teach(t.Context(), rule.Module, rule.Config, lessons); err == nil ||
		!strings.Contains(err.Error(), "100 approved and 1 rejected examples") {
		t.Errorf("%v", err)
	}
}
