package moderation

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

type restoredSanction struct {
	Sanction domain.Sanction       `cbor:"1,keyasint"`
	Outcome  domain.RestoreOutcome `cbor:"2,keyasint,omitempty"`
}

// restoreSanction emits its changes without a [domain.SanctionChange], so they cause no email and no webhook event.
func restoreSanction(tx *shard.Tx, c *domain.RestoreSanction) (r restoredSanction, err error) {
	s := &c.Sanction
	s.LiftedElsewhere = !s.LiftedAt.IsZero()
	if have, err := findSanction(&tx.View, s.ID); err == nil {
		outcome := mergeSanction(tx, &have, s)
		return restoredSanction{have, outcome}, nil
	}

	active := s.Active(tx.At())
	if active {
		if err := checkRoom(tx, s); err != nil {
			return r, err
		}
	}
	if active && c.Points > 0 {
		key := strikeKey(tableStrikeSanctions, s.Author, s.Space)
		tx.Put(key, append(activeStrikeSanctions(tx, key), strikeSanction{s.ID, c.Points, c.Days}))
	}
	indexSanction(tx, s)
	s.SuspensionStale = active && s.Suspends()
	saveSanction(tx, s, 0)
	return restoredSanction{*s, domain.RestoreCreated}, nil
}

// mergeSanction takes over from a later export whether a sanction is lifted, and the erasure of its personal data. A
// sanction that was lifted or appealed here stays as it is.
func mergeSanction(tx *shard.Tx, have, file *domain.Sanction) domain.RestoreOutcome {
	if file.ExportedAt.Before(have.ExportedAt) {
		return domain.RestoreUnchanged
	}

	before := *have
	outcome := domain.RestoreUnchanged
	if file.Reason == "" {
		have.Reason = ""
		have.ExternalID = ""
	}
	if have.FollowsExport() {
		have.LiftedAt = file.LiftedAt
		have.LiftedBy = file.LiftedBy
		have.LiftedElsewhere = file.LiftedElsewhere
		if !have.Removal.State.InProgress() {
			have.Removal = file.Removal
		}
	} else if have.Active(tx.At()) && file.LiftedElsewhere {
		outcome = domain.RestoreKept
	}

	liftChanged := before.LiftedAt.IsZero() != have.LiftedAt.IsZero()
	if liftChanged || before.Reason != have.Reason || before.Removal != have.Removal {
		have.ExportedAt = file.ExportedAt
		have.SuspensionStale = have.SuspensionStale || (liftChanged && have.Suspends())
		saveSanction(tx, have, 0)
		return max(outcome, domain.RestoreUpdated)
	}
	return outcome
}

// RestoreSanction implements domain.SanctionService.
func (c Sanctions) RestoreSanction(ctx context.Context, cmd domain.RestoreSanction) (domain.RestoreOutcome, error) {
	r, _, err := system.Command[restoredSanction](ctx, c.sys, Name, cmd.Sanction.ID.Slot(), opRestoreSanction, &cmd)
	c.synced(ctx, r.Sanction, cmd.At)
	return r.Outcome, err
}

// RestoreStrike implements domain.SanctionService.
func (c Sanctions) RestoreStrike(ctx context.Context, cmd domain.RestoreStrike) (domain.RestoreOutcome, error) {
	slot := cmd.Decision.Author.Slot()
	r, _, err := system.Command[domain.RestoreOutcome](ctx, c.sys, Name, slot, opRestoreStrike, &cmd)
	return r, err
}
