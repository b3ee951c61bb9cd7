package moderation

import (
	"fmt"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/hosttest"
)

const homeAddress = "She lives at 5 Sample Street, Zürich."

// review has a moderator decide a new ticket about a revision, and returns the ticket and the resulting decision.
func (w *world) review(d domain.Decision, kind domain.TicketKind, outcome, note string) (domain.Ticket,
	domain.Decision) {
	w.t.Helper()
	w.later(time.Second)
	w.n++
	t := domain.Ticket{ID: domain.NewID(d.Author.Slot(), w.at, w.n), Kind: kind, State: domain.TicketClosed,
		Moved: 1, Item: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author, Outcome: outcome, Note: note,
		DecidedBy: domain.NewID(3, noon, 3), ClosedAt: w.at}
	return t, w.after(d, 1, "tickets", &domain.TicketDecided{Ticket: t})
}

// undo takes the decision of a ticket back.
func (w *world) undo(t domain.Ticket) {
	w.t.Helper()
	t.State, t.Outcome, t.Moved = domain.TicketOpen, "", t.Moved+1
	w.after(domain.Decision{Author: t.Author, Subject: t.Subject}, -1, "tickets", &domain.TicketDecided{Ticket: t})
}

// remove has a moderator remove a comment without a ticket.
func (w *world) remove(d domain.Decision, reason string) domain.Decision {
	w.t.Helper()
	w.later(time.Second)
	c := domain.Comment{ID: d.Subject, Author: domain.Author{ID: d.Author},
		Content: domain.Content{Rev: d.Rev, ReviewedAt: w.at}}
	r := &domain.Removal{By: domain.Author{ID: domain.NewID(3, noon, 3)}, Reason: reason,
		Ticket: domain.NewID(d.Author.Slot(), w.at, 1)}
	return w.after(d, 1, "comments", &domain.CommentEdited{Comment: c, Removal: r})
}

// edit makes the next revision of a comment, and returns the decision about it.
func (w *world) edit(d domain.Decision, text string) domain.Decision {
	w.t.Helper()
	return w.after(d, 1, "comments", &domain.CommentEdited{Comment: domain.Comment{ID: d.Subject,
		Author: domain.Author{ID: d.Author}, Text: text, Content: domain.Content{Rev: d.Rev + 1, EditedAt: w.at}}})
}

// after emits an event, waits until the number of decisions about an item has changed by delta, and returns the last.
func (w *world) after(d domain.Decision, delta int, service string, e domain.EventData) domain.Decision {
	w.t.Helper()
	var all []domain.Decision
	count := func() (n int) {
		var err error
		if all, err = w.Decisions(w.t.Context(), d.Author, d.Subject); err != nil {
			w.t.Fatal(err)
		}
		return len(all)
	}
	want := count() + delta
	w.emit(service, e)
	eventually(w.t, "the event is handled", func() bool { return count() == want })
	return all[len(all)-1]
}

func newLenientWorld(t *testing.T) *world {
	w := newWorldWith(t, inTxHandler(), hosttest.ApproveAll)
	w.rules(rule("approve", hosttest.ApproveAll, ""))
	return w
}

func (w *world) wantStatus(what string, d domain.Decision, want domain.Status) {
	w.t.Helper()
	if d.Status != want || want == domain.Held && d.Reason != holdMessages[domain.ReasonRemovedCopy] {
		w.t.Errorf("%s: %v %q, want %v", what, d.Status, d.Reason, want)
	}
}

func TestCopyOfRemovedContentIsHeld(t *testing.T) {
	w := newLenientWorld(t)
	ann, held, approved := w.author(0), domain.Held, domain.Approved
	original := w.comment(ann, homeAddress)
	w.remove(original, "Private.")
	w.emit("comments", &domain.CommentDeleted{Comment: domain.Comment{ID: original.Subject, Author: ann}})
	for _, text := range []string{homeAddress, "SHE LIVES AT 5 SAMPLE STREET ZÜRICH!!",
		"she  lives\nat 5 sample-street, zu\u0308rich 🙂",
		"sʜᴇ ʟɪᴠᴇs at 5 Sample Street, Zürich",
		"Ｓhe li\u200bves at 5 Sample Street,Zürich"} {
		d := w.comment(ann, text)
		if w.wantStatus(text, d, held); !w.replay(d.ID).Same {
			t.Errorf("%q does not replay", text)
		}
	}
	w.wantStatus("as a post", w.post(ann, "Look", homeAddress), held)
	w.wantStatus("by an edit", w.edit(w.comment(ann, "Hello."), homeAddress), held)
	w.wantStatus("another text", w.comment(ann, "She lives at peace."), approved)
	w.wantStatus("another author", w.comment(w.author(0), homeAddress), approved)
	elsewhere := domain.Comment{ID: domain.NewID(0, w.at, 1<<20), Author: ann, Text: homeAddress,
		Content: domain.Content{Rev: 1, CreatedAt: w.at, Space: "chess"}}
	w.emit("comments", &domain.CommentCreated{Comment: elsewhere})
	w.wantStatus("another space", w.last(ann.ID, elsewhere.ID, 1), approved)

	w.review(w.comment(ann, "🖕"), domain.TicketReport, domain.OutcomeReject, "")
	w.wantStatus("the same emoji", w.comment(ann, "🖕 !"), held)
	w.wantStatus("another emoji", w.comment(ann, "👍"), approved)

	w.review(w.post(ann, "Help", "Buy my hats."), domain.TicketReport, domain.OutcomeReject, "")
	w.wantStatus("a post under another title", w.post(ann, "Hats", "Buy my hats."), held)
	w.wantStatus("the same title", w.post(ann, "Help", "How do I sign out?"), approved)
}

// A removal also takes down the published revision behind an edit that is waiting.
func TestCopyOfRemovedPublishedRevisionIsHeld(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll, hosttest.HoldAll)
	ann, approve := w.author(0), rule("approve", hosttest.ApproveAll, "")
	w.rules(approve)
	original := w.comment(ann, homeAddress)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	w.remove(w.edit(original, "Something else."), "")
	w.rules(approve)
	w.wantStatus("the published text", w.comment(ann, homeAddress), domain.Held)
	w.wantStatus("the waiting text", w.comment(ann, "Something else."), domain.Held)
}

func TestCopyHoldFollowsTheLatestReview(t *testing.T) {
	w := newLenientWorld(t)
	ann, held, approved := w.author(0), domain.Held, domain.Approved
	original := w.comment(ann, homeAddress)
	report, _ := w.review(original, domain.TicketReport, domain.OutcomeReject, "")
	w.undo(report)
	w.wantStatus("after an undo", w.comment(ann, homeAddress), approved)
	w.review(original, domain.TicketReport, domain.OutcomeReject, "")
	w.review(w.comment(ann, homeAddress), domain.TicketHeld, domain.OutcomeReject, "")
	appeal, _ := w.review(original, domain.TicketAppeal, domain.OutcomeApprove, "")
	w.wantStatus("after a granted appeal", w.comment(ann, homeAddress), approved)
	w.undo(appeal)
	w.wantStatus("after that was undone", w.comment(ann, homeAddress), held)
}

// fingerprints counts the records of removed content in the store.
func (w *world) fingerprints(author domain.ID) (n int) {
	w.t.Helper()
	it, err := w.db.NewIter(nil)
	if err != nil {
		w.t.Fatal(err)
	}
	defer it.Close()
	want := string(shard.KeyOf(tableRemoved, author))
	for ok := it.First(); ok; ok = it.Next() {
		if k := string(it.Key()); len(k) >= len(want) && k[len(k)-len(want):] == want {
			n++
		}
	}
	return n
}

func TestFingerprintsAreBoundedAndErased(t *testing.T) {
	w := newLenientWorld(t)
	ann := w.author(0)
	for i := range maxFingerprints + 1 {
		w.remove(w.comment(ann, fmt.Sprint("text ", i)), "")
	}
	w.wantStatus("the oldest", w.comment(ann, "text 0"), domain.Approved)
	last := w.comment(ann, "text 1")
	w.wantStatus("the oldest that is kept", last, domain.Held)
	w.emit("users", &domain.UserChanged{User: domain.User{ID: ann.ID, Removed: true}})
	eventually(t, "the fingerprints are erased", func() bool { return w.fingerprints(ann.ID) == 0 })
	if w.remove(last, ""); w.fingerprints(ann.ID) != 0 {
		t.Error("a fingerprint is stored for a deleted account")
	}
}
