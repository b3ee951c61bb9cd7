package node

import (
	"context"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/node/explanations"
	"ticketing/node/workers"
)

// Every node explains and reproduces the decisions of all shards, whichever node leads them.
func TestExplanationOnCluster(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	newBackupFixture(t, nodes[0]).write(9) // every third comment is spam
	var stopped []domain.Decision
	eventually(t, "the spam is stopped", func() bool {
		page, _ := nodes[0].Services().Moderation.DecisionLog(t.Context(), domain.DecisionFilter{Rule: "spam"},
			domain.Page{Limit: 10})
		stopped = page.Decisions
		return len(stopped) == 3
	})
	for _, n := range nodes {
		for _, d := range stopped {
			eventually(t, n.name+" explains the decision", func() bool {
				e, err := n.Services().Explanations.Explain(t.Context(), domain.ExplainRequest{Decision: d.ID})
				if err != nil && domain.KindOf(err) != domain.Unavailable {
					t.Fatal(err)
				}
				return len(e.Causes) > 0 && e.NotReplayed == nil
			})
			eventually(t, n.name+" turns the decision into a test", func() bool {
				test, err := n.Services().RuleDebugger.Test(t.Context(), d.ID, "spam", false)
				return err == nil && test.Reproduced
			})
		}
	}
}

func TestRequestsAreCanceledFromAnotherNode(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	f := newForum(t, nodes[0])
	verdicts, err := f.moderation.Judge(t.Context(), domain.Meta{}, []domain.JudgeText{{Keep: true,
		Text: domain.OutsideText{Key: "1", Writer: "ada", Text: "Oh well, kys then"}}})
	f.check(err)
	resting, done := make(chan struct{}, 1), make(chan error)
	pool := workers.NewPool(workers.Clock{Now: nodes[1].opts.Now, Pause: func(ctx context.Context, _ time.Duration) {
		if ctx.Err() == nil {
			resting <- struct{}{}
			<-ctx.Done()
		}
	}}, workers.Interactive())
	service := explanations.New(nodes[1].moderation, pool, &nodes[1].cancelable)
	go func() {
		var err error
		for err == nil { // until the explanations have used up their share of the CPU
			_, err = service.Explain(t.Context(), domain.ExplainRequest{Decision: verdicts[0].Decision, Key: "mine"})
		}
		done <- err
	}()
	select {
	case <-resting:
	case err := <-done:
		t.Fatal(err)
	}
	eventually(t, "the explanation ends", func() bool { // a cancellation is dropped if the other node is slow to answer
		nodes[2].Services().Explanations.CancelExplanation("mine")
		select {
		case err = <-done:
			return true
		default:
			return false
		}
	})
	if domain.KindOf(err) != domain.Conflict {
		t.Errorf("the canceled explanation returns %v, want a conflict", err)
	}
}
