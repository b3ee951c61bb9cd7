package node

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"runtime/debug"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"golang.org/x/sync/errgroup"

	"ticketing/actors/query"
	"ticketing/runtime/pairs"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// copyTables is the number of tables that are built concurrently. On a busy node, each mostly waits for CPU, and
// building them one at a time would delay a joining node by seconds.
const copyTables = 3

// sendCopy streams this node's read model to another node.
func (n *Node) sendCopy(conn net.Conn, node string, arg []byte) {
	defer conn.Close()
	out := patientConn{conn}
	view, err := n.viewToSend(arg)
	if err != nil {
		_, _ = out.Write(append([]byte{copyRefused}, err.Error()...))
	} else {
		err = errors.Join(n.writeTables(out, view), view.Close())
	}
	if err != nil {
		n.log.Debug("failed to send the read model", "to", node, "error", err)
	}
}

// viewToSend returns a snapshot of the read model if it is copyable. The snapshot outlasts a replacement.
func (n *Node) viewToSend(arg []byte) (view *pebble.Snapshot, err error) {
	n.withQuery(func() {
		if n.readModel.outdated.Load() {
			err = errors.New("this node is replacing its read model")
		} else if err = n.copyable(arg); err == nil {
			view = n.query.View()
		}
	})
	return view, err
}

// copyable returns an error if the requester cannot use this node's read model.
func (n *Node) copyable(arg []byte) error {
	var want wantCopy
	if err := wire.Unmarshal(arg, &want); err != nil {
		return err
	}
	if want.Format != query.Format {
		return fmt.Errorf("this node's read model has format %d", query.Format)
	}
	for _, s := range n.sources() {
		if _, begun := n.query.Cursor(s); !begun {
			return fmt.Errorf("this node's read model has not caught up with %s", system.Name(s.Service, s.Shard))
		}
	}
	return nil
}

// writeTables writes a snapshot of the read model as tables, up to copyTables at a time.
func (n *Node) writeTables(dst io.Writer, view pebble.Reader) error {
	if _, err := dst.Write([]byte{tablesFollow}); err != nil {
		return err
	}
	lo, hi := query.Range()
	keys, err := n.store.Split(queryFolder(), lo, hi)
	if err != nil {
		return err
	}
	all := tableStream{w: pairs.NewWriter(dst, copyID)}
	var g errgroup.Group
	g.SetLimit(copyTables)
	for i := range len(keys) - 1 {
		g.Go(func() error { return n.writeTable(tableOf{&all, uint32(i)}, view, keys[i], keys[i+1]) })
	}
	if err := g.Wait(); err != nil {
		return err
	}
	return all.w.Finish(0)
}

// writeTable writes the key range from lo to hi as one table. An error also aborts the other tables.
func (n *Node) writeTable(table tableOf, view pebble.Reader, lo, hi []byte) (err error) {
	defer func() {
		if p := recover(); p != nil { // fail the transfer instead of crashing the node
			n.log.Error("failed to build a read model table", "panic", p, "stack", string(debug.Stack()))
			err = fmt.Errorf("panic: %v", p)
		}
		if err != nil {
			table.stream.fail(err)
		}
	}()
	send := func(dst io.Writer) error { return n.store.SendTable(queryFolder(), view, lo, hi, dst) }
	if err := n.pace.Copy(table, n.life.Done(), 1, send); err != nil {
		return err
	}
	return table.end()
}

// tableStream multiplexes several tables onto one stream of package pairs. Each pair is a chunk of a table. Its key is
// the chunk's sequence number in the stream and the table's number, 4 bytes each. An empty chunk ends a table.
type tableStream struct {
	mu     sync.Mutex
	w      *pairs.Writer
	pieces uint32
	err    error // fails all further writes
}

// fail makes all further writes return err.
func (s *tableStream) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.err = err
}

// tableOf writes one of a stream's tables.
type tableOf struct {
	stream *tableStream
	number uint32
}

// Write implements io.Writer.
func (t tableOf) Write(b []byte) (int, error) {
	s := t.stream
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err != nil {
		return 0, s.err
	}
	s.pieces++
	return len(b), s.w.Pair(pieceKey(s.pieces, t.number), b)
}

func (t tableOf) end() error {
	_, err := t.Write(nil)
	return err
}

func pieceKey(piece, table uint32) []byte {
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(make([]byte, 0, 8), piece), table)
}

// tableOfPiece returns the table number in a chunk's key. ok is false if the key is malformed.
func tableOfPiece(key []byte) (table int, ok bool) {
	if len(key) != 8 {
		return 0, false
	}
	return int(binary.BigEndian.Uint32(key[4:])), true
}

// patientConn times out if the receiver does not read for frameTimeout.
type patientConn struct{ net.Conn }

func (c patientConn) Write(p []byte) (int, error) {
	_ = c.SetWriteDeadline(time.Now().Add(frameTimeout))
	return c.Conn.Write(p)
}
