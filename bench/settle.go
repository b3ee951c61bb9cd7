package bench

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

const (
	settleTimeout = 2 * time.Minute
	settleEvery   = 200 * time.Millisecond // each status request costs a few milliseconds of CPU time
	// quietFor is how long a cluster must stay unchanged to count as settled. Leaders are rebalanced a few at a time.
	quietFor = 3 * time.Second
)

// awaitSettled waits until every shard has all its replicas and a leader, and rebalancing has finished.
func (f *fleet) awaitSettled(ctx context.Context, operator *client.Client) error {
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	last := ""
	since := time.Now()
	return watch(ctx, operator, func(s domain.ClusterStatus) string {
		if missing := unsettled(s, len(f.nodes)); missing != "" {
			since = time.Now()
			return missing
		}
		if now := leaders(s); now != last {
			last = now
			since = time.Now()
		}
		if time.Since(since) < quietFor {
			return "leadership is still being rebalanced"
		}
		return ""
	})
}

// watch polls the cluster status until cond returns "". Any other result describes what cond is waiting for.
func watch(ctx context.Context, operator *client.Client, cond func(domain.ClusterStatus) string) error {
	t := time.NewTicker(settleEvery)
	defer t.Stop()
	missing := "the cluster is not responding"
	for {
		if s, err := operator.Cluster(ctx); err == nil {
			if missing = cond(s); missing == "" {
				return nil
			}
		}
		select {
		case <-ctx.Done():
			return errors.Join(fmt.Errorf("the cluster did not become ready: %s", missing), ctx.Err())
		case <-t.C:
		}
	}
}

// unsettled returns the reason why a cluster of the given size has not settled, or "" if it has.
func unsettled(s domain.ClusterStatus, nodes int) string {
	if len(s.Faults) > 0 {
		return strings.Join(s.Faults, " ")
	}
	if len(s.Nodes) < nodes {
		return fmt.Sprintf("%d of %d nodes have joined", len(s.Nodes), nodes)
	}
	for _, n := range s.Nodes {
		if !n.Ready {
			return n.Node + " is not ready"
		}
	}
	if len(s.Groups) == 0 || len(s.Moves) > 0 {
		return fmt.Sprintf("%s in progress", plural(len(s.Moves), "replica move"))
	}
	for _, g := range s.Groups {
		voters := 0
		for _, r := range g.Replicas {
			if r.Stage == domain.StageVoter {
				voters++
			}
		}
		if !g.Serving || voters < min(s.Replication, nodes) {
			return fmt.Sprintf("%s/%d has %s", g.Service, g.Shard, plural(voters, "voter"))
		}
	}
	return ""
}

// leaders lists each shard's leader in a string, so that two statuses can be compared.
func leaders(s domain.ClusterStatus) string {
	var b strings.Builder
	for _, g := range s.Groups {
		fmt.Fprintf(&b, "%s/%d %s ", g.Service, g.Shard, g.Leader)
	}
	return b.String()
}
