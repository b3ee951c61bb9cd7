//go:build chaos

package node

import (
	"context"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/peer"
	"ticketing/runtime/shard"
)

// slowCluster opens three nodes whose moderation takes 2 ms per comment on average.
func slowCluster(t *testing.T) (nodes []*Node) {
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	opts := quietOptions(t, nil)
	opts.wrapModeration = func(spec shard.Spec) shard.Spec {
		for _, s := range spec.Subscriptions {
			if handle := s.On[domain.EvCommentCreated]; handle != nil {
				s.On[domain.EvCommentCreated] = func(tx *shard.Tx, ev *domain.Event) error {
					if ev.Seq%25 == 0 { // a busy machine would stretch many short waits
						<-time.After(50 * time.Millisecond)
					}
					return handle(tx, ev)
				}
			}
		}
		return spec
	}
	first := memberOf(t, ca, "n1", nil, opts)
	return []*Node{first, memberOf(t, ca, "n2", first, opts), memberOf(t, ca, "n3", first, opts)}
}

// A cluster that accepts much faster than it moderates keeps a small backlog on every node, and refuses nothing.
func TestChaosSlowModeration(t *testing.T) {
	nodes := slowCluster(t)
	first := newBackupFixture(t, nodes[0])
	eventually(t, "the replicas are in place", func() bool {
		s, err := first.ClusterStatus(t.Context())
		return err == nil && len(s.Moves) == 0 && len(s.Faults) == 0
	})
	loading, stop := context.WithTimeout(t.Context(), 6*time.Second)
	defer stop()
	var writers sync.WaitGroup
	for i := range 256 {
		w, r := newVisitor(t, nodes[i%len(nodes)], first.users), rand.New(rand.NewPCG(1, uint64(i)))
		w.posts = first.posts
		writers.Go(func() {
			for loading.Err() == nil {
				w.comment(r)
			}
		})
	}
	writers.Wait()
	for _, n := range nodes {
		s := n.throttle.Stats()
		if t.Logf("%s: %+v", n.name, s); s.Delayed == 0 || s.Refused > 0 || s.Backlog > 500 {
			t.Errorf("%s did not keep its backlog small by delaying writes", n.name)
		}
	}
	for _, n := range nodes {
		eventually(t, "the backlog drains", func() bool { return n.throttle.Stats().Backlog == 0 })
	}
}
