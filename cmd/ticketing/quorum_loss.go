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

// errNoMajority is the error of a command that cannot run because the cluster has no quorum.
type errNoMajority struct {
	url        string
	leaderless int
}

func (e errNoMajority) Error() string {
	return fmt.Sprintf("no majority: %s sees no leader for %s, including the control service, so sign-ins and "+
		"writes are unavailable. Restart the other nodes. To see a node's status without signing in, run "+
		"cluster status --data DIRECTORY on its machine. If the other nodes are permanently lost, see "+
		"ticketing cluster recover --help", e.url, plural(e.leaderless, "shard"))
}

// controlHasLeader counts the leaderless shards, and reports whether the control service has a leader. If the check
// fails, it reports true, because the command's own request will give a better error.
func controlHasLeader(ctx context.Context, api *client.Client) (leaderless int, yes bool) {
	ctx, cancel := context.WithTimeout(ctx, quorumCheckTimeout)
	defer cancel()
	shards, err := api.Leaderless(ctx)
	none := func(name string) bool { return strings.HasPrefix(name, domain.ServiceControl+"/") }
	return len(shards), err != nil || !slices.ContainsFunc(shards, none)
}

// withMajority waits until the control service has a leader, and then calls do. If there is no leader for longer than
// quorumTimeout, before or during the call, it cancels the call and returns errNoMajority.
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
	var lost errNoMajority
	if err != nil && errors.As(context.Cause(ctx), &lost) {
		return lost
	}
	return err
}

// watchMajority polls for a control leader until ctx is done. It closes ready when it first finds one, and calls lost
// after quorumTimeout without one.
func (r *remote) watchMajority(ctx context.Context, api *client.Client, lost context.CancelCauseFunc, ready chan struct{}) {
	tick := time.NewTicker(quorumPollInterval)
	defer tick.Stop()
	since := time.Now()
	for ctx.Err() == nil {
		count, yes := controlHasLeader(ctx, api)
		if yes {
			since = time.Now()
			if ready != nil {
				close(ready)
				ready = nil
			}
		} else if time.Since(since) > quorumTimeout {
			lost(errNoMajority{r.url, count})
			return
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
		}
	}
}
