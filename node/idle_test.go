package node

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/cleanup"
)

// waitIdle waits until earlier writes have had all their effects on the nodes.
func waitIdle(t *testing.T, nodes ...*Node) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	for _, n := range nodes {
		if err := n.WaitIdle(ctx); err != nil {
			t.Fatalf("%s did not become idle: %v", n.name, err)
		}
	}
}

// checkPostsArePublished writes posts, each of which goes from posts to moderation, back, and into the read models.
func checkPostsArePublished(t *testing.T, nodes ...*Node) {
	w, random := newBackupFixture(t, nodes[0]), rand.New(rand.NewPCG(3, 4))
	for i := range 12 {
		w.post(random)
		n := nodes[i%len(nodes)]
		waitIdle(t, n)
		totals, err := n.readModel.Totals(t.Context())
		if got := totals.Posts["approved"] + totals.Posts["held"]; err != nil || got != uint64(len(w.posts)) {
			t.Fatalf("%s lists %d of %d posts as decided: %v", n.name, got, len(w.posts), err)
		}
	}
}

func TestWaitIdleFollowsEventsAcrossServices(t *testing.T) {
	t.Parallel()
	checkPostsArePublished(t, openShards(t, vfs.NewMem(), 2))
}

func TestWaitIdleEndsWhileDeliveryIsBlocked(t *testing.T) {
	t.Parallel()
	opts, blocked := quietOptions(t, vfs.NewMem()), make(chan struct{})
	opts.wrapModeration = func(spec shard.Spec) shard.Spec {
		for _, s := range spec.Subscriptions {
			if s.Producer == "posts" {
				s.On[domain.EvPostCreated] = func(*shard.Tx, *domain.Event) error { <-blocked; return nil }
			}
		}
		return spec
	}
	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}
	unblock := sync.OnceFunc(func() { close(blocked) })
	cleanup.Add(t, func() { unblock(); closeNode(t, n) })
	newBackupFixture(t, n)

	stopped := make(chan error, 1)
	go func() { stopped <- n.WaitIdle(t.Context()) }()
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if err := n.WaitIdle(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("with a deadline: %v", err)
	}
	n.stop()
	if err := <-stopped; err == nil {
		t.Error("no error while the node stops")
	}
	unblock()
	closeNode(t, n)
	if err := n.WaitIdle(t.Context()); !errors.Is(err, errStopped) {
		t.Errorf("after Close: %v", err)
	}
}
