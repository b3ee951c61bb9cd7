package gateway

import (
	"context"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// The page of a backtest shows its progress and its findings, and escapes what users wrote.
func TestBacktestPageShowsEachState(t *testing.T) {
	t.Parallel()
	c := newPluginPages(t)
	b := c.backtest
	path := "/plugins/backtests/" + b.ID.String()
	c.page(path, `data-backtest="/api/backtests/`+b.ID.String()+`/events"`, "queued", "Cancel")

	b.State, b.Done, b.Total = domain.BacktestDone, 7, 7
	b.Report = &domain.BacktestReport{
		Judged:    7,
		Unseen:    3,
		NewCaught: 60,
		Automatic: domain.Confusion{TruePositive: 3, FalsePositive: 1},
		Caught: []domain.Sample{
			{Kind: domain.KindComment, Text: "<b>bold</b>", Was: domain.Approved, Now: domain.ActionHold, Human: true},
		},
	}
	page := c.page(path, "7 of 7", "Newly caught: 60", "&lt;b&gt;bold", "by a moderator",
		"Showing a random sample of 1",
		"3 decisions made before the server recorded rule inputs")
	assert.Lacks(t, "the page of a finished backtest", page, "data-backtest", "Cancel", "precision")

	b.Labels = 5
	b.Report.Labels = domain.Confusion{TruePositive: 1}
	c.page(path, "Compared with your labels", "5 labels", "precision", "100.0%")
}

type fixedReplay struct {
	domain.ModerationService
	replay domain.Replay
}

func (r *fixedReplay) Replay(context.Context, domain.ID) (domain.Replay, error) { return r.replay, nil }

func TestReplayPageExplainsDifferences(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	stub := &fixedReplay{ModerationService: n.Moderation}
	n.Moderation = stub
	op := newSiteOf(t, n).signedIn("op", domain.RoleOperator)
	decision := must(n.real.Moderation.Decisions(t.Context(), op.user, op.post("Which bicycle?")))[0]
	shows := func(rule domain.RuleReplay, parts ...string) {
		t.Helper()
		stub.replay = domain.Replay{Decision: decision, Same: rule.Same, Rules: []domain.RuleReplay{rule}}
		op.do("GET", "/decisions/"+decision.ID.String()+"/replay", "").want(200).contains(parts...)
	}

	fuel := domain.RuleReplay{Rule: "keeps", Same: true}
	fuel.Stored.Fuel, fuel.Now.Fuel = 700, 701
	shows(fuel, "exactly. The amount of work differs", "700, replayed 701", "with a different amount of work")
	shows(domain.RuleReplay{Rule: "late", Outside: true, Note: "It took too long then."},
		"cannot be reproduced from the content alone", "not compared</span> It took too long then.")
	shows(domain.RuleReplay{Rule: "odd", Note: "score 1 and 2"},
		"At least one result differs from the stored result", "different</span> score 1 and 2")
}
