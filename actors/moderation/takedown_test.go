package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// A history is what happens to one comment, which the rules have nothing against.
type history struct {
	*world
	t      *testing.T
	ann    domain.Author
	first  domain.Decision
	ticket uint64
}

func newHistory(t *testing.T) *history {
	w := newWorld(t, hosttest.ApproveAll)
	w.rules(rule("approve", hosttest.ApproveAll, ""))
	ann := w.author(0)
	return &history{world: w, t: t, ann: ann, first: w.comment(ann, "Her address is 5 Sample Street.")}
}

// write makes a revision, of the author or by a moderator, and wants it published or held for a reason.
func (h *history) write(rev uint32, by *domain.Amendment, reason string) {
	h.t.Helper()
	h.later(time.Minute)
	before, err := h.Decisions(h.t.Context(), h.ann.ID, h.first.Subject)
	if err != nil {
		h.t.Fatal(err)
	}
	h.emit("comments", &domain.CommentEdited{Comment: domain.Comment{ID: h.first.Subject, Author: h.ann,
		Text: "Her address is 5 Sample Street.", Content: domain.Content{Rev: rev, EditedAt: h.at, Amendment: by}}})
	d := h.last(h.ann.ID, h.first.Subject, len(before)+1)
	if d.Reason != reason || (d.Status == domain.Approved) != (reason == "") {
		h.t.Errorf("revision %d is %s: %q, want %q", rev, d.Status, d.Reason, reason)
	}
}

// say decides a new ticket, or with moved above 1 the last one anew, and waits until the decisions are as wanted.
func (h *history) say(kind domain.TicketKind, rev uint32, outcome string, moved uint64, want ...string) {
	h.t.Helper()
	h.later(time.Minute)
	if moved == 1 {
		h.ticket++
	}
	h.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{
		ID: domain.NewID(h.ann.ID.Slot(), noon, h.ticket), Kind: kind, State: domain.TicketClosed, Moved: moved,
		ClosedAt: h.at, Item: h.first.Kind, Subject: h.first.Subject, Rev: rev, Author: h.ann.ID, Outcome: outcome,
		DecidedBy: domain.NewID(3, noon, 3)}})
	h.awaitDecisions(&h.first, want)
}

var byMia = &domain.Amendment{By: domain.Author{ID: domain.NewID(3, noon, 3), Name: "Mia"}}

// What a person took down comes back by a person alone: every later revision waits, also behind a harmless one that
// was approved, and one that nobody has read when the word is taken back.
func TestAPersonsRejectionStands(t *testing.T) {
	h := newHistory(t)
	h.say(domain.TicketReport, 1, domain.OutcomeReject, 1, "1 approved", "1 rejected")
	h.write(2, nil, holdMessages[domain.ReasonTakenDown])
	h.say(domain.TicketReport, 1, "", 2, "1 approved", "2 held")
	h.write(3, nil, holdMessages[domain.ReasonTakenDown])
	h.say(domain.TicketReport, 1, domain.OutcomeReject, 3, "1 approved", "1 rejected", "2 held", "3 held")
	h.write(4, byMia, holdMessages[domain.ReasonTakenDown])
	h.say(domain.TicketHeld, 4, domain.OutcomeApprove, 1,
		"1 approved", "1 rejected", "2 held", "3 held", "4 held", "4 approved")
	h.write(5, byMia, "") // what everybody reads can be mended at once
	h.write(6, nil, holdMessages[domain.ReasonAmended])
	h.say(domain.TicketHeld, 6, domain.OutcomeApprove, 1,
		"1 approved", "1 rejected", "2 held", "3 held", "4 held", "4 approved", "5 approved", "6 held", "6 approved")
	h.write(7, nil, holdMessages[domain.ReasonTakenDown])
}

// Who wins an appeal edits as before, also where the report had rejected several revisions.
func TestAnAppealEndsTheWaiting(t *testing.T) {
	h := newHistory(t)
	h.write(2, nil, "")
	h.say(domain.TicketReport, 1, domain.OutcomeReject, 1, "1 approved", "1 rejected", "2 approved", "2 rejected")
	h.say(domain.TicketAppeal, 2, domain.OutcomeApprove, 1,
		"1 approved", "1 rejected", "2 approved", "2 rejected", "2 approved")
	h.write(3, nil, "")
}

// What a moderator has edited out, the author does not put back unseen.
func TestAModeratorsEditStands(t *testing.T) {
	h := newHistory(t)
	h.write(2, byMia, "")
	h.write(3, byMia, "")
	h.say(domain.TicketReport, 3, domain.OutcomeApprove, 1, "1 approved", "2 approved", "3 approved", "3 approved")
	h.write(4, nil, holdMessages[domain.ReasonAmended])
	h.write(5, nil, holdMessages[domain.ReasonAmended])
	h.say(domain.TicketHeld, 5, domain.OutcomeApprove, 1,
		"1 approved", "2 approved", "3 approved", "3 approved", "4 held", "5 held", "5 approved")
	h.write(6, nil, "")
}

func TestAnEditThatRulesStopDoesNotEndHidingByReports(t *testing.T) {
	w := newModelWorld(t, nil)
	for _, text := range []string{"banned", "vile"} {
		d := w.comment(w.author(0), "hello")
		w.hideByReports(d)
		stopped := w.edit(d, text)
		w.wantDecisions(w.edit(stopped, "hello"), 3, domain.Held)

		d = w.comment(w.author(0), "hello")
		w.hideByReports(d)
		stopped = w.edit(d, text)
		w.review(d, domain.TicketReport, domain.OutcomeApprove, "")
		w.wantStatus("the edit after "+text+" and a review", w.edit(stopped, "hello"), domain.Approved)
	}
}
