package integrations_test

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
	site   *testserver.Site
	game   testserver.Integration
	stored int
	used   atomic.Int64 // authors that a deletion has touched
}

func openItemStore(b *testing.B) *itemStore {
	dir := *benchData
	if dir == "" {
		dir = b.TempDir()
	}

	s := testserver.Start(b, testserver.WithConfig(func(c *config.Config) {
		usual := config.Default()
		c.Data = filepath.Join(dir, "data")
		c.Shards = usual.Shards
		c.Cache = usual.Cache
		c.MemTable = usual.MemTable
		c.Retention = 24 * time.Hour
	}))
	store := &itemStore{site: s}
	progress := filepath.Join(dir, "progress")
	used := int64(0)
	text, err := os.ReadFile(progress)
	if err != nil {
		s.CreateSpace("chess")
		must(s.In("chess", s.Operator).CreateWebhook(b.Context(), client.NewWebhook{}))
	} else {
		must(fmt.Sscan(string(text), &store.stored, &used))
	}

	store.game = s.Integration("chess")
	store.used.Store(used)
	b.Cleanup(func() { must(0, os.WriteFile(progress, fmt.Appendln(nil, store.stored, store.used.Load()), 0o600)) })
	return store
}

func (store *itemStore) fill(items int) {
	for store.stored < items {
		batch := make([]client.JudgedText, 200)
		for i := range batch {
			n := store.stored + i
			batch[i] = client.JudgedText{
				ID:        fmt.Sprint(n),
				Text:      fmt.Sprint("Good game, number ", n),
				Keep:      true,
				Author:    client.Writer{ID: fmt.Sprint(n / itemsPerAuthor)},
				CreatedAt: time.Now().Add(time.Duration(n%itemsPerAuthor-itemsPerAuthor) * time.Hour), // not a flood
			}
			if n%2 == 0 {
				batch[i].Text += " is at https://bit.ly/abc"
			}
			if n%3 == 0 {
				batch[i].Parent = client.Answered{ID: fmt.Sprint(n / 2), Text: "Good game."}
			}
		}
		for i, verdict := range must(store.game.API.JudgeMany(store.site.Ctx, store.game.Space, batch)) {
			if held := verdict.Action == "hold"; held != (i%2 == 0) {
				store.site.T.Fatalf("item %d: %s: %s", store.stored+i, verdict.Action, verdict.Reason)
			}
		}
		store.stored += len(batch)
	}
}

// nextAuthor returns an author whose items are all still there. Consecutive authors are far apart in time.
func (store *itemStore) nextAuthor() int {
	return int(store.used.Add(1)) * 7_919 % (store.stored / itemsPerAuthor)
}

func (store *itemStore) deleteItem() {
	author := store.nextAuthor()
	store.game.Erase(fmt.Sprint("items?author=", author, "&id=", author*itemsPerAuthor))
}

// BenchmarkDeleteItem measures a DELETE until its 204. It then measures the latency of stateless checks, alone and
// while 16 clients delete items. Each deletion uses up one of the authors.
func BenchmarkDeleteItem(b *testing.B) {
	store := openItemStore(b)
	store.fill(*storedItems)
	store.deleteItem() // waits for the consumers to catch up

	for _, kind := range []struct {
		name   string
		delete func()
	}{
		{"item", store.deleteItem},
		{"unknown", func() { store.game.Erase(fmt.Sprint("items?id=unknown&author=", store.nextAuthor())) }},
		{"author", func() { store.game.Erase(fmt.Sprint("authors?id=", store.nextAuthor())) }},
	} {
		b.Run(kind.name, func(b *testing.B) { measureLatency(b, kind.delete) })
	}

	for _, clients := range []int{0, 16} {
		b.Run(fmt.Sprint("checks/deleting=", clients), func(b *testing.B) { store.measureChecks(b, clients) })
	}
}

// measureChecks sends stateless checks one after another, while some clients delete items.
func (store *itemStore) measureChecks(b *testing.B, clients int) {
	var stop atomic.Bool
	var deleting sync.WaitGroup
	before := store.used.Load()
	began := time.Now()
	checks := 0

	for range clients {
		deleting.Go(func() {
			for !stop.Load() {
				store.deleteItem()
			}
		})
	}

	measureLatency(b, func() {
		checks++
		must(store.game.API.Judge(store.site.Ctx, store.game.Space, testserver.Item(fmt.Sprint(checks), "Good game.")))
	})
	stop.Store(true)
	deleting.Wait()
	b.ReportMetric(float64(store.used.Load()-before)/time.Since(began).Seconds(), "deletes/s")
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
