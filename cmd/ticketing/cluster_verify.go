package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
)

func (a *app) clusterVerify() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use:   "verify",
		Short: "Check that all replicas have the same data",
		Args:  between(0, 0),
		Long: `Check that all replicas have the same data. For one shard at a time, every replica hashes its data at
the same log index. Writes continue, and nothing is repaired.

The command fails if a replica differs or cannot be hashed.`,
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return withServer(c, func(c *cobra.Command, api *client.Client, _ []string) error {
		results, err := a.verifyShards(c.Context(), api)
		if err != nil {
			return err
		}

		summary, failure := summarizeVerification(results)
		if asJSON {
			return errors.Join(a.json(results), failure)
		}
		for _, line := range summary {
			fmt.Fprintln(a.out, line)
		}
		return failure
	})
}

// verifyShards compares every shard, and reports its progress on standard error.
func (a *app) verifyShards(ctx context.Context, api *client.Client) ([]domain.ShardVerification, error) {
	status, err := api.Cluster(ctx)
	if err != nil {
		return nil, err
	}
	if len(status.Groups) == 0 {
		return nil, errors.New("the node does not know the cluster's shards yet; check ticketing cluster status")
	}

	var results []domain.ShardVerification
	for i, g := range status.Groups {
		label := fmt.Sprintf("[%d/%d] %s/%d", i+1, len(status.Groups), g.Service, g.Shard)
		v, err := a.verifyShard(ctx, api, domain.VerifyShard{Service: g.Service, Shard: g.Shard}, label)
		if err != nil {
			return nil, err
		}

		fmt.Fprintf(a.err, "%s: %s\n", label, v.State)
		results = append(results, v)
	}
	return results, nil
}

func (a *app) verifyShard(ctx context.Context, api *client.Client, q domain.VerifyShard,
	label string) (domain.ShardVerification, error) {
	bar := a.progress(-1, label, "MB")
	defer bar.done()
	for {
		v, err := api.VerifyShard(ctx, q)
		if err != nil || v.State != domain.VerificationRunning {
			return v, err
		}

		var hashed uint64
		for _, r := range v.Replicas {
			hashed += r.Bytes
		}
		bar.set(int(hashed / 1e6))
		q.ID = v.ID
	}
}

// summarizeVerification returns the lines to print, and an error if a replica differs or has failed.
func summarizeVerification(results []domain.ShardVerification) (lines []string, failure error) {
	var notes []string
	shards := map[domain.VerificationState]int{}
	for _, v := range results {
		shards[v.State]++
		if v.State == domain.VerificationDiverged {
			lines = append(lines, describeDivergence(&v))
			notes = append(notes, v.Remedy)
		}
		for _, r := range v.Replicas {
			if r.Error != "" {
				notes = append(notes, r.Node+" could not be checked. "+r.Error)
			}
		}
	}
	slices.Sort(notes)
	lines = append(lines, slices.Compact(notes)...)

	if n := shards[domain.VerificationDiverged]; n > 0 {
		return lines, fmt.Errorf("the replicas of %s differ", plural(n, "shard"))
	}
	if n := shards[domain.VerificationIncomplete]; n > 0 {
		return lines, fmt.Errorf("no difference was found, but the check of %s is incomplete", plural(n, "shard"))
	}
	if n := shards[domain.VerificationSkipped]; n > 0 {
		lines = append(lines, fmt.Sprintf("Skipped %s without two replicas to compare.", plural(n, "shard")))
	}
	if n := shards[domain.VerificationConsistent]; n > 0 {
		lines = append(lines, fmt.Sprintf("Compared %s, and found no difference.", plural(n, "shard")))
	}
	return lines, nil
}

func describeDivergence(v *domain.ShardVerification) string {
	if len(v.Diverged) > 0 {
		nodes := strings.Join(v.Diverged, " and ")
		return fmt.Sprintf("%s/%d: the data on %s differs from the majority.", v.Service, v.Shard, nodes)
	}

	var hashes []string
	for _, r := range v.Replicas {
		if r.Hash != "" {
			hashes = append(hashes, fmt.Sprintf("%.8s on %s", r.Hash, r.Node))
		}
	}
	return fmt.Sprintf("%s/%d: the hashes are %s.", v.Service, v.Shard, strings.Join(hashes, ", "))
}
