package node

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"time"

	"ticketing/actors/control/placement"
	"ticketing/domain"
	"ticketing/runtime/peer"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

const (
	// probeEvery is the length of a probe round, on which the thresholds of package membership depend.
	probeEvery = time.Second
	// probeTimeout spans several rounds, so that a slow response still counts.
	probeTimeout = 5 * time.Second
	// probeBytes makes a probe larger than an Ethernet frame, so that it fails on a path that drops large packets.
	probeBytes = 2048
	// maxLinkReport limits the bytes that are read from a hello stream.
	maxLinkReport = 64 << 10
)

// helloPurpose identifies the peer streams that test membership and links. The result is whether the peer accepts the
// stream, or why it refuses. It then sends its [domain.LinkReport].
const helloPurpose = "hello"

// paddedPing is the request of a probe. The recipient ignores the padding.
type paddedPing struct {
	Padding []byte `cbor:"1,keyasint"`
}

// runLinkProbes probes all other members once per round, and gives up this node's shards while it is half connected or
// its disk is slow. It returns when running ends.
func (n *Node) runLinkProbes(running context.Context) {
	var work sync.WaitGroup
	defer work.Wait()

	var before domain.LinkReport
	var probingDisk sync.Mutex // held during a probe, which can last several rounds
	for ; running.Err() == nil; n.pause(running, shard.UntilMultiple(probeEvery)) {
		probes := n.links.BeginRound(n.name, n.members.Names())
		unfit := n.links.Decide(n.votersOfLedGroups())
		now := n.links.Report()
		n.announceLinks(before, now)
		before = now

		if n.compareDisks() && probingDisk.TryLock() {
			work.Go(func() {
				defer probingDisk.Unlock()
				n.store.ProbeDisk()
			})
		}

		for _, p := range probes {
			if p.Call {
				work.Go(func() { n.probeByCall(running, p.Node) })
			}
			if p.Dial {
				work.Go(func() { n.probeByDial(running, p.Node) })
			}
		}
		if now.HalfConnected || n.links.DiskReport().Yielding {
			work.Go(func() { n.resignAll(unfit) })
		}
	}
}

func (n *Node) probeByCall(running context.Context, node string) {
	ctx, cancel := context.WithTimeout(running, probeTimeout)
	defer cancel()

	r, err := call[domain.NodeReport](ctx, n, node, callPing, paddedPing{make([]byte, probeBytes)})
	if err == nil {
		n.links.CallSucceeded(node, r.StartedAt, r.Links)
		n.links.DiskReported(node, r.Disk)
	}
}

func (n *Node) probeByDial(running context.Context, node string) {
	ctx, cancel := context.WithTimeout(running, probeTimeout)
	defer cancel()

	conn, err := n.peers.Open(ctx, node, helloPurpose, make([]byte, probeBytes))
	if errors.As(err, new(*peer.Refused)) { // the link works, but the peer has an older map or is still starting
		n.links.DialSucceeded(node, domain.LinkReport{})
	}
	if err != nil {
		return
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()

	var report domain.LinkReport
	encoded, err := io.ReadAll(io.LimitReader(conn, maxLinkReport))
	if err != nil || wire.Unmarshal(encoded, &report) != nil {
		report = domain.LinkReport{}
	}
	n.links.DialSucceeded(node, report)
}

// hello serves a hello stream. A node whose port is closed gets no responses to its calls, so this is how it learns
// that its peers cannot connect to it.
func (n *Node) hello(conn net.Conn, _ string, _ []byte) {
	_ = conn.SetDeadline(time.Now().Add(probeTimeout))
	_, _ = conn.Write(wire.Marshal(n.links.Report())) // most callers do not read it
	_ = conn.Close()
}

// votersOfLedGroups returns the voters' nodes of each Raft group that this node leads.
func (n *Node) votersOfLedGroups() (led [][]string) {
	for _, g := range n.replicas() {
		if _, self := g.replica.Leader(); self {
			led = append(led, g.voterNodes())
		}
	}
	return led
}

func (g *group) voterNodes() (nodes []string) {
	for _, m := range g.replica.Members() {
		if m.Voter {
			nodes = append(nodes, m.Node)
		}
	}
	return nodes
}

// resignAll gives up every leadership that a node outside of unfit can take. A drained node is eligible, because it may
// be the only one that this node reaches. Placement then moves the leadership on.
func (n *Node) resignAll(unfit []string) {
	eligible := func(node string) bool { return !slices.Contains(unfit, node) }

	var all sync.WaitGroup
	for _, g := range n.replicas() {
		if n.links.MustResign(g.voterNodes()) {
			all.Go(func() { g.replica.Resign(eligible) })
		}
	}
	all.Wait()
}

// announceLinks tells the control leader, the log and the clients of event streams about a change of the links.
func (n *Node) announceLinks(before, now domain.LinkReport) {
	if !slices.Equal(before.Broken, now.Broken) || before.HalfConnected != now.HalfConnected {
		n.triggerReport()
	}

	switch {
	case now.HalfConnected && !before.HalfConnected:
		n.log.Warn("this node is half connected, and gives up its shards; check the network and the cluster port",
			"address", n.cfg.Advertised(), "unreachable", now.Broken)
		if n.healthStarted.Load() {
			n.gateway.Dismiss()
		}
	case before.HalfConnected && !now.HalfConnected:
		n.log.Info("this node is connected again, and gets its shards back if that lasts",
			"wait", placement.RecoverAfter.String())
	}
}
