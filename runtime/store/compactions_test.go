package store

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/racerun"
)

// Databases that all have much to compact take turns, each comes to its end, and one that is closed meanwhile holds nobody up.
func TestDatabasesCompactInTurn(t *testing.T) {
	racerun.SkipIfShort(t)
	for _, most := range []int{1, 2} {
		t.Run(fmt.Sprint(most), func(t *testing.T) {
			all := compactions{limit: most}
			var seen census
			var writers sync.WaitGroup
			for i := range 5 {
				o := &pebble.Options{FS: vfs.NewMem(), MemTableSize: 64 << 10, L0CompactionThreshold: 1, DisableWAL: true, Logger: silent{}}
				o.Experimental.CompactionScheduler = &compactor{all: &all}
				o.EventListener = seen.listener()
				db, err := pebble.Open("db", o)
				if err != nil {
					t.Fatal(err)
				}
				writers.Go(func() {
					random := rand.New(rand.NewPCG(1, uint64(i)))
					for range 8_000 {
						if err := db.Set(binary.BigEndian.AppendUint64(nil, random.Uint64()), make([]byte, 100), pebble.NoSync); err != nil {
							t.Error(err)
						}
					}
					if i > 0 { // the first is closed with all that it has to do
						if err := db.Compact(t.Context(), []byte{0}, []byte{0xff, 0xff}, false); err != nil {
							t.Error(err)
						}
					}
					if err := db.Close(); err != nil {
						t.Error(err)
					}
				})
			}
			writers.Wait()
			if seen.most > most || seen.all < 10 {
				t.Errorf("%d compactions, up to %d at a time", seen.all, seen.most)
			}
			for end := time.Now().Add(time.Minute); turns(&all) > 0; runtime.Gosched() { // Pebble ends the last one after it has closed
				if time.Now().After(end) {
					t.Fatalf("%d turns are not over", turns(&all))
				}
			}
		})
	}
}

func turns(a *compactions) int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.running
}

// census counts compactions that take turns.
type census struct {
	mu             sync.Mutex
	now, all, most int
}

func (c *census) listener() *pebble.EventListener {
	count := func(i pebble.CompactionInfo, by int) {
		if strings.Contains(i.Reason, "delete-only") {
			return
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		c.now += by
		c.all += max(by, 0)
		c.most = max(c.most, c.now)
	}
	return &pebble.EventListener{CompactionBegin: func(i pebble.CompactionInfo) { count(i, 1) }, CompactionEnd: func(i pebble.CompactionInfo) { count(i, -1) }}
}

type silent struct{}

func (silent) Infof(string, ...any)              {}
func (silent) Errorf(string, ...any)             {}
func (silent) Fatalf(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }
