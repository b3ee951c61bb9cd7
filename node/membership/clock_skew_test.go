package membership

import (
	"log/slog"
	"strings"
	"testing"
	"time"
)

// One late report is no wrong clock; a wrong clock is told of once.
func TestWrongClocksInTheLog(t *testing.T) {
	var said strings.Builder
	log, w, now := slog.New(slog.NewTextHandler(&said, nil)), ClockMonitor{}, time.Now()
	reports := func(count int, ahead time.Duration) {
		for range count {
			now = now.Add(time.Second)
			w.Check(log, map[string]time.Duration{"n1": 0, "n2": 0, "n3": ahead}, now)
		}
	}
	for range 10 {
		reports(2, -3*time.Second)
		reports(1, 0)
	}
	if said.Len() > 0 {
		t.Errorf("late reports:\n%s", &said)
	}
	reports(20, 10*time.Minute)
	reports(20, 0)
	if got := strings.Split(said.String(), "\n"); len(got) != 3 || !strings.HasSuffix(got[0], "node=n3 ahead=10m0s") ||
		!strings.Contains(got[1], "back in sync") {
		t.Errorf("a wrong clock:\n%s", &said)
	}
}
