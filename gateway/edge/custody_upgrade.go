package edge

import (
	"context"

	"ticketing/domain"
)

// RecordHolders gives a holder to each API key and app that an earlier release has stored, if only its creator can have
// seen the secret. If that person has already left, the credential keeps working for [domain.CredentialGrace]. It is
// safe to repeat.
func (g *Edge) RecordHolders(ctx context.Context) error {
	const op = "gateway.RecordHolders"
	keys, err := g.Services.Programs.APIKeys(ctx)
	if err != nil {
		return domain.Wrap(op, err)
	}
	for _, k := range keys {
		if !k.FormerEnd.IsZero() { // nobody recorded who rotated it
			k.CreatedBy = domain.ID{}
		}
		if err := g.recordHolder(ctx, k.ID, k.Space, k.Custody, k.CreatedBy); err != nil {
			return domain.Wrap(op, err)
		}
	}

	apps, err := g.Services.Apps.Apps(ctx)
	for i := 0; i < len(apps) && err == nil; i++ {
		err = g.recordHolder(ctx, apps[i].ID, apps[i].Space, apps[i].Custody, apps[i].CreatedBy)
	}
	return domain.Wrap(op, err)
}

// recordHolder also ends the grace period of a holder who has returned, so that it does not excuse a later departure.
func (g *Edge) recordHolder(ctx context.Context, id domain.ID, space string, stored domain.Custody,
	creator domain.ID) error {
	next := domain.Custody{Holder: stored.Holder}
	if stored.Holder.IsZero() {
		next.Holder = creator
	}
	if next == stored {
		return nil
	}

	departure, err := g.departureOf(ctx, next.Holder, space)
	if err != nil || (departure != "" && !stored.Holder.IsZero()) {
		return err
	}

	now := g.Now().UTC()
	if departure != "" {
		next.Excused = departure
		next.ExcusedUntil = now.Add(domain.CredentialGrace)
	}
	return g.Services.Programs.RecordCustody(ctx, domain.RecordCustody{
		Meta:     domain.Meta{At: now},
		ID:       id,
		Replaces: stored.Holder,
		Custody:  next,
	})
}
