package moderation

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// reads returns how often the service's batches have read the database.
func (w *world) reads() (lookups, scans uint64) {
	for _, sh := range w.sys.Shards(Name) {
		lookups, scans = lookups+sh.Local().Stats.Lookups.Load(), scans+sh.Local().Stats.Scans.Load()
	}
	return lookups, scans
}

// storeItems stores new items of the same 64 authors.
func (w *world) storeItems(batch int) {
	texts := make([]domain.JudgeText, 64)
	for i := range texts {
		texts[i] = outsideText(fmt.Sprint(batch), true)
		texts[i].Text.Writer = fmt.Sprint(i)
	}
	if _, err := w.Client.Judge(w.t.Context(), domain.Meta{At: w.at}, texts); err != nil {
		w.t.Fatal(err)
	}
}

func TestMarkersSaveReads(t *testing.T) {
	w, _ := newErasureWorld(t)
	w.storeItems(0)
	w.erase(domain.OutsideText{Space: "game", Writer: "0"}, func() {})
	w.storeItems(1)
	lookups, scans := w.reads()
	w.storeItems(2)
	if l, s := w.reads(); l-lookups >= 64 || s-scans > 64 {
		t.Errorf("64 items took %d lookups and %d scans", l-lookups, s-scans)
	}
}

// An item from before format 6 is still recognized once its bucket has markers.
func TestMarkersKeepUnscopedItems(t *testing.T) {
	w, _ := newErasureWorld(t)
	text := outsideText("1", true)
	author, item := text.Text.Author().ID, text.Text.ItemID()
	w.inTx(author.Slot(), func(tx *shard.Tx) {
		tx.Put(decisionKey(author, item, 1, 0), &domain.Decision{
			ID:      domain.NewID(author.Slot(), w.at, 1),
			Kind:    domain.KindText,
			Space:   text.Text.Space,
			Author:  author,
			Subject: item,
			Rev:     1,
			Status:  domain.Held,
			At:      w.at,
		})
	})

	for _, text.Rev = range []uint32{2, 3} {
		if d, err := w.judgeOne(text); err != nil || d.Subject != item {
			t.Fatalf("revision %d has the ID %v, want %v: %v", text.Rev, d.Subject, item, err)
		}
	}
}

// removeText stores an item, and has a moderator remove it.
func (w *world) removeText(text domain.JudgeText) {
	w.t.Helper()
	d, err := w.judgeOne(text)
	if err != nil {
		w.t.Fatal(err)
	}
	w.review(d, domain.TicketReport, domain.OutcomeReject, "")
}

func TestFingerprintFilterMissesNoRemoval(t *testing.T) {
	author := new(outsideText("1", true)).Text.Author().ID
	for _, built := range []bool{false, true} {
		w := newLenientWorld(t)
		w.removeText(outsideText("1", true))
		if !built { // as before format 8
			w.inTx(author.Slot(), func(tx *shard.Tx) { tx.Delete(markerKey(rowFingerprinted, author)) })
		}

		if d, err := w.judgeOne(outsideText("2", true)); err != nil || d.Status != domain.Held {
			t.Errorf("filter built %v: the copy of a removed text is %v: %v", built, d.Status, err)
		}
	}
}

func TestNewAuthorsNeedOneLookup(t *testing.T) {
	w := newLenientWorld(t)
	const items = 64
	var lookups uint64
	for n := range 60 { // the first rounds cache the rows of nearly all slots
		texts := make([]domain.JudgeText, items)
		for i := range texts {
			texts[i] = outsideText("1", true)
			texts[i].Text.Writer = fmt.Sprint(n, "-", i)
		}
		lookups, _ = w.reads()
		if _, err := w.Client.Judge(t.Context(), domain.Meta{At: w.at}, texts); err != nil {
			t.Fatal(err)
		}
	}
	if after, _ := w.reads(); after-lookups >= items*3/2 {
		t.Errorf("%d items took %d lookups", items, after-lookups)
	}
}
