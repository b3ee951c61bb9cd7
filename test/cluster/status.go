package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
)

// Status returns the cluster status from the first live node that can reach the control leader.
func (c *Cluster) Status() (s domain.ClusterStatus, err error) {
	op := c.Operator().with(3 * time.Second)
	err = errNobody
	for _, n := range c.Live() {
		r, doErr := op.Do(context.Background(), n, http.MethodGet, "/api/cluster", nil)
		switch {
		case doErr != nil:
			err = doErr
		case r.Status != http.StatusOK:
			err = fmt.Errorf("%s: status %d: %s", n.Name, r.Status, r.Raw)
		default:
			s = domain.ClusterStatus{}
			if err = json.Unmarshal([]byte(r.Raw), &s); err == nil && !alone(s) {
				return s, nil
			}
			err = errNobody
		}
	}
	return s, err
}

// alone reports whether a status is the local view of a node that cannot reach the control leader.
func alone(s domain.ClusterStatus) bool {
	return slices.ContainsFunc(s.Faults, func(f string) bool {
		return strings.Contains(f, "control leader is unreachable")
	})
}

// WaitStatus polls the cluster status until cond returns "". Any other result describes what cond is waiting for, and
// is reported on timeout.
func (c *Cluster) WaitStatus(within time.Duration, cond func(domain.ClusterStatus) string) domain.ClusterStatus {
	c.tb.Helper()
	missing := ""
	for end := time.Now().Add(within); ; time.Sleep(100 * time.Millisecond) {
		s, err := c.Status()
		if err == nil {
			if missing = cond(s); missing == "" {
				return s
			}
		} else {
			missing = err.Error()
		}
		if time.Now().After(end) {
			c.tb.Fatalf("after %v: %s\n%s", within, missing, describe(s))
		}
	}
}

// WaitSettled waits until every shard has a serving leader and live voters, and no replica is being moved.
func (c *Cluster) WaitSettled() domain.ClusterStatus {
	c.tb.Helper()
	return c.WaitStatus(3*time.Minute, settled)
}

// settled returns the reason why the cluster has not settled, or "" if it has.
func settled(s domain.ClusterStatus) string {
	if len(s.Faults) > 0 {
		return strings.Join(s.Faults, " ")
	}
	if len(s.Moves) > 0 {
		return fmt.Sprintf("%d replicas move", len(s.Moves))
	}
	if len(s.Groups) == 0 {
		return "there are no shards"
	}
	for _, g := range s.Groups {
		if g.Service == "control" && voters(g) < min(5, len(s.Nodes)) {
			return fmt.Sprintf("control has %d voters", voters(g))
		}
	}
	for _, n := range s.Nodes {
		if !n.Ready {
			return n.Node + " is not ready"
		}
	}
	return ""
}

// reportAge exceeds the interval between a node's status reports.
const reportAge = 1500 * time.Millisecond

// WaitLevel waits until the cluster is settled and a node has applied everything that was acknowledged before the call.
func (c *Cluster) WaitLevel(node *Node) {
	c.tb.Helper()
	began := time.Now()
	c.WaitStatus(2*time.Minute, func(s domain.ClusterStatus) string {
		// Every report must be fresh: lag compares the leaders' commit indexes with the node's applied indexes.
		for _, n := range s.Nodes {
			if n.SeenAt.Before(began.Add(reportAge)) {
				return n.Node + " has not reported since"
			}
		}
		for _, g := range s.Groups {
			for _, r := range g.Replicas {
				if r.Node == node.Name && (!r.Alive || r.Lag > 0) {
					return fmt.Sprintf("%s lacks %d entries of %s/%d", node.Name, r.Lag, g.Service, g.Shard)
				}
			}
		}
		return settled(s)
	})
}

func voters(g domain.ShardStatus) (count int) {
	for _, r := range g.Replicas {
		if r.Stage == domain.StageVoter {
			count++
		}
	}
	return count
}

// describe formats a status for a failure message.
func describe(s domain.ClusterStatus) string {
	var b strings.Builder
	fmt.Fprintf(&b, "map %d\n", s.Version)
	for _, n := range s.Nodes {
		fmt.Fprintf(&b, "  %s %v alive %v ready %v replicas %d leaders %d lag %d\n", n.Node, n.State, n.Alive, n.Ready,
			n.Replicas, n.Leaders, n.Lag)
	}
	for _, g := range s.Groups {
		fmt.Fprintf(&b, "  %s/%d leader %q serving %v term %d:", g.Service, g.Shard, g.Leader, g.Serving, g.Term)
		for _, r := range g.Replicas {
			fmt.Fprintf(&b, " %s=%v", r.ID, r.Stage)
			if !r.Alive {
				b.WriteString("(silent)")
			}
		}
		b.WriteString("\n")
	}
	for _, f := range s.Faults {
		b.WriteString("  " + f + "\n")
	}
	return b.String()
}

// Group finds a shard in a status.
func Group(s domain.ClusterStatus, service string, shard int) domain.ShardStatus {
	for _, g := range s.Groups {
		if g.Service == service && g.Shard == shard {
			return g
		}
	}
	return domain.ShardStatus{}
}

// Leader waits until a shard has a leader that serves, and returns its node.
func (c *Cluster) Leader(service string, shard int) *Node {
	c.tb.Helper()
	var leader string
	c.WaitStatus(2*time.Minute, func(s domain.ClusterStatus) string {
		g := Group(s, service, shard)
		if !g.Serving || g.Leader == "" {
			return fmt.Sprintf("%s/%d has no leader", service, shard)
		}
		leader = g.Leader
		return ""
	})
	return c.Node(leader)
}
