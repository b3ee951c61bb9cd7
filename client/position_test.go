package client

import (
	"net/http"
	"slices"
	"testing"
	"time"
)

func TestRecentWrites(t *testing.T) {
	var w recentWrites
	start := time.Unix(0, 0)
	receive := func(second int, value string) {
		w.record(http.Header{"Position": {value}}, start.Add(time.Duration(second)*time.Second))
	}
	check := func(second int, want ...string) {
		t.Helper()
		h := http.Header{}
		if w.send(h, start.Add(time.Duration(second)*time.Second)); !slices.Equal(h["Position"], want) {
			t.Errorf("after %d s: sent %q, want %q", second, h["Position"], want)
		}
	}
	receive(0, "tickets/1@1:9")
	receive(0, "moderation/0@1:5,tickets/1@1:10")
	receive(1, "tickets/1@1:2") // a concurrent write's response arrives late
	receive(1, "")
	receive(30, "users/0@1:7")
	check(30, "users/0@1:7", "tickets/1@1:10", "moderation/0@1:5")
	check(61, "users/0@1:7")
	receive(62, "tickets/1@1:1") // the server has started again with an empty disk
	check(62, "tickets/1@1:1", "users/0@1:7")
}
