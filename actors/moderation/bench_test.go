package moderation

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/backtest"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

// Shape of the benchmark's evidence.
const (
	benchComments = 20_000
	benchAuthors  = 400
	benchSlots    = 32
)

// decided makes people write comments of 200 bytes, some of them advertising, and waits until the rules that come with
// the server have decided about all of them.
func (w *world) decided(comments int) {
	w.t.Helper()
	var set []domain.Rule
	for _, b := range rules.Builtin() {
		set = append(set, rule(b.Name, b.Module, string(b.Config)))
	}
	w.rules(set...)
	texts := []string{"a nice thought", "subscribe to my channel http://x.example now", "what a day",
		"check out my channel"}
	r := rand.New(rand.NewPCG(3, 4))
	var batch []domain.EventData
	for i := range comments {
		w.at = w.at.Add(time.Second)
		n := r.IntN(benchAuthors)
		author := domain.Author{ID: domain.NewID(domain.Slot(n%benchSlots), noon.Add(-time.Hour), uint64(n)),
			Name: fmt.Sprint("author ", n)}
		batch = append(batch, &domain.CommentCreated{Comment: domain.Comment{ID: domain.NewID(0, w.at, uint64(i)),
			Post: domain.NewID(0, noon, 1), Author: author,
			Text:    fmt.Sprintf("%-200s", fmt.Sprint(texts[r.IntN(len(texts))], " ", i)),
			Content: domain.Content{Rev: 1, CreatedAt: w.at}}})
		if len(batch) == 500 || i == comments-1 {
			w.emit("comments", batch...)
			batch = nil
			eventually(w.t, "they are decided", func() bool {
				n, err := w.CountEvidence(w.t.Context(), time.Time{}, time.Time{})
				if err != nil {
					w.t.Fatal(err)
				}
				return n == uint64(i+1)
			})
		}
	}
	if err := w.node.Flush(); err != nil {
		w.t.Fatal(err)
	}
}

// BenchmarkBacktest reads the evidence of comments page by page, as a node does, and judges them by a rule in C. What
// counts is events by second of processor time.
func BenchmarkBacktest(b *testing.B) {
	w := newWorld(b)
	w.decided(benchComments)
	run := func(b *testing.B, judge func(*Case)) {
		cpu, events := hosttest.CPU(), uint64(0)
		for b.Loop() {
			for slot := range domain.Slot(benchSlots) {
				for q := (Query{Slot: slot}); ; {
					page, err := w.Evidence(b.Context(), q)
					if err != nil {
						b.Fatal(err)
					}
					for i := range page.Cases {
						judge(&page.Cases[i])
						events++
					}
					if q.After = page.Next; q.After.IsZero() {
						break
					}
				}
			}
		}
		if events != uint64(b.N)*benchComments {
			b.Fatalf("%d events in %d rounds", events, b.N)
		}
		b.ReportMetric(float64(events)/(hosttest.CPU()-cpu).Seconds(), "events/s-cpu")
		b.ReportMetric(0, "ns/op")
	}
	b.Run("reading", func(b *testing.B) { run(b, func(*Case) {}) })
	for _, r := range rules.Builtin() {
		b.Run(r.Name, func(b *testing.B) {
			j, err := w.host.Open(b.Context(),
				domain.RuleSet{Rules: []domain.Rule{{Name: r.Name, Active: domain.DigestOf(r.Module), Config: r.Config,
					Trusted: true}}})
			if err != nil {
				b.Fatal(err)
			}
			defer j.Close()
			t := backtest.New(j, r.Name, nil)
			run(b, func(c *Case) {
				t.Judge(&backtest.Case{Item: &c.Evidence.Item, Was: c.Was.Status, Rules: c.Was.Rules, Status: c.Status,
					Human: c.Human})
			})
		})
	}
}

// BenchmarkDecisionLog reads the first page of the log, and one for which all decisions are looked at.
func BenchmarkDecisionLog(b *testing.B) {
	w := newWorld(b)
	w.decided(benchComments)
	for name, f := range map[string]domain.DecisionFilter{"all": {}, "none": {Rule: "nothing"}} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := w.DecisionLog(b.Context(), f, domain.Page{Limit: 50}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

// BenchmarkRecallIndex reports what the index adds to a held comment. Two services take turns, and only one has had its
// backfill, without which no rows are written.
func BenchmarkRecallIndex(b *testing.B) {
	const batch = 500
	var worlds [2]*world
	var cpu [2]time.Duration
	for i := range worlds {
		worlds[i] = newWorldWith(b, inTxHandler(), hosttest.HoldAll)
		worlds[i].rules(rule("spam", hosttest.HoldAll, ""))
	}
	worlds[1].backfill()
	for b.Loop() {
		for i, w := range worlds {
			start := hosttest.CPU()
			w.commentInBulk(batch)
			cpu[i] += hosttest.CPU() - start
		}
	}
	comments := float64(b.N * batch)
	b.ReportMetric(float64((cpu[1]-cpu[0]).Microseconds())/comments, "cpu-µs/comment")
	b.ReportMetric(float64(worlds[1].compactedSize()-worlds[0].compactedSize())/comments, "disk-B/comment")
	b.ReportMetric(0, "ns/op")
}

// commentInBulk has n authors of the first shard write a comment each, and waits for the decisions.
func (w *world) commentInBulk(n int) {
	w.later(time.Second)
	events, epoch := make([]domain.EventData, n), w.epoch(domain.ID{})
	var c domain.Comment
	for i := range events {
		w.n++
		c = domain.Comment{ID: domain.NewID(0, w.at, w.n), Text: "Hello.", Content: domain.Content{Rev: 1, CreatedAt: w.at},
			Author: domain.Author{ID: domain.NewID(domain.Slot(i%(domain.Slots/worldShards)), noon, 1)}}
		events[i] = &domain.CommentCreated{Comment: c, Epoch: epoch}
	}
	w.emit("comments", events...)
	w.last(c.Author.ID, c.ID, 1)
}

func (w *world) compactedSize() int64 {
	if err := cmp.Or(w.node.Flush(), w.db.Compact(w.t.Context(), []byte{0}, []byte{0xff}, false)); err != nil {
		w.t.Fatal(err)
	}
	return w.db.Metrics().Total().TablesSize
}
