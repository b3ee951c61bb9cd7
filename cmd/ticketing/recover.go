package main

import (
	"context"
	"errors"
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
type recoverOptions struct {
	node.Recovery
	unsafe, json bool
}

func (a *app) clusterRecover() *cobra.Command {
	var file string
	var o recoverOptions
	c := &cobra.Command{
		Use:   "recover --data DIR [--with DIR]...",
		Short: "Recover from permanent quorum loss by making a stopped node the only member",
		Args:  between(0, 0),
		Long: `Recover from permanent quorum loss by making a stopped node the only member of its cluster.

Stop all survivors, copy their data directories to one of them, and name each copy with --with. The
node then gets the most complete replica of every shard. In a cluster with more nodes than replicas,
no single node has every shard.

Without --unsafe, the command only reports which replica of each shard it would keep, and what would
be lost. With --unsafe, the node continues without the others, and any acknowledged write that no
survivor has is lost. If the command is interrupted, run it again.

Never start the other nodes again with their old data. Move their data directories away, because
they may have the last copy of some data, and add the nodes back with new join tokens.`,
	}
	f := c.Flags()
	f.String("data", config.Default().Data, "the node's data directory")
	f.StringVar(&file, "config", "", "YAML file with the node's settings")
	f.BoolVar(&o.unsafe, "unsafe", false, "perform the recovery and accept possible data loss")
	f.StringArrayVar(&o.With, "with", nil, "the data `directory` of another survivor; repeat it for each")
	f.BoolVar(&o.EmptyMissing, "empty-missing", false, "lose all data in the shards that no survivor has")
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
		if len(o.With) > 0 { // the service's user may be unable to read the other directories
			return errors.Join(a.recoverNode(c.Context(), cfg, o), setup.GiveToService(cfg.Data))
		}
		return setup.AsService(cfg.Data, func() error { return a.recoverNode(c.Context(), cfg, o) })
	}
	return c
}

func (a *app) recoverNode(ctx context.Context, cfg config.Config, o recoverOptions) error {
	cfg.Log = "error"
	opts := a.nodeOptions(cfg)
	if !o.unsafe {
		s, err := node.Survey(cfg, opts, o.Recovery)
		if err != nil {
			return err
		}
		return a.printSurvivor(s, o.json, false)
	}

	if !o.json {
		o.Progress = func(shard, from string) { fmt.Fprintf(a.err, "copying %s from node %s\n", shard, from) }
	}
	s, err := node.Recover(ctx, cfg, opts, o.Recovery)
	if err != nil {
		return err
	}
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
	if _, err := fmt.Fprintf(a.out, "\n%s\n", summarizeLoss(s, done)); err != nil {
		return err
	}
	if !done {
		_, err := fmt.Fprintf(a.out,
			"nothing was changed; add --unsafe to make node %s the only member and accept the loss shown above\n", s.Node)
		return err
	}

	text := fmt.Sprintf("node %s is now the only member of cluster %s.\n", s.Node, s.Cluster)
	if s.Skipped+s.Kept > 0 {
		text += fmt.Sprintf("Some shards are older than others: they have missed %s, and lost %s that other shards "+
			"had already processed.\n", plural(s.Skipped, "event"), plural(s.Kept, "event"))
	}
	_, err := fmt.Fprintln(a.out, text+"Never start the other nodes with their old data.")
	return err
}

// summarizeLoss counts the shards by what they lose, and names the nodes that may have more.
func summarizeLoss(s node.Survivor, done bool) string {
	complete := 0
	for i := range s.Shards {
		if s.Shards[i].Complete {
			complete++
		}
	}
	missing := len(s.Missing())
	text := fmt.Sprintf("Of %d shards, %d are complete, %d may lack their newest writes, and %d are missing.",
		len(s.Shards), complete, len(s.Shards)-complete-missing, missing)

	switch absent := strings.Join(s.Absent(), ", "); {
	case s.Number > 0 && !done:
		text += "\nAn earlier recovery was interrupted. The node does not start until you repeat it."
	case absent != "" && done:
		text += "\nKeep any data directory that is left of " + absent + ": it may have the last copy of some data."
	case absent != "":
		text += "\nIf a data directory is left of " + absent + ", add it with --with: it may have more."
	}
	return text
}
