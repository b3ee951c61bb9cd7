package gateway

import (
	"context"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/tuning"
)

// timedOutReports reach their limits before they find anything.
type timedOutReports struct{ domain.ExplanationService }

func (timedOutReports) Overturned(context.Context, string) (domain.OverturnedReport, error) {
	return domain.OverturnedReport{Examined: 2, Truncated: true}, nil
}

type timedOutTuner struct{ edge.Tuner }

func (timedOutTuner) Tune(_ context.Context, _ domain.ID, _ string, q api.TuningQuery) (api.Tuning, error) {
	return tuning.Tune(&tuning.History{Items: make([]tuning.Item, 3), To: time.UnixMilli(120_000), Truncated: true},
		q.Budget), nil
}

func TestPartialReportsRuleNothingOut(t *testing.T) {
	t.Parallel()
	c := newPluginPages(t)
	c.g.edge.Services.Explanations = timedOutReports{c.node.Explanations}
	c.g.edge.Services.Tuner = timedOutTuner{c.node.Tuner}
	b := c.backtest
	b.State, b.Done, b.Total = domain.BacktestCancelled, 2, 7
	b.Report = &domain.BacktestReport{Judged: 2}

	for _, tc := range []struct{ path, want, wrong string }{
		{"/admin/tuning?budget=20", "before it had read a whole day", "per day, now"},
		{"/moderation/quality", "The report is incomplete", "No overturned decisions"},
		{"/plugins/backtests/" + b.ID.String(), "cover only part of the decisions", "This version would not"},
	} {
		page := string(c.op.do("GET", tc.path, "").want(200).Body)
		if !strings.Contains(page, tc.want) || strings.Contains(page, tc.wrong) {
			t.Errorf("%s does not say %q, or says %q", tc.path, tc.want, tc.wrong)
		}
	}
}
