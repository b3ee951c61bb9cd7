package perspective

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// fixedScorers gives every text the same outcomes. The model is off if it has no labels.
type fixedScorers struct {
	domain.ModelService
	rule, model domain.RuleOutcome
}

func (fixedScorers) Languages() ([]string, error) { return []string{"en", "es"}, nil }

func (f fixedScorers) Score(context.Context, string, []string) ([]domain.RuleOutcome, error) {
	return []domain.RuleOutcome{f.rule}, nil
}

func (f fixedScorers) LocalSettings(context.Context) (*domain.ModelSettings, []string) {
	if f.model.Labels == nil {
		return nil, nil
	}
	return new(domain.DefaultLocalModelSettings()), []string{"en", "es"}
}

func (f fixedScorers) ScoreLocally(context.Context, *domain.ModelSettings, string,
	[]string) ([]domain.RuleOutcome, string) {
	return []domain.RuleOutcome{f.model}, ""
}

func outcomeWith(module domain.Digest, value uint16, labels ...string) domain.RuleOutcome {
	return domain.RuleOutcome{Digest: module, Score: value, Labels: labels,
		LabelScores: slices.Repeat([]uint16{value}, len(labels))}
}

func TestSourcesOfScores(t *testing.T) {
	builtin := domain.DigestOf([]byte("built-in"))
	var released domain.Digest
	if err := released.UnmarshalText([]byte(releasedModules[0])); err != nil {
		t.Fatal(err)
	}

	const english = "The train is late again and I am not happy."
	const spanish = "El tren llega tarde otra vez y no estoy contento."
	six := standardAttributes[:]
	model := outcomeWith(domain.Digest{}, 1000, six...)
	var off domain.RuleOutcome
	for _, tc := range []struct {
		name, text  string
		rule, model domain.RuleOutcome
		want        string // the sources of INSULT and TOXICITY, and the gaps
	}{
		{"built-in", english, outcomeWith(builtin, 7000, six...), off, "mapped mapped "},
		{"released", english, outcomeWith(released, 7000, six...), off, "mapped mapped "},
		{"retrained", english, outcomeWith(domain.DigestOf(nil), 7000, six...), off, "rule rule "},
		{"built-in and model", english, outcomeWith(builtin, 7000, six...), model, "mapped mapped "},
		{"retrained and model", english, outcomeWith(domain.DigestOf(nil), 7000, six...), model, "model model "},
		{"only toxicity", spanish, outcomeWith(builtin, 7000, "toxicity"), off, "none rule INSULT/es"},
		{"only toxicity and model", spanish, outcomeWith(builtin, 7000, "toxicity"), model, "model rule "},
		{"below the model's band", spanish, outcomeWith(builtin, 1, "toxicity"), model, "model model "},
	} {
		g := New(new(edge.Edge))
		g.Config.ToxicityModule = builtin
		g.Services.Scorer = fixedScorers{rule: tc.rule}
		g.Services.Models = fixedScorers{model: tc.model}

		a := &analysis{request: new(request), names: []string{"INSULT", "TOXICITY"}, dropIn: true}
		a.Comment.Text = tc.text
		a.scorers, _ = g.scorers(t.Context())
		if err := g.fillAnswer(t.Context(), a); err != nil {
			t.Fatalf("%s: %v", tc.name, err)
		}

		got := ""
		for _, name := range a.names {
			source, ok := map[float64]string{0: "none", 0.1: "model", 0.7: "rule"}[a.answer.Scores[name].Summary.Value]
			if !ok {
				source = "mapped"
			}
			got += source + " "
		}
		for _, gap := range a.gaps {
			got += gap.Attribute + "/" + gap.Language
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.name, got, tc.want)
		}
	}
}

// A higher score of the rule or the model must never lower the result, at any length.
func TestScalesAreMonotonic(t *testing.T) {
	const longest = 1.61 // the largest magnitude of the length feature
	for _, scale := range [][]scoreMap{googleScales().Rule[:], googleScales().Model[:]} {
		for i, m := range scale {
			interaction := longest * m.Weights[interactionFeature]
			if slices.Min(m.Weights[:lengthFeature]) < 0 || m.Weights[i] < max(interaction, -interaction) {
				t.Errorf("%s has the weights %v", standardAttributes[i], m.Weights)
			}
		}
	}
}

func TestGapsAreReportedOnceAnHour(t *testing.T) {
	var gaps []domain.PerspectiveGap
	for i := range 2 * maxGapsPerHour {
		gaps = append(gaps, domain.PerspectiveGap{Attribute: fmt.Sprint("A", i)})
	}

	var l gapLimiter
	for _, step := range []struct{ minute, gaps, want int }{
		{0, 1, 1}, {1, 1, 0}, {59, len(gaps), maxGapsPerHour - 1}, {60, 1, 1},
	} {
		due := l.admit(gaps[:step.gaps], time.Unix(int64(60*step.minute), 0))
		if len(due) != step.want {
			t.Errorf("minute %d: %d gaps are due, want %d", step.minute, len(due), step.want)
		}
	}
}
