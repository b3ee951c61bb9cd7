package tickets

import (
	"cmp"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// legalOutcome returns what a ticket's state means for its notices.
func legalOutcome(t *domain.Ticket) domain.LegalOutcome {
	switch {
	case t.State == domain.TicketOpen:
		return ""
	case t.Outcome == domain.OutcomeReject:
		return domain.LegalRemoved
	case t.Outcome == domain.OutcomeApprove:
		return domain.LegalKept
	case (t.Outcome == domain.OutcomeWithdrawn || t.Erased) && !t.Unattached:
		return domain.LegalDeleted
	}
	return domain.LegalClosed
}

// answerNotices runs on every write of a ticket, so no way of closing or reopening one leaves a sender without an
// answer.
func answerNotices(tx *shard.Tx, before, t *domain.Ticket, h *reportHistory) {
	outcome := legalOutcome(t)
	if before.Notices == 0 || outcome == legalOutcome(before) || (t.Erased && before.State == domain.TicketClosed) {
		return
	}

	for _, n := range noticesOf(&tx.View, t.ID) {
		if n.Ticket != t.ID { // it waits for another ticket by now
			continue
		}
		if t.Outcome == domain.OutcomeAnswered && t.Note != "" && !n.Erased { // no author reads this message
			n.Details.Replies = append(n.Details.Replies, domain.LegalReply{At: tx.At(), Text: t.Note})
		}
		n.DecidedAt = tx.At()
		if outcome == "" {
			n.DecidedAt = time.Time{}
		}
		setResult(&n, h.closingResult(noticeComplaint(t, &n)), h)
		if !t.DecidedBy.IsZero() && outcome == domain.LegalRemoved {
			n.Policy = t.DecidedPolicy
		}
		n.Indirect = t.DecidedBy.IsZero()
		if !n.ObjectedAt.IsZero() {
			n.ReviewResult = reviewResult(n.Outcome)
		}

		about := disputed(t)
		about.Space = cmp.Or(t.Space, before.Space) // a tombstone has none
		announceNotice(tx, &n, about)
	}
}

func noticeComplaint(t *domain.Ticket, n *domain.LegalNotice) complaint {
	return complaint{t, n.Rev, cmp.Or(n.ObjectedAt, n.CreatedAt)}
}

func subjectNotices(tx *shard.Tx, author, subject domain.ID) []domain.LegalNotice {
	return listNotices(&tx.View, shard.KeyOf(tableSubjectNotice, author, subject[:]))
}

// setResult changes a notice's answer. A removal keeps its ground when a changed revision is published.
func setResult(n *domain.LegalNotice, result domain.ReportResult, h *reportHistory) {
	n.Outcome = result.Outcome
	n.Detail = result.Detail
	switch {
	case result.Outcome != domain.LegalRemoved:
		n.Policy = domain.PolicyRef{}
	case result.Detail != domain.DetailEdited && result.Detail != domain.DetailRewritten:
		n.Policy = h.Policy
	}
}

// correctNotices applies a correction to the notices that a ticket has answered, and reports whether any changed.
func correctNotices(tx *shard.Tx, t *domain.Ticket, h *reportHistory, correct correction) (changed bool) {
	if t.Notices == 0 {
		return false
	}

	for _, n := range noticesOf(&tx.View, t.ID) {
		told := domain.ReportResult{Outcome: n.Outcome, Detail: n.Detail}
		result := correct(noticeComplaint(t, &n), told)
		if n.Ticket != t.ID || result == told {
			continue
		}

		// A second review that was followed by a removal stays granted, even if an appeal restores the content.
		if !n.ObjectedAt.IsZero() && (told.Outcome == domain.LegalRemoved || result.Outcome == domain.LegalRemoved) {
			n.ReviewResult = reviewResult(domain.LegalRemoved)
		}
		setResult(&n, result, h)
		n.Indirect = true
		announceNotice(tx, &n, disputed(t))
		changed = true
	}
	return changed
}

func disputed(t *domain.Ticket) domain.Disputed {
	d := domain.Disputed{Ticket: t.ID, Space: t.Space}
	if !t.Unattached {
		d.Item = t.Item
		d.Subject = t.Subject
		d.Rev = t.Rev
		d.Author = t.Author
		d.Post = t.Post
	}
	if t.Outside != nil {
		d.Text = identifiersOf(t.Outside)
	}
	return d
}

func announceNotice(tx *shard.Tx, n *domain.LegalNotice, about domain.Disputed) {
	n.Version++
	n.ChangedAt = tx.At()
	putNotice(tx, n)
	tx.Emit(&domain.LegalNoticeDecided{
		About: about,
		Result: domain.NoticeResult{
			Reference: n.Reference,
			Category:  n.Category,
			Outcome:   n.Outcome,
			Detail:    n.Detail,
			Policy:    n.Policy,
		},
	})
}

// eraseExternalNotices erases the details of notices about erased external content, because they may quote it. Senders
// of other notices still need their answer.
func eraseExternalNotices(tx *shard.Tx, t *domain.Ticket) {
	if t.Notices == 0 {
		return
	}
	for _, n := range noticesOf(&tx.View, t.ID) {
		if n.External && !n.Erased {
			eraseDetails(&n)
			putNotice(tx, &n)
		}
	}
}
