package gateway

import (
	"context"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// memoryBacktests keeps backtests; they go on when a test says so.
type memoryBacktests struct {
	m     *memory
	all   []domain.Backtest
	asked []domain.StartBacktest
}

func (b *memoryBacktests) StartBacktest(_ context.Context, c domain.StartBacktest) (domain.Backtest, error) {
	return once(b.m, c.Meta, func() (domain.Backtest, error) {
		for _, v := range b.m.plugins {
			if v.Name == c.Rule && v.Digest == c.Digest {
				t := domain.Backtest{ID: domain.NewID(0, c.At, uint64(len(b.all))+1), Rule: c.Rule, Digest: c.Digest, Version: v.Version, Kinds: c.Kinds, From: c.From,
					To: c.To, CPU: c.CPU, State: domain.BacktestQueued, By: c.By.ID, At: c.At, Config: c.Config, Labels: c.Labels.Len()}
				if t.ConfigFrom = domain.ConfigGiven; t.Config == nil {
					t.ConfigFrom = domain.ConfigNone
				}
				if t.CPU == 0 {
					t.CPU = 0.25
				}
				b.all, b.asked = append(b.all, t), append(b.asked, c)
				return t, nil
			}
		}
		return domain.Backtest{}, domain.Errorf(domain.NotFound, "There is no such version.")
	})
}

func (b *memoryBacktests) Backtests(ctx context.Context, limit int) ([]domain.Backtest, error) {
	b.m.mu.Lock()
	defer b.m.mu.Unlock()
	var out []domain.Backtest
	for i := len(b.all) - 1; i >= 0 && len(out) < limit; i-- {
		out = append(out, b.all[i])
		out[len(out)-1].Report, out[len(out)-1].Config = nil, nil
	}
	return out, b.m.reach(ctx)
}

func (b *memoryBacktests) find(id domain.ID) *domain.Backtest {
	for i := range b.all {
		if b.all[i].ID == id {
			return &b.all[i]
		}
	}
	return nil
}

func (b *memoryBacktests) Backtest(ctx context.Context, id domain.ID) (domain.Backtest, error) {
	b.m.mu.Lock()
	defer b.m.mu.Unlock()
	if err := b.m.reach(ctx); err != nil {
		return domain.Backtest{}, err
	}
	if t := b.find(id); t != nil {
		return *t, nil
	}
	return domain.Backtest{}, domain.Errorf(domain.NotFound, "There is no such backtest.")
}

func (b *memoryBacktests) CancelBacktest(_ context.Context, by domain.Principal, id domain.ID) (domain.Backtest, error) {
	b.m.mu.Lock()
	defer b.m.mu.Unlock()
	t := b.find(id)
	if t == nil {
		return domain.Backtest{}, domain.Errorf(domain.NotFound, "There is no such backtest.")
	}
	if !t.State.Ended() {
		t.State, t.Why, t.EndedAt = domain.BacktestCancelled, "Cancelled by "+by.Name+".", t.At
	}
	return *t, nil
}

// goOn changes a backtest, as its runner would.
func (b *memoryBacktests) goOn(id domain.ID, change func(*domain.Backtest)) {
	b.m.mu.Lock()
	defer b.m.mu.Unlock()
	change(b.find(id))
}

// Replay finds that every decision comes out as it is stored, unless replayed says otherwise.
func (m *memory) Replay(ctx context.Context, id domain.ID) (domain.Replay, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.reach(ctx); err != nil {
		return domain.Replay{}, err
	}
	for _, d := range m.decisions {
		if d.ID != id {
			continue
		}
		r := domain.Replay{Decision: d, Same: true, SameFuel: true, Rules: []domain.RuleReplay{}}
		for _, o := range d.Rules {
			r.Rules = append(r.Rules, domain.RuleReplay{Rule: o.Rule, Same: true, SameFuel: true, Stored: o, Now: o})
		}
		if m.replayed != nil {
			m.replayed(&r)
		}
		return r, nil
	}
	return domain.Replay{}, domain.Errorf(domain.NotFound, "There is no such decision.")
}

func (m *memory) Seen(_ context.Context, id domain.ID) (domain.Item, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if it, ok := m.seen[id]; ok {
		return it, nil
	}
	return domain.Item{}, edge.NotFound()
}

// memoryDebugger returns fixed results. The tests in test/server/moderation use the real service.
type memoryDebugger struct{}

func (memoryDebugger) Test(context.Context, domain.ID, string, bool) (domain.DecisionTest, error) {
	return domain.DecisionTest{Test: domain.GoldenTest{Name: "comment", Item: domain.TestItem{Text: "Hello"}},
		Outcome: domain.RuleOutcome{Rule: "links", Digest: domain.Digest{1}}, Reproduced: true}, nil
}

func (memoryDebugger) FailureLog(context.Context, domain.ID, string) ([]domain.RuleLog, error) {
	return nil, nil
}
