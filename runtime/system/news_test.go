package system

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// TestNewsOfALeader: whoever asks again waits shorter when another leader is known, but does wait.
func TestNewsOfALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sh := &Shard{}
		waited := func(node string) time.Duration {
			news, began := sh.leaderChanged(), time.Now()
			sh.SetLeader(node)
			if !pause(t.Context(), time.Hour, news) {
				t.Error("there is no time for another attempt")
			}
			return time.Since(began)
		}
		for _, tc := range []struct {
			node string
			want time.Duration
		}{{"n1", 15 * time.Minute}, {"n1", time.Hour}, {"n2", 15 * time.Minute}, {"", time.Hour}, {"n2", 15 * time.Minute}} {
			if got := waited(tc.node); got != tc.want {
				t.Errorf("leader %q: waited %v, want %v", tc.node, got, tc.want)
			}
		}
		soon, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if pause(soon, time.Hour, nil) {
			t.Error("the caller's time is over, and it goes on")
		}
	})
}
