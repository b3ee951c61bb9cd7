package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"ticketing/actors/control/placement"
	"ticketing/domain"
	"ticketing/node/membership"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const (
	// placeEvery is the interval at which the control leader plans placement.
	placeEvery = 500 * time.Millisecond
	// actionTimeout limits one action. After a timeout, the next reports show whether the action took effect.
	actionTimeout = 10 * time.Second
	// actionsAtOnce limits concurrent actions. Each concerns a different shard, and most wait for a commit, which they
	// can then share.
	actionsAtOnce = 8
)

// placementDriver executes the actions that package placement plans. A slow action delays only its own shard.
type placementDriver struct {
	n       *Node
	running sync.WaitGroup

	mu    sync.Mutex
	begun []placement.Action // in progress
	steps int                // actions completed since the plan was last empty
	since time.Time          // when the first of those actions began
}

// runPlacement plans and executes placement whenever this node is the control leader, until running ends.
func (n *Node) runPlacement(running context.Context) {
	d := placementDriver{n: n}
	defer d.running.Wait()
	silent := map[string]bool{}
	wrong := membership.ClockMonitor{}
	t := time.NewTimer(placeEvery)
	defer t.Stop()
	for {
		select {
		case <-running.Done():
			return
		case <-t.C:
			t.Reset(shard.UntilMultiple(placeEvery))
		case <-n.placementDue:
		}
		underway := d.underway() // before the reports, which may miss actions that end from now on
		live, ok := n.reports.Fresh()
		if !ok || !n.leadsControl() {
			clear(silent)
			clear(wrong)
			continue
		}
		n.logReachability(live, silent)
		wrong.Check(n.log, placement.Clocks(n.reports.Latest()), time.Now())
		d.place(running, live, underway)
	}
}

// placeNow triggers the next planning round immediately.
func (n *Node) placeNow() {
	select {
	case n.placementDue <- struct{}{}:
	default:
	}
}

// underway returns the actions in progress.
func (d *placementDriver) underway() []placement.Action {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.begun)
}

// place computes one plan and starts its actions. A failed action is planned again if it is still needed.
func (d *placementDriver) place(running context.Context, live map[string]domain.NodeReport, underway []placement.Action) {
	ctx, cancel := context.WithTimeout(running, actionTimeout)
	m, err := d.n.control.Map(ctx)
	cancel()
	if err != nil {
		return // lost the leadership or the quorum
	}
	if d.n.extend(running, &m, live) {
		return // the next round plans with the new services
	}
	clocks := placement.Clocks(d.n.reports.Latest())
	plan := placement.Plan(m, live, placement.DefaultLimits(), underway, clocks)
	if len(plan)+len(underway) == 0 {
		d.settle()
	}
	for _, a := range plan {
		if !d.begin(a) {
			return // a completed action triggers the next round
		}
		d.running.Go(func() {
			done := d.n.carryOut(running, a)
			d.end(a, done)
			if done { // the map and the reports already reflect it
				d.n.placeNow()
			}
		})
	}
}

// begin registers an action. It reports false if the concurrency limit is reached or the action is already in progress.
func (d *placementDriver) begin(a placement.Action) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.begun) == actionsAtOnce || slices.Contains(d.begun, a) {
		return false
	}
	if d.steps+len(d.begun) == 0 {
		d.since = time.Now()
	}
	d.begun = append(d.begun, a)
	return true
}

func (d *placementDriver) end(a placement.Action, done bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if done {
		d.steps++
	}
	d.begun = slices.DeleteFunc(d.begun, func(b placement.Action) bool { return a == b })
}

// settle logs once that placement is complete. The individual steps are logged at debug level.
func (d *placementDriver) settle() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.steps > 0 {
		d.n.log.Info("shard placement complete", "steps", d.steps,
			"took", time.Since(d.since).Round(time.Millisecond).String())
	}
	d.steps = 0
}

// carryOut executes an action with a timeout, logs it, and reports whether it succeeded.
func (n *Node) carryOut(running context.Context, a placement.Action) bool {
	ctx, cancel := context.WithTimeout(running, actionTimeout)
	defer cancel()
	if running.Err() != nil {
		return false
	}
	err := n.act(ctx, a)
	switch {
	case err == nil:
		n.log.Debug("placement", "done", describe(a))
	case running.Err() == nil:
		n.log.Debug("placement", "failed", describe(a), "error", err)
	}
	return err == nil
}

func describe(a placement.Action) string {
	var b strings.Builder
	b.WriteString(a.Step.String())
	if a.Service != "" {
		fmt.Fprintf(&b, " %s", system.Name(a.Service, a.Shard))
	}
	for _, s := range []string{a.ID, a.Node} {
		if s != "" {
			b.WriteString(" " + s)
		}
	}
	if a.Step == placement.SetStage {
		fmt.Fprintf(&b, " %v to %v", a.From, a.To)
	}
	return b.String()
}

// act executes an action.
func (n *Node) act(ctx context.Context, a placement.Action) error {
	switch a.Step {
	case placement.Assign:
		_, err := n.control.Assign(ctx, domain.AssignReplica{Service: a.Service, Shard: a.Shard, Node: a.Node, ID: a.ID})
		return err
	case placement.SetStage:
		return n.control.Stage(ctx, domain.StageReplica{
			Service: a.Service,
			Shard:   a.Shard,
			ID:      a.ID,
			From:    a.From,
			To:      a.To,
		})
	case placement.FinishRemoval:
		return n.control.FinishMember(ctx, domain.FinishMember{Node: a.Node, Incarnation: a.Incarnation})
	case placement.Drop:
		// The leader's report may show an uncommitted configuration. Removing the replica again ensures that a
		// configuration without it is committed.
		if err := n.changeGroup(ctx, a, placement.Remove); err != nil {
			return err
		}
		return n.control.Drop(ctx, domain.DropReplica{Service: a.Service, Shard: a.Shard, ID: a.ID})
	case placement.AddLearner, placement.Promote, placement.Remove, placement.TransferLeader:
		return n.changeGroup(ctx, a, a.Step)
	}
	return fmt.Errorf("node: unknown placement step %d", a.Step)
}

// groupChange asks a Raft group's leader for a membership change or a leadership transfer.
type groupChange struct {
	Step    placement.Step `cbor:"1,keyasint"`
	Service string         `cbor:"2,keyasint"`
	Shard   int            `cbor:"3,keyasint"`
	ID      string         `cbor:"4,keyasint"`
	Node    string         `cbor:"5,keyasint"`
}

// groupChanged is the group's state after a groupChange.
type groupChanged struct {
	Group domain.GroupReport `cbor:"1,keyasint"`
}

// changeGroup sends a step to a group's leader, and amends that node's report with the result. A plan based on the old
// report would repeat the step.
func (n *Node) changeGroup(ctx context.Context, a placement.Action, step placement.Step) error {
	if a.Leader == "" {
		return errors.New("node: the Raft group has no leader")
	}
	r, err := call[groupChanged](ctx, n, a.Leader, callChange, groupChange{step, a.Service, a.Shard, a.ID, a.Node})
	if err == nil && r.Group.ID != "" {
		n.reports.Amend(a.Leader, r.Group)
	}
	return err
}

// change serves a groupChange for a group that this node leads.
func (n *Node) change(_ context.Context, _ string, c groupChange) (groupChanged, error) {
	defer n.triggerReport()
	g := n.replicaOf(shardKey{c.Service, c.Shard})
	if g == nil {
		return groupChanged{}, domain.Errorf(domain.Unavailable, "This node has no replica of %s.", system.Name(c.Service, c.Shard))
	}
	var err error
	switch c.Step {
	case placement.AddLearner:
		err = g.replica.AddLearner(c.ID, c.Node)
	case placement.Promote:
		err = g.replica.Promote(c.ID, c.Node)
	case placement.Remove:
		err = g.replica.Remove(c.ID)
	case placement.TransferLeader:
		err = n.transfer(g, c.ID)
	default:
		return groupChanged{}, domain.Errorf(domain.Unavailable, "This node does not support membership change %d.", c.Step)
	}
	switch {
	case errors.Is(err, replica.ErrNotLeader):
		err = domain.Errorf(domain.Unavailable, "This node is not the leader of %s.", g.name)
	case err != nil:
		err = &domain.Error{
			Kind: domain.Unavailable,
			Msg:  "The membership change of " + g.name + " could not be confirmed.",
			Err:  err,
		}
	}
	if err != nil {
		return groupChanged{}, err
	}
	return groupChanged{g.report()}, nil
}

// answerCluster registers the handlers for membership, placement, status and rule RPCs.
func (n *Node) answerCluster() {
	n.peers.Handle(joinPurpose, n.serveJoin)
	n.peers.Handle(helloPurpose, n.hello)
	n.peers.Handle(recoveryPurpose, n.serveRecoveryProbe)
	if n.formats().Includes(domain.FloorFormat) {
		n.peers.Handle(formatPurpose, n.serveFormatProbe)
	}
	answer(n, callJoin, n.addMember)
	answer(n, callReport, n.reported)
	answer(n, callReached, n.controlApplied)
	answer(n, callPing, n.ping)
	answer(n, callChange, n.change)
	answer(n, callPrepare, n.prepare)
	answer(n, callUsage, n.ruleUsage)
	answer(n, callCancel, n.cancelRequests)
	answer(n, callLogs, n.ruleLogs)
	answer(n, callAwaitAudit, n.awaitAudit)
	answer(n, callStatus, n.status)
	answer(n, callSetMember, n.setMember)
	answer(n, callReachOut, n.reachOut)
}
