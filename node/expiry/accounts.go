package expiry

import (
	"context"
	"slices"

	"ticketing/actors/control"
	"ticketing/domain"
)

func (b *batch) expireAccount(ctx context.Context, e control.ExpiryEntry) error {
	u, err := b.Users.User(ctx, e.ID)
	if err != nil || u.Removed || u.Verified {
		return err
	}
	if !u.Guest && !b.expectsConfirmation() {
		return nil
	}
	if found, err := b.hasRecords(ctx, u.ID); found || err != nil {
		return err
	}

	deleted, err := b.Users.Expire(ctx, u.ID)
	if domain.KindOf(err) == domain.Conflict {
		b.restartPeriod(e)
		return nil
	}
	if deleted {
		b.deletedAccounts++
	}
	return err
}

// expectsConfirmation reports whether strangers can sign up and confirm their addresses. An account from before format
// 10 does not record whether it was invited, or whether the server could send it an email.
func (j *Job) expectsConfirmation() bool {
	return j.Email().State != domain.HealthOff && !j.Site().SignUps.Mode().Restricted()
}

// hasRecords reports whether a service other than the users service has something by or about an account.
func (j *Job) hasRecords(ctx context.Context, user domain.ID) (bool, error) {
	if found, err := j.Query.HasActivity(ctx, user); found || err != nil {
		return found, err
	}
	if roles, err := j.Spaces.RolesOf(ctx, user); len(roles) > 0 || err != nil {
		return true, err
	}
	if sanctions, err := j.Sanctions.SanctionsOf(ctx, user); len(sanctions) > 0 || err != nil {
		return true, err
	}

	filter := domain.AuthorLabelFilter{At: j.Now(), AllSpaces: true, Author: user}
	page, err := j.Moderation.AuthorLabels(ctx, filter, domain.Page{Limit: domain.MaxLimit})
	if err != nil || slices.ContainsFunc(page.Labels, func(l domain.AuthorLabel) bool { return !l.By.IsZero() }) {
		return true, err
	}
	return j.Tickets.Spares(ctx, user, domain.ID{})
}
