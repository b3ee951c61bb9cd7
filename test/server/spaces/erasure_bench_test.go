package spaces_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/test/testutil/testserver"
)

var (
	storedItems = flag.Int("items", 20_000, "how many items BenchmarkDeleteItem stores")
	benchData   = flag.String("data", "", "a directory in which BenchmarkDeleteItem keeps its items for the next run")
)

const itemsPerAuthor = 5

// itemStore is a server with the default settings, except that its events do not expire during a benchmark. Half of its
// items have a ticket, a third quote another item, and a webhook keeps events about all of them.
type itemStore struct {
	game
	stored int
	used   atomic.Int64 // authors that a deletion has touched
}

func openItemStore(b *testing.B) *itemStore {
	dir := *benchData
	if dir == "" {
		dir = b.TempDir()
	}
	server := &site{testserver.Start(b, func(c *config.Config) {
		usual := config.Default()
		c.Data, c.Shards, c.Cache, c.MemTable = filepath.Join(dir, "data"), usual.Shards, usual.Cache, usual.MemTable
		c.Retention = 24 * time.Hour
	}), b, b.Context()}
	s, progress, used := &itemStore{}, filepath.Join(dir, "progress"), int64(0)
	text, err := os.ReadFile(progress)
	if err != nil {
		must(server.Operator.CreateSpace(b.Context(), "chess", "Chess"))
		must(server.as(server.Operator.Token(), "chess").CreateWebhook(b.Context(), client.NewWebhook{}))
	} else {
		must(fmt.Sscan(string(text), &s.stored, &used))
	}
	s.game = server.game("chess")
	s.used.Store(used)
	b.Cleanup(func() { must(0, os.WriteFile(progress, fmt.Appendln(nil, s.stored, s.used.Load()), 0o600)) })
	return s
}

func (s *itemStore) fill(items int) {
	for s.stored < items {
		batch := make([]client.JudgedText, 200)
		for i := range batch {
			n := s.stored + i
			batch[i] = client.JudgedText{ID: fmt.Sprint(n), Text: fmt.Sprint("Good game, number ", n), Keep: true,
				Author:    client.Writer{ID: fmt.Sprint(n / itemsPerAuthor)},
				CreatedAt: time.Now().Add(time.Duration(n%itemsPerAuthor-itemsPerAuthor) * time.Hour)} // not a flood
			if n%2 == 0 {
				batch[i].Text += " is at https://bit.ly/abc"
			}
			if n%3 == 0 {
				batch[i].Parent = client.Answered{ID: fmt.Sprint(n / 2), Text: "Good game."}
			}
		}
		for i, verdict := range must(s.api.JudgeMany(s.ctx, s.space, batch)) {
			if held := verdict.Action == "hold"; held != (i%2 == 0) {
				s.t.Fatalf("item %d: %s: %s", s.stored+i, verdict.Action, verdict.Reason)
			}
		}
		s.stored += len(batch)
	}
}

// nextAuthor returns an author whose items are all still there. Consecutive authors are far apart in time.
func (s *itemStore) nextAuthor() int { return int(s.used.Add(1)) * 7_919 % (s.stored / itemsPerAuthor) }

func (s *itemStore) deleteItem() {
	author := s.nextAuthor()
	s.erase(fmt.Sprint("items?author=", author, "&id=", author*itemsPerAuthor))
}

// BenchmarkDeleteItem measures a DELETE until its 204. It then measures the latency of stateless checks, alone and
// while 16 clients delete items. Each deletion uses up one of the authors.
func BenchmarkDeleteItem(b *testing.B) {
	s := openItemStore(b)
	s.fill(*storedItems)
	s.deleteItem() // waits for the consumers to catch up
	for _, kind := range []struct {
		name   string
		delete func()
	}{
		{"item", s.deleteItem},
		{"unknown", func() { s.erase(fmt.Sprint("items?id=unknown&author=", s.nextAuthor())) }},
		{"author", func() { s.erase(fmt.Sprint("authors?id=", s.nextAuthor())) }},
	} {
		b.Run(kind.name, func(b *testing.B) { measureLatency(b, kind.delete) })
	}
	for _, clients := range []int{0, 16} {
		b.Run(fmt.Sprint("checks/deleting=", clients), func(b *testing.B) { s.measureChecks(b, clients) })
	}
}

// measureChecks sends stateless checks one after another, while some clients delete items.
func (s *itemStore) measureChecks(b *testing.B, clients int) {
	var stop atomic.Bool
	var deleting sync.WaitGroup
	before, began, checks := s.used.Load(), time.Now(), 0
	for range clients {
		deleting.Go(func() {
			for !stop.Load() {
				s.deleteItem()
			}
		})
	}
	measureLatency(b, func() {
		checks++
		must(s.api.Judge(s.ctx, s.space, line(fmt.Sprint(checks), "Good game.")))
	})
	stop.Store(true)
	deleting.Wait()
	b.ReportMetric(float64(s.used.Load()-before)/time.Since(began).Seconds(), "deletes/s")
}

func measureLatency(b *testing.B, request func()) {
	var took []time.Duration
	for b.Loop() {
		began := time.Now()
		request()
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(took[len(took)/2].Seconds()*1e3, "p50-ms")
	b.ReportMetric(took[len(took)*99/100].Seconds()*1e3, "p99-ms")
}
