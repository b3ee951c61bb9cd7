//go:build chaos

package replica

import (
	"errors"
	"io"
	"os"
	"runtime"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
	"ticketing/test/testutil/storetest"
)

// These tests depend on wall-clock time, so they need an otherwise idle machine.

// A node with 41 groups of one voter is ready soon after a clean stop, and costs
// little when nothing happens.
func TestManyGroupsChaos(t *testing.T) {
	dir := t.TempDir()
	open := func() (*store.Node, []*Replica, time.Duration) {
		n, err := store.Open(store.Options{Dir: dir, Services: []string{service}, Logger: quiet(),
			Fatal: func(err error) { t.Error(err) }})
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		var rs []*Replica
		for shard := store.ShardID(0); shard < 41; shard++ {
			r, err := Open(singleConfig(n, shard, &counting{shard: shard, db: n.State(service)}))
			if err != nil {
				t.Fatal(err)
			}
			rs = append(rs, r)
		}
		for _, r := range rs {
			eventually(t, "it leads", func() bool { return r.Lead(t.Context()) == nil })
		}
		return n, rs, time.Since(began)
	}
	n, rs, created := open()
	for i := range 20 * 41 {
		if _, _, err := rs[i%41].Propose(command(uint64(i))); err != nil {
			t.Fatal(err)
		}
	}
	stop := func() time.Duration {
		began := time.Now()
		for _, r := range rs {
			if err := r.Close(); err != nil {
				t.Error(err)
			}
		}
		if err := n.Close(); err != nil {
			t.Error(err)
		}
		return time.Since(began)
	}
	stopped := stop()
	var started time.Duration
	n, rs, started = open()
	goroutines := runtime.NumGoroutine()
	idle := idleCPU(t, time.Second)
	t.Logf("41 groups: created and leading in %v, stopped in %v, leading again in %v; %d goroutines; "+
		"idle %.1f %% of a core", created, stopped, started, goroutines, 100*idle)
	if limit := 5 * time.Second; started > limit {
		t.Errorf("leading after %v, limit %v", started, limit)
	}
	if idle > 0.15 {
		t.Errorf("idle costs %.1f %% of a core", 100*idle)
	}
	stop()
}

// idleCPU measures what the process uses while nothing happens, as a part of one core.
func idleCPU(t *testing.T, d time.Duration) float64 {
	t.Helper()
	used := func() time.Duration {
		var u syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
			t.Fatal(err)
		}
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	before, began := used(), time.Now()
	<-time.After(d) // what is measured is that nothing happens
	return float64(used()-before) / float64(time.Since(began))
}

// A stalled snapshot transfer ends on both sides, but a connection may be idle between requests indefinitely.
func TestStallChaos(t *testing.T) {
	received := make(chan error, 1)
	tr, p := wired(t, func(rpc raft.RPC) {
		if rpc.Reader == nil {
			accepting(rpc)
			return
		}
		_, err := io.Copy(io.Discard, rpc.Reader)
		received <- err
		rpc.Respond(&raft.InstallSnapshotResponse{}, err)
	})
	tr.layer.stall = 50 * time.Millisecond
	beat := func() {
		t.Helper()
		if err := tr.AppendEntries("n2", "n2", &raft.AppendEntriesRequest{Term: 1}, &raft.AppendEntriesResponse{}); err != nil {
			t.Fatal(err)
		}
	}
	beat()
	p.mu.Lock()
	made := len(p.made)
	p.mu.Unlock()
	<-time.After(4 * tr.layer.stall) // what is measured is that nothing happens
	beat()
	p.mu.Lock()
	if len(p.made) != made {
		t.Error("an idle connection ended")
	}
	p.mu.Unlock()
	pr, pw := io.Pipe()
	defer pw.Close()
	go func() { _, _ = pw.Write(make([]byte, 1<<20)) }() // and no more of 2 MiB
	sent := make(chan error, 1)
	go func() {
		sent <- tr.InstallSnapshot("n2", "n2", &raft.InstallSnapshotRequest{Size: 2 << 20},
			&raft.InstallSnapshotResponse{}, pr)
	}()
	if err := <-received; !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("the receiver: %v", err)
	}
	_ = pw.CloseWithError(errors.New("over"))
	if err := <-sent; err == nil {
		t.Error("the sender of a half snapshot succeeds")
	}
	// a receiver that does not read
	hold := make(chan struct{})
	tr2, _ := wired(t, func(raft.RPC) { <-hold })
	defer close(hold)
	tr2.layer.stall = 50 * time.Millisecond
	began := time.Now()
	err := tr2.InstallSnapshot("n2", "n2", &raft.InstallSnapshotRequest{Size: 1 << 30}, &raft.InstallSnapshotResponse{},
		io.LimitReader(zeros{}, 1<<30))
	if !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("the sender: %v after %v", err, time.Since(began))
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) { return len(p), nil }

// A replica stops without waiting for its own pending request.
func TestSeverChaos(t *testing.T) {
	h := newHosts(t)
	a := h.up("n1", "", storetest.NewDisk(), creator)
	h.leader(a)
	silent := h.connect("n2").Groups() // accepts, and answers nothing
	ln, err := silent.Listen(groupShard, "n2.1")
	if err != nil {
		t.Fatal(err)
	}
	accepted := make(chan struct{}, 100)
	go func() {
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			defer c.Close()
			accepted <- struct{}{}
		}
	}()
	if err := a.AddLearner("n2.1", "n2"); err != nil {
		t.Fatal(err)
	}
	<-accepted
	began := time.Now()
	if err := errors.Join(a.Close(), a.store.Close()); err != nil {
		t.Error(err)
	}
	if d := time.Since(began); d > rpcTimeout {
		t.Errorf("it stopped after %v", d)
	}
	_ = ln.Close()
}
