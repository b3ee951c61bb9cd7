package moderation

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/poll"
)

// tell is the command that makes a stub producer emit events.
type tell struct {
	domain.Meta `cbor:"1,keyasint"`
	data        []domain.EventData // not serialized
}

const opTell = 1

func producer(name string) func() shard.Spec {
	return func() shard.Spec {
		return shard.Spec{Service: name,
			Handlers: []shard.Handler{shard.Command(opTell, func(tx *shard.Tx, c *tell) (int, error) {
				for _, d := range c.data {
					tx.Emit(d)
				}
				return 0, nil
			})}}
	}
}

const worldShards = 2

var noon = time.UnixMilli(1_700_000_000_000).UTC()

// world runs the service on two shards and an in-memory file system, with stubs for its event producers and a fake
// clock.
type world struct {
	Client
	t    testing.TB
	host *host.Host
	node *store.Node
	db   *pebble.DB // the service's state
	sys  *system.System
	at   time.Time
	now  atomic.Int64 // timestamp for log entries, in Unix milliseconds
	n    uint64
	gen  uint64
	lost atomic.Int32 // number of upcoming proposals to drop
}

// lossy drops proposals, as a leader change would.
type lossy struct {
	shard.Engine
	lost *atomic.Int32
}

func (l lossy) Propose(entry []byte) (any, uint64, error) {
	if l.lost.Add(-1) >= 0 {
		return nil, 0, replica.ErrNotLeader
	}
	return l.Engine.Propose(entry)
}

func newWorld(t testing.TB, modules ...[]byte) *world {
	t.Helper()
	return newWorldWith(t, shard.Handler{}, modules...)
}

// newWorldWith gives the service one more handler, through which a test gets a transaction.
func newWorldWith(t testing.TB, extra shard.Handler, modules ...[]byte) *world {
	t.Helper()
	quiet := slog.New(slog.NewTextHandler(io.Discard, nil))
	fatal := func(err error) { t.Error(err) }
	source := hosttest.NewSource(modules...)
	for _, b := range rules.Builtin() {
		source[b.Digest] = b.Module
	}
	slow := domain.RuleLimits{WallMicros: 10_000_000, InitMicros: 10_000_000} // for busy machines
	w := &world{t: t, host: host.New(source, host.Options{Usual: slow, Most: slow, CodeCache: hosttest.CodeCache()}),
		sys: system.New(quiet), at: noon}
	w.now.Store(noon.UnixMilli())
	names := []string{"users", "posts", "comments", "tickets", Name}
	specs := []func() shard.Spec{producer("users"), producer("posts"), producer("comments"), producer("tickets"),
		func() shard.Spec {
			spec := New(w.host, nil, worldShards, quiet)
			spec.Handlers = append(spec.Handlers, extra)
			return spec
		}}
	node, err := store.Open(store.Options{FS: vfs.NewMem(), Dir: "data", Services: names, Fatal: fatal, Logger: quiet})
	if err != nil {
		t.Fatal(err)
	}
	w.node, w.db = node, node.State(Name)
	ctx, cancel := context.WithCancel(context.Background())
	var stops []func()
	for number, spec := range specs {
		name := names[number]
		w.sys.Define(name, worldShards)
		for i := range worldShards {
			id := store.NewShardID(number, i)
			m, err := shard.NewMachine(id, node.State(name), fatal)
			if err != nil {
				t.Fatal(err)
			}
			r, err := replica.Open(replica.Config{Node: "n1", Shard: id, Name: system.Name(name, i), Store: node, Service: name,
				Machine: m, Bootstrap: true, Single: true, Fatal: fatal, Logger: quiet})
			if err != nil {
				t.Fatal(err)
			}
			log := shard.Engine(r)
			if name == Name {
				log = lossy{r, &w.lost}
			}
			a := shard.NewActor(shard.Config{Shard: id, Index: i, Shards: worldShards, Log: log, Machine: m, Spec: spec,
				Source: w, Retention: time.Hour, CommitDelay: time.Hour, MaxQueue: 64,
				Format: func() int { return wire.Formats().Newest },
				Now:    func() time.Time { return time.UnixMilli(w.now.Load()) }, ManualTidy: true,
				Fatal: fatal, Logger: quiet})
			ref, err := w.sys.Shard(name, i).Spawn(a)
			if err != nil {
				t.Fatal(err)
			}
			a.Start(ctx, ref)
			stops = append(stops, a.Stop, func() { _ = r.Close() })
			if err := a.WaitLeading(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
	t.Cleanup(func() {
		cancel()
		w.sys.Stop()
		for _, f := range stops {
			f()
		}
		_ = node.Close()
		w.host.Close()
	})
	w.Client = NewClient(w.sys, w.host)
	return w
}

// Acked implements shard.Source. It does nothing, because each poll already reports the consumer's durable position.
func (w *world) Acked(string, int, shard.Consumer, uint64) {}

// Poll implements shard.Source.
func (w *world) Poll(ctx context.Context, name string, index int, c shard.Consumer, after shard.Cursor, durable uint64,
	wait time.Duration) ([]domain.Event, shard.Cursor, error) {
	a := w.sys.Shard(name, index).Local()
	if a == nil {
		return nil, after, errors.New("there is no such producer")
	}
	return a.Feed().Poll(ctx, c, after, durable, wait)
}

// rules installs a new generation of rules on every shard.
func (w *world) rules(rules ...domain.Rule) {
	w.t.Helper()
	w.gen++
	for i := range worldShards {
		if _, err := w.TakeGeneration(w.t.Context(), i, worldShards, domain.RuleSet{Generation: w.gen, Rules: rules}); err != nil {
			w.t.Fatal(err)
		}
	}
}

func rule(name string, module []byte, config string) domain.Rule {
	return domain.Rule{Name: name, Version: "v1", Active: domain.DigestOf(module), Config: []byte(config)}
}

// author returns a new author who belongs to the given shard.
func (w *world) author(index int) domain.Author {
	w.n++
	return domain.Author{ID: domain.NewID(slotOf(index, worldShards)+5, noon.Add(-time.Hour), w.n), Name: "ann"}
}

// emit emits events from the stub of a service.
func (w *world) emit(service string, data ...domain.EventData) {
	w.t.Helper()
	c := &tell{data: data}
	c.At = w.at
	if _, _, err := system.Command[int](w.t.Context(), w.sys, service, 0, opTell, c); err != nil {
		w.t.Fatal(err)
	}
}

// comment creates a comment and returns its decision.
func (w *world) comment(by domain.Author, text string) domain.Decision {
	w.t.Helper()
	w.n++
	c := domain.Comment{ID: domain.NewID(0, w.at, w.n), Post: domain.NewID(0, noon, 1), Author: by, Text: text,
		Content: domain.Content{Rev: 1, CreatedAt: w.at}}
	w.emit("comments", &domain.CommentCreated{Comment: c})
	return w.last(by.ID, c.ID, 1)
}

// post creates a post and returns its decision.
func (w *world) post(by domain.Author, title, body string) domain.Decision {
	w.t.Helper()
	w.n++
	p := domain.Post{ID: domain.NewID(0, w.at, w.n), Author: by, Title: title, Body: body,
		Content: domain.Content{Rev: 1, CreatedAt: w.at}}
	w.emit("posts", &domain.PostCreated{Post: p})
	return w.last(by.ID, p.ID, 1)
}

// last waits until an item has n decisions, and returns the last.
func (w *world) last(author, subject domain.ID, n int) (d domain.Decision) {
	w.t.Helper()
	eventually(w.t, "the item is decided", func() bool {
		ds, err := w.Decisions(w.t.Context(), author, subject)
		if err != nil {
			w.t.Fatal(err)
		}
		if len(ds) == n {
			d = ds[n-1]
		}
		return len(ds) >= n
	})
	return d
}

// later advances the clock for both content and log entries.
func (w *world) later(d time.Duration) {
	w.at = w.at.Add(d)
	w.now.Add(d.Milliseconds())
}

func (w *world) replay(id domain.ID) domain.Replay {
	w.t.Helper()
	r, err := w.Replay(w.t.Context(), id)
	if err != nil {
		w.t.Fatal(err)
	}
	return r
}

var eventually = poll.Until

// stores reports whether a text is anywhere in the service's state.
func (w *world) stores(text string) (found bool) {
	w.t.Helper()
	it, err := w.db.NewIter(nil)
	if err != nil {
		w.t.Fatal(err)
	}
	defer it.Close()
	for ok := it.First(); ok; ok = it.Next() {
		found = found || bytes.Contains(it.Value(), []byte(text))
	}
	return found
}
