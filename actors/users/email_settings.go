package users

import (
	"cmp"
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// initialEmailSettings returns the settings of an account that its owner is creating.
func initialEmailSettings(language string) domain.EmailSettings {
	settings := domain.DefaultEmailSettings(language)
	settings.Daily |= domain.EmailSpaces | domain.EmailHeld
	return settings
}

// enableEmailsOnClaim gives an imported account that is being claimed the settings of a new one, unless an export has
// brought its owner's choices. It reports whether it has changed the account.
func enableEmailsOnClaim(tx *shard.Tx, a *account) bool {
	if a.claimed() || tx.Has(baselineKey(a.User.ID, rowPreferences)) {
		return false
	}

	a.User.Emails = initialEmailSettings(a.User.Emails.Language)
	return true
}

// changeEmailSettings also serves disabled accounts, whose unsubscribe links must keep working.
func (s *service) changeEmailSettings(tx *shard.Tx, c *domain.ChangeEmailSettings) (domain.EmailSettings, error) {
	a, err := find(&tx.View, c.User)
	if err != nil || a.User.Removed {
		return domain.EmailSettings{}, domain.Errorf(domain.NotFound, "User not found.")
	}

	if !c.GuestAddress.IsZero() && c.GuestAddress != currentGuestEmail(tx, c.User).ID {
		return a.User.Emails, nil
	}
	if c.Off&domain.EmailReplies != 0 {
		deleteGuestEmail(tx, &a.User)
	}

	before := a.User.Emails
	moved := c.To.Enabled() | c.Off
	a.User.Emails = domain.EmailSettings{
		Immediate: before.Immediate&^moved | c.To.Immediate,
		Daily:     before.Daily&^moved | c.To.Daily,
		Language:  cmp.Or(c.To.Language, before.Language),
	}
	if a.User.Emails != before {
		save(tx, &a)
	}
	return a.User.Emails, nil
}

// ChangeEmailSettings implements domain.NotificationService.
func (c Client) ChangeEmailSettings(ctx context.Context, cmd domain.ChangeEmailSettings) (domain.EmailSettings, error) {
	r, _, err := system.Command[domain.EmailSettings](ctx, c.sys, Name, cmd.User.Slot(), opChangeEmailSettings, &cmd)
	return r, err
}
