package shard

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/test/testutil/shortrun"
)

// opRun runs a test's function as a command, whose result is the stored reply.
const opRun = 100

type run struct {
	domain.Meta `cbor:"1,keyasint"`
	fn          func(tx *Tx) any
}

// ticketEraser erases the tickets in table 't', and the quotes in those of table 'q'.
var ticketEraser = &Eraser{Tables: "qt", QuotesOnly: "q",
	Match: func(es domain.Erasures, k Key, decode func(any)) bool {
		var t domain.Ticket
		decode(&t)
		return redactTestTicket(es, k, &t)
	},
	Erase: func(tx *Tx, es domain.Erasures, k Key) {
		if t := new(domain.Ticket); tx.Get(k, t) && redactTestTicket(es, k, t) {
			tx.Put(k, t)
		}
	}}

func redactTestTicket(es domain.Erasures, k Key, t *domain.Ticket) bool {
	if k.Table() == 'q' {
		return es.Unquote(t.Outside)
	}
	return t.Redact(es)
}

func erasable() Spec {
	spec := notes()
	spec.Eraser = ticketEraser
	spec.Handlers = append(spec.Handlers, BackfillHandler(),
		Command(opRun, func(tx *Tx, c *run) (any, error) { return c.fn(tx), nil }))
	return spec
}

// indexWorld sends random writes about a few authors and items.
type indexWorld struct {
	*world
	rand *rand.Rand
}

const testAuthors, testItems = 6, 8

func newIndexWorld(t *testing.T, seed uint64) indexWorld {
	return indexWorld{start(t, vfs.NewMem(), nil, erasable, tally(nil)), rand.New(rand.NewPCG(seed, 1))}
}

func testText(author, item int) domain.OutsideText {
	return domain.OutsideText{Space: "game", Writer: fmt.Sprint(author), Key: fmt.Sprint(author, "/", item), Text: "Hi."}
}

func authorErasure(author int) domain.Erasure {
	e := domain.Erasure{Space: "game", Author: new(testText(author, 0)).Author().ID}
	for item := range testItems {
		id := new(testText(author, item)).ItemID()
		e.Subjects = append(e.Subjects, id, domain.ScopedItemID(id, e.Author))
	}
	slices.SortFunc(e.Subjects, func(a, b domain.ID) int { return bytes.Compare(a[:], b[:]) })
	return e
}

func (w indexWorld) text() domain.OutsideText {
	return testText(w.rand.IntN(testAuthors), w.rand.IntN(testItems))
}

func (w indexWorld) ticket() domain.Ticket {
	text, reporter := w.text(), w.text()
	if w.rand.IntN(2) == 0 {
		text.ParentKey, text.ParentText = w.text().Key, "Hello."
	}
	author := text.Author().ID
	t := domain.Ticket{Author: author, Subject: domain.ScopedItemID(text.ItemID(), author), Outside: &text}
	if w.rand.IntN(3) == 0 {
		t.Reporters = []domain.ID{reporter.Author().ID}
	}
	return t
}

func (w indexWorld) meta() domain.Meta {
	m := w.set(0, "").Meta
	if w.rand.IntN(4) == 0 {
		m.ID = domain.KeyCommandID(domain.ID{1}, "POST /notes", fmt.Sprint(w.rand.Uint64()))
	}
	return m
}

// write returns a command that changes a row, and leaves an event and a reply.
func (w indexWorld) write() *Request {
	t, how := w.ticket(), w.rand.IntN(6)
	k := KeyAt("qtu"[w.rand.IntN(3)], domain.Slot(w.rand.IntN(4)), []byte{byte(w.rand.IntN(20))})
	return &Request{Code: opRun, Cmd: &run{w.meta(), func(tx *Tx) any {
		if how > 0 {
			tx.Has(k) // as a service reads a row that it changes
		}
		switch mark := tx.Mark(); how {
		case 0:
			tx.Delete(k)
		case 1:
			tx.Put(k, t.Tombstone())
		case 2:
			tx.Put(k, &t)
			tx.Rewind(mark)
		default:
			tx.Put(k, &t)
		}
		tx.Emit(&domain.TicketOpened{Ticket: t})
		return []domain.ID{t.Author, t.Subject}
	}}}
}

func (w indexWorld) backfillStep() *Request {
	return &Request{Code: OpBackfill, Cmd: &Backfill{Meta: w.meta(), End: domain.Slots}}
}

// erase returns the commands that erase what a scan finds.
func (w indexWorld) erase(e domain.Erasure) *Request {
	es := domain.Erasures{e}
	return &Request{Code: OpErase, Cmd: &EraseRecords{w.meta(), es, w.find(es, nil)}}
}

// together evaluates requests in one batch, and returns the last reply.
func (w indexWorld) together(requests ...*Request) (last Reply) {
	w.t.Helper()
	for _, r := range requests {
		if r.Code != 0 {
			r.Reply = make(chan Reply, 1)
		}
	}
	box := w.boxes["notes"]
	box.mu.Lock()
	for _, r := range requests {
		box.queue = append(box.queue, r)
	}
	box.mu.Unlock()
	box.Send(gatherDone{})
	for _, r := range requests {
		if r.Code == 0 {
			continue
		}
		if last = <-r.Reply; last.Err != nil {
			w.t.Fatal(last.Err)
		}
	}
	return last
}

func (w indexWorld) finishBackfill() {
	for w.together(w.backfillStep()).Value.(bool) {
	}
}

// find returns the sorted records that erasures concern. Without terms, it scans.
func (w indexWorld) find(es domain.Erasures, terms []term) (keys []Key) {
	w.t.Helper()
	for _, q := range []ErasureScan{StateScan(es), LogScan(es)} {
		for q.Terms = terms; len(q.From) > 0; {
			found, err := w.actors["notes"].Stale(OpFindErasable, &q)
			if err != nil {
				w.t.Fatal(err)
			}
			keys, q.From = append(keys, found.(FoundKeys).Keys...), found.(FoundKeys).Next
		}
	}
	slices.SortFunc(keys, func(a, b Key) int { return bytes.Compare(a, b) })
	return slices.CompactFunc(keys, func(a, b Key) bool { return bytes.Equal(a, b) })
}

// wantSameAsScan compares the index with the scan, for every author and some items.
func (w indexWorld) wantSameAsScan() {
	w.t.Helper()
	for author := range testAuthors {
		for _, e := range []domain.Erasure{authorErasure(author), new(w.text()).Erasure()} {
			es := domain.Erasures{e}
			if got, want := w.find(es, erasureTerms(es)), w.find(es, nil); fmt.Sprint(got) != fmt.Sprint(want) {
				w.t.Fatalf("the index finds %d records, and the scan %d", len(got), len(want))
			}
		}
	}
}

// wantExactIndex checks that the index has the rows of the existing records and no others, and returns their number.
func (w indexWorld) wantExactIndex() (rows int) {
	w.t.Helper()
	got, want := map[string]bool{}, map[string]bool{erasureMarker: true}
	_ = w.actors["notes"].Read(func(v *View) error {
		v.scan(store.KindErasureIndex, nil, func(k, _ []byte) bool { got[string(k)] = true; return true })
		for _, kind := range []store.Kind{store.KindState, store.KindEvent, store.KindDedupe} {
			v.scan(kind, nil, func(k, val []byte) bool {
				for _, t := range ticketEraser.terms(kind, k, val) {
					if ticketEraser.indexed(kind, k) {
						want[string(indexRowKey(kind, k, t))] = true
					}
				}
				return true
			})
		}
		return nil
	})
	if !maps.Equal(got, want) {
		w.t.Fatalf("the index has %d rows, and its records have %d", len(got), len(want))
	}
	return len(got) - 1
}

// trimSome returns a request that trims the log at a random event.
func (w indexWorld) trimSome() *Request {
	m := w.actors["notes"].cfg.Machine.Meta()
	return &Request{Cmd: &trimTo{m.First + w.rand.Uint64N((m.Head+1-m.First)/8+1)}}
}

// randomBatch mixes writes, erasures, expiry and, if backfill is set, steps of the backfill.
func (w indexWorld) randomBatch(backfill bool) {
	var requests []*Request
	for range 1 + w.rand.IntN(12) {
		switch n := w.rand.IntN(40); {
		case n == 0:
			requests = append(requests, w.erase(authorErasure(w.rand.IntN(testAuthors))))
		case n < 3:
			requests = append(requests, w.erase(new(w.text()).Erasure()))
		case n == 3:
			requests = append(requests, w.trimSome())
		case n < 6 && backfill:
			requests = append(requests, w.backfillStep())
		default:
			requests = append(requests, w.write())
		}
	}
	w.together(append(requests, w.write())...)
	w.now.Add([]time.Duration{0, time.Second, time.Minute, 40 * time.Minute}[w.rand.IntN(4)].Milliseconds())
}

// Invariant 26: the index finds what the scan finds, whatever happens during and after its backfill.
func TestErasureIndexMatchesTheScan(t *testing.T) {
	for seed := range uint64(shortrun.Size(4, 1)) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			w := newIndexWorld(t, seed)
			w.emit(3 * backfillRecords / 2)
			for range 30 {
				w.randomBatch(false)
			}
			if rows := w.keys("notes", store.KindErasureIndex); rows > 0 {
				t.Fatalf("%d index rows before the backfill", rows)
			}
			for range 3 {
				for range 5 {
					w.randomBatch(true)
				}
				w.wantSameAsScan()
			}
			w.finishBackfill()
			for range 60 {
				w.randomBatch(true)
			}
			w.wantSameAsScan()
			w.together(&Request{Cmd: &trimTo{w.actors["notes"].cfg.Machine.Meta().First + 1}}, w.write())
			if w.wantExactIndex() == 0 {
				t.Fatal("the index is empty")
			}
		})
	}
}

// emit appends events about random tickets.
func (w indexWorld) emit(events int) {
	w.together(&Request{Code: opRun, Cmd: &run{w.meta(), func(tx *Tx) any {
		for range events {
			tx.Emit(&domain.TicketOpened{Ticket: w.ticket()})
		}
		return nil
	}}})
}

func TestErasureIndexExpiresWithItsRecords(t *testing.T) {
	w := newIndexWorld(t, 1)
	w.finishBackfill()
	for range 20 {
		w.together(w.write())
	}
	w.emit(segmentEvents + 500)
	es := domain.Erasures{new(w.text()).Erasure()}
	if got, want := len(w.find(es, erasureTerms(es))), len(w.find(es, nil)); got != want {
		t.Errorf("in two segments, the index finds %d records, and the scan %d", got, want)
	}
	w.together(&Request{Cmd: &trimTo{segmentEvents + 100}}, w.write())
	w.wantExactIndex()

	w.now.Add((domain.KeyTTL + time.Hour).Milliseconds())
	w.together(&Request{Cmd: &trimTo{w.actors["notes"].cfg.Machine.Meta().Head + 1}},
		&Request{Code: opRun, Cmd: &run{w.meta(), func(tx *Tx) any {
			tx.Scan(nil, func(k Key, _ func(any)) bool { tx.Delete(k); return true })
			return nil
		}}})
	if rows := w.wantExactIndex(); rows > 0 {
		t.Errorf("%d index rows remain", rows)
	}
}

// The erasures of two authors run on different nodes, and can meet in one batch.
func TestTwoErasuresOfOneEventInOneBatch(t *testing.T) {
	w := newIndexWorld(t, 1)
	w.finishBackfill()
	reply, parent := testText(0, 0), testText(1, 0)
	reply.ParentKey, reply.ParentText = parent.Key, "Quoted words."
	reporter := new(testText(2, 0)).Author().ID
	w.together(&Request{Code: opRun, Cmd: &run{w.meta(), func(tx *Tx) any {
		tx.Emit(&domain.TicketOpened{Ticket: domain.Ticket{Author: reply.Author().ID, Outside: &reply,
			Reporters: []domain.ID{reporter}}})
		return nil
	}}})
	w.together(w.erase(parent.Erasure()), w.erase(authorErasure(2)))
	if left := w.find(domain.Erasures{parent.Erasure(), authorErasure(2)}, nil); len(left) > 0 {
		t.Errorf("one erasure has undone the other in %x", left)
	}
	w.wantExactIndex()
}
