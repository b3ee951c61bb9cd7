package tickets

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A complaint is a report or a notice in a ticket.
type complaint struct {
	ticket *domain.Ticket
	rev    uint32 // that the complaint is about
	at     time.Time
}

func removedResult(detail domain.OutcomeDetail) domain.ReportResult {
	return domain.ReportResult{Outcome: domain.LegalRemoved, Detail: detail}
}

// removal returns the result if the reported content is gone, in whole or in part, because of moderation.
func (h *reportHistory) removal(c complaint) (result domain.ReportResult, found bool) {
	if c.ticket.Subject.IsZero() {
		part := h.partRemovedSince(c.at)
		return removedResult(part), part != ""
	}

	switch s := h.stateSince(c.rev); {
	case s.status == domain.Rejected:
		return removedResult(""), true
	case s.intact:
		return result, false
	case s.edited:
		return removedResult(domain.DetailEdited), true
	case s.removed:
		return removedResult(domain.DetailRewritten), true
	}
	return result, false
}

// closingResult returns the result when a ticket closes. The ticket's own decision may not have reached the history.
func (h *reportHistory) closingResult(c complaint) domain.ReportResult {
	result := domain.ReportResult{Outcome: legalOutcome(c.ticket)}
	switch result.Outcome {
	case "", domain.LegalRemoved, domain.LegalDeleted:
		return result
	case domain.LegalKept:
		h = h.clone()
		h.keep(c.ticket)
		now := h.stateSince(c.rev)
		reviewed := !c.ticket.DecidedBy.IsZero() || (now.rev != c.rev && h.revision(now.rev).ByCaller)
		if now.rev != c.rev && !now.edited && reviewed {
			result.Detail = domain.DetailRewritten
		}
	}

	if removal, found := h.removal(c); found {
		return removal
	}
	return result
}

// correctedResult returns the result after a decision has turned the history before into h. told is the result so far.
func (h *reportHistory) correctedResult(before *reportHistory, e *domain.Moderated, c complaint,
	told domain.ReportResult) domain.ReportResult {
	d := &e.Decision
	was := before.stateSince(c.rev)
	now := h.stateSince(c.rev)
	settled := now.status == domain.Approved || now.status == domain.Rejected

	// A ticket's rejection overrules the approvals that were under way when it closed.
	rejected := c.ticket.Outcome == domain.OutcomeReject && told == removedResult("")
	underWay := d.At.Before(c.ticket.ClosedAt) || (d.Ticket.IsZero() && was.status != domain.Rejected)

	switch {
	case d.Ticket == c.ticket.ID:
		return h.closingResult(c)
	case !settled, now.rev == was.rev && now.status == was.status, rejected && underWay && !e.Undone:
		return told
	}

	if removal, found := h.removal(c); found {
		return removal
	}
	if told.Outcome == domain.LegalRemoved {
		return domain.ReportResult{Outcome: domain.LegalRestored}
	}
	if now.rev == c.rev {
		told.Detail = ""
	}
	return told
}

// settleReport sets the result of a report whose state changes, and returns the history of its content. The history is
// empty if the state is unchanged, or if the ticket has no content.
func settleReport(tx *shard.Tx, before, t *domain.Ticket) *reportHistory {
	unchanged := before.State == t.State && before.Outcome == t.Outcome
	if unchanged || t.Kind != domain.TicketReport || t.Removal() || t.Unattached || t.Erased {
		return new(reportHistory)
	}

	h := loadHistory(tx, t.Author, t.Subject)
	var versions []domain.ReportedVersion
	tx.Get(reportedKey(t), &versions)
	rev := t.Rev
	for _, v := range versions {
		rev = max(rev, h.seenRevision(t, v.Rev))
	}

	h.track(t.ID, rev)
	tx.Put(historyKey(t.Author, t.Subject), h)

	t.Result = h.closingResult(complaint{t, rev, t.CreatedAt})
	t.CorrectedAt = time.Time{}
	return h
}

// followDecision adds a decision to the history of reported content. It returns a function that corrects the answers,
// which must run after the decision has closed or reopened its tickets. It reads nothing for new content.
func followDecision(tx *shard.Tx, e *domain.Moderated) (correct func()) {
	d := &e.Decision
	edit := d.Rev > 1 || (d.Rev == 1 && d.Kind == domain.KindText && !e.First)
	if (d.Ticket.IsZero() && !e.Undone && !edit) || d.InTrial() {
		return func() {}
	}

	before := loadHistory(tx, d.Author, d.Subject)
	if len(before.Reports) == 0 {
		return func() {}
	}

	h := before.clone()
	h.apply(e)
	tx.Put(historyKey(d.Author, d.Subject), h)

	return func() {
		correctAnswers(tx, d.Author, d.Subject, h, func(c complaint, told domain.ReportResult) domain.ReportResult {
			return h.correctedResult(before, e, c, told)
		})
	}
}

// A correction returns the result of a complaint, given the one that its sender was told.
type correction func(c complaint, told domain.ReportResult) domain.ReportResult

// correctAnswers applies a correction to the latest closed reports about an item or a profile, and to all its notices.
func correctAnswers(tx *shard.Tx, author, subject domain.ID, h *reportHistory, correct correction) {
	reports := slices.Clone(h.Reports)
	for _, n := range subjectNotices(tx, author, subject) {
		if !slices.ContainsFunc(reports, func(r trackedReport) bool { return r.Ticket == n.Ticket }) {
			reports = append(reports, trackedReport{n.Ticket, n.Rev})
		}
	}

	for _, r := range reports {
		var t domain.Ticket
		tx.Get(key(r.Ticket), &t)
		if t.State != domain.TicketClosed || t.Erased || t.Outcome == domain.OutcomeWithdrawn {
			continue
		}

		changed := correctNotices(tx, &t, h, correct)
		told := resultOf(&t)
		if result := correct(complaint{&t, r.Rev, t.CreatedAt}, told); result != told {
			t.Result = result
			t.CorrectedAt = tx.At()
			changed = true
		}
		if changed {
			saveAndEmit(tx, &t) // which starts the notifications and emails
		}
	}
}

// resultOf returns a report's result, even if it closed before format 9.
func resultOf(t *domain.Ticket) domain.ReportResult {
	if t.Result.Outcome == "" {
		return domain.ReportResult{Outcome: legalOutcome(t)}
	}
	return t.Result
}
