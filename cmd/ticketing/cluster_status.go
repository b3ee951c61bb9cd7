package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
)

// watchEvery is the polling interval for the status. Nodes report once per second.
const watchEvery = time.Second

// statusSource provides the cluster status.
type statusSource interface {
	Cluster(ctx context.Context) (domain.ClusterStatus, error)
}

func (a *app) clusterStatus() *cobra.Command {
	var server ownedServerFlags
	var w waitOptions
	var asJSON, watch, check bool
	c := &cobra.Command{
		Use:   "status",
		Short: "Show the status of nodes and shards",
		Args:  between(0, 0),
		Long:  "Show the status of nodes and shards.\n\n" + ownedServerHelp,
		Example: `  ticketing cluster status --email operator@example.org
  sudo ticketing cluster status`,
	}
	server.flags(c)
	w.flags(c, "until all nodes and shards work and no replica moves, then print the status")
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.Flags().BoolVar(&check, "check", false,
		"exit with an error if the cluster has a problem, for cron jobs and monitoring")
	c.Flags().BoolVar(&watch, "watch", false, "refresh the status in the terminal until interrupted")
	c.RunE = func(c *cobra.Command, _ []string) error {
		if _, ok := terminal(a.out); watch && (asJSON || !ok) {
			return errors.New("--watch requires a terminal and cannot be used with --json")
		}
		api, err := server.find(c, server.connectToRead)
		if err != nil {
			return err
		}
		if watch {
			return a.watchCluster(c.Context(), api)
		}
		if w.on {
			if err := a.wait(c.Context(), api, w, settled()); err != nil {
				return err
			}
		}
		s, err := api.Cluster(c.Context())
		if err != nil {
			return err
		}
		if asJSON {
			err = a.json(s)
		} else {
			err = a.printCluster(s, time.Now())
		}
		if err == nil && check && len(s.Problems()) > 0 {
			return fmt.Errorf("the cluster has %s", plural(len(s.Problems()), "problem"))
		}
		return err
	}
	return c
}

// watchCluster redraws the status in place until ctx is done. It keeps polling while the server is unavailable.
func (a *app) watchCluster(ctx context.Context, api statusSource) error {
	tick := time.NewTicker(watchEvery)
	defer tick.Stop()
	for {
		s, err := api.Cluster(ctx)
		var refused *client.Error
		if (errors.As(err, &refused) && refused.Status < 500) || ctx.Err() != nil {
			return err
		}
		text := new(strings.Builder)
		page := &app{out: escapingWriter{text}, err: a.err}
		if err != nil {
			fmt.Fprintln(page.out, display.OneLine(err))
		} else if err := page.printCluster(s, time.Now()); err != nil {
			return err
		}
		// To avoid flicker, move the cursor home, and clear only the end of each line and the rest of the screen.
		screen := "\x1b[H" + strings.ReplaceAll(text.String(), "\n", "\x1b[K\n") + "\x1b[J"
		if _, err := io.WriteString(unescaped(a.out), screen); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
	}
}

// printCluster prints the status as tables, with the problems first.
func (a *app) printCluster(s domain.ClusterStatus, now time.Time) error {
	fmt.Fprintf(a.out, "cluster %s: %s, %s per service, up to %s per shard\n", display.Printable(s.Cluster),
		plural(len(s.Nodes), "node"), plural(s.Shards, "shard"), plural(s.Replication, "voting replica"))
	a.printFailuresTolerated(s)
	fmt.Fprintln(a.out)

	problems := s.Problems()
	for _, problem := range problems {
		fmt.Fprintf(a.out, "! %s\n", display.Printable(problem))
	}
	for _, notice := range s.Notices {
		fmt.Fprintf(a.out, "note: %s\n", display.Printable(notice))
	}
	if len(problems)+len(s.Notices) > 0 {
		fmt.Fprintln(a.out)
	}
	if s.Common > s.Format {
		fmt.Fprintf(a.out, "all nodes support format %d, but the cluster uses format %d; run ticketing cluster "+
			"upgrade to finalize the upgrade\n\n", s.Common, s.Format)
	}
	rows := make([][]string, len(s.Nodes))
	for i := range s.Nodes {
		rows[i] = nodeRow(&s.Nodes[i], now)
	}
	if err := a.table([]string{"NODE", "STATE", "ALIVE", "LEADS", "REPLICAS", "BEHIND", "USED", "FREE", "RULES", "VERSION", "ADDRESS"}, rows); err != nil {
		return err
	}
	fmt.Fprintln(a.out)
	rows = make([][]string, len(s.Groups))
	for i := range s.Groups {
		rows[i] = shardRow(&s.Groups[i])
	}
	if err := a.table([]string{"SHARD", "LEADER", "SIZE", "REPLICAS"}, rows); err != nil || len(s.Moves) == 0 {
		return err
	}
	fmt.Fprintln(a.out)
	rows = make([][]string, len(s.Moves))
	for i, m := range s.Moves {
		rows[i] = []string{shardName(m.Service, m.Shard), m.Node, m.Stage.String(), strconv.FormatUint(m.Lag, 10)}
	}
	return a.table([]string{"MOVE", "NODE", "STAGE", "BEHIND"}, rows)
}

// printFailuresTolerated prints how many more nodes can fail without an outage, if that is known.
func (a *app) printFailuresTolerated(s domain.ClusterStatus) {
	if s.FailuresTolerated != nil {
		fmt.Fprintf(a.out, "node failures tolerated right now: %d\n", *s.FailuresTolerated)
	}
}

func nodeRow(n *domain.NodeStatus, now time.Time) []string {
	alive := "yes"
	rules := strconv.FormatUint(n.Generation, 10)
	switch {
	case !n.Alive && n.SeenAt.IsZero():
		alive = "no"
	case !n.Alive:
		alive = "no, for " + now.Sub(n.SeenAt).Round(time.Second).String()
	case !n.Ready:
		alive = "not ready"
	}
	if n.RuleError != "" {
		rules += " (outdated)"
	}
	used := size(int64(n.DiskUsed))
	free := size(int64(n.DiskFree))
	if n.DiskUsed+n.DiskFree == 0 { // the responding node has no report from this node
		used = "?"
		free = "?"
	}
	if !n.Alive && n.Generation == 0 && n.RuleError == "" {
		rules = "?"
	}
	return []string{n.Node, n.State.String(), alive, strconv.Itoa(n.Leaders), strconv.Itoa(n.Replicas), strconv.FormatUint(n.Lag, 10),
		used, free, rules, n.Version, n.Address}
}

// shardRow returns a shard's table row. Replicas are formatted as "n1, n2, n3 (learner, 300 behind)".
func shardRow(g *domain.ShardStatus) []string {
	leader := g.Leader
	switch {
	case g.QuorumLost:
		leader = "none (quorum lost)"
	case leader == "":
		leader = "none"
	case !g.Serving:
		leader += " (not serving)"
	}
	replicas := make([]string, len(g.Replicas))
	for i, r := range g.Replicas {
		var notes []string
		if r.Stage != domain.StageVoter {
			notes = append(notes, r.Stage.String())
		}
		if !r.Alive {
			notes = append(notes, "unreachable")
		}
		if r.Lag > 0 {
			notes = append(notes, strconv.FormatUint(r.Lag, 10)+" behind")
		}
		replicas[i] = r.Node
		if len(notes) > 0 {
			replicas[i] += " (" + strings.Join(notes, ", ") + ")"
		}
	}
	return []string{shardName(g.Service, g.Shard), leader, size(int64(g.Size)), strings.Join(replicas, ", ")}
}

func shardName(service string, shard int) string { return service + "/" + strconv.Itoa(shard) }
