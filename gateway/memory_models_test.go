package gateway

import (
	"context"
	"slices"
	"strings"
	"sync"

	"ticketing/domain"
)

// memoryModels stores endpoints. Its model finds a violation in texts that contain "bad", and fails on "down".
type memoryModels struct {
	mu      sync.Mutex
	all     []domain.ModelEndpoint
	samples []domain.ReviewedSample
	asked   []domain.ModelDraft
	onAsk   func()
}

func (m *memoryModels) index(name string) int {
	return slices.IndexFunc(m.all, func(e domain.ModelEndpoint) bool { return e.Name == name })
}

func (m *memoryModels) ModelEndpoints(context.Context) ([]domain.ModelEndpoint, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.all), nil
}

func (m *memoryModels) SaveModelEndpoint(_ context.Context, c domain.SaveModelEndpoint) (domain.ModelEndpoint, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := domain.CheckPluginName(c.Name); err != nil {
		return domain.ModelEndpoint{}, err
	} else if err := c.Settings.Validate(); err != nil {
		return domain.ModelEndpoint{}, err
	}
	i := m.index(c.Name)
	switch {
	case c.New != (i < 0):
		return domain.ModelEndpoint{}, domain.Errorf(domain.Conflict, "")
	case c.New:
		m.all, i = append(m.all, domain.ModelEndpoint{Name: c.Name}), len(m.all)
	case c.IfMatch != m.all[i].Version:
		return domain.ModelEndpoint{}, domain.Errorf(domain.Precondition, "")
	}
	e := &m.all[i]
	e.ModelSettings, e.Version, e.ChangedAt = c.Settings, e.Version+1, c.At
	if c.Secret != nil {
		e.HasSecret = *c.Secret != ""
	}
	return *e, nil
}

func (m *memoryModels) DeleteModelEndpoint(_ context.Context, _ domain.Meta, _ domain.Principal, name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := m.index(name)
	if i < 0 {
		return domain.Errorf(domain.NotFound, "")
	}
	m.all = slices.Delete(m.all, i, i+1)
	return nil
}

func (m *memoryModels) AskModel(_ context.Context, d domain.ModelDraft, it *domain.Item) (domain.ModelAnswer, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.asked = append(m.asked, d); m.onAsk != nil {
		m.onAsk()
	}
	switch {
	case strings.Contains(it.Text, "down"):
		return domain.ModelAnswer{Verdict: domain.ModelUnknown, Failure: domain.ModelFailedError,
			Rationale: "Down."}, nil
	case strings.Contains(it.Text, "bad"):
		return domain.ModelAnswer{Verdict: domain.ModelViolation, Rationale: "<b>Bad.</b>"}, nil
	}
	return domain.ModelAnswer{Verdict: domain.ModelClean}, nil
}

func (m *memoryModels) ReviewedSamples(_ context.Context, _ *domain.ModelSettings, limit int) (
	[]domain.ReviewedSample, error,
) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.samples[:min(limit, len(m.samples))]), nil
}

// review adds human decisions, which become the newest ones.
func (m *memoryModels) review(human domain.Status, texts ...string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, text := range texts {
		id := domain.ID{15: byte(len(m.samples) + 1)}
		m.samples = slices.Insert(m.samples, 0,
			domain.ReviewedSample{Decision: id, Item: domain.Item{Text: text}, Human: human})
	}
}

func (m *memoryModels) drafts() []domain.ModelDraft {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.asked)
}
