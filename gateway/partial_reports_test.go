package gateway

import (
	"context"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/rules/tuning"
)

// timedOutReports reach their limits before they find anything.
type timedOutReports struct{ domain.ExplanationService }

func (timedOutReports) Overturned(context.Context, string) (domain.OverturnedReport, error) {
	return domain.OverturnedReport{Examined: 2, Truncated: true}, nil
}

type timedOutTuner struct{ memoryTuner }

func (timedOutTuner) Tune(_ context.Context, _ domain.ID, _ string, q api.TuningQuery) (api.Tuning, error) {
	return tuning.Tune(&tuning.History{Items: make([]tuning.Item, 3), To: time.UnixMilli(120_000), Truncated: true},
		q.Budget), nil
}

func TestPartialReportsRuleNothingOut(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	services := &w.op.site.g.edge.Services
	services.Explanations, services.Tuner = timedOutReports{services.Explanations}, timedOutTuner{}
	b := w.op.do("POST", "/api/backtests", `{"rule":"links","digest":"`+w.m.plugins[0].Digest.String()+`"}`).want(201)
	w.m.backtests.goOn(b.id("id"), func(t *domain.Backtest) {
		t.State, t.Done, t.Total, t.Report = domain.BacktestCancelled, 2, 7, &domain.BacktestReport{Judged: 2}
	})
	for _, tc := range []struct{ path, want, wrong string }{
		{"/admin/tuning?budget=20", "before it had read a whole day", "per day, now"},
		{"/moderation/quality", "The report is incomplete", "No overturned decisions"},
		{"/plugins/backtests/" + b.str("id"), "cover only part of the decisions", "This version would not"},
	} {
		page := string(w.op.do("GET", tc.path, "").want(200).Body)
		if !strings.Contains(page, tc.want) || strings.Contains(page, tc.wrong) {
			t.Errorf("%s does not say %q, or says %q", tc.path, tc.want, tc.wrong)
		}
	}
}
