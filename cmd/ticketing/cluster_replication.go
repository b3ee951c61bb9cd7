package main

import (
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) clusterReplication() *cobra.Command {
	var w waitOptions
	c := &cobra.Command{
		Use:   "replication NUMBER",
		Short: "Raise the number of voting replicas per shard",
		Args:  between(1, 1),
		Long: `Raise the number of voting replicas per shard to 3 or 5. Three replicas tolerate one failed node, and
five tolerate two. The cluster adds the replicas in the background, and keeps accepting writes.

A node holds at most one replica of a shard, so a smaller cluster adds the rest when more nodes join.
The number cannot be lowered again, except by restoring a backup.`,
	}
	w.flags(c, "until every shard has its new replicas")
	return withServer(c, func(c *cobra.Command, api *client.Client, args []string) error {
		replication, err := strconv.Atoi(args[0])
		if err != nil {
			return fmt.Errorf("%q is not a number of replicas; use 3 or 5", args[0])
		}
		if err := api.RaiseReplication(c.Context(), replication); err != nil {
			return err
		}
		if w.on {
			if err := a.wait(c.Context(), api, w, replicated(replication)); err != nil {
				return err
			}
		}

		fmt.Fprintf(a.out, "the replication factor is %d\n", replication)
		s, err := api.Cluster(c.Context())
		if err != nil {
			return err
		}
		a.printReplicationProgress(s, replication)
		return nil
	})
}

// printReplicationProgress says what is missing before every shard has a number of voters.
func (a *app) printReplicationProgress(s domain.ClusterStatus, replication int) {
	if nodes := stayingNodes(s); nodes < replication {
		fmt.Fprintf(a.out, "the cluster has only %s; add %d more, so that every shard gets all its replicas\n",
			plural(nodes, "node"), replication-nodes)
	}

	if missingVoters(s, replication) > 0 {
		fmt.Fprintln(a.out, "replicas are being added; run ticketing cluster status to see the progress")
		return
	}
	a.printFailuresTolerated(s)
}

// replicated is reached when every shard has a number of running voters, or one on each node of a smaller cluster.
func replicated(replication int) goal {
	return goal{"adding replicas", "replicas", func(s domain.ClusterStatus) (int, error) {
		return missingVoters(s, replication), nil
	}, 0}
}

// missingVoters counts the running voters that the shards lack, as far as there are nodes for them.
func missingVoters(s domain.ClusterStatus, replication int) (missing int) {
	want := min(replication, stayingNodes(s))
	for _, g := range s.Groups {
		voters := 0
		for _, r := range g.Replicas {
			if r.Stage == domain.StageVoter && r.Alive {
				voters++
			}
		}
		missing += max(0, want-voters)
	}
	return missing
}

func stayingNodes(s domain.ClusterStatus) (count int) {
	for i := range s.Nodes {
		if s.Nodes[i].State.Stays() {
			count++
		}
	}
	return count
}
