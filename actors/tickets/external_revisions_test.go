package tickets

import (
	"testing"

	"ticketing/domain"
)

// must sends a request that has to succeed.
func (d *harness) must(code uint16, request any) any {
	d.t.Helper()
	reply, err := d.ask(Name, code, request)
	if err != nil {
		d.t.Fatal(err)
	}
	return reply
}

func (d *harness) reportExternal(rev uint32) domain.ID {
	c := d.open(bob, domain.TicketReport, rev, domain.ID{})
	c.Item = domain.KindText
	c.Outside = &domain.OutsideText{Key: "item", Writer: "ada", Text: "Hello."}
	return d.do(domain.OK, opOpen, c).ID
}

func (d *harness) noticeExternal(rev uint32) domain.ID {
	c := &domain.FileNotice{Meta: d.meta(), Target: domain.NoticeTarget{Found: true, Item: domain.KindText,
		Subject: text, Rev: rev, Author: ada.ID}}
	c.Notice = domain.LegalNotice{ID: domain.NewID(0, d.at, d.n), CreatedAt: d.at}
	d.must(opFileNotice, c)
	return c.Notice.ID
}

func (d *harness) noticeResult(id domain.ID) domain.ReportResult {
	n := d.must(opNotice, &byID{id}).(domain.LegalNotice)
	return domain.ReportResult{Outcome: n.Outcome, Detail: n.Detail}
}

func externalDecision(rev uint32, status domain.Status) domain.Decision {
	return domain.Decision{Kind: domain.KindText, Subject: text, Rev: rev, Author: ada.ID, Status: status}
}

func (d *harness) callerDecides(rev uint32, status domain.Status) {
	decision := externalDecision(rev, status)
	decision.Caller = true
	decision.Ticket = domain.NewID(0, d.at, 900)
	d.tell(&emit{Meta: d.meta(), Decision: &decision, Removal: &domain.Removal{Ticket: decision.Ticket}})
}

func (d *harness) expire(rev uint32) {
	d.gone(domain.Withdrawn{Kind: domain.KindText, Subject: text, Author: ada.ID, Rev: rev})
}

func TestReportLeavesRevisionThatCallerRejected(t *testing.T) {
	for _, byRule := range []bool{false, true} {
		d := newHarness(t)
		id := d.reportExternal(1)
		notice := d.noticeExternal(1)
		edit := externalDecision(2, domain.Approved)
		edit.Review = byRule
		d.decided(edit)
		if !byRule {
			d.reportExternal(2)
		}

		d.callerDecides(1, domain.Rejected)
		if got, _ := d.read(id); got.Rev != 2 || got.Outside.HasContent() {
			t.Fatalf("the ticket has revision %d and the text %q", got.Rev, got.Outside.Text)
		}

		d.expire(1)
		kept := d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeApprove))
		if kept.Result.Outcome != domain.LegalKept || d.noticeResult(notice) != removedResult(domain.DetailRewritten) {
			t.Errorf("reporters are told %v, and the sender %v", kept.Result, d.noticeResult(notice))
		}

		d.expire(2)
		if d.must(opHasRow, new(reportedKey(&kept))).(bool) {
			t.Error("the reported versions outlast their revision")
		}
	}
}

func TestResultIgnoresUnpublishedRevision(t *testing.T) {
	for _, status := range []domain.Status{domain.Rejected, domain.Held} {
		d := newHarness(t)
		id := d.reportExternal(1)
		d.decided(externalDecision(2, status))
		d.reportExternal(2)
		notice := d.noticeExternal(2)
		check := func(want domain.ReportResult) {
			t.Helper()
			if got, _ := d.read(id); got.Result != want || d.noticeResult(notice) != want {
				t.Errorf("%v edit: told %v and %v, want %v", status, got.Result, d.noticeResult(notice), want)
			}
		}

		d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeApprove))
		check(domain.ReportResult{Outcome: domain.LegalKept})

		removal := externalDecision(1, domain.Rejected)
		removal.Ticket = domain.NewID(0, d.at, 900)
		d.decided(removal)
		check(removedResult(""))
	}
}

func TestReportMovesToLowestRevision(t *testing.T) {
	d := newHarness(t)
	id := d.reportExternal(1)
	d.reportExternal(3)
	d.reportExternal(2)

	d.expire(1)
	if got, _ := d.read(id); got.Rev != 2 {
		t.Errorf("the ticket has revision %d", got.Rev)
	}
}

func TestCallerKeepsOnlyItsRevision(t *testing.T) {
	for rev, want := range map[uint32]domain.OutcomeDetail{1: "", 2: domain.DetailRewritten} {
		d := newHarness(t)
		id := d.reportExternal(1)
		d.decided(externalDecision(2, domain.Approved))
		d.callerDecides(rev, domain.Approved)

		if got, _ := d.read(id); got.Result != (domain.ReportResult{Outcome: domain.LegalKept, Detail: want}) {
			t.Errorf("revision %d: the result is %v", rev, got.Result)
		}
	}
}

func TestReporterReportsAnEdit(t *testing.T) {
	d := newHarness(t)
	report := func(rev uint32, reason string, policy domain.PolicyRef) domain.Ticket {
		c := d.open(bob, domain.TicketReport, rev, domain.ID{})
		c.Text = reason
		c.Policy = policy
		c.Reported = &domain.ReportedVersion{Rev: rev}
		return d.do(domain.OK, opOpen, c)
	}

	first := report(1, "Off topic.", domain.PolicyRef{})
	report(1, "Really.", domain.PolicyRef{})
	report(2, "My address.", domain.PolicyRef{ID: "privacy", Severity: domain.PolicyHigh})
	report(2, "Hurry.", domain.PolicyRef{})

	got, lines := d.read(first.ID)
	wantLines(t, lines, "opened Bob Off topic.", "joined Bob My address.")
	if len(got.Reporters) != 1 || !got.Rank().Outranks(first.Rank()) {
		t.Errorf("the ticket has %d reporters and the rank %v", len(got.Reporters), got.Rank())
	}
}
