package jobs

import (
	"context"

	"ticketing/domain"
)

// completeDeletion repeats the commands that follow the deletion of an account in other shards. The request has usually
// sent them all, and then nothing is written.
func (r *Runner) completeDeletion(ctx context.Context, account domain.ID) error {
	if err := r.Users.ReleaseLeftAddress(ctx, account); err != nil {
		return err
	}

	spaces, err := r.Spaces.RolesOf(ctx, account)
	if err != nil {
		return err
	}
	for space := range spaces {
		leave := domain.SetMembership{By: domain.Principal{ID: account}, Space: space, User: account}
		if _, err := r.Spaces.SetMembership(ctx, leave); err != nil && domain.KindOf(err) != domain.NotFound {
			return err
		}
	}
	return nil
}
