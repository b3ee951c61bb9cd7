package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

// An election takes a few seconds. If the control service has no leader for longer, the cluster has lost its quorum,
// and rejects all writes until it recovers. Signing in is a write too.
const (
	quorumTimeout      = 6 * time.Second
	quorumPollInterval = 250 * time.Millisecond
	quorumCheckTimeout = 2 * time.Second // for one request for the leaderless shards
)

// accountsService is the service that a sign-in writes to.
const accountsService = "users"

// errNoMajority is the error of a command that cannot run because the cluster has no quorum.
type errNoMajority struct {
	url        string
	leaderless int
}

const quorumAdvice = "Restart the other nodes. To see a node's status without signing in, run cluster status --data " +
	"DIRECTORY on its machine. If the other nodes are permanently lost, see ticketing cluster recover --help"

func (e errNoMajority) Error() string {
	return fmt.Sprintf("no majority: %s sees no leader for %s, including the control service, so sign-ins and "+
		"writes are unavailable. %s", e.url, plural(e.leaderless, "shard"), quorumAdvice)
}

// errNoAccounts is the error of a sign-in that hangs while shards with accounts have no leader. In a cluster with more
// nodes than replicas, that can happen although the control service has one.
type errNoAccounts struct{ errNoMajority }

func (e errNoAccounts) Error() string {
	return fmt.Sprintf("no majority: %s sees no leader for %s, including some with accounts, so signing in fails. %s",
		e.url, plural(e.leaderless, "shard"), quorumAdvice)
}

// leaderlessShards returns the names of the shards without a leader. If the check fails, it returns none, because the
// command's own request will give a better error.
func leaderlessShards(ctx context.Context, api *client.Client) []string {
	ctx, cancel := context.WithTimeout(ctx, quorumCheckTimeout)
	defer cancel()
	shards, err := api.Leaderless(ctx)
	if err != nil {
		return nil
	}
	return shards
}

func hasShardOf(shards []string, service string) bool {
	return slices.ContainsFunc(shards, func(name string) bool { return strings.HasPrefix(name, service+"/") })
}

// withMajority waits until the control service has a leader, and then calls do. If there is no leader for longer than
// quorumTimeout, before or during the call, it cancels the call and returns errNoMajority. It returns errNoAccounts
// if the call lasts that long while a shard of the users service has no leader.
func (r *remote) withMajority(ctx context.Context, api *client.Client, do func(context.Context) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	ready := make(chan struct{})
	go r.watchMajority(ctx, api, cancel, ready)
	select {
	case <-ready:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	err := do(ctx)
	cause := context.Cause(ctx)
	if err != nil && (errors.As(cause, new(errNoMajority)) || errors.As(cause, new(errNoAccounts))) {
		return cause
	}
	return err
}

// watchMajority polls for a control leader until ctx is done. It closes ready when it first finds one, and calls lost
// after quorumTimeout without one.
func (r *remote) watchMajority(ctx context.Context, api *client.Client, lost context.CancelCauseFunc, ready chan struct{}) {
	tick := time.NewTicker(quorumPollInterval)
	defer tick.Stop()
	since := time.Now()
	accountsSince := since
	for ctx.Err() == nil {
		shards := leaderlessShards(ctx, api)
		if !hasShardOf(shards, domain.ServiceControl) {
			since = time.Now()
			if ready != nil {
				close(ready)
				ready = nil
			}
		} else if time.Since(since) > quorumTimeout {
			lost(errNoMajority{r.url, len(shards)})
			return
		}

		if ready != nil || !hasShardOf(shards, accountsService) {
			accountsSince = time.Now()
		} else if time.Since(accountsSince) > quorumTimeout && !hasShardOf(shards, domain.ServiceControl) {
			lost(errNoAccounts{errNoMajority{r.url, len(shards)}})
			return
		}

		select {
		case <-tick.C:
		case <-ctx.Done():
		}
	}
}
