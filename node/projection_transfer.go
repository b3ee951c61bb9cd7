package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"time"

	"ticketing/actors/query"
	"ticketing/domain"
	"ticketing/runtime/pairs"
	"ticketing/runtime/peer"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// copyPurpose identifies the peer streams that transfer a whole read model. The argument is a wantCopy. The response
// starts with one byte: tablesFollow precedes a stream in the format of package pairs, and copyRefused precedes the
// reason.
const copyPurpose = "query"

const (
	copyRefused  = 2
	tablesFollow = 4 // table chunks follow, see tableStream; 1 and 3 were older formats and must not be reused

	// copyID is the stream's ID in package pairs. No shard has this ID.
	copyID = 0xfffe
	// copyTries is the number of reachable nodes that are asked for their read model.
	copyTries = 3
	// copyReason limits the length of a refusal, in bytes.
	copyReason = 1 << 10
	// copyStep is the number of bytes that must arrive within each frameTimeout, or the transfer is abandoned.
	copyStep = 1 << 20
	// copyPrefix is the name prefix of a transfer's files in the spool directory.
	copyPrefix = "query-"
)

// wantCopy describes the read model that the receiver can use.
type wantCopy struct {
	Format uint64 `cbor:"1,keyasint"`
	Tables bool   `cbor:"3,keyasint,omitempty"` // always set; without it, release 4a5242162 sends pairs
}

// sources returns the event logs that the read model follows.
func (n *Node) sources() (all []query.Source) {
	for _, service := range projected {
		if n.absent(service) {
			continue
		}
		for i := range n.sys.Shards(service) {
			all = append(all, query.Source{Service: service, Shard: i})
		}
	}
	return all
}

// beginQuery leaves the database with a complete read model, or empty, to be built from the services' state.
func (n *Node) beginQuery(ctx context.Context) error {
	db := n.store.State(queryFolder())
	if resumable, err := query.Resumable(db, n.sources()); err != nil || resumable {
		return err
	}
	if n.copyQuery(ctx) {
		return nil
	}
	return query.Clear(db)
}

// copyQuery replaces the read model with another node's, and reports whether any node has provided one. Indexing
// everything again would take many times longer, and take CPU from requests.
func (n *Node) copyQuery(ctx context.Context) bool {
	if !n.cfg.Clustered() {
		return false
	}

	asked := 0
	for _, node := range n.senders(ctx) {
		if asked == copyTries || ctx.Err() != nil {
			break
		}
		begun := time.Now()
		before := n.copied.Load()
		reached, err := n.takeCopy(ctx, node)
		if err == nil {
			n.copiedAt.Store(n.opts.Now().UnixNano())
			n.log.Info("read model transferred from another node", "from", node, "bytes", n.copied.Load()-before, "took", time.Since(begun))
			return true
		}
		if reached {
			asked++
		}
		n.log.Info("read model not transferred", "from", node, "error", err)
	}
	return false
}

// senders returns the other members, ordered by how much replica data each still has to send to this node, least first.
func (n *Node) senders(ctx context.Context) []string {
	owed := map[string]uint64{} // bytes
	if s, err := n.ClusterStatus(ctx); err == nil {
		for _, g := range s.Groups {
			for _, r := range g.Replicas {
				if r.Node == n.name && r.Stage <= domain.StageLearner {
					owed[g.Leader] += g.Size
				}
			}
		}
	}
	return leastFirst(n.others(), owed)
}

// leastFirst sorts nodes by ascending work, and breaks ties randomly.
func leastFirst(nodes []string, work map[string]uint64) []string {
	rand.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	slices.SortStableFunc(nodes, func(a, b string) int { return cmp.Compare(work[a], work[b]) })
	return nodes
}

// others returns all members except this node.
func (n *Node) others() (nodes []string) {
	for _, node := range n.members.Names() {
		if node != n.name {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// sweepCopies deletes the spool files of a transfer that a crash interrupted.
func (n *Node) sweepCopies() error {
	fs := n.store.FS()
	dir := n.store.Spool()
	names, err := fs.List(dir)
	if err != nil {
		return err
	}
	for _, name := range names {
		if strings.HasPrefix(name, copyPrefix) {
			if err := fs.Remove(fs.PathJoin(dir, name)); err != nil {
				return err
			}
		}
	}
	return nil
}

// takeCopy replaces the local read model with another node's. reached reports whether that node responded.
func (n *Node) takeCopy(ctx context.Context, node string) (reached bool, err error) {
	conn, err := n.peers.Open(ctx, node, copyPurpose, wire.Marshal(wantCopy{query.Format, true}))
	if err != nil {
		return errors.As(err, new(*peer.Refused)), err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	return true, n.readCopy(&copyReader{conn: conn, n: n})
}

// readCopy replaces the local read model with the one in the stream. The replacement is atomic.
func (n *Node) readCopy(in io.Reader) error {
	var first [1]byte
	if _, err := io.ReadFull(in, first[:]); err != nil {
		return err
	}
	if first[0] != tablesFollow {
		why, _ := io.ReadAll(io.LimitReader(in, copyReason))
		return fmt.Errorf("refused: %s", why)
	}
	lo, hi := query.Range()
	tables := n.store.Replace(queryFolder(), lo, hi, copyPrefix)
	take := func(key, value []byte) error {
		table, ok := tableOfPiece(key)
		if !ok {
			return &store.BadTable{Reason: "the stream contains pairs that are not table chunks"}
		}
		return tables.Piece(table, value)
	}
	return errors.Join(n.fillCopy(tables, in, take), n.storing(tables.Discard()))
}

// storing returns err, and reports it as fatal if it is a local storage error. Invalid data from the sender is not
// fatal.
func (n *Node) storing(err error) error {
	if bad := (*store.BadTable)(nil); err != nil && !errors.As(err, &bad) {
		n.store.Fatal(fmt.Errorf("replacing the read model: %w", err))
	}
	return err
}

// fillCopy reads the stream into tables, and ingests them if they form a complete read model.
func (n *Node) fillCopy(tables *store.Replacement, in io.Reader, take func(key, value []byte) error) error {
	_, err := pairs.Read(in, copyID, func(key, value []byte) error { return n.storing(take(key, value)) })
	if err != nil {
		return err
	}
	count, err := tables.Finish()
	if n.storing(err) != nil {
		return err
	}
	var seen query.Contents
	if err := seen.Look(tables.Look); err != nil {
		return err
	}
	if err := seen.Lacks(n.sources()); err != nil {
		return err
	}
	return n.installQuery(func() error { return n.store.Ingest(queryFolder(), copyPrefix, count) })
}

// copyReader counts the received bytes, and times out if the sender is slower than copyStep per frameTimeout.
type copyReader struct {
	conn net.Conn
	n    *Node
	left int // bytes until the deadline is renewed
}

func (r *copyReader) Read(p []byte) (int, error) {
	if r.left <= 0 {
		_ = r.conn.SetReadDeadline(time.Now().Add(frameTimeout))
		r.left = copyStep
	}
	n, err := r.conn.Read(p)
	r.left -= n
	r.n.copied.Add(uint64(n))
	return n, err
}
