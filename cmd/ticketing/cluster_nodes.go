package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

func (a *app) clusterDrain() *cobra.Command {
	var w waitOptions
	c := &cobra.Command{
		Use:   "drain NODE",
		Short: "Move shard leadership off a node before maintenance",
		Args:  between(1, 1),
		Long: `Move shard leadership off a node before maintenance. The node keeps its replicas. It stays drained
until it restarts or you run "ticketing cluster undrain".`,
	}
	w.flags(c, "until the node leads no shards")
	return withServer(c, func(c *cobra.Command, api *client.Client, args []string) error {
		if err := api.Drain(c.Context(), args[0]); err != nil {
			return err
		}
		if w.on {
			if err := a.wait(c.Context(), api, w, drained(args[0])); err != nil {
				return err
			}
			_, err := fmt.Fprintf(a.out, "%s is drained and leads no shards\n", args[0])
			return err
		}
		_, err := fmt.Fprintf(a.out, "%s is transferring leadership of its shards\n", args[0])
		return err
	})
}

func (a *app) clusterUndrain() *cobra.Command {
	c := &cobra.Command{
		Use:   "undrain NODE",
		Short: "Return a drained node to service, or cancel its removal",
		Args:  between(1, 1),
	}
	return withServer(c, func(c *cobra.Command, api *client.Client, args []string) error {
		if err := api.Undrain(c.Context(), args[0]); err != nil {
			return err
		}
		_, err := fmt.Fprintf(a.out, "%s is up\n", args[0])
		return err
	})
}

func (a *app) clusterUpgrade() *cobra.Command {
	var server ownedServerFlags
	c := &cobra.Command{
		Use:   "upgrade",
		Short: "Finalize an upgrade after all nodes run the new release",
		Args:  between(0, 0),
		Long: `Finalize an upgrade by raising the cluster format to the newest one that all nodes support.

Until you run this command, the cluster stores and sends only data that the previous release
understands, so you can downgrade any node. Afterward, the cluster refuses nodes that run an older
release. If no newer format is available, nothing changes.

` + ownedServerHelp,
	}
	server.flags(c)
	c.RunE = func(c *cobra.Command, _ []string) error {
		api, err := server.find(c, server.connect)
		if err != nil {
			return err
		}
		format, err := api.RaiseFormat(c.Context())
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(a.out, "the cluster format is %d\n", format)
		return err
	}
	return c
}

func (a *app) clusterRemove() *cobra.Command {
	var w waitOptions
	var removal client.NodeRemoval
	c := &cobra.Command{
		Use:   "remove NODE",
		Short: "Remove a node from the cluster",
		Args:  between(1, 1),
		Long: `Remove a node from the cluster. Its replicas are first moved to other nodes, one at a time, and then
you can stop it. Until the removal is complete, "ticketing cluster undrain" cancels it.

Use --dead for a node that is permanently lost. Its replicas are abandoned instead of moved. The
cluster refuses --dead while the node is alive.

The cluster also refuses to remove a node that has images outside a bucket, and refuses --dead while
shards that have lost their quorum lack the node's vote. --accept-loss overrides both refusals.`,
	}
	w.flags(c, "until the node is removed from the cluster")
	c.Flags().BoolVar(&removal.Dead, "dead", false, "the node is permanently lost; abandon its replicas")
	c.Flags().BoolVar(&removal.AcceptLoss, "accept-loss", false,
		"remove the node even if the cluster still needs its images or its votes")
	return withServer(c, func(c *cobra.Command, api *client.Client, args []string) error {
		if err := api.RemoveNodeWith(c.Context(), args[0], removal); err != nil {
			return err
		}
		if removal.Dead && removal.AcceptLoss {
			if err := checkRepairable(c.Context(), api, args[0]); err != nil {
				return err
			}
		}
		if w.on {
			if err := a.wait(c.Context(), api, w, gone(args[0])); err != nil {
				return err
			}
			_, err := fmt.Fprintf(a.out, "%s was removed from the cluster\n", args[0])
			return err
		}
		_, err := fmt.Fprintf(a.out,
			"%s is leaving the cluster; run ticketing cluster status to see the progress\n", args[0])
		return err
	})
}

// checkRepairable returns an error that names the shards in which a removed node's replica cannot be replaced. Such a
// removal never completes.
func checkRepairable(ctx context.Context, api statusSource, node string) error {
	s, err := api.Cluster(ctx)
	if err != nil {
		return fmt.Errorf("%s is marked as removed, but the cluster status is unavailable: %w", node, err)
	}

	var shards []string
	for _, g := range s.Groups {
		if g.QuorumLost && slices.ContainsFunc(g.Replicas, func(r domain.ReplicaStatus) bool { return r.Node == node }) {
			shards = append(shards, shardName(g.Service, g.Shard))
		}
	}
	if len(shards) == 0 {
		return nil
	}
	return fmt.Errorf("%s is marked as removed, but these shards have lost their quorum and cannot be repaired: %s; "+
		"ticketing cluster status shows the remedy", node, display.Printable(strings.Join(shards, ", ")))
}

// waitOptions says whether and how long a command waits for its change to take effect.
type waitOptions struct {
	on           bool
	limit, every time.Duration
}

func (w *waitOptions) flags(c *cobra.Command, until string) {
	c.Flags().BoolVar(&w.on, "wait", false, "wait "+until)
	w.every = watchEvery
	c.Flags().DurationVar(&w.limit, "timeout", 30*time.Minute, "maximum time to wait with --wait")
}

// goal is a cluster state to wait for. Its left function counts the remaining work, and returns 0 when there is none.
type goal struct {
	what, unit string // for the progress: "draining n2" and "shards"
	left       func(domain.ClusterStatus) (int, error)
	lasts      time.Duration // how long left must stay at 0
}

// settled is reached when there are no faults or replica moves for longer than the cluster takes to detect a dead node.
// It ignores certificates that are due for renewal, which count as one fault per node but should not delay a restart.
// It also ignores warnings, which no waiting resolves.
func settled() goal {
	return goal{"waiting for the cluster to settle",
		"problems and replica moves", func(s domain.ClusterStatus) (int, error) {
			left := len(s.Faults) + len(s.Moves)
			for i := range s.Nodes {
				if s.Nodes[i].CertificateError != "" {
					left--
				}
			}
			return left, nil
		}, 5 * time.Second}
}

// drained is reached when the node leads no shard.
func drained(node string) goal {
	return goal{"draining " + node, "shards", func(s domain.ClusterStatus) (int, error) {
		n := findNode(s, node)
		switch {
		case n == nil:
			return 0, fmt.Errorf("node %s is no longer in the cluster", node)
		case n.State == domain.MemberUp:
			return 0, fmt.Errorf("the drain of %s was canceled", node)
		}
		return n.Leaders, nil
	}, 0}
}

// gone is reached when the node is no longer a member of the cluster.
func gone(node string) goal {
	return goal{"removing " + node, "shards", func(s domain.ClusterStatus) (int, error) {
		n := findNode(s, node)
		switch {
		case n == nil:
			return 0, nil
		case n.State.Stays():
			return 0, fmt.Errorf("the removal of %s was canceled", node)
		}
		return max(1, n.Replicas), nil
	}, 0}
}

func findNode(s domain.ClusterStatus, node string) *domain.NodeStatus {
	for i := range s.Nodes {
		if s.Nodes[i].Node == node {
			return &s.Nodes[i]
		}
	}
	return nil
}

// wait polls the cluster status until the goal is reached, and shows the progress. It retries after 5xx responses.
func (a *app) wait(ctx context.Context, api statusSource, w waitOptions, g goal) error {
	ctx, cancel := context.WithTimeout(ctx, w.limit)
	defer cancel()
	tick := time.NewTicker(w.every)
	defer tick.Stop()
	var bar *progress
	total := 0
	left := 0
	var since time.Time // when left reached 0
	var wrong []string
	if _, ok := terminal(a.err); !ok {
		fmt.Fprintf(a.err, "waiting up to %v\n", w.limit)
	}
	for {
		s, err := api.Cluster(ctx)
		var refused *client.Error
		switch {
		case err == nil:
			wrong = s.Faults
			if left, err = g.left(s); err != nil {
				return err
			}
			if bar == nil {
				total = left
				p := a.progress(int64(max(1, total)), g.what, g.unit)
				bar = &p
			}
			total = max(total, left)
			bar.set(total - left)
			if left > 0 {
				since = time.Time{}
				break
			}
			if since.IsZero() {
				since = time.Now()
			}
			if time.Since(since) >= g.lasts {
				bar.done()
				return nil
			}
		case ctx.Err() == nil && !(errors.As(err, &refused) && refused.Status >= 500):
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: timed out after %v (%s remaining: %d). %s",
				g.what, w.limit, g.unit, left,
				display.Printable(strings.Join(wrong, " ")))
		case <-tick.C:
		}
	}
}
