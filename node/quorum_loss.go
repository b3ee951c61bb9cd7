package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/control/placement"
	"ticketing/domain"
	"ticketing/runtime/peer"
)

const (
	// majorityAfter is how long the control service must be leaderless before quorum loss is logged. It is longer than
	// an election.
	majorityAfter = 6 * time.Second
	// majorityEvery is the interval at which the warning is repeated.
	majorityEvery = time.Minute
)

// quorumMonitor logs the loss of a quorum. Without a leader of the control service, nothing else would report it.
type quorumMonitor struct{ since, told time.Time }

// knowsMajority reports whether the control service has a leader, as far as this node knows.
func (n *Node) knowsMajority() bool { return n.sys.Shard(control.Name, 0).Leader() != "" }

// look logs a warning while the quorum is lost, and a message when it returns. It is called about once a second.
func (w *quorumMonitor) look(running context.Context, n *Node, now time.Time) {
	if n.knowsMajority() {
		if !w.told.IsZero() {
			n.log.Info("majority restored")
		}
		*w = quorumMonitor{}
		return
	}
	if w.since.IsZero() {
		w.since = now
	}
	if now.Sub(w.since) < majorityAfter || now.Sub(w.told) < majorityEvery {
		return
	}
	w.told = now
	n.log.Warn("no majority: writes are unavailable until enough nodes are reachable again", "silent", n.silent(running))
}

// addLocalViewFaults adapts a status that was built without the control leader. It removes the faults about missing
// reports, which only the leader receives, and prepends an explanation.
func (n *Node) addLocalViewFaults(ctx context.Context, s *domain.ClusterStatus) {
	for i := range s.Nodes {
		unheard := placement.Unheard(s.Nodes[i].Node)
		s.Faults = slices.DeleteFunc(s.Faults, func(f string) bool { return strings.HasPrefix(f, unheard) })
	}
	first := []string{"The control leader is unreachable; showing the local view of " + n.name + "."}
	if away := n.silent(ctx); len(away) > 0 && !n.knowsMajority() {
		first = append([]string{"Writes are unavailable until enough of these unreachable nodes are back: " +
			strings.Join(away, ", ") + ". Start them."}, first...)
		first = append(first, "If the unreachable nodes are permanently lost, "+placement.RecoveryAdvice)
	}
	s.Faults = append(first, s.Faults...)
}

// silent returns the members that this node cannot reach.
func (n *Node) silent(running context.Context) []string {
	ctx, cancel := context.WithTimeout(running, reportEvery)
	defer cancel()
	m, _ := n.members.Current()
	var mu sync.Mutex
	var all []string
	var asked sync.WaitGroup
	for _, member := range m.Members {
		if member.Node == n.name || !member.State.Stays() {
			continue
		}
		asked.Go(func() {
			conn, err := n.peers.Open(ctx, member.Node, helloPurpose, nil)
			if err == nil {
				_ = conn.Close()
			}
			if refused := (*peer.Refused)(nil); err != nil && !errors.As(err, &refused) {
				mu.Lock()
				defer mu.Unlock()
				all = append(all, member.Node)
			}
		})
	}
	asked.Wait()
	slices.Sort(all)
	return all
}
