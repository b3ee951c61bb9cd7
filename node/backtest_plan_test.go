package node

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/node/workers"
	"ticketing/test/testutil/assert"
)

func TestBacktestWidensWhileTimeRemains(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 2)
	a := newProlificAuthor(t, n)
	const comments = 1100
	for batch := range 4 {
		rows := []client.Row{
			{Type: "user", Key: "lee", Name: "Lee"},
			{Type: "post", Key: "birds", Author: "lee", Title: "Birds", Body: "Any?", Status: "approved"},
		}
		for i := batch; i < comments; i += 4 {
			rows = append(rows, client.Row{Type: "comment", Key: fmt.Sprint("bird-", i), Post: "birds", Author: "lee",
				Text: fmt.Sprintf("I saw bird%d and the heron.", i/4%50), Status: "approved"})
		}
		a.must(second(a.api.Import(t.Context(), rows)))
	}

	operator := domain.Principal{Roles: domain.RoleUser | domain.RoleOperator}
	rejecting := func(word string) *domain.DryRun {
		config := fmt.Appendf(nil, `{"rules": [{"name": "Word", "action": "reject",
			"when": {"field": "text", "op": "containsWord", "value": [%q]}}]}`, word)
		rule, err := n.Services().RuleEditor.DraftConditions(t.Context(), domain.FirstSpace, config)
		a.must(err)
		draft := domain.DraftRule{Name: rule.Name, Active: rule.Active, Config: rule.Config, Limits: rule.Limits}
		return &domain.DryRun{Rules: []domain.DraftRule{draft}, Items: domain.PreviewDecisions}
	}
	// delayed returns a service whose clock jumps once, right after a backtest has begun.
	delayed := func(delay time.Duration) *rollout.Deployments {
		now := time.Now()
		clock := workers.Clock{Pause: func(context.Context, time.Duration) {}, Now: func() time.Time {
			defer func() { now, delay = now.Add(delay), 0 }()
			return now
		}}
		return rollout.NewDeployments(n.spaces, n.host, workers.NewPool(clock, workers.Interactive()), &n.cancelable)
	}
	type outcome struct {
		Evaluated          int
		Harmful, Truncated bool
	}
	outcomeOf := func(result domain.DryRunResult, err error) outcome {
		t.Helper()
		if err != nil || result.Impact == nil {
			t.Fatalf("%+v, %v", result, err)
		}
		return outcome{result.Impact.Evaluated, result.Impact.Harmful(), result.Impact.Truncated}
	}

	const all = comments + prolificComments + 4
	full := func(word string) outcome {
		return outcomeOf(delayed(0).DryRun(t.Context(), operator, domain.FirstSpace, rejecting(word)))
	}
	eventually(t, "all items have decisions", func() bool { return full("heron").Evaluated == all })

	for _, tc := range []struct {
		name, word string
		delay      time.Duration
		want       outcome
	}{
		{"plainly harmful", "heron", 0, outcome{500, true, false}},
		{"harmless", "turnip", 0, outcome{all, false, false}},
		{"harmless after the time limit", "turnip", 9 * time.Second, outcome{500, false, true}},
		{"close to the threshold", "bird7", 0, full("bird7")},
		{"harmful after the time limit", "heron", 9 * time.Second, outcome{500, true, false}},
		{"close to the threshold after the time limit", "bird7", 9 * time.Second, outcome{500, false, true}},
	} {
		got := outcomeOf(delayed(tc.delay).BacktestBeforeSaving(t.Context(), operator, domain.FirstSpace,
			rejecting(tc.word)))
		if tc.want.Truncated {
			got.Harmful = false // depends on which items share a timestamp
		}
		assert.Equal(t, tc.name, got, tc.want)
	}

	pages := delayed(0)
	outcomeOf(pages.BacktestBeforeSaving(t.Context(), operator, domain.FirstSpace, rejecting("heron")))
	assert.Equal(t, "the page's backtest after a save has asked",
		outcomeOf(pages.Backtest(t.Context(), operator, domain.FirstSpace, rejecting("heron"))), outcome{all, true, false})
}
