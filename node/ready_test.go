package node

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/query"
	"ticketing/runtime/store"
	"ticketing/test/testutil/cleanup"
)

// unreadable is a post that keeps query from taking over the state of posts.
var unreadable = store.StateKey(store.NewShardID(2, 0), store.KindState, []byte("\x00\x00punreadable"))

// spoil stops a node, empties its query, and adds the record.
func spoil(t *testing.T, n *Node) {
	t.Helper()
	closeNode(t, n)
	s, err := store.Open(n.storeOptions(n.cfg))
	if err != nil {
		t.Fatal(err)
	}
	lo, hi := query.Range()
	if err := errors.Join(s.State(queryFolder()).DeleteRange(lo, hi, pebble.NoSync),
		s.State("posts").Set(unreadable, []byte{0xff}, pebble.NoSync), s.Close()); err != nil {
		t.Fatal(err)
	}
}

// TestServesBeforeItIsReady: a node of a cluster serves what it has if query takes long, says that it is not ready, and is when query has caught up.
func TestServesBeforeItIsReady(t *testing.T) {
	first := firstNode(t)
	spoil(t, first)
	opts := first.opts
	opts.patience = time.Millisecond
	n, err := Open(t.Context(), first.cfg, opts)
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	if ok, why := n.Ready(); ok || why.(map[string]any)["catchingUp"] != true {
		t.Errorf("%v, %+v", ok, why)
	}
	if err := n.store.State("posts").Delete(unreadable, pebble.NoSync); err != nil {
		t.Fatal(err)
	}
	eventually(t, "it is ready", func() bool { ok, _ := n.Ready(); return ok })
}

// rebuildLog is a log that passes on that a node waits for query.
type rebuildLog chan struct{}

func (p rebuildLog) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("read model is catching up")) {
		select {
		case p <- struct{}{}:
		default:
		}
	}
	return len(line), nil
}

// TestRebuildAlone: a node without others waits for query until it is stopped, and says how far it is.
// Meanwhile it is alive, and not ready.
func TestRebuildAlone(t *testing.T) {
	fs, said := vfs.NewMem(), make(rebuildLog)
	spoil(t, openShards(t, fs, 1))
	opts := quietOptions(t, fs)
	opts.Log, opts.patience = slog.New(slog.NewTextHandler(said, nil)), time.Millisecond
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	opts.Listener = ln
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		_, err := Open(ctx, smallConfig(0), opts)
		ended <- err
	}()
	for range 3 {
		select {
		case <-said:
		case err := <-ended:
			t.Fatalf("it has given up: %v", err)
		}
	}
	for path, want := range map[string]int{"/healthz": http.StatusOK, "/readyz": http.StatusServiceUnavailable} {
		reply, err := (&http.Client{Timeout: time.Minute}).Get("http://" + ln.Addr().String() + path)
		if err != nil || reply.Body.Close() != nil || reply.StatusCode != want {
			t.Errorf("%s: %+v, %v", path, reply, err)
		}
	}
	stop()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}
