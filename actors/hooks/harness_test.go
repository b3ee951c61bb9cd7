package hooks

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// mailbox runs an actor: an unbounded queue and one goroutine.
type mailbox struct {
	mu    sync.Mutex
	queue []any
	wake  chan struct{}
}

func (m *mailbox) Send(msg any) {
	m.mu.Lock()
	m.queue = append(m.queue, msg)
	m.mu.Unlock()
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

func (m *mailbox) run(ctx context.Context, a *shard.Actor) {
	for {
		m.mu.Lock()
		queue := m.queue
		m.queue = nil
		m.mu.Unlock()
		for _, msg := range queue {
			a.Receive(msg)
		}
		if len(queue) > 0 {
			continue
		}
		select {
		case <-m.wake:
		case <-ctx.Done():
			return
		}
	}
}

// harness runs the service on an in-memory file system, without event producers. Commands use the harness's clock.
type harness struct {
	t   *testing.T
	box *mailbox
	mu  sync.Mutex
	at  time.Time
	n   uint64
}

func (d *harness) now() time.Time {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.at
}

// pass advances the clock.
func (d *harness) pass(by time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.at = d.at.Add(by)
}

// Poll and Acked implement shard.Source.
func (d *harness) Poll(
	ctx context.Context,
	_ string,
	_ int,
	_ shard.Consumer,
	after shard.Cursor,
	_ uint64,
	_ time.Duration,
) ([]domain.Event, shard.Cursor, error) {
	<-ctx.Done()
	return nil, after, errors.New("there is no such producer")
}

func (d *harness) Acked(string, int, shard.Consumer, uint64) {}

// opHear injects an event as if it came from a subscription.
const opHear = 99

type hear struct {
	domain.Meta `cbor:"1,keyasint"`
	Times       int `cbor:"2,keyasint"`
	event       domain.EventData
}

func newHarness(t *testing.T) *harness {
	t.Helper()
	d := &harness{t: t, at: time.UnixMilli(1_700_000_000_000).UTC(), box: &mailbox{wake: make(chan struct{}, 1)}}
	quiet := slog.New(slog.NewTextHandler(io.Discard, nil))
	fatal := func(err error) { t.Error(err) }
	node, err := store.Open(
		store.Options{FS: vfs.NewMem(), Dir: "data", Services: []string{Name}, Fatal: fatal, Logger: quiet},
	)
	if err != nil {
		t.Fatal(err)
	}
	m, err := shard.NewMachine(0, node.State(Name), fatal)
	if err != nil {
		t.Fatal(err)
	}
	r, err := replica.Open(
		replica.Config{
			Node:      "n1",
			Name:      Name,
			Store:     node,
			Service:   Name,
			Machine:   m,
			Bootstrap: true,
			Single:    true,
			Fatal:     fatal,
			Logger:    quiet,
		},
	)
	if err != nil {
		t.Fatal(err)
	}
	a := shard.NewActor(
		shard.Config{Shards: 1, Log: r, Machine: m, Spec: d.spec, Source: d, Retention: time.Hour, MaxQueue: 64,
			Format: func() int { return wire.Formats().Newest }, Now: d.now, ManualTidy: true,
			Fatal: fatal, Logger: quiet},
	)
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { d.box.run(ctx, a) })
	a.Start(ctx, d.box)
	t.Cleanup(func() {
		cancel()
		running.Wait()
		a.Stop()
		_, _ = r.Close(), node.Close()
	})
	if err := a.WaitLeading(ctx); err != nil {
		t.Fatal(err)
	}
	return d
}

// spec returns the service's spec with opHear added, which injects an event or, without one, runs the cleanup.
func (d *harness) spec() shard.Spec {
	spec := New(1, func() {})
	tidy := spec.Tidy
	spec.Handlers = append(spec.Handlers, shard.Command(opHear, func(tx *shard.Tx, c *hear) (bool, error) {
		if c.event == nil {
			return tidy(tx), nil
		}
		for range c.Times {
			d.n++
			ev := &domain.Event{Seq: d.n, At: tx.At(), Data: c.event}
			ev.Type, ev.Subject, ev.Author, ev.Rev = c.event.Header()
			for i := range spec.Subscriptions {
				if take := spec.Subscriptions[i].On[ev.Type]; take != nil {
					if err := take(tx, ev); err != nil {
						return false, err
					}
				}
			}
		}
		return false, nil
	}))
	spec.Handlers = append(spec.Handlers, shard.Command(opRestore, restoreWithoutKeys))
	spec.Tidy = nil
	return spec
}

func (d *harness) meta() domain.Meta {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.n++
	return domain.Meta{ID: domain.NewCommandID(d.at, d.n), At: d.at}
}

// ask sends a command or a query, and fails the test unless the result has the wanted error kind.
func ask[R any](d *harness, want domain.Kind, code uint16, cmd any) (out R) {
	d.t.Helper()
	r := &shard.Request{Code: code, Cmd: cmd, Reply: make(chan shard.Reply, 1)}
	d.box.Send(r)
	select {
	case reply := <-r.Reply:
		if domain.KindOf(reply.Err) != want {
			d.t.Fatalf("%T: %v, want %v", cmd, reply.Err, want)
		}
		out, _ = reply.Value.(R)
	case <-time.After(time.Minute):
		d.t.Fatal("no reply")
	}
	return out
}

// hear delivers an event to the service the given number of times.
func (d *harness) hear(e domain.EventData, times int) {
	d.t.Helper()
	ask[bool](d, domain.OK, opHear, &hear{Meta: d.meta(), Times: times, event: e})
}
