package control_test

import (
	"errors"
	"testing"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// An erasure removes a stored sample, and the runner cannot save it again from its memory.
func TestErasureOfBacktestSamples(t *testing.T) {
	c, _ := open(t)
	ctx, id := t.Context(), queue(t, c, 1)[0].ID
	erased, other := domain.Sample{Author: domain.ID{0, 1, 1}}, domain.Sample{Author: domain.ID{0, 2, 2}}
	save := control.BacktestSave{Backtest: id, Runner: "n1", State: domain.BacktestRunning,
		Report: &domain.BacktestReport{Caught: []domain.Sample{erased, other}, Released: []domain.Sample{erased},
			Failures: []domain.Sample{erased}}}
	_, _, claimErr := c.ClaimBacktest(ctx, "n1")
	_, saveErr := c.SaveBacktest(ctx, save)
	eraseErr := system.Erase(ctx, c.System(), control.Name, shard.StateScan(domain.Erasures{{Author: erased.Author}}))
	if err := errors.Join(claimErr, saveErr, eraseErr); err != nil {
		t.Fatal(err)
	}
	for _, save.State = range []domain.BacktestState{domain.BacktestRunning, domain.BacktestDone, domain.BacktestDone} {
		b, err := c.Backtest(ctx, id)
		if err != nil || len(b.Report.Caught) != 1 || b.Report.Caught[0] != other ||
			len(b.Report.Released)+len(b.Report.Failures) != 0 {
			t.Fatalf("%+v, %v", b.Report, err)
		}
		if _, err := c.SaveBacktest(ctx, save); err != nil {
			t.Fatal(err)
		}
	}
}
