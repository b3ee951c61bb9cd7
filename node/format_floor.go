package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/migrate"
	"ticketing/runtime/peer"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// formatPurpose identifies the peer streams that return the format of a node's cluster map (1 byte; 0 without a map).
// Releases up to 4a5242162 refuse the stream, which tells them from an unreachable node.
const formatPurpose = "format"

func (n *Node) serveFormatProbe(conn net.Conn, _ string, _ []byte) {
	defer conn.Close()
	m, _ := n.members.Current()
	_ = conn.SetDeadline(time.Now().Add(pingTimeout))
	_, _ = conn.Write([]byte{byte(m.Format)})
}

// probeFormat implements [migrate.Probe].
func (n *Node) probeFormat(ctx context.Context, member domain.Member) (migrate.Release, int) {
	ctx, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	conn, err := n.peers.Open(ctx, member.Node, formatPurpose, nil)
	if _, refused := errors.AsType[*peer.Refused](err); refused {
		status, _ := call[domain.ClusterStatus](ctx, n, member.Node, callStatus, nothing{}) // or else format 0
		return migrate.Earlier, status.Format
	}
	if err != nil {
		return migrate.Unreachable, 0
	}
	defer conn.Close()

	var format [1]byte
	_ = conn.SetDeadline(time.Now().Add(pingTimeout))
	if _, err := io.ReadFull(conn, format[:]); err != nil {
		return migrate.Unreachable, 0
	}
	return migrate.Current, int(format[0])
}

// needsRaise reports whether this node must raise a cluster's format before it serves.
func (n *Node) needsRaise(m *domain.ClusterMap) bool {
	return m.Format < domain.FloorFormat && n.formats().Includes(domain.FloorFormat)
}

func (n *Node) checkpoints() migrate.Checkpoints {
	return migrate.Checkpoints{Store: n.store, Dir: n.cfg.Data, Now: n.opts.Now, Log: n.log}
}

// prepareRaise takes the steps for old data that precede the first replica.
func (n *Node) prepareRaise(ctx context.Context) error {
	m, known := n.members.Current()
	if stored, found := control.ReadMap(n.storedControl()); found && stored.Version > m.Version {
		m = stored // a recovery does not rewrite mapFile
		known = true
	}
	if !known || !n.needsRaise(&m) {
		return nil
	}

	if n.cfg.Clustered() {
		n.members.Set(m)
		n.useMap(&m)
		if err := migrate.AwaitMembers(ctx, &m, n.name, n.probeFormat, n.log); err != nil {
			return err
		}
	}
	return n.checkpoints().Take(m.Format, n.raiseHasBegun())
}

// raiseHasBegun reports whether an interrupted start has stored an entry at which the earlier release would stop.
func (n *Node) raiseHasBegun() bool {
	stored, _, err := replica.Inspect(n.store, control.Name, store.NewShardID(0, 0))
	if err != nil {
		return true // opening the replica reports the damage
	}
	entry, err := wire.ReadEntry(stored.LastCommand)
	return err == nil && entry.Header.Format >= domain.FloorFormat
}

// storedControl returns the control service's state on disk, which may lack the end of its log.
func (n *Node) storedControl() *shard.View {
	return shard.NewView(n.store.State(control.Name), store.NewShardID(0, 0), n.opts.Fatal)
}

// raiseToFloor waits until the local control replica has the floor's format, and updates m.
func (n *Node) raiseToFloor(ctx context.Context, m *domain.ClusterMap) error {
	if !n.needsRaise(m) {
		return nil
	}

	from := m.Format
	for n.needsRaise(m) {
		attempt, cancel := context.WithTimeout(ctx, actionTimeout)
		err := n.control.RaiseToFloor(attempt)
		cancel()
		if ctx.Err() != nil {
			return fmt.Errorf("raising the cluster format from %d: %w", from, ctx.Err())
		}
		if err != nil && n.refused.first(err.Error(), n.opts.Now()) {
			n.log.Warn("failed to raise the cluster format; retrying", "error", err)
		}

		n.pause(ctx, 20*time.Millisecond)
		n.readMap()
		*m, _ = n.members.Current()
	}
	n.log.Info("raised the cluster format", "from", from, "to", m.Format)
	return nil
}
