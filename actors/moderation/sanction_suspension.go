package moderation

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A server-wide ban of an account is also stored as its suspension in the users service, which puts it into tokens and
// passes it on to the next account with the same email address. Either side can change first. This file follows the
// suspension, and [Sanctions.SyncSuspension] follows the bans.

// mirrorSuspension updates an account's server-wide bans after its suspension has changed.
func mirrorSuspension(tx *shard.Tx, user domain.ID, now domain.Suspension) {
	var author sanctionedAuthor
	key := sanctionKey(rowSanctioned, user)
	tx.Get(key, &author)
	before := author.Suspended
	if !now.Active(tx.At()) {
		now = domain.Suspension{}
	}
	if now.Until.Equal(before) {
		return
	}

	author.Suspended = now.Until
	tx.Put(key, &author)

	bans := serverBans(sanctionsOf(&tx.View, user))
	// A moderator has set or ended the suspension directly, unless the change only follows a ban.
	direct := now.Active(tx.At()) && banEnding(bans, now.Until, tx.At()) == nil
	previous := banEnding(bans, before, tx.At())
	if now.Until.IsZero() {
		direct = previous != nil && previous.Active(tx.At()) && !previous.SuspensionStale
	}
	if !direct {
		markStale(tx, bans, now.Until)
		return
	}

	for i := range bans {
		if s := &bans[i]; s.Active(tx.At()) && !s.CreatedAt.After(tx.At()) {
			s.LiftedAt = tx.At()
			s.LiftedBy = now.By.ID
			s.SuspensionStale = false
			saveSanction(tx, s, domain.SanctionLifted)
		}
	}

	if now.Active(tx.At()) {
		id := domain.NewID(user.Slot(), tx.At(), domain.Hash64(user[:])+uint64(len(bans)))
		createSanction(tx, &domain.Sanction{
			ID:             id,
			Kind:           domain.SanctionBan,
			Author:         user,
			ServerWide:     true,
			Reason:         now.Reason,
			Policy:         now.Policy,
			CreatedAt:      tx.At(),
			Until:          now.Until,
			By:             now.By.ID,
			FromSuspension: true,
		})
	}
}

func serverBans(all []domain.Sanction) []domain.Sanction {
	return slices.DeleteFunc(all, func(s domain.Sanction) bool { return !s.Suspends() })
}

// banEnding returns the ban that a suspension with the given end belongs to, or nil. A ban that was lifted only counts
// until the suspension has followed, so that a moderator can suspend the account until the same time again.
func banEnding(bans []domain.Sanction, until, at time.Time) *domain.Sanction {
	for i := range bans {
		s := &bans[i]
		if s.SuspensionEnd().Equal(until) && (s.Active(at) || s.SuspensionStale || s.LiftedAt.After(at)) {
			return s
		}
	}
	return nil
}

// markStale asks for another synchronization if the suspension is not that of the longest active ban. Two
// synchronizations that overlap can cause that.
func markStale(tx *shard.Tx, bans []domain.Sanction, suspended time.Time) {
	s := domain.StrictestSanction(bans, domain.FirstSpace, tx.At())
	if s != nil && !s.SuspensionStale && !s.SuspensionEnd().Equal(suspended) {
		s.SuspensionStale = true
		saveSanction(tx, s, 0)
	}
}

type followCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	User        domain.ID         `cbor:"2,keyasint"`
	Suspension  domain.Suspension `cbor:"3,keyasint"`
}

func followSuspension(tx *shard.Tx, c *followCommand) (struct{}, error) {
	mirrorSuspension(tx, c.User, c.Suspension)
	return struct{}{}, nil
}

type syncedCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	ID          domain.ID `cbor:"2,keyasint"`
	LiftedAt    time.Time `cbor:"3,keyasint,omitzero"` // of the ban, as it was read
}

func suspensionSynced(tx *shard.Tx, c *syncedCommand) (struct{}, error) {
	if s, err := findSanction(&tx.View, c.ID); err == nil && s.SuspensionStale && s.LiftedAt.Equal(c.LiftedAt) {
		s.SuspensionStale = false
		saveSanction(tx, &s, 0)
	}
	return struct{}{}, nil
}
