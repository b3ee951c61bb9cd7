package simulation

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/runtime/store"
	"ticketing/test/testutil/racerun"
)

var (
	seedsFlag = flag.Int("seeds", 0, "number of seeds of the crash tests; CHAOS_SEEDS sets it too")
	stopFlag  = flag.Bool("stop", false, "stop the crash tests at the first bad seed")
	faultFlag = flag.String("fault", "", "the only fault that happens in the crash tests")
	traceFlag = flag.String("trace", "", "folder for the logs of bad seeds")
	firstFlag = flag.Int("first", 1, "first seed of the crash tests; CHAOS_FIRST sets it too")

	compactFlag = flag.Uint64("compact", 0, "compact the logs after this many entries, to make snapshots frequent")
)

// chaosSeeds is how many seeds a crash test runs.
func chaosSeeds(otherwise int) int {
	if *seedsFlag > 0 {
		return *seedsFlag
	}
	if n, err := strconv.Atoi(os.Getenv("CHAOS_SEEDS")); err == nil && n > 0 {
		return n
	}
	if testing.Short() {
		return 1
	}
	return otherwise
}

func firstSeed() int {
	if n, err := strconv.Atoi(os.Getenv("CHAOS_FIRST")); err == nil {
		return n
	}
	return *firstFlag
}

// TestChaosShards runs a few seeds, and make chaos more. With the race detector, each takes ten times as long.
func TestChaosShards(t *testing.T) {
	seeds := 10
	if racerun.Enabled {
		seeds = 4
	}
	chaosShards(t, seeds)
}

// chaosShards subjects clusters of three to five nodes to crashes, partitions, lost disks and membership changes.
// Acknowledged commands and the events between shards must take effect exactly once, and replicas must be identical. It
// reports each failing seed.
func chaosShards(t *testing.T, seeds int) {
	sum := &tally{n: map[string]int{}}
	began := time.Now()
	first, n := firstSeed(), chaosSeeds(seeds)
	for seed := first; seed < first+n; seed++ {
		at := time.Now()
		if err := chaos(t, uint64(seed), sum); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
		if testing.Verbose() {
			t.Logf("seed %d: %v", seed, time.Since(at).Round(time.Millisecond))
		}
		if t.Failed() && *stopFlag {
			break
		}
	}
	t.Logf("%d seeds in %v: %v", n, time.Since(began).Round(time.Second), sum.n)
}

// chaos runs one seed in a synctest bubble.
func chaos(t *testing.T, seed uint64, sum *tally) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = errors.Join(err, leaked(p, sum))
		}
	}()
	// Pebble pools channels, and using a channel from an earlier bubble is fatal. Two GC cycles empty every sync.Pool.
	runtime.GC()
	runtime.GC()
	synctest.Test(t, func(*testing.T) { err = life(seed, sum) })
	return err
}

// leaked converts a bubble's panic to an error. It tolerates only the goroutines that hashicorp/raft leaks when it is
// shut down during a change.
func leaked(p any, sum *tally) error {
	if !strings.Contains(fmt.Sprint(p), "blocked goroutines remain") {
		return fmt.Errorf("%v\n%s", p, stacks())
	}
	for g := range strings.SplitSeq(stacks(), "\n\n") {
		if !strings.Contains(g, "synctest bubble") {
			continue
		}
		if !strings.Contains(g, "hashicorp/raft") {
			return fmt.Errorf("%v\n%s", p, g)
		}
		sum.add("goroutines left behind by raft", 1)
	}
	return nil
}

// stacks returns the stack traces of all goroutines.
func stacks() string {
	b := make([]byte, 4<<20)
	return string(b[:runtime.Stack(b, true)])
}

// trace buffers the nodes' logs. done writes them to a file if the run failed.
func (w *world) trace(seed uint64, err *error) (done func()) {
	var lines bytes.Buffer
	w.log = slog.New(slog.NewTextHandler(&lines, &slog.HandlerOptions{Level: slog.LevelDebug}))
	return func() {
		if *err != nil {
			*err = errors.Join(*err, os.WriteFile(filepath.Join(*traceFlag, fmt.Sprintf("seed-%d.log", seed)),
				lines.Bytes(), 0o600))
		}
	}
}

// life runs one simulation: it forms a cluster, injects faults under load, heals them and checks the invariants.
func life(seed uint64, sum *tally) (err error) {
	w := newWorld(seed, sum)
	if *traceFlag != "" {
		defer w.trace(seed, &err)()
	}
	err = w.form()
	if err == nil {
		for range 3 + w.plan.IntN(4) {
			c := &client{w, map[store.ShardID]string{}}
			w.clients.Go(c.run)
		}
		err = w.rounds(8)
	}
	if err == nil && !w.aborted() {
		err = w.heal()
	}
	w.stopping.Store(true)
	w.clients.Wait()
	if err == nil && !w.aborted() {
		err = w.verify()
	}

	var state error
	if err != nil || w.aborted() {
		state = errors.New(w.describe()) // while the replicas still run
	}
	return errors.Join(err, w.stop(), state)
}
