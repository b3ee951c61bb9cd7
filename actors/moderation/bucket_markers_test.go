package moderation

import (
	"fmt"
	"testing"

	"ticketing/domain"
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
	var subjects []domain.ID
	for rev, format := range []int{domain.SpaceFormat, domain.Format7, domain.Format7} {
		w.format.Store(int64(format))
		text := outsideText("1", true)
		text.Rev = uint32(rev + 1)
		d, err := w.judgeOne(text)
		if subjects = append(subjects, d.Subject); err != nil || d.Subject != text.Text.ItemID() {
			t.Fatalf("the revisions have the IDs %v: %v", subjects, err)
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
	for _, removedIn := range []int{domain.Format7, domain.Format8} { // before and after the filter is built
		w := newLenientWorld(t)
		w.format.Store(int64(removedIn))
		w.removeText(outsideText("1", true))
		w.format.Store(domain.Format8)
		if d, err := w.judgeOne(outsideText("2", true)); err != nil || d.Status != domain.Held {
			t.Errorf("the copy of a text that was removed in format %d is %v: %v", removedIn, d.Status, err)
		}
	}
}

// A node of an older release would not add its removals to the filter.
func TestNoFingerprintFilterBeforeFormat8(t *testing.T) {
	w, run := newErasureWorld(t)
	author := new(outsideText("1", true)).Text.Author().ID
	for _, format := range []int{domain.Format7, domain.Format8} {
		w.format.Store(int64(format))
		run(func(m *ruleState) {
			possible := mayBeFingerprinted(m.tx, author)
			built := m.tx.Has(markerKey(rowFingerprinted, author))
			if want := format == domain.Format8; built != want || possible == want {
				t.Errorf("format %d: the filter is built: %v; fingerprints are possible: %v", format, built, possible)
			}
		})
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
