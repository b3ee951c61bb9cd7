package node_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// BenchmarkPostingDuringLikes compares commenting in a thread with and without 1,000 likes per second on one of its
// comments, in alternating rounds. It reports the medians of the write latency and of the time to visible. Comments go
// through HTTP. Likes enter at the service, because each comes from a different user.
func BenchmarkPostingDuringLikes(b *testing.B) {
	s := testserver.Start(b, testserver.WithConfig(func(c *config.Config) {
		c.Shards, c.Cache, c.MemTable = 4, 32, 8
	}))
	post, err := s.Operator.CreatePost(b.Context(), "", "Gardens", "What grows in the shade?")
	if err != nil {
		b.Fatal(err)
	}
	var written int
	var likes atomic.Uint64
	var liking time.Duration
	target, _, _ := timeComment(b, s, post.ID, written)
	accepted, visible := map[bool][]time.Duration{}, map[bool][]time.Duration{}
	for b.Loop() {
		for _, busy := range []bool{false, true} {
			ctx, stop := context.WithCancel(b.Context())
			var likers sync.WaitGroup
			if busy {
				likers.Go(func() { liking += sendLikes(ctx, b, s, target, &likes) })
			}
			pace := time.NewTicker(20 * time.Millisecond)
			for range 50 {
				<-pace.C
				written++
				_, a, v := timeComment(b, s, post.ID, written)
				accepted[busy], visible[busy] = append(accepted[busy], a), append(visible[busy], v)
			}
			stop()
			likers.Wait()
		}
	}
	for name, times := range map[string]map[bool][]time.Duration{"write": accepted, "visible": visible} {
		median := func(busy bool) float64 {
			return slices.Sorted(slices.Values(times[busy]))[len(times[busy])/2].Seconds() * 1000
		}
		b.ReportMetric(median(false), name+"-ms-idle")
		b.ReportMetric(median(true), name+"-ms-likes")
		b.ReportMetric(median(true)/median(false), name+"-ratio")
	}
	b.ReportMetric(float64(likes.Load())/liking.Seconds(), "likes/s")
	b.ReportMetric(0, "ns/op")
}

// timeComment writes a comment, and measures how long it takes until it is accepted and until it is published.
func timeComment(b *testing.B, s *testserver.Site, post domain.ID, n int) (c client.Comment,
	accepted, visible time.Duration) {
	query := s.Node.Services().Query
	watch, err := query.Watch(domain.Interest{Post: post}, "")
	if err != nil {
		b.Fatal(err)
	}
	defer watch.Close()
	start := time.Now()
	c, err = s.Operator.CreateComment(b.Context(), "", post, domain.ID{}, fmt.Sprint("Ferns, in bed ", n))
	if err != nil {
		b.Fatal(err)
	}
	accepted = time.Since(start)
	ctx, cancel := context.WithTimeout(b.Context(), 10*time.Second)
	defer cancel()
	for {
		changes, err := watch.Next(ctx)
		if err != nil {
			b.Fatal(err)
		}
		if slices.ContainsFunc(changes.Hints, func(h domain.Hint) bool { return h.ID == c.ID }) {
			return c, accepted, time.Since(start)
		}
	}
}

// sendLikes starts one like per millisecond until ctx ends, without waiting for replies. It returns how long it ran.
func sendLikes(ctx context.Context, b *testing.B, s *testserver.Site, c client.Comment,
	users *atomic.Uint64) time.Duration {
	service, start, sent := s.Node.Services().ThreadState, time.Now(), int64(0)
	var pending sync.WaitGroup
	for tick := time.Tick(time.Millisecond); ctx.Err() == nil; <-tick {
		for ; sent < time.Since(start).Milliseconds(); sent++ {
			pending.Go(func() {
				like := domain.Like{Post: c.PostID, Item: c.ID, User: domain.NewID(1, start, users.Add(1))}
				if _, err := service.SetLike(b.Context(), domain.SetLike{Like: like, Liked: true}); err != nil {
					b.Error(err)
				}
			})
		}
	}
	pending.Wait()
	return time.Since(start)
}
