package export

import (
	"context"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// addGuestEmail adds a guest's confirmed address for replies, if the export includes addresses.
func (e *exporter) addGuestEmail(r *api.Record) error {
	if !r.Guest || !e.emails {
		return nil
	}

	stored, err := step(func(ctx context.Context) (domain.GuestEmail, error) { return e.g.GuestEmail(ctx, r.ID) })
	if stored.Confirmed {
		r.ReplyEmail = stored.Address
		r.Locale = stored.Language
	}
	return err
}

// guestEmail gives a guest their address for replies. It does so only for a new account, so that a repeated import
// cannot undo an unsubscription.
func (r *restorer) guestEmail(rec *api.Record, result *api.RecordResult) error {
	if rec.ReplyEmail == "" || !rec.Guest || rec.Deleted || !result.Created {
		return nil
	}

	return r.g.Services.Notifications.SetGuestEmail(r.ctx, domain.SetGuestEmail{
		Meta:      r.meta(r.at),
		User:      result.ID,
		ID:        domain.NewID(result.ID.Slot(), r.at, edge.Entropy()),
		Address:   rec.ReplyEmail,
		Language:  r.g.Language(rec.Locale).Code(),
		Confirmed: true,
	})
}
