package edge

import (
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// gateTest drives a gate with one slot, on the fake clock of a synctest bubble.
type gateTest struct {
	*readGate
	readers sync.WaitGroup

	results sync.Mutex
	order   string // the names of the admitted reads
	refused int
}

// withGate runs a test in which other goroutines take otherWork whenever the gate yields.
func withGate(t *testing.T, otherWork time.Duration, test func(*testing.T, *gateTest)) {
	synctest.Test(t, func(t *testing.T) {
		g := &gateTest{readGate: newReadGate(1)}
		g.yield = func() { time.Sleep(otherWork) }
		test(t, g)

		g.readers.Wait()
		time.Sleep(time.Hour)
		g.mu.Lock()
		defer g.mu.Unlock()
		if g.pacing || g.unfinished != 0 || g.hasQueued() {
			t.Errorf("the gate is not idle: %d unfinished reads", g.unfinished)
		}
	})
}

// read starts n reads, in order.
func (g *gateTest) read(n int, name string, r reader, takes time.Duration) {
	for range n {
		g.readers.Go(func() {
			turn, admitted := g.enter(r)
			defer g.leave(turn)

			g.results.Lock()
			if admitted {
				g.order += name
			} else {
				g.refused++
			}
			g.results.Unlock()
			time.Sleep(takes)
		})
		synctest.Wait()
	}
}

func (g *gateTest) after(d time.Duration) (order string, refused int) {
	time.Sleep(d)
	synctest.Wait()
	g.results.Lock()
	defer g.results.Unlock()
	return g.order, g.refused
}

func TestGateStopsReadsThatNeverOverlap(t *testing.T) {
	withGate(t, time.Millisecond, func(t *testing.T, g *gateTest) {
		for i := range 3 {
			turn, admitted := g.tryEnter()
			if admitted != (i < 2) {
				t.Errorf("read %d: admitted is %v", i, admitted)
			}
			time.Sleep(minRoundCredit / 2)
			g.leave(turn)
		}
	})
}

func TestGateOrder(t *testing.T) {
	withGate(t, 10*time.Millisecond, func(t *testing.T, g *gateTest) {
		const takes = 7 * time.Millisecond
		g.read(5, "c", reader{client: 1}, takes)
		g.read(7, "C", reader{client: 2, preferred: true}, takes)
		g.read(1, "v", reader{client: 3}, takes)
		g.read(1, "M", reader{client: 4, preferred: true}, takes)
		if order, _ := g.after(time.Second); order != "cCMvCCCcCCCccc" {
			t.Errorf("the order is %s", order)
		}
	})
}

func TestGateForgetsUsage(t *testing.T) {
	withGate(t, time.Millisecond, func(t *testing.T, g *gateTest) {
		g.read(300, "", reader{client: 1}, 0)
		g.after(8 * usageHalfLife)
		g.read(3, "c", reader{client: 2}, time.Second)
		g.read(1, "v", reader{client: 1}, time.Second)
		if order, _ := g.after(time.Minute); order != "cvcc" {
			t.Errorf("the order is %s", order)
		}
	})
}

func TestGateQueuesBursts(t *testing.T) {
	for reads, takes := range map[int]time.Duration{crowdedReads: 75 * time.Millisecond, 1000: time.Millisecond / 3} {
		withGate(t, 10*time.Millisecond, func(t *testing.T, g *gateTest) {
			g.read(reads, "v", reader{}, takes)
			if order, _ := g.after(time.Minute); len(order) != reads {
				t.Errorf("%d of %d reads were served", len(order), reads)
			}
		})
	}
}

func TestGateRefusesTheExcess(t *testing.T) {
	withGate(t, time.Second, func(t *testing.T, g *gateTest) {
		g.read(300, "c", reader{client: 1}, time.Second/2)
		g.read(3, "v", reader{client: 2}, time.Second/2)
		if order, refused := g.after(crowdedReadWait); 303-len(order)-refused != crowdedReads {
			t.Errorf("served %s and refused %d", order, refused)
		}

		order, refused := g.after(maxReadWait - crowdedReadWait)
		if len(order)+refused != 303 || strings.Count(order, "v") != 3 {
			t.Errorf("in the end, served %s and refused %d", order, refused)
		}
	})
}

func TestGatePassesBlockedReads(t *testing.T) {
	withGate(t, time.Microsecond, func(t *testing.T, g *gateTest) {
		g.read(100, "b", reader{}, time.Minute)
		if order, _ := g.after(blockedPause / 2); len(order) != blockedPerSlot+1 {
			t.Errorf("a short stall admitted %d reads", len(order))
		}
		if order, _ := g.after(100 * blockedPause); len(order) != 100 {
			t.Errorf("a long stall admitted %d reads", len(order))
		}
	})
}

func TestGateWaitsForComputingReads(t *testing.T) {
	withGate(t, busyYield, func(t *testing.T, g *gateTest) {
		g.read(10, "c", reader{}, time.Minute)
		if order, _ := g.after(maxYields * busyYield); len(order) != 2 {
			t.Errorf("%d reads are running", len(order))
		}
	})
}

// BenchmarkReadGate measures a read that need not wait.
func BenchmarkReadGate(b *testing.B) {
	g := newReadGate(1)
	b.ReportAllocs()
	for b.Loop() {
		turn, admitted := g.tryEnter()
		if !admitted {
			turn, _ = g.enter(reader{})
		}
		g.leave(turn)
	}
}

func TestSheddingRefusesTheBusiestClient(t *testing.T) {
	withGate(t, time.Millisecond, func(t *testing.T, g *gateTest) {
		g.read(1+crowdedReads+9, "c", reader{client: 1}, time.Millisecond)
		g.read(1, "v", reader{client: 2}, time.Millisecond)
		g.shed(crowdedReads)

		if order, refused := g.after(time.Second); refused != 10 || !strings.Contains(order, "v") {
			t.Errorf("refused %d reads, and admitted %s", refused, order)
		}
	})
}

func TestBusierClientIsNotStarved(t *testing.T) {
	var q readQueue
	q.usage[0] = maxUsage
	q.push(0, queuedRead{since: 1})
	for client := range uint64(100) {
		q.push(client+1, queuedRead{since: 2})
	}

	for range oldestEvery {
		if q.pop().since == 1 {
			return
		}
	}
	t.Error("the oldest read waits behind all new clients")
}

func TestMemoryLimitsUnfinishedReads(t *testing.T) {
	withGate(t, time.Millisecond, func(t *testing.T, g *gateTest) {
		g.maxRecent = func() int { return 3 }
		wantUnfinished := func(after time.Duration, want int) {
			t.Helper()
			<-time.After(after)
			g.mu.Lock()
			defer g.mu.Unlock()
			if g.unfinished != want {
				t.Errorf("%d reads are unfinished, want %d", g.unfinished, want)
			}
		}

		g.read(9, "a", reader{}, time.Minute)
		wantUnfinished(readEpoch, 3)
		wantUnfinished(readEpoch+readEpoch/2, 6) // the first reads evidently wait for something else
	})
}
