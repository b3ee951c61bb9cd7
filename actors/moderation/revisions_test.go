package moderation

import (
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/hosttest"
)

// storeAs916abab writes a rejected item without a content digest, as that release did.
func (w *world) storeAs916abab(text domain.JudgeText, purged bool) domain.ID {
	w.t.Helper()
	item := text.Item(w.at)
	d := domain.Decision{Kind: domain.KindText, Subject: item.ID, Rev: 1, Author: item.Author.ID,
		Status: domain.Rejected, ID: decisionID(item.Author.ID.Slot(), item.ID, 1, 0, w.at)}
	e := storedEvidence{Item: *item, Outside: &text.Text}
	if purged {
		e = storedEvidence{Item: domain.Item{ID: item.ID, Rev: 1}, Gone: true}
	}
	const service = 4 // its number in newWorld
	put := func(k shard.Key, value any) {
		key := store.StateKey(store.NewShardID(service, d.Author.Slot().Shard(worldShards)), store.KindState, k)
		if err := w.db.Set(key, wire.Marshal(value), pebble.NoSync); err != nil {
			w.t.Fatal(err)
		}
	}
	put(decisionKey(d.Author, d.Subject, 1, 0), &d)
	put(evidenceKey(d.ID), &e)
	return d.ID
}

func (w *world) verdict(key string, rev uint32, text string) domain.Verdict {
	w.t.Helper()
	c := outsideText(key, true)
	c.Rev, c.Text.Text = rev, text
	all, err := w.Client.Judge(w.t.Context(), domain.Meta{At: w.at}, []domain.JudgeText{c})
	if err != nil {
		w.t.Fatal(err)
	}
	return all[0]
}

func TestRevisionsStoredBy916abab(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	old := w.storeAs916abab(outsideText("old", true), false)
	w.storeAs916abab(outsideText("purged", true), true)
	for rev := range uint32(2) { // that release stored both as 1
		if v := w.verdict("old", rev, "Hello."); v.Decision != old || v.Superseded || v.Conflict {
			t.Errorf("revision %d with the same text: %+v", rev, v)
		}
		if v := w.verdict("old", rev, "Other."); !v.Conflict || !v.Decision.IsZero() {
			t.Errorf("revision %d with another text: %+v", rev, v)
		}
		if v := w.verdict("purged", rev, "Hello."); !v.Conflict || v.Reason != purgedContent {
			t.Errorf("revision %d of a purged text: %+v", rev, v)
		}
	}
	one := w.verdict("new", 1, "Hello.")
	if v := w.verdict("new", 0, "Hello."); v.Decision == one.Decision || !v.Superseded || v.Conflict {
		t.Errorf("a late revision 0: %+v", v)
	}
}

func TestContentIsComparedAfterItExpires(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	id := w.verdict("a", 1, "A secret.").Decision
	purge := &expire{Keys: []shard.Key{keptKey("game", id)}}
	if _, _, err := system.Command[struct{}](t.Context(), w.sys, Name, id.Slot(), opExpire, purge); err != nil {
		t.Fatal(err)
	}
	if _, err := w.Kept(t.Context(), id); domain.KindOf(err) != domain.NotFound {
		t.Fatalf("the text is still stored: %v", err)
	}
	if same, other := w.verdict("a", 1, "A secret."), w.verdict("a", 1, "Other."); same.Decision != id || !other.Conflict {
		t.Errorf("the same text: %+v, another: %+v", same, other)
	}
}
