package tickets

import (
	"context"
	"encoding/binary"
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
	"ticketing/test/testutil/poll"
)

// emit is the command that makes a stub producer emit an event.
type emit struct {
	domain.Meta `cbor:"1,keyasint"`
	Decision    *domain.Decision      `cbor:"2,keyasint,omitempty"`
	Gone        *domain.Withdrawn     `cbor:"3,keyasint,omitempty"`
	Plugin      *domain.PluginChanged `cbor:"4,keyasint,omitempty"`
	Removal     *domain.Removal       `cbor:"5,keyasint,omitempty"`
}

const opEmit = 1

func producer() shard.Spec {
	return shard.Spec{Service: "moderation", Handlers: []shard.Handler{shard.Command(opEmit, func(tx *shard.Tx, c *emit) (int, error) {
		if c.Decision != nil {
			tx.Emit(&domain.Moderated{Decision: *c.Decision, Removal: c.Removal})
		} else {
			tx.Emit(c.Gone)
		}
		return 0, nil
	})}}
}

// registry is a stub of the control service that emits plugin events.
func registry() shard.Spec {
	return shard.Spec{Service: domain.ServiceControl, Handlers: []shard.Handler{shard.Command(opEmit, func(tx *shard.Tx, c *emit) (int, error) {
		tx.Emit(c.Plugin)
		return 0, nil
	})}}
}

const opHasRow = 65_000

// opMoveOpenKey moves an entry of the index of open tickets to the key that an earlier release used.
const opMoveOpenKey = 9_000

type moveOpenKey struct {
	domain.Meta `cbor:"1,keyasint"`
	from, to    shard.Key
}

// inspectable returns the service with opMoveOpenKey, and with a query that tells whether a row exists.
func inspectable() shard.Spec {
	spec := New(nil)
	spec.Handlers = append(spec.Handlers, shard.Query(opHasRow, func(v *shard.View, k *shard.Key) (bool, error) {
		return v.Has(*k), nil
	}), shard.Command(opMoveOpenKey, func(tx *shard.Tx, c *moveOpenKey) (found bool, _ error) {
		var id domain.ID
		found = tx.Get(c.from, &id)
		tx.Delete(c.from)
		tx.Put(c.to, id)
		return found, nil
	}))
	return spec
}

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

// harness runs the service on one shard and an in-memory file system, with stubs for its event producers. Commands use
// the harness's clock.
type harness struct {
	t      *testing.T
	actors map[string]*shard.Actor
	boxes  map[string]*mailbox
	at     time.Time
	n      uint64
}

func newHarness(t *testing.T) *harness {
	t.Helper()
	d := &harness{t: t, actors: map[string]*shard.Actor{}, boxes: map[string]*mailbox{},
		at: time.UnixMilli(1_700_000_000_000).UTC()}
	quiet := slog.New(slog.NewTextHandler(io.Discard, nil))
	fatal := func(err error) { t.Error(err) }
	node, err := store.Open(store.Options{FS: vfs.NewMem(), Dir: "data", Services: []string{"moderation", domain.ServiceControl, Name}, Fatal: fatal, Logger: quiet})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	var close []func()
	for number, spec := range []func() shard.Spec{producer, registry, inspectable} {
		name, id := spec().Service, store.ShardID(number<<8)
		m, err := shard.NewMachine(id, node.State(name), fatal)
		if err != nil {
			t.Fatal(err)
		}
		r, err := replica.Open(replica.Config{Node: "n1", Shard: id, Name: name, Store: node, Service: name, Machine: m, Bootstrap: true, Single: true, Fatal: fatal, Logger: quiet})
		if err != nil {
			t.Fatal(err)
		}
		a := shard.NewActor(shard.Config{Shard: id, Shards: 1, Log: r, Machine: m, Spec: spec, Source: d, Retention: time.Hour, MaxQueue: 64,
			Format: func() int { return wire.Formats().Newest },
			Now:    func() time.Time { return time.UnixMilli(1_700_000_000_000) }, ManualTidy: true,
			Fatal: fatal, Logger: quiet})
		box := &mailbox{wake: make(chan struct{}, 1)}
		d.actors[name], d.boxes[name] = a, box
		running.Go(func() { box.run(ctx, a) })
		close = append(close, a.Stop, func() { _ = r.Close() })
	}
	for name, a := range d.actors {
		a.Start(ctx, d.boxes[name])
	}
	t.Cleanup(func() {
		cancel()
		running.Wait()
		for _, f := range close {
			f()
		}
		_ = node.Close()
	})
	for name, a := range d.actors {
		if err := a.WaitLeading(ctx); err != nil {
			t.Fatalf("%s does not lead: %v", name, err)
		}
	}
	return d
}

// Acked implements shard.Source. It does nothing, because each poll already reports the consumer's durable position.
func (d *harness) Acked(string, int, shard.Consumer, uint64) {}

func (d *harness) Poll(ctx context.Context, name string, _ int, c shard.Consumer, after shard.Cursor, durable uint64,
	wait time.Duration) ([]domain.Event, shard.Cursor, error) {
	a := d.actors[name]
	if a == nil {
		return nil, after, errors.New("there is no such producer")
	}
	return a.Feed().Poll(ctx, c, after, durable, wait)
}

func (d *harness) ask(service string, code uint16, cmd any) (any, error) {
	d.t.Helper()
	r := &shard.Request{Code: code, Cmd: cmd, Reply: make(chan shard.Reply, 1)}
	d.boxes[service].Send(r)
	select {
	case reply := <-r.Reply:
		return reply.Value, reply.Err
	case <-time.After(time.Minute):
		d.t.Fatal("no reply")
		return nil, nil
	}
}

func (d *harness) meta() domain.Meta {
	d.n++
	return domain.Meta{ID: domain.NewCommandID(d.at, d.n), At: d.at}
}

// do sends a command, and fails the test unless the result has the wanted error kind.
func (d *harness) do(want domain.Kind, code uint16, cmd any) domain.Ticket {
	d.t.Helper()
	v, err := d.ask(Name, code, cmd)
	if domain.KindOf(err) != want {
		d.t.Fatalf("%T: %v, want %v", cmd, err, want)
	}
	if err != nil {
		return domain.Ticket{}
	}
	return v.(domain.TicketChange).Ticket
}

// decided emits a decision, and gone a deletion. Both wait until the service has applied the event.
func (d *harness) decided(dec domain.Decision) { d.tell(&emit{Meta: d.meta(), Decision: &dec}) }

func (d *harness) gone(e domain.Withdrawn) { d.tell(&emit{Meta: d.meta(), Gone: &e}) }

// tell emits an event followed by a sentinel. It waits for the sentinel's ticket, which proves that the event was
// applied.
func (d *harness) tell(e *emit) {
	d.t.Helper()
	last := domain.Decision{Kind: domain.KindPost, Subject: domain.NewID(0, d.at, d.n), Rev: 1, Author: domain.NewID(0, d.at, 7), Status: domain.Held}
	for _, e := range []*emit{e, {Meta: d.meta(), Decision: &last}} {
		if _, err := d.ask("moderation", opEmit, e); err != nil {
			d.t.Fatal(err)
		}
	}
	eventually(d.t, "the events are applied", func() bool {
		_, err := d.ask(Name, opTicket, &byID{d.heldTicket(&last)})
		return err == nil
	})
}

// heldTicket returns the ID of the ticket that a decision opens.
func (d *harness) heldTicket(dec *domain.Decision) domain.ID {
	return domain.NewID(dec.Author.Slot(), d.at, domain.Hash64([]byte("held"), dec.Subject[:], binary.BigEndian.AppendUint32(nil, dec.Rev)))
}

// read returns a ticket and a one-line summary of each timeline entry.
func (d *harness) read(id domain.ID) (domain.Ticket, []string) {
	d.t.Helper()
	v, err := d.ask(Name, opCase, &byID{id})
	if err != nil {
		d.t.Fatal(err)
	}
	c := v.(domain.TicketCase)
	var lines []string
	for i, e := range c.Timeline {
		if int(e.N) != i+1 {
			d.t.Errorf("entry %d has the number %d", i+1, e.N)
		}
		line := e.Kind.String()
		for _, s := range []string{e.By.Name, e.Outcome, e.Text} {
			if s != "" {
				line += " " + s
			}
		}
		lines = append(lines, line)
	}
	return c.Ticket, lines
}

var eventually = poll.Until
