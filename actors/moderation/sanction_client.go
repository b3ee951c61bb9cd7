package moderation

import (
	"cmp"
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// Accounts is the part of the users service that holds suspensions.
type Accounts interface {
	User(ctx context.Context, id domain.ID) (domain.User, error)
	Suspend(ctx context.Context, c domain.Suspend) (domain.User, error)
	SuspensionCopies(ctx context.Context, source domain.ID) (map[domain.ID]time.Time, error)
	InheritSuspension(ctx context.Context, m domain.Meta, user domain.ID, source *domain.User) error
}

// Sanctions implements [domain.SanctionService].
type Sanctions struct {
	sys      *system.System
	accounts Accounts
}

var _ domain.SanctionService = Sanctions{}

// NewSanctions returns the client for sanctions.
func NewSanctions(sys *system.System, accounts Accounts) Sanctions { return Sanctions{sys, accounts} }

// ApplySanction implements domain.SanctionService.
func (c Sanctions) ApplySanction(ctx context.Context, cmd domain.ApplySanction) (domain.Sanction, error) {
	s, _, err := system.Command[domain.Sanction](ctx, c.sys, Name, cmd.Sanction.ID.Slot(), opApplySanction, &cmd)
	return c.synced(ctx, s, cmd.At), err
}

// LiftSanction implements domain.SanctionService.
func (c Sanctions) LiftSanction(ctx context.Context, cmd domain.LiftSanction) (domain.Sanction, error) {
	s, _, err := system.Command[domain.Sanction](ctx, c.sys, Name, cmd.ID.Slot(), opLiftSanction, &cmd)
	return c.synced(ctx, s, cmd.At), err
}

// synced updates the account's suspension at once. After a failure the ban stays marked, and the node's background job
// tries again.
func (c Sanctions) synced(ctx context.Context, s domain.Sanction, at time.Time) domain.Sanction {
	if s.SuspensionStale {
		_ = c.SyncSuspension(ctx, s.ID, at)
	}
	return s
}

// Sanction implements domain.SanctionService.
func (c Sanctions) Sanction(ctx context.Context, id domain.ID) (domain.Sanction, error) {
	return system.Query[domain.Sanction](ctx, c.sys, Name, id.Slot(), opSanction, &byID{id})
}

// SanctionsOf implements domain.SanctionService.
func (c Sanctions) SanctionsOf(ctx context.Context, author domain.ID) ([]domain.Sanction, error) {
	return system.Query[[]domain.Sanction](ctx, c.sys, Name, author.Slot(), opSanctionsOf, &byID{author})
}

// SyncSuspension makes an account's suspension match its server-wide bans, if the given ban is marked as
// SuspensionStale, and then clears the mark. It is idempotent.
func (c Sanctions) SyncSuspension(ctx context.Context, ban domain.ID, now time.Time) error {
	s, err := c.Sanction(ctx, ban)
	if err == nil && s.SuspensionStale {
		err = c.suspend(ctx, &s, now)
	}
	if err == nil && s.SuspensionStale && !s.LiftedAt.IsZero() {
		err = c.liftCopies(ctx, s.Author, s.LiftedBy, now)
	}

	switch domain.KindOf(err) {
	case domain.OK, domain.NotFound, domain.Forbidden, domain.Conflict: // the account is gone, or belongs to staff
	default:
		return domain.Wrap("moderation.SyncSuspension", err)
	}
	cmd := &syncedCommand{ID: ban, LiftedAt: s.LiftedAt}
	_, _, err = system.Command[struct{}](ctx, c.sys, Name, ban.Slot(), opSuspensionSynced, cmd)
	return domain.Wrap("moderation.SyncSuspension", err)
}

func (c Sanctions) suspend(ctx context.Context, changed *domain.Sanction, now time.Time) error {
	all, err := c.SanctionsOf(ctx, changed.Author)
	if err != nil {
		return err
	}

	u, err := c.accounts.User(ctx, changed.Author)
	if err != nil {
		return err
	}

	bans := serverBans(all)
	have := u.Suspension.Until
	cmd := domain.Suspend{Meta: domain.Meta{At: now}, User: u.ID}
	by := changed.LiftedBy
	cmd.Imported = changed.FollowsExport()
	if s := domain.StrictestSanction(bans, domain.FirstSpace, now); s != nil {
		// An imported ban has no reason if its account was deleted on the other server.
		cmd.Until = s.SuspensionEnd()
		cmd.Reason = cmp.Or(s.Reason, s.Explanation())
		by = s.By
	}
	// A suspension that matches no ban is newer than the bans, so it is never shortened.
	known := slices.ContainsFunc(bans, func(s domain.Sanction) bool { return s.SuspensionEnd().Equal(have) })
	if cmd.Until.Equal(have) || (!known && cmd.Until.Before(have)) {
		return nil
	}

	cmd.By = domain.Principal{Roles: domain.RoleOperator} // the gateway has checked the moderator's rights
	if by.IsZero() && !cmd.Until.IsZero() {
		cmd.By.Roles = domain.RoleModerator // a threshold does not suspend staff
	}
	// The only operator can grant their own appeal, but the users service refuses a change in their own name.
	if moderator, err := c.accounts.User(ctx, by); err == nil && by != u.ID {
		cmd.By.ID = moderator.ID
		cmd.By.Name = moderator.Name
	}
	_, err = c.accounts.Suspend(ctx, cmd)
	return err
}

// FollowSuspension implements domain.SanctionService.
func (c Sanctions) FollowSuspension(ctx context.Context, u domain.User, at time.Time) error {
	cmd := &followCommand{Meta: domain.Meta{At: at}, User: u.ID, Suspension: u.Suspension}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, u.ID.Slot(), opFollowSuspension, cmd)
	if err == nil {
		err = c.liftCopies(ctx, u.ID, u.Suspension.By.ID, at)
	}
	return domain.Wrap("moderation.FollowSuspension", err)
}

// AdoptSuspension creates the ban for a suspension from before format 6, unless the account has had one.
func (c Sanctions) AdoptSuspension(ctx context.Context, user domain.ID, now time.Time) error {
	all, err := c.SanctionsOf(ctx, user)
	if err != nil || len(serverBans(all)) > 0 {
		return err
	}
	// The suspension is read again after each command, in case a moderator has changed it in between.
	for sent := (time.Time{}); err == nil; {
		var u domain.User
		if u, err = c.accounts.User(ctx, user); err != nil || u.Suspension.Until.Equal(sent) {
			break
		}
		sent = u.Suspension.Until
		err = c.FollowSuspension(ctx, u, now)
	}
	return err
}
