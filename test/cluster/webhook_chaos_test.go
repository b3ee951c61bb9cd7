//go:build netns

package cluster

import (
	"fmt"
	"io/fs"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"
)

// A receiver is away for CHAOS_SECONDS, in which 10,000 texts are decided and each node is killed once. Then all events
// arrive by themselves, in the order of each item; and waiting for it has taken no room.
func TestChaosReceiverAway(t *testing.T) {
	const items, revisions, batch = 2_500, 4, 100
	seconds, _ := strconv.Atoi(os.Getenv("CHAOS_SECONDS"))
	c := Start(t, Options{})
	in := &receiver{away: true, items: map[string][]uint32{}, seen: map[string]bool{}}
	server := httptest.NewServer(in)
	defer server.Close()
	op, back := c.Operator(), time.After(time.Duration(seconds)*time.Second)
	op.must(t, c.anyLive(), 201, "POST", "/api/spaces", map[string]string{"slug": "game", "name": "Game"},
		"Idempotency-Key", "the-space")
	op.must(t, c.anyLive(), 201, "POST", "/api/webhooks", map[string]string{"url": server.URL, "space": "game"},
		"Idempotency-Key", "the-webhook")
	for rev := range revisions {
		for first := 0; first < items; first += batch {
			var texts []any
			for i := first; i < first+batch; i++ {
				texts = append(texts, map[string]any{"id": strconv.Itoa(i), "revision": rev + 1, "keep": true,
					"text": fmt.Sprintf("Move %d.", rev), "author": map[string]string{"id": strconv.Itoa(i)}})
			}
			op.must(t, c.anyLive(), 200, "POST", "/api/spaces/game/judge/batch", map[string]any{"items": texts})
			if rev < len(c.Nodes()) && first == 10*batch {
				c.Nodes()[rev].Kill()
			}
		}
		if rev < len(c.Nodes()) {
			c.Nodes()[rev].Start()
			c.Nodes()[rev].WaitReady()
		}
	}
	written := bytesOf(c.Nodes())
	<-back
	waited := bytesOf(c.Nodes())
	in.mu.Lock()
	in.away = false
	t.Logf("tried %d times; the nodes had %d MiB, and %d after the wait", in.tries, written>>20, waited>>20)
	in.mu.Unlock()
	if waited > written+written/4 {
		t.Error("waiting has taken room")
	}
	for end := time.Now().Add(15 * time.Minute); ; pause() {
		switch n, wrong := in.told(); {
		case wrong != "" || time.Now().After(end):
			t.Fatalf("%d have arrived; out of order: %q", n, wrong)
		case n == items*revisions:
			return
		}
	}
}

// bytesOf sums the files of nodes, as far as they stay while it looks.
func bytesOf(nodes []*Node) (sum int64) {
	for _, n := range nodes {
		_ = filepath.Walk(n.Dir, func(_ string, f fs.FileInfo, err error) error {
			if err == nil {
				sum += f.Size()
			}
			return nil
		})
	}
	return sum
}
