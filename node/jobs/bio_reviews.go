package jobs

import (
	"context"
	"time"

	"ticketing/actors/tickets"
	"ticketing/domain"
)

// BioReviews completes the reviews of bios and sign-ups. It is idempotent.
func (r *Runner) BioReviews() Job {
	return Job{Name: "bio reviews", Wake: r.Query.BioChanged(), Retry: eraseRetry, Step: r.syncBios}
}

// syncBios opens and closes the tickets of held bios and sign-ups, and applies their outcomes to the accounts. It
// also records removals from profiles, and queues the emails to the senders of legal notices.
func (r *Runner) syncBios(ctx context.Context) (more bool, err error) {
	queue := tickets.NewClient(r.System)
	return false, r.Query.DrainBioChanges(func(user, ticket domain.ID) error {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		if user.IsZero() {
			return r.Gateway.QueueNoticeEmails(ctx, ticket)
		}
		u, err := r.Users.User(ctx, user)
		if u.Removed || domain.KindOf(err) == domain.NotFound { // the ticket may have opened after the erasure
			return queue.EraseAccount(ctx, ticket, user)
		} else if err != nil {
			return err
		}
		if ticket == u.SignUpReview.Ticket {
			t, err := queue.OpenSignUp(ctx, &u)
			if err != nil {
				return err
			}
			return r.Users.ApplySignUpTicket(ctx, t)
		}
		for _, removal := range u.Removals.Records() {
			if removal.Ticket == ticket {
				return queue.RecordProfileRemoval(ctx, user, removal)
			}
		}
		t, err := queue.SyncBio(ctx, ticket, &u)
		if err != nil || t.Item != domain.KindBio {
			return err
		}
		return r.Users.ApplyBioTicket(ctx, t)
	})
}
