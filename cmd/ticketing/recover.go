package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/node"
)

// recovered is what cluster recover prints as JSON.
type recovered struct {
	node.Survivor
	Loss []string `json:"loss"` // describes the data loss of each shard
	Done bool     `json:"done"`
}

// recoverOptions are the flags of cluster recover.
type recoverOptions struct{ unsafe, empty, json bool }

func (a *app) clusterRecover() *cobra.Command {
	var file string
	var o recoverOptions
	c := &cobra.Command{
		Use:   "recover --data DIR",
		Short: "Recover from permanent quorum loss by making a stopped node the only member",
		Args:  between(0, 0),
		Long: `Recover from permanent quorum loss by making a stopped node the only member of its cluster.

Without --unsafe, the command only reports the node's state for each shard and what would be lost.
With --unsafe, the node continues without the others, and any acknowledged write that it does not
have is lost. Choose the node with the highest log indexes (the LAST column).

In a cluster with more nodes than replicas, no node has every shard; restore a backup instead.

Never start the other nodes again with their old data. Move their data directories away, because
they may have the last copy of some data, and add the nodes back with new join tokens.`,
	}
	f := c.Flags()
	f.String("data", config.Default().Data, "the node's data directory")
	f.StringVar(&file, "config", "", "YAML file with the node's settings")
	f.BoolVar(&o.unsafe, "unsafe", false, "perform the recovery and accept possible data loss")
	f.BoolVar(&o.empty, "empty-missing", false, "recreate shards that this node has no replica of as empty shards")
	f.BoolVar(&o.json, "json", false, "print JSON")
	c.RunE = func(c *cobra.Command, _ []string) error {
		source := a.findConfig(file, c.Flags())
		cfg, err := source.load(c.Flags())
		if err != nil {
			return err
		}
		if _, named := namedData(c.Flags()); o.unsafe && source.service && file == "" && !named {
			return fmt.Errorf("--unsafe can discard data; to recover the system service, also pass --data %s", cfg.Data)
		}
		return setup.AsService(cfg.Data, func() error { return a.recoverNode(c.Context(), cfg, o) })
	}
	return c
}

func (a *app) recoverNode(ctx context.Context, cfg config.Config, o recoverOptions) error {
	cfg.Log = "error"
	opts := a.nodeOptions(cfg)
	s, err := node.Survey(cfg, opts)
	if err != nil {
		return err
	}
	if !o.unsafe {
		return a.printSurvivor(s, o.json, false)
	}

	missing := node.RefuseMissing
	if o.empty {
		missing = node.EmptyMissing
	}
	done, err := node.Recover(ctx, cfg, opts, missing)
	if err != nil {
		return err
	}

	// The other fields keep the survey's values.
	s.Number = done.Number
	s.Skipped = done.Skipped
	s.Kept = done.Kept
	return a.printSurvivor(s, o.json, true)
}

func (a *app) printSurvivor(s node.Survivor, asJSON, done bool) error {
	if asJSON {
		out := recovered{Survivor: s, Done: done}
		for i := range s.Shards {
			out.Loss = append(out.Loss, s.Shards[i].Name()+": "+s.Shards[i].Loss())
		}
		return a.json(out)
	}
	rows := [][]string{}
	for i := range s.Shards {
		g := &s.Shards[i]
		vote := "no"
		if g.Voter {
			vote = "yes"
		}
		rows = append(rows, []string{g.Name(), g.Replica, vote, strings.Join(g.Others, " "), fmt.Sprint(g.Last),
			fmt.Sprint(g.Term), fmt.Sprint(g.Applied), g.Loss()})
	}
	head := []string{"SHARD", "REPLICA", "VOTE", "OTHER VOTERS", "LAST", "TERM", "APPLIED", "POSSIBLE LOSS"}
	if err := a.table(head, rows); err != nil {
		return err
	}
	if !done {
		_, err := fmt.Fprintf(a.out,
			"\nnothing was changed; add --unsafe to make node %s the only member and accept the loss shown above\n",
			s.Node)
		return err
	}
	_, err := fmt.Fprintf(a.out, "\nnode %s is now the only member of cluster %s. %s will never reach some "+
		"shards; %s lost after taking effect.\n"+
		"Never start the other nodes with their old data.\n", s.Node, s.Cluster,
		plural(s.Skipped, "event"), plural(s.Kept, "event"))
	return err
}
