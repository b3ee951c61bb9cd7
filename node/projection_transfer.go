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

// copyPurpose names the streams that carry a node's whole copy of query. The argument is a wantCopy. What is sent: one byte, copyFollows or
// tablesFollow and then a stream of package pairs, or copyRefused and why.
const copyPurpose = "query"

const (
	copyFollows  = 1 // its pairs
	copyRefused  = 2
	tablesFollow = 4 // the pieces of its tables, see tableStream; 3 had other tables, and does not come again

	// copyID is the ID of the stream, which is of no shard.
	copyID = 0xfffe
	// copyTries is how many nodes are asked for their copy, besides those that cannot be reached.
	copyTries = 3
	// copyReason bounds a refusal in bytes.
	copyReason = 1 << 10
	// copyStep is how many bytes must come within a frameTimeout, or the copy is given up.
	copyStep = 1 << 20
	// copyPrefix is how the names of a copy's files in the spool begin.
	copyPrefix = "query-"
)

// wantCopy says what would be of use.
type wantCopy struct {
	Format uint64 `cbor:"1,keyasint"`
	Tables bool   `cbor:"3,keyasint,omitempty"` // it takes a copy as tables; 2 asked for those of before
}

// sources are what query follows.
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

// beginQuery takes over another node's copy of query if this node has none: to index everything anew would take many times as long, and the
// processors from those who use the cluster meanwhile. If nobody can give one, query builds its own from the services' state.
func (n *Node) beginQuery(ctx context.Context) error {
	if begun, err := query.Begun(n.store.State(queryFolder())); err != nil || begun || !n.cfg.Clustered() {
		return err
	}
	asked := 0
	for _, node := range n.senders(ctx) {
		if asked == copyTries || ctx.Err() != nil {
			break
		}
		begun, before := time.Now(), n.copied.Load()
		reached, err := n.takeCopy(ctx, node)
		if err == nil {
			n.copiedAt.Store(n.opts.Now().UnixNano())
			n.log.Info("read model transferred from another node", "from", node, "bytes", n.copied.Load()-before, "took", time.Since(begun))
			break
		}
		if reached {
			asked++
		}
		n.log.Info("read model not transferred", "from", node, "error", err)
	}
	return nil
}

// senders returns the other members, those first that lead the least data which this node still gets: they have the least to send to it besides.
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

// leastFirst orders nodes by how much they have to do, and those that have the same at random.
func leastFirst(nodes []string, work map[string]uint64) []string {
	rand.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	slices.SortStableFunc(nodes, func(a, b string) int { return cmp.Compare(work[a], work[b]) })
	return nodes
}

// others returns the members besides this node.
func (n *Node) others() (nodes []string) {
	for _, node := range n.members.Names() {
		if node != n.name {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// sweepCopies removes what a crash has left of a copy.
func (n *Node) sweepCopies() error {
	fs, dir := n.store.FS(), n.store.Spool()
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

// takeCopy puts another node's copy in the place of what this one has, and reports whether that node answered.
func (n *Node) takeCopy(ctx context.Context, node string) (reached bool, err error) {
	conn, err := n.peers.Open(ctx, node, copyPurpose, wire.Marshal(wantCopy{query.Format, true}))
	if err != nil {
		return errors.As(err, new(*peer.Refused)), err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	return true, n.readCopy(&copyReader{conn: conn, n: n})
}

// readCopy puts a copy in the place of what this node has, all at once or, on an error, not at all.
func (n *Node) readCopy(in io.Reader) error {
	var first [1]byte
	if _, err := io.ReadFull(in, first[:]); err != nil {
		return err
	}
	if first[0] != copyFollows && first[0] != tablesFollow {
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
	if first[0] == copyFollows {
		take = func(key, value []byte) error {
			if string(key) < string(lo) || string(key) >= string(hi) {
				return &store.BadTable{Reason: "the stream contains keys outside the read model"}
			}
			return tables.Set(key, value)
		}
	}
	return errors.Join(n.fillCopy(tables, in, take), n.storing(tables.Discard()))
}

// storing reports an error of the storage, after which nothing goes on. What is wrong with what came is none.
func (n *Node) storing(err error) error {
	if bad := (*store.BadTable)(nil); err != nil && !errors.As(err, &bad) {
		n.store.Fatal(fmt.Errorf("installing the transferred read model: %w", err))
	}
	return err
}

// fillCopy has tables take what comes, and the database the tables if they are a whole copy.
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
	return n.storing(n.store.Ingest(queryFolder(), copyPrefix, count))
}

// copyReader counts what comes, and gives up on a sender that is silent, or hardly sends.
type copyReader struct {
	conn net.Conn
	n    *Node
	left int // bytes until there is time again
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
