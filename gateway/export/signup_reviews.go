package export

import (
	"cmp"
	"context"

	"ticketing/api"
	"ticketing/domain"
)

// addSignUpReview adds the state, the message and the reason of an unapproved sign-up to its user's record.
func (e *exporter) addSignUpReview(r *api.Record, review domain.SignUpReview) error {
	if review.State == "" || e.version == 1 {
		return nil
	}

	t, err := step(func(ctx context.Context) (domain.Ticket, error) {
		return e.g.Services.Tickets.Ticket(ctx, review.Ticket)
	})
	r.Status = string(review.State)
	r.Text = cmp.Or(t.Text, review.Message)
	if review.State == domain.ApprovalRejected {
		r.Reason = t.Note
	}
	return ignoreNotFound(err) // the ticket opens in the background
}

// exportedApproval returns the state of a user record's sign-up. An unapproved record without a status is pending.
func exportedApproval(rec *api.Record) domain.Approval {
	switch {
	case rec.Restrictions == nil || !rec.Restrictions.Unapproved:
		return ""
	case rec.Status == string(domain.ApprovalRejected):
		return domain.ApprovalRejected
	}
	return domain.ApprovalPending
}

func checkSignUpReview(rec *api.Record) error {
	if exportedApproval(rec) == "" {
		return nil
	}
	if rec.Reason != "" {
		if err := domain.CheckTicketText("reason", rec.Reason); err != nil {
			return err
		}
	}
	return domain.Application{Message: rec.Text}.Check()
}

// approvalSetting converts a state to the value of a [setting], which is empty until somebody decides.
func approvalSetting(state domain.Approval) string {
	if state == domain.ApprovalPending {
		return ""
	}
	return cmp.Or(string(state), "approved")
}

// mergeSignUpReview applies the old server's decision about an applicant whose account an import has created.
func (r *restorer) mergeSignUpReview(rec *api.Record, u *domain.User, result *api.RecordResult) error {
	review := u.SignUpReview
	if rec.Restrictions == nil || review.Ticket.IsZero() {
		return nil
	}

	origin, err := r.g.Services.AccountRestorer.AccountOrigin(r.ctx, u.ID)
	if err != nil || origin.Source != rec.ID {
		return err
	}

	here := review.State
	t, err := r.g.Services.Tickets.Ticket(r.ctx, review.Ticket)
	if err == nil {
		here = t.Approval()
	} else if domain.KindOf(err) != domain.NotFound {
		return err
	}

	cmd := domain.RestoreSignUp{
		Meta:      r.meta(r.at),
		Ticket:    review.Ticket,
		Applicant: u.Author(),
		Message:   review.Message,
		State:     exportedApproval(rec),
	}
	if cmd.State == domain.ApprovalRejected {
		cmd.Reason = rec.Reason
	}

	s := &setting{owner: u.ID, name: "sign-up", here: approvalSetting(here), file: approvalSetting(cmd.State)}
	outcome, err := r.mergeSetting(rec, s, func() error {
		return r.g.Services.Tickets.RestoreSignUp(r.ctx, cmd)
	})
	report(result, outcome, "The sign-up of %s keeps the decision that was made on this server.", rec.Name)
	return err
}
