package node_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/internal/importer/youtube"
	"ticketing/node/rollout"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

// BenchmarkRaidDetection compares the median CPU time per comment with raid detection on and off, in alternating rounds
// on one node. Every comment has a different author, and a text that is long enough to be fingerprinted. HTTP is left
// out, so the overhead of a real request is lower.
func BenchmarkRaidDetection(b *testing.B) {
	const perRound = 512
	words := legitimateWords(b)
	for name, age := range map[string]time.Duration{"newcomers": time.Hour, "established": 2 * domain.NewcomerAge} {
		b.Run(name, func(b *testing.B) {
			s := testserver.Start(b, testserver.WithConfig(func(c *config.Config) {
				c.Shards, c.Cache, c.MemTable = 4, 32, 8
			}))
			r, cpu, rounds := rand.New(rand.NewPCG(1, 2)), map[bool][]time.Duration{}, 0
			for b.Loop() {
				first := r.IntN(2) == 0
				for _, on := range []bool{first, !first} {
					change := domain.ChangeSite{By: rollout.System, RaidDetection: &on, IfMatch: domain.AnyMatch}
					if _, err := s.Node.Services().Site.ChangeSite(b.Context(), change); err != nil {
						b.Fatal(err)
					}
					comments := make([]domain.CreateComment, perRound)
					for i := range comments {
						comments[i] = randomComment(r, words, age)
					}
					rounds++
					before := hosttest.CPU()
					writeAndWait(b, s, comments, uint64(rounds*perRound))
					cpu[on] = append(cpu[on], hosttest.CPU()-before)
				}
			}
			median := func(on bool) float64 { // garbage collections and compactions fall into few rounds
				return float64(slices.Sorted(slices.Values(cpu[on]))[rounds/4].Microseconds()) / perRound
			}
			b.ReportMetric(median(true), "cpu-µs/comment-on")
			b.ReportMetric(median(false), "cpu-µs/comment-off")
			b.ReportMetric(100*(median(true)/median(false)-1), "%overhead")
			b.ReportMetric(0, "ns/op")
		})
	}
}

func legitimateWords(b *testing.B) (words []string) {
	f, err := data.Files.Open("Youtube04-Eminem.csv")
	if err != nil {
		b.Fatal(err)
	}
	rows, _, err := youtube.Read(f)
	if err != nil {
		b.Fatal(err)
	}
	for _, row := range rows {
		if !row.Spam {
			words = append(words, strings.Fields(row.Text)...)
		}
	}
	return words
}

func randomComment(r *rand.Rand, words []string, accountAge time.Duration) domain.CreateComment {
	now, entropy := time.Now().UTC().Truncate(time.Millisecond), r.Uint64()
	post := domain.NewID(domain.Slot(r.IntN(16)*domain.Slots/16), time.Time{}, 1)
	c := domain.CreateComment{Meta: domain.Meta{ID: domain.NewCommandID(now, entropy), At: now, Fresh: true},
		ID: domain.NewID(post.Slot(), now, entropy), Post: post,
		Known:  &domain.PostRef{ID: post, Rev: 1, Moved: 2, Status: domain.Approved, Shown: true},
		Author: domain.Author{ID: domain.NewID(domain.Slot(r.IntN(domain.Slots)), now.Add(-accountAge), entropy)}}
	for range 20 {
		c.Text += words[r.IntN(len(words))] + " "
	}
	return c
}

// writeAndWait writes comments concurrently, and waits until the read model has the given number of decided comments.
func writeAndWait(b *testing.B, s *testserver.Site, comments []domain.CreateComment, total uint64) {
	services := s.Node.Services()
	var writers errgroup.Group
	writers.SetLimit(256)
	for _, c := range comments {
		writers.Go(func() error {
			_, err := services.Comments.CreateComment(b.Context(), c)
			return err
		})
	}
	if err := writers.Wait(); err != nil {
		b.Fatal(err)
	}
	for range time.Tick(5 * time.Millisecond) {
		t, err := services.Query.Totals(b.Context())
		if err != nil {
			b.Fatal(err)
		}
		if t.Comments["approved"]+t.Comments["held"]+t.Comments["rejected"] >= total {
			return
		}
	}
}
