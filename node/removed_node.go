package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"ticketing/runtime/peer"
	"ticketing/runtime/wire"
)

// helloPurpose names streams that say nothing: that one is accepted, or why not, is the answer.
const helloPurpose = "hello"

// Evicted is the error of a node that the cluster refuses in its current state. Restarting the node does not help.
type Evicted struct{ error }

// Unwrap returns the cause.
func (o Evicted) Unwrap() error { return o.error }

// Forever reports whether a node ended for a reason that no restart takes away: it is an outcast, or its program is too
// old for the cluster, whoever found that out.
func Forever(err error) bool { return errors.As(err, new(Evicted)) || errors.Is(err, wire.ErrTooOld) }

// outcastAfter is how many times in a row, a second apart, most other nodes must refuse this one before it believes that it was removed. A
// single node may have an old map.
const outcastAfter = 5

// removalDetector counts how often the other nodes refused this one. A removed node gets no more map updates, so
// refusals are the only way for it to find out.
type removalDetector struct{ rounds int }

// look asks the other nodes whether they still know this one, after it could not report. It ends the node if they do not.
func (o *removalDetector) look(ctx context.Context, n *Node) {
	m, ok := n.members.Current()
	if !ok {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, reportEvery)
	defer cancel()
	others, refusals := 0, make(chan *peer.Refused, len(m.Members))
	for _, member := range m.Members {
		if member.Node == n.name {
			continue
		}
		others++
		go func() { refusals <- n.refusedBy(ctx, member.Node) }()
	}
	refused, last := 0, (*peer.Refused)(nil)
	for range others {
		if r := <-refusals; r != nil {
			refused, last = refused+1, r
		}
	}
	if 2*refused <= others {
		o.rounds = 0
		return
	}
	if o.rounds++; o.rounds >= outcastAfter {
		n.opts.Fatal(Evicted{fmt.Errorf("the cluster no longer recognizes this node: %w", last)})
	}
}

// refusedBy says hello to a node, and returns its refusal.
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

// hello answers that a node is known.
func hello(conn net.Conn, _ string, _ []byte) {
	_ = conn.SetDeadline(time.Now().Add(reportEvery))
	_ = conn.Close()
}
