package ruleitem

import (
	"maps"
	"math"
	"slices"

	"ticketing/domain"
)

func fromPercent(percent float64) uint16 { return uint16(math.Round(percent * 100)) }

// Percent converts a rule's score to the unit of a test item.
func Percent(score uint16) float64 { return float64(score) / 100 }

// outcomesOf returns the outcomes of other rules that a test item describes.
func outcomesOf(t *domain.TestItem) (all []domain.RuleOutcome) {
	for _, plugin := range slices.Sorted(maps.Keys(t.Scores)) {
		all = append(all, domain.RuleOutcome{Rule: plugin, Score: fromPercent(t.Scores[plugin])})
	}
	for _, plugin := range slices.Sorted(maps.Keys(t.PluginLabels)) {
		all = append(all, labeledOutcome(plugin, t.PluginLabels[plugin]))
	}
	if len(t.Labels) > 0 {
		all = append(all, labeledOutcome("", t.Labels))
	}
	return all
}

func labeledOutcome(plugin string, labels map[string]float64) domain.RuleOutcome {
	o := domain.RuleOutcome{Rule: plugin, Labels: slices.Sorted(maps.Keys(labels))}
	for _, label := range o.Labels {
		o.LabelScores = append(o.LabelScores, fromPercent(labels[label]))
	}
	return o
}

func answerOf(m *domain.TestModel) *domain.ModelAnswer {
	if m == nil {
		return nil
	}

	a := &domain.ModelAnswer{Verdict: m.Verdict, Score: fromPercent(m.Score)}
	for _, name := range slices.Sorted(maps.Keys(m.Labels)) {
		a.Labels = append(a.Labels, domain.Scored{Name: name, Score: fromPercent(m.Labels[name])})
	}
	for _, n := range m.Embedding {
		a.Embedding = append(a.Embedding, byte(n))
	}
	return a
}

func describeAnswer(a *domain.ModelAnswer) *domain.TestModel {
	if a == nil {
		return nil
	}

	m := &domain.TestModel{Verdict: a.Verdict, Score: Percent(a.Score), Labels: map[string]float64{}}
	for _, label := range a.Labels {
		m.Labels[label.Name] = Percent(label.Score)
	}
	for _, b := range a.Embedding {
		m.Embedding = append(m.Embedding, int8(b))
	}
	return m
}
