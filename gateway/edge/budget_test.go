package edge

import (
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// stalledConn returns a connection whose client sends nothing.
func stalledConn(t *testing.T) *conn {
	ours, theirs := net.Pipe()
	t.Cleanup(func() { theirs.Close() })
	return newConn(ours)
}

// busyConn returns a connection whose handler is running.
func busyConn(t *testing.T) *conn {
	c := stalledConn(t)
	c.beginWork()
	return c
}

// releaseOnEviction does what the goroutine of an evicted connection does.
func releaseOnEviction(t *testing.T, r *reservation) *reservation {
	go func() {
		select {
		case <-r.conn.evicted:
		case <-t.Context().Done():
		}
		r.release()
	}()
	return r
}

func wantEmpty(t *testing.T, b *budget) {
	t.Helper()
	synctest.Wait()
	if b.used.Load() != 0 || len(b.clients)+len(b.granted)+len(b.waiting) != 0 || b.arbitrating || b.contended {
		t.Errorf("%d bytes, %d clients and %d reservations remain", b.used.Load(), len(b.clients), len(b.granted))
	}
}

func TestBodyBudgets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const ada, bo, key = 1, 2, 3
		b, c := newBodyBudgets(&Config{}), busyConn(t)
		first := b.sessions.reserve(c, ada, userShare, largeBodyWait)
		if b.sessions.reserve(c, ada, 1, largeBodyWait) != nil {
			t.Error("a user exceeds their share")
		}

		second := b.sessions.reserve(c, bo, largeBodyBudget-userShare, largeBodyWait)
		third := b.keys.reserve(c, key, largeBodyBudget, largeBodyWait)
		if first == nil || second == nil || third == nil {
			t.Fatal("a user blocks another, or sessions block keys")
		}
		if b.sessions.reserve(c, bo, 1, largeBodyWait) != nil || b.keys.reserve(c, key, 1, 0) != nil {
			t.Error("a budget is exceeded")
		}

		time.AfterFunc(largeBodyWait/2, first.release)
		waited := b.sessions.reserve(c, bo, 1, largeBodyWait)
		if waited == nil {
			t.Fatal("a waiting body does not get the space that became free")
		}
		for _, r := range []*reservation{first, second, third, waited} {
			r.release()
		}
		wantEmpty(t, b.sessions)
		wantEmpty(t, b.keys)
	})
}

func TestModestClientIsServedFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, c := newBudget(10, 5), busyConn(t)
		holder := b.reserve(c, 1, 10, 0)
		served := make(chan clientID, 4)
		ask := func(client clientID) {
			go func() {
				r := b.reserve(c, client, 6, time.Hour)
				served <- client
				r.release()
			}()
			synctest.Wait()
		}
		for _, client := range []clientID{2, 2, 2, 3} {
			ask(client)
		}

		holder.release()
		if first := <-served; first != 3 {
			t.Errorf("client %d is served first", first)
		}
		wantEmpty(t, b)
	})
}

func TestLargeReservationIsNotOvertakenForever(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, c := newBudget(10, 10), busyConn(t)
		small := b.reserve(c, 1, 1, 0)
		go func() { b.reserve(c, 1, 10, time.Hour).release() }()
		synctest.Wait()

		if b.reserve(c, 1, 1, time.Second) != nil {
			t.Error("a later reservation passes the one that waits")
		}
		small.release()
		wantEmpty(t, b)
	})
}

func TestOnlyStalledConnectionsAreEvicted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBudget(10, 5)
		hold := func(c *conn, client clientID, size int64) *conn {
			releaseOnEviction(t, b.reserve(c, client, size, 0))
			return c
		}
		working := hold(busyConn(t), 1, 3)
		uploading := hold(stalledConn(t), 2, 3)
		uploading.transferring.Store(true)
		modest := hold(stalledConn(t), 3, 1)
		greedy := hold(stalledConn(t), 4, 3)

		began := time.Now()
		if releaseOnEviction(t, b.reserve(busyConn(t), 5, 2, time.Hour)); time.Since(began) < usualGrace {
			t.Errorf("a connection is evicted after %v", time.Since(began))
		}
		if !greedy.isEvicted() || modest.isEvicted() || uploading.isEvicted() {
			t.Error("want only the stalled connection of the largest client evicted")
		}

		if b.reserve(busyConn(t), 6, 10, 2*transferGrace) != nil || !uploading.isEvicted() || working.isEvicted() {
			t.Error("want the abandoned upload evicted in the end, but never a running request")
		}
	})
}

// A crowd replaces its connections all the time, so they are rarely the ones that have stalled longest.
func TestLighterClientOutlastsACrowdOfNewConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBudget(100, 100)
		b.favorsLighter = true
		visitor := releaseOnEviction(t, b.charge(stalledConn(t), 1, 20)).conn
		<-time.After(2 * usualGrace)

		var crowd []*conn
		for client := range clientID(3) {
			crowd = append(crowd, releaseOnEviction(t, b.charge(stalledConn(t), 2+client, 35)).conn)
		}
		<-time.After(2 * usualGrace)
		if visitor.isEvicted() || !slices.ContainsFunc(crowd, (*conn).isEvicted) {
			t.Error("want a connection of the crowd evicted, and not the visitor's")
		}
	})
}

func TestSlowButSteadyClientIsNotEvicted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, steady := newBudget(10, 5), stalledConn(t)
		defer b.reserve(steady, 1, 10, 0).release()
		for range 10 {
			if b.reserve(busyConn(t), 2, 1, usualGrace/2) != nil || steady.isEvicted() {
				t.Fatal("a connection that makes progress is evicted")
			}
			steady.count(progressBytes)
		}

		for range 10 {
			b.reserve(busyConn(t), 2, 1, usualGrace/2)
			steady.count(1)
		}
		if !steady.isEvicted() {
			t.Error("a byte now and then buys time")
		}
	})
}

func TestSteadyClientKeepsOthersWaitingOnlyForItsLease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, steady := newBudget(10, 5), stalledConn(t)
		b.lease = time.Minute
		releaseOnEviction(t, b.reserve(steady, 1, 10, 0))
		waits := func(client clientID) (waited time.Duration) {
			for ; waited < 2*b.lease && b.reserve(busyConn(t), client, 1, usualGrace/2) == nil; waited += usualGrace / 2 {
				steady.count(progressBytes)
			}
			return waited
		}

		if waits(1) < 2*b.lease {
			t.Error("a client's next request ends its own download")
		}
		if waits(2) > 0 || !steady.isEvicted() {
			t.Error("another client waits beyond the lease")
		}
	})
}
