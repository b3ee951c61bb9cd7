package gateway

import (
	"context"
	"sync/atomic"
	"testing"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/test/testutil/assert"
)

// steppedBacktest has two items, and advances only when the test increases done.
type steppedBacktest struct {
	domain.BacktestService
	done atomic.Uint64
}

func (s *steppedBacktest) Backtest(_ context.Context, id domain.ID) (domain.Backtest, error) {
	b := domain.Backtest{ID: id, Rule: "links", State: domain.BacktestQueued, Done: s.done.Load(), Total: 2}
	if b.Done >= b.Total {
		b.State = domain.BacktestDone
		b.Report = &domain.BacktestReport{Judged: 2, Unseen: 7}
	} else if b.Done > 0 {
		b.State = domain.BacktestRunning
	}
	return b, nil
}

func (*steppedBacktest) CancelBacktest(_ context.Context, _ domain.Principal, id domain.ID) (domain.Backtest, error) {
	return domain.Backtest{ID: id, Rule: "links", State: domain.BacktestCancelled}, nil
}

// A real backtest can finish before a test has seen its progress or canceled it.
func TestGoClientFollowsBacktest(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	backtest := &steppedBacktest{BacktestService: n.Backtests}
	n.Backtests = backtest
	s := newSiteOf(t, n).quickly(func(*edge.Timing) {})
	c := s.signedIn("op", domain.RoleOperator).goClient()
	id := domain.NewID(0, s.clock.now(), 1)

	canceled, err := c.CancelBacktest(t.Context(), domain.NewID(0, s.clock.now(), 2))
	if err != nil {
		t.Fatal(err)
	}
	assert.Equal(t, "the canceled backtest", canceled.State, domain.BacktestCancelled)

	var events []goclient.BacktestProgress
	err = c.FollowBacktest(t.Context(), id, func(p goclient.BacktestProgress) error {
		events = append(events, p)
		backtest.done.Store(min(p.Done+1, p.Total))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	assert.Equal(t, "the events", events, []goclient.BacktestProgress{
		{Type: "progress", State: domain.BacktestQueued, Total: 2},
		{Type: "progress", State: domain.BacktestRunning, Done: 1, Total: 2},
		{Type: "end", State: domain.BacktestDone, Done: 2, Total: 2},
	})

	finished, err := c.Backtest(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	assert.Equal(t, "items without evidence", finished.Report.Unseen, 7)
}
