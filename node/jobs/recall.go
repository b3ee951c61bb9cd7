package node

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	recallPoll = 500 * time.Millisecond
	surgePoll  = 2 * time.Second
)

// runRuleSafeguards drives recalls and the detection of rejection surges until running ends.
func (n *Node) runRuleSafeguards(running context.Context) {
	n.running.Go(func() { n.repeatOnLeader(running, recallPoll, "recall", n.stepRecalls) })
	n.repeatOnLeader(running, surgePoll, "surge detection", func(ctx context.Context) (bool, error) {
		return false, n.moderation.CheckSurges(ctx)
	})
}

func (n *Node) stepRecalls(ctx context.Context) (more bool, err error) {
	return n.moderation.StepRecallsWith(ctx, func(job domain.Job, step func() error) error {
		return n.jobs.RunJob(ctx, job, func(func(uint64)) error { return step() }, nil)
	})
}

// repeatOnLeader calls step while this node leads the control service: at once while it reports more work, and
// otherwise at the given interval.
func (n *Node) repeatOnLeader(running context.Context, every time.Duration, job string,
	step func(context.Context) (more bool, err error)) {
	var logged string
	for n.pause(running, every); running.Err() == nil; n.pause(running, shard.UntilMultiple(every)) {
		var err error
		for more := true; more && err == nil && n.leadsControl() && n.Format() >= domain.Format6; {
			more, err = step(running)
		}
		if err != nil && domain.KindOf(err) != domain.Unavailable && running.Err() == nil && err.Error() != logged {
			logged = err.Error()
			n.log.Warn("background job failed; retrying", "job", job, "error", err)
		}
	}
}
