package node

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"time"
)

// recoveryPurpose identifies the peer streams that return the latest recovery number that a node knows (8 bytes, big
// endian; 0 for none). Any node with a valid certificate may ask, because the nodes that a recovery left out are no
// longer members.
const recoveryPurpose = "recovery"

// recoveryProbeEvery is the interval at which a node probes for a recovery that left it out.
const recoveryProbeEvery = 10 * time.Second

// serveRecoveryProbe sends the latest recovery number that this node knows.
func (n *Node) serveRecoveryProbe(conn net.Conn, _ string, _ []byte) {
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(pingTimeout))
	_, _ = conn.Write(binary.BigEndian.AppendUint64(nil, n.members.Recovery()))
}

// probeRecovery asks all join addresses and members whether the cluster was recovered without this node, and returns an
// [Evicted] error if so. Such a node must neither lead nor vote, even if a majority of the old members is running,
// because that would split the cluster. Unreachable addresses are ignored.
func (n *Node) probeRecovery(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	asked := map[string]bool{n.cfg.Advertised(): true}
	addresses := n.cfg.ClusterJoin
	m, _ := n.members.Current()
	for i := range m.Members {
		addresses = append(addresses[:len(addresses):len(addresses)], m.Members[i].Address)
	}
	found := make(chan error)
	open := 0
	for _, address := range addresses {
		if address != "" && !asked[address] {
			asked[address] = true
			open++
			go func() { found <- n.probeRecoveryAt(ctx, address) }()
		}
	}
	var first error
	for range open {
		err := <-found
		if first == nil {
			first = err
		}
	}
	return first
}

// probeRecoveryAt is probeRecovery for one address.
func (n *Node) probeRecoveryAt(ctx context.Context, address string) error {
	conn, node, err := n.peers.OpenAt(ctx, address, recoveryPurpose, nil)
	if err != nil {
		return nil
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(pingTimeout))
	var b [8]byte
	if _, err := io.ReadFull(conn, b[:]); err != nil {
		return nil
	}
	if binary.BigEndian.Uint64(b[:]) <= n.members.Recovery() {
		return nil
	}
	return Evicted{fmt.Errorf("the cluster was recovered without this node, according to %s at %s; to rejoin, it needs "+
		"an empty data directory and a new join token", node, address)}
}

// watchRecovery probes periodically, and stops the node if a recovery left it out.
func (n *Node) watchRecovery(running context.Context) {
	for running.Err() == nil {
		if err := n.probeRecovery(running); err != nil && running.Err() == nil {
			n.opts.Fatal(err)
			return
		}
		n.pause(running, recoveryProbeEvery)
	}
}
