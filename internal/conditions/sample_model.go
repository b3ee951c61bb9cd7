package conditions

import (
	"maps"
	"math"
	"slices"

	"ticketing/domain"
)

var modelVerdicts = []string{domain.ModelViolation, domain.ModelClean, domain.ModelUnknown}

// A SampleModel is an external model's answer about a [Sample]. Scores are in percent.
type SampleModel struct {
	Verdict string             `json:"verdict"`
	Score   float64            `json:"score,omitzero"`
	Labels  map[string]float64 `json:"labels,omitempty"`
}

func sampleModelOf(a *domain.ModelAnswer) *SampleModel {
	if a == nil {
		return nil
	}
	m := &SampleModel{Verdict: a.Verdict, Score: float64(a.Score) / 100, Labels: map[string]float64{}}
	for _, label := range a.Labels {
		m.Labels[label.Name] = float64(label.Score) / 100
	}
	return m
}

func (m *SampleModel) answer() *domain.ModelAnswer {
	if m == nil {
		return nil
	}
	a := &domain.ModelAnswer{Verdict: m.Verdict, Score: uint16(math.Round(m.Score * 100))}
	for _, name := range sortedKeys(m.Labels) {
		a.Labels = append(a.Labels, domain.Scored{Name: name, Score: uint16(math.Round(m.Labels[name] * 100))})
	}
	return a
}

func (m *SampleModel) validate(path string) error {
	switch {
	case m == nil:
	case !slices.Contains(modelVerdicts, m.Verdict):
		return unknown(path+".verdict", "verdict", m.Verdict, modelVerdicts)
	case outOfRange(m.Score) || slices.ContainsFunc(slices.Collect(maps.Values(m.Labels)), outOfRange):
		return errorAt(path, "a score must be from 0 to 100")
	}
	return nil
}
