package tickets

import (
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

// The people: all in slot 0, so that one shard has everything.
var (
	born = time.UnixMilli(1_600_000_000_000)
	ada  = domain.Principal{ID: domain.NewID(0, born, 1), Name: "Ada", Roles: domain.RoleUser}
	bob  = domain.Principal{ID: domain.NewID(0, born, 2), Name: "Bob", Roles: domain.RoleUser}
	mia  = domain.Principal{ID: domain.NewID(0, born, 3), Name: "Mia", Roles: domain.RoleUser | domain.RoleModerator}
	maxi = domain.Principal{ID: domain.NewID(0, born, 4), Name: "Maxi", Roles: domain.RoleUser | domain.RoleModerator}
	op   = domain.Principal{ID: domain.NewID(0, born, 5), Name: "Opal", Roles: domain.RoleUser | domain.RoleOperator}
)

var text = domain.NewID(0, born, 100) // a comment of Ada's

func (d *harness) held(rev uint32) domain.ID {
	dec := domain.Decision{Kind: domain.KindComment, Subject: text, Rev: rev, Author: ada.ID, Status: domain.Held, Reason: "too long"}
	d.decided(dec)
	return d.heldTicket(&dec)
}

func (d *harness) open(by domain.Principal, kind domain.TicketKind, rev uint32, origin domain.ID) *domain.OpenTicket {
	c := &domain.OpenTicket{Meta: d.meta(), By: by, Kind: kind, Text: "Please.", Origin: origin}
	c.ID = domain.NewID(0, d.at, d.n+1000)
	if kind != domain.TicketSupport {
		c.Item, c.Subject, c.Rev, c.Author = domain.KindComment, text, rev, ada.ID
	}
	return c
}

func (d *harness) decide(by domain.Principal, id domain.ID, outcome string) *domain.DecideTicket {
	return &domain.DecideTicket{Meta: d.meta(), By: by, ID: id, Outcome: outcome, Note: "So.", IfMatch: domain.AnyMatch}
}

func (d *harness) claim(by domain.Principal, id domain.ID) *domain.ClaimTicket {
	return &domain.ClaimTicket{Meta: d.meta(), By: by, ID: id}
}

func (d *harness) note(by domain.Principal, id domain.ID, visible bool) *domain.NoteTicket {
	return &domain.NoteTicket{Meta: d.meta(), By: by, ID: id, Text: "Hm.", Visible: visible}
}

func wantLines(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("the timeline reads\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestClaim(t *testing.T) {
	d := newHarness(t)
	id := d.held(1)
	d.do(domain.Forbidden, opClaim, d.claim(ada, id))
	d.do(domain.NotFound, opClaim, d.claim(mia, text))
	c := d.do(domain.OK, opClaim, d.claim(mia, id))
	if c.ClaimedBy.Name != "Mia" || !c.ClaimedUntil.Equal(d.at.Add(domain.TicketLease)) {
		t.Errorf("%+v", c)
	}
	_, err := d.ask(Name, opClaim, d.claim(maxi, id))
	if domain.KindOf(err) != domain.Conflict || !strings.Contains(err.Error(), "Mia") {
		t.Errorf("a foreign claim: %v", err)
	}
	d.do(domain.Conflict, opDecide, d.decide(maxi, id, domain.OutcomeApprove))
	d.do(domain.Conflict, opRelease, &domain.ReleaseTicket{Meta: d.meta(), By: maxi, ID: id})
	d.do(domain.Conflict, opEscalate, &domain.EscalateTicket{Meta: d.meta(), By: maxi, ID: id, Text: "Help."})
	d.do(domain.OK, opNote, d.note(maxi, id, false)) // notes need no claim

	d.at = d.at.Add(10 * time.Minute) // renewed in time, it holds on
	d.do(domain.OK, opClaim, d.claim(mia, id))
	d.at = d.at.Add(domain.TicketLease - time.Millisecond)
	d.do(domain.Conflict, opClaim, d.claim(maxi, id))
	d.at = d.at.Add(time.Millisecond) // over
	d.do(domain.OK, opClaim, d.claim(maxi, id))
	if r := d.do(domain.OK, opRelease, &domain.ReleaseTicket{Meta: d.meta(), By: maxi, ID: id}); r.Claimed(d.at) {
		t.Errorf("%+v", r)
	}
	before := d.do(domain.OK, opRelease, &domain.ReleaseTicket{Meta: d.meta(), By: mia, ID: id}) // nobody has it: nothing changes
	d.do(domain.OK, opClaim, d.claim(mia, id))
	after := d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeReject))
	if after.Claimed(d.at) || after.Moved != before.Moved+2 {
		t.Errorf("%+v", after)
	}
	d.do(domain.Conflict, opClaim, d.claim(mia, id))
	_, lines := d.read(id)
	wantLines(t, lines, "opened too long", "claimed Mia", "note Maxi Hm.", "claimed Maxi", "released Maxi", "claimed Mia", "decided Mia reject So.")
}

func TestDecideIfMatch(t *testing.T) {
	d := newHarness(t)
	id := d.held(1)
	c := d.decide(mia, id, domain.OutcomeApprove)
	c.IfMatch = d.do(domain.OK, opClaim, d.claim(mia, id)).Moved - 1
	d.do(domain.Precondition, opDecide, c)
	c.Meta, c.IfMatch = d.meta(), c.IfMatch+1
	d.do(domain.OK, opDecide, c)
}

func TestNotes(t *testing.T) {
	d := newHarness(t)
	support := d.do(domain.OK, opOpen, d.open(ada, domain.TicketSupport, 0, domain.ID{})).ID
	held := d.held(1)
	for _, tc := range []struct {
		name    string
		by      domain.Principal
		id      domain.ID
		visible bool
		want    domain.Kind
		line    string
	}{
		{"the opener", ada, support, false, domain.OK, "message Ada Hm."},
		{"a moderator", mia, support, false, domain.OK, "note Mia Hm."},
		{"a moderator's answer", mia, support, true, domain.OK, "message Mia Hm."},
		{"a stranger", bob, support, false, domain.NotFound, ""},
		{"the author of what is held", ada, held, false, domain.Forbidden, ""},
		{"an answer to nobody", mia, held, true, domain.Invalid, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d.t = t
			d.do(tc.want, opNote, d.note(tc.by, tc.id, tc.visible))
			if _, lines := d.read(tc.id); tc.line != "" && lines[len(lines)-1] != tc.line {
				t.Errorf("the last line is %q, want %q", lines[len(lines)-1], tc.line)
			}
		})
	}
	d.t = t
	if c, _ := d.read(support); !c.AnsweredAt.Equal(d.at) {
		t.Errorf("answered at %v", c.AnsweredAt)
	}
	for range domain.MaxTicketNotes - 3 {
		d.do(domain.OK, opNote, d.note(ada, support, false))
	}
	d.do(domain.Conflict, opNote, d.note(ada, support, false))
	d.do(domain.OK, opDecide, d.decide(mia, support, domain.OutcomeAnswered))
	d.do(domain.Conflict, opNote, d.note(ada, support, false))
	empty := d.note(mia, held, false)
	empty.Text = " "
	d.do(domain.Invalid, opNote, empty)
}

// TestTimelineIsBounded: claims come and go without end; the timeline does not.
func TestTimelineIsBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	d := newHarness(t)
	id := d.held(1)
	for range domain.MaxTicketEntries/2 + 10 {
		d.do(domain.OK, opClaim, d.claim(mia, id))
		d.do(domain.OK, opRelease, &domain.ReleaseTicket{Meta: d.meta(), By: mia, ID: id})
	}
	d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeApprove))
	_, lines := d.read(id)
	if len(lines) != domain.MaxTicketEntries+1 || lines[len(lines)-1] != "decided Mia approve So." {
		t.Errorf("%d lines, the last %q", len(lines), lines[len(lines)-1])
	}
}

func TestEscalate(t *testing.T) {
	d := newHarness(t)
	id := d.held(1)
	c := &domain.EscalateTicket{Meta: d.meta(), By: ada, ID: id, Text: "Law."}
	d.do(domain.Forbidden, opEscalate, c)
	d.do(domain.OK, opClaim, d.claim(mia, id))
	c.Meta, c.By = d.meta(), mia
	if r := d.do(domain.OK, opEscalate, c); r.EscalatedAt.IsZero() || r.Claimed(d.at) {
		t.Errorf("%+v", r)
	}
	c.Meta = d.meta()
	d.do(domain.Conflict, opEscalate, c)
	d.do(domain.OK, opDecide, d.decide(op, id, domain.OutcomeReject))
}

func TestAppeal(t *testing.T) {
	d := newHarness(t)
	held := d.held(1)
	d.do(domain.OK, opDecide, d.decide(mia, held, domain.OutcomeReject))
	d.do(domain.Forbidden, opOpen, d.open(bob, domain.TicketAppeal, 1, held)) // not the author
	first := d.open(ada, domain.TicketAppeal, 1, held)
	id := d.do(domain.OK, opOpen, first).ID
	if d.do(domain.OK, opOpen, first).ID != id {
		t.Error("a repeated command is another appeal")
	}
	d.do(domain.Conflict, opOpen, d.open(ada, domain.TicketAppeal, 1, held))
	d.do(domain.OK, opNote, d.note(ada, id, false)) // the author may say more

	d.do(domain.Invalid, opDecide, d.decide(maxi, id, domain.OutcomeAnswered))
	d.do(domain.Forbidden, opDecide, d.decide(mia, id, domain.OutcomeReject)) // it is against her
	d.do(domain.OK, opDecide, d.decide(maxi, id, domain.OutcomeReject))
	d.do(domain.Conflict, opOpen, d.open(ada, domain.TicketAppeal, 1, held)) // once per revision

	// A newer text may be appealed for again; an even newer one leaves that without a purpose.
	second := d.do(domain.OK, opOpen, d.open(ada, domain.TicketAppeal, 2, domain.ID{})).ID
	third := d.do(domain.OK, opOpen, d.open(ada, domain.TicketAppeal, 3, domain.ID{})).ID
	if c, lines := d.read(second); c.Outcome != domain.OutcomeSuperseded || lines[len(lines)-1] != "closed "+
		"superseded The author has appealed about a newer version." {
		t.Errorf("%+v %v", c, lines)
	}
	d.decided(domain.Decision{Kind: domain.KindComment, Subject: text, Rev: 4, Author: ada.ID, Status: domain.Approved})
	if c, _ := d.read(third); c.Outcome != domain.OutcomeSuperseded {
		t.Errorf("%+v", c)
	}
}

func TestImpartial(t *testing.T) {
	d := newHarness(t)
	mine := d.open(bob, domain.TicketReport, 1, domain.ID{})
	mine.Author = mia.ID
	id := d.do(domain.OK, opOpen, mine).ID
	d.do(domain.Forbidden, opDecide, d.decide(mia, id, domain.OutcomeApprove))
	d.do(domain.OK, opDecide, d.decide(maxi, id, domain.OutcomeApprove))
	own := d.open(bob, domain.TicketReport, 1, domain.ID{})
	own.Author, own.Subject = op.ID, domain.NewID(0, born, 101)
	id = d.do(domain.OK, opOpen, own).ID
	d.do(domain.OK, opDecide, d.decide(op, id, domain.OutcomeApprove)) // an operator may be alone
}

func TestJoinedReports(t *testing.T) {
	d := newHarness(t)
	id := d.do(domain.OK, opOpen, d.open(bob, domain.TicketReport, 1, domain.ID{})).ID
	if again := d.do(domain.OK, opOpen, d.open(bob, domain.TicketReport, 1, domain.ID{})); again.ID != id || len(again.Reporters) != 1 {
		t.Errorf("%+v", again)
	}
	if c := d.do(domain.OK, opOpen, d.open(maxi, domain.TicketReport, 1, domain.ID{})); c.ID != id || len(c.Reporters) != 2 {
		t.Errorf("%+v", c)
	}
	_, lines := d.read(id)
	wantLines(t, lines, "opened Bob Please.", "joined Maxi Please.")
}

// TestOvertaken: tickets whose item was deleted, re-evaluated, or decided by another ticket close and say why.
func TestOvertaken(t *testing.T) {
	person := domain.Decision{Kind: domain.KindComment, Subject: text, Rev: 1, Author: ada.ID, Status: domain.Approved, By: mia.ID, Ticket: domain.NewID(0, born, 9)}
	newer := domain.Decision{Kind: domain.KindComment, Subject: text, Rev: 2, Author: ada.ID, Status: domain.Rejected}
	for _, tc := range []struct {
		name string
		tell func(d *harness)
		last string
	}{
		{"deleted", func(d *harness) {
			d.gone(domain.Withdrawn{Kind: domain.KindComment, Subject: text, Author: ada.ID})
		}, "closed withdrawn It was deleted."},
		{"re-evaluated", func(d *harness) { d.decided(newer) }, "closed superseded A newer version took its place."},
		{"by another ticket", func(d *harness) { d.decided(person) },
			"closed superseded This was settled in another ticket."},
		{"by its own ticket", func(d *harness) {
			own := person
			own.Ticket = d.heldTicket(&domain.Decision{Subject: text, Rev: 1, Author: ada.ID})
			d.decided(own)
		}, "opened too long"},
		{"by the rules, which could not before", func(d *harness) {
			late := newer
			late.ID, late.Rev = domain.NewID(0, born, 8), 1
			late.Ticket = late.ID
			d.decided(late)
		}, "closed superseded It could be checked automatically after all."},
		{"the same decision again", func(d *harness) { d.held(1) }, "opened too long"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d := newHarness(t)
			id := d.held(1)
			tc.tell(d)
			c, lines := d.read(id)
			if lines[len(lines)-1] != tc.last || (c.State == domain.TicketClosed) != strings.HasPrefix(tc.last, "closed") {
				t.Errorf("%v %v, want %q", c.State, lines, tc.last)
			}
		})
	}
}

// An appeal is heard by somebody else than those who reject the text once more. It has no purpose when the text is
// approved.
func TestAppealOutlivesRejections(t *testing.T) {
	d := newHarness(t)
	appeal := d.do(domain.OK, opOpen, d.open(ada, domain.TicketAppeal, 1, domain.ID{})).ID
	other := domain.Decision{Kind: domain.KindComment, Subject: text, Rev: 1, Author: ada.ID, By: mia.ID, Ticket: domain.NewID(0, born, 9)}
	for _, tc := range []struct {
		status domain.Status
		state  domain.TicketState
	}{{domain.Rejected, domain.TicketOpen}, {domain.Approved, domain.TicketClosed}} {
		other.Status = tc.status
		d.decided(other)
		if c, lines := d.read(appeal); c.State != tc.state {
			t.Errorf("%v by another ticket: the appeal is %v: %v", tc.status, c.State, lines)
		}
	}
}

// A decision about the first text that comes late, because its event could not be taken before, opens no ticket beside
// the one about a newer text.
func TestLateDecision(t *testing.T) {
	d := newHarness(t)
	id := d.held(2)
	late := d.held(1)
	d.gone(domain.Withdrawn{Kind: domain.KindComment, Subject: text, Author: ada.ID})
	if c, _ := d.read(id); c.State != domain.TicketClosed {
		t.Errorf("the newer ticket stays open for ever: %+v", c)
	}
	if _, err := d.ask(Name, opTicket, &byID{late}); domain.KindOf(err) != domain.NotFound {
		t.Errorf("there is a ticket about the older text: %v", err)
	}
}

func TestEntryVisibility(t *testing.T) {
	for kind := domain.EntryOpened; kind <= domain.EntryClosed; kind++ {
		e := domain.TicketEntry{Kind: kind, By: author(mia), Staff: true, Text: "x"}
		if got, ok := e.VisibleTo(maxi); !ok || got != e {
			t.Errorf("%v: a moderator reads %+v, %v", kind, got, ok)
		}
		got, ok := e.VisibleTo(ada)
		if want := !slices.Contains([]string{"joined", "claimed", "released", "note", "escalated"}, kind.String()); ok != want || !got.By.ID.IsZero() {
			t.Errorf("%v: a user reads %+v, %v", kind, got, ok)
		}
	}
}
