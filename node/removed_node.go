package node

import (
	"context"
	"errors"
	"fmt"

	"ticketing/runtime/peer"
	"ticketing/runtime/wire"
)

// Evicted is the error of a node that the cluster refuses in its current state. Restarting the node does not help.
type Evicted struct{ error }

// Unwrap returns the cause.
func (o Evicted) Unwrap() error { return o.error }

// Forever reports whether a node stopped for a reason that a restart cannot fix: it was evicted, or its binary is too
// old for the cluster.
func Forever(err error) bool { return errors.As(err, new(Evicted)) || errors.Is(err, wire.ErrTooOld) }

// evictAfter is the number of consecutive rounds, a second apart, in which a majority of peers must refuse this node
// before it concludes that it was removed. A single peer may have a stale map.
const evictAfter = 5

// removalDetector counts how often the other nodes refused this one. A removed node gets no more map updates, so
// refusals are the only way for it to find out.
type removalDetector struct{ rounds int }

// look probes the other members after a failed report. It stops the node after evictAfter rounds of refusals.
func (o *removalDetector) look(ctx context.Context, n *Node) {
	m, ok := n.members.Current()
	if !ok {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, reportEvery)
	defer cancel()
	others := 0
	refusals := make(chan *peer.Refused, len(m.Members))
	for _, member := range m.Members {
		if member.Node == n.name {
			continue
		}
		others++
		go func() { refusals <- n.refusedBy(ctx, member.Node) }()
	}
	refused := 0
	last := (*peer.Refused)(nil)
	for range others {
		if r := <-refusals; r != nil {
			refused++
			last = r
		}
	}
	if 2*refused <= others {
		o.rounds = 0
		return
	}
	o.rounds++
	if o.rounds >= evictAfter {
		n.opts.Fatal(Evicted{fmt.Errorf("the cluster no longer recognizes this node: %w", last)})
	}
}

// refusedBy opens a hello stream to a node, and returns its refusal. It returns nil if the node accepts or is
// unreachable.
func (n *Node) refusedBy(ctx context.Context, node string) *peer.Refused {
	conn, err := n.peers.Open(ctx, node, helloPurpose, nil)
	if err == nil {
		_ = conn.Close()
	}
	var r *peer.Refused
	if errors.As(err, &r) {
		return r
	}
	return nil
}
