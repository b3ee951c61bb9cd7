package node

import (
	"context"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/control/placement"
	"ticketing/domain"
	"ticketing/gateway"
)

var _ gateway.Cluster = (*Node)(nil)

// ClusterStatus implements gateway.Cluster.
func (n *Node) ClusterStatus(ctx context.Context) (domain.ClusterStatus, error) {
	s, err := n.nodesAndShards(ctx)
	return n.withStoppedJobs(s), err
}

// nodesAndShards returns the control leader's view of the cluster. If the leader is unreachable, it returns this node's
// local view, with a fault that says so.
func (n *Node) nodesAndShards(ctx context.Context) (domain.ClusterStatus, error) {
	leader := n.sys.Shard(control.Name, 0).Leader()
	if n.cfg.Clustered() && leader != "" && leader != n.name {
		ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		if s, err := call[domain.ClusterStatus](ctx, n, leader, callStatus, nothing{}); err == nil {
			return s, nil
		}
	}
	return n.status(ctx, n.name, nothing{})
}

// status builds the cluster status from this node's map and the reports that it has received.
func (n *Node) status(ctx context.Context, _ string, _ nothing) (domain.ClusterStatus, error) {
	m, ok := n.members.Current()
	if !ok {
		return domain.ClusterStatus{}, domain.Errorf(domain.Unavailable, "This node has not loaded the cluster map yet.")
	}
	if self := m.Member(n.name); self != nil && !n.cfg.Clustered() { // it announces itself only in RaiseFormat
		alone := *self
		alone.Version, alone.Formats = n.opts.Version, n.formats()
		m.Members = []domain.Member{alone}
	}
	all := n.reports.Latest()
	all[n.name] = placement.ReceivedReport{
		Report: n.report(),
		At:     n.opts.Now().UTC(),
		Alive:  true,
		Behind: all[n.name].Behind,
	}
	s := placement.Status(m, all, n.cfg.Retention)
	if !n.leadsControl() {
		n.addLocalViewFaults(ctx, &s)
	}
	return s, nil
}

// SetMember implements gateway.Cluster.
func (n *Node) SetMember(ctx context.Context, c domain.SetMember) error {
	if !n.cfg.Clustered() {
		return domain.Errorf(domain.Conflict, "This is a standalone node, so there is no cluster to change.")
	}
	leader := n.sys.Shard(control.Name, 0).Leader()
	if leader == "" {
		return domain.Errorf(domain.Unavailable, "The cluster currently has no leader.")
	}
	if auditor := domain.AuditorFrom(ctx); auditor != nil { // the context does not travel to the leader
		c.Audit = auditor.Record(c.ID)
	}
	_, err := call[nothing](ctx, n, leader, callSetMember, c)
	return err
}

// RaiseFormat implements gateway.Cluster. A standalone node announces its release only here: after a downgrade, the
// older release would trust an announcement from the start, and raise the format to one that it does not support.
// A cluster node announces itself in the background, which may not have succeeded yet.
func (n *Node) RaiseFormat(ctx context.Context, c domain.RaiseFormat) (int, error) {
	if !n.cfg.Clustered() || !n.current.Load() {
		if err := n.control.Announce(ctx, n.announcement()); err != nil {
			return 0, err
		}
	}
	format, err := n.control.RaiseFormat(ctx, c)
	n.readMap() // so that the next request sees the new format
	if err == nil && !n.cfg.Clustered() {
		err = n.extendStandalone(ctx, n.life)
	}
	return format, err
}

// setMember runs on the control leader, which has the nodes' reports. Only a removal depends on them. A newly elected
// leader then waits until it has them, or until ctx ends.
func (n *Node) setMember(ctx context.Context, _ string, c domain.SetMember) (none nothing, err error) {
	if !c.State.Stays() {
		known := false
		for c.Alive, known = n.reports.Alive(c.Node); !known; c.Alive, known = n.reports.Alive(c.Node) {
			if ctx.Err() != nil || !n.leadsControl() {
				return none, domain.Errorf(domain.Unavailable, "A new leader was just elected and is still checking "+
					"which nodes are alive. Try again in a few seconds.")
			}
			n.pause(ctx, reportEvery/4)
		}

		m, err := n.control.Map(ctx)
		if err != nil {
			return none, err
		}
		c.Loss = placement.RemovalLoss(m, n.reports.Latest(), c.Node, c.State)
	}
	err = n.control.SetMember(ctx, c)
	n.readMap() // so that the next status shows the change
	return none, err
}

// draining reports whether this node should give up its leaderships and receive no more requests.
func (n *Node) draining() bool {
	m, ok := n.members.Current()
	if !ok {
		return false
	}
	member := m.Member(n.name)
	return member != nil && member.State != domain.MemberUp
}
