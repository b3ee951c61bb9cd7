package tickets

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// OpenSignUp opens the ticket about a user's sign-up unless it exists, and returns it.
func (c Client) OpenSignUp(ctx context.Context, u *domain.User) (domain.Ticket, error) {
	cmd := &domain.OpenTicket{
		ID:   u.SignUpReview.Ticket,
		By:   domain.Principal{ID: u.ID, Name: u.Name},
		Text: u.SignUpReview.Message,
	}
	t, _, err := system.Command[domain.Ticket](ctx, c.sys, Name, cmd.ID.Slot(), opOpenSignUp, cmd)
	return t, err
}

func openSignUp(tx *shard.Tx, c *domain.OpenTicket) (t domain.Ticket, err error) {
	if tx.Get(key(c.ID), &t) {
		return t, nil
	}
	t = domain.Ticket{
		ID:        c.ID,
		Kind:      domain.TicketHeld,
		State:     domain.TicketOpen,
		Item:      domain.KindSignUp,
		Author:    c.By.ID,
		Opener:    c.By.ID,
		Text:      c.Text,
		CreatedAt: tx.At(),
	}
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, By: author(c.By), Text: t.Text})
	put(tx, &t)
	tx.Put(aboutKey(tx, &t), t.ID)
	tx.Emit(&domain.TicketOpened{Ticket: t})
	return t, nil
}

// findForDecision is findForUpdate, but also accepts the approval of a rejected sign-up, which has no appeal. That
// command must name the ticket's version, so that nobody overrules a rejection that they have not seen.
func findForDecision(tx *shard.Tx, c *domain.DecideTicket) (domain.Ticket, error) {
	t, err := findUndecided(tx, c.ID, c.By)
	reverses := domain.KindOf(err) == domain.Conflict && t.Item == domain.KindSignUp &&
		t.Approval() == domain.ApprovalRejected && c.Outcome == domain.OutcomeApprove
	if !reverses || c.IfMatch == domain.AnyMatch {
		return t, err
	}

	t.DecidedPolicy = domain.PolicyRef{}
	return t, nil
}

// RestoreSignUp implements domain.TicketService.
func (c Client) RestoreSignUp(ctx context.Context, cmd domain.RestoreSignUp) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.Ticket.Slot(), opRestoreSignUp, &cmd)
	return err
}

func restoreSignUp(tx *shard.Tx, c *domain.RestoreSignUp) (done struct{}, err error) {
	applicant := domain.Principal{ID: c.Applicant.ID, Name: c.Applicant.Name}
	t, err := openSignUp(tx, &domain.OpenTicket{ID: c.Ticket, By: applicant, Text: c.Message})
	if err != nil || t.Erased || t.Approval() == c.State {
		return done, err
	}

	t.Note = c.Reason
	t.DecidedBy = domain.ID{} // without a moderator, the applicant is not notified a second time
	t.DecidedPolicy = domain.PolicyRef{}
	switch c.State {
	case domain.ApprovalPending:
		t.State = domain.TicketOpen
		t.Outcome = ""
		t.ClosedAt = time.Time{}
		appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryReopened})
		put(tx, &t)
		tx.Put(aboutKey(tx, &t), t.ID)
		tx.Emit(&domain.TicketChanged{Ticket: t})
	case domain.ApprovalRejected:
		closeObsolete(tx, &t, domain.OutcomeReject, c.Reason)
	default:
		closeObsolete(tx, &t, domain.OutcomeApprove, "")
	}
	return done, nil
}
