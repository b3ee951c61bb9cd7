package notifications

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
)

// A guest's unconfirmed address follows their comments. A publication causes the request for confirmation, and the
// address is deleted once no comment is left that could cause one.

// SaveGuestEmail stores the address that came with a comment of the caller. A retry of the request stores nothing.
func (g *Handlers) SaveGuestEmail(c *edge.Call, address account.GuestAddress, comment domain.ID) error {
	const op = "gateway.SaveGuestEmail"
	if address.Email == "" {
		return nil
	}

	guest := c.Caller.User
	err := g.Services.Notifications.SetGuestEmail(c.Context(), domain.SetGuestEmail{
		Meta:     domain.Meta{ID: domain.KeyCommandID(guest, "guest email", comment.String()), At: c.At},
		User:     guest,
		ID:       domain.NewID(guest.Slot(), c.At, edge.Entropy()),
		Address:  address.Email,
		Language: address.Language,
	})
	if err != nil {
		return domain.Wrap(op, err)
	}

	// The rules may have decided, and the dispatcher may have looked for an address, before it was stored.
	m, err := g.Services.Comments.Comment(c.Context(), comment)
	if err != nil {
		return domain.Wrap(op, ignoreNotFound(err))
	}
	d := &dispatcher{Handlers: g, ctx: c.Context()}
	if err := d.followComment(&m, c.At); err != nil {
		return domain.Wrap(op, err)
	}
	return domain.Wrap(op, d.flush())
}

// followComment acts on the unconfirmed address of a comment's author, after the comment has changed at a time.
func (d *dispatcher) followComment(m *domain.Comment, at time.Time) error {
	published := !m.Deleted && m.Status == domain.Approved
	if !published && !m.Deleted && m.Status != domain.Rejected {
		return nil
	}

	guest := m.Author.ID
	author, err := d.Services.Query.User(d.ctx, guest)
	if err == nil && !author.Guest { // a guest's account may be too new for the read model
		return nil
	}
	e, err := d.GuestEmail(d.ctx, guest)
	if err != nil || e.Address == "" || e.Confirmed || !e.Mail.IsZero() {
		return err
	}
	if !published {
		return d.dropUnusedAddress(m, &e, at)
	}

	n := domain.EmailNotification{
		Kind:         domain.KindComment,
		Subject:      m.ID,
		Version:      at.UnixMilli(),
		Confirmation: true,
	}
	return d.queue(domain.AddressedNotification{EmailNotification: n, User: guest, Delay: d.Config.ReplyEmailDelay})
}

// dropUnusedAddress deletes the address of a guest whose comment was rejected or deleted at a time, unless another of
// their comments still waits, or is about to cause the request.
func (d *dispatcher) dropUnusedAddress(gone *domain.Comment, e *domain.GuestEmail, at time.Time) error {
	entered := e.ID.Time()
	if entered.After(at) { // with a later comment, which the read model may lack
		return nil
	}

	own, err := d.Services.Query.OwnComments(d.ctx, gone.Author.ID, 0, domain.Page{Limit: domain.MaxLimit})
	needed := slices.ContainsFunc(own.Comments, func(m domain.Comment) bool {
		waits := m.Status == domain.Pending || m.Status == domain.Held
		publishedSince := m.Status == domain.Approved && !m.AppearedAt().Before(entered)
		return m.ID != gone.ID && (waits || publishedSince)
	})
	if err != nil || needed {
		return err
	}
	return d.deleteGuestEmail(d.ctx, gone.Author.ID, e)
}

// deleteGuestEmail deletes a guest's address, unless they have entered another since.
func (g *Handlers) deleteGuestEmail(ctx context.Context, guest domain.ID, e *domain.GuestEmail) error {
	_, err := g.Services.Notifications.ChangeEmailSettings(ctx, domain.ChangeEmailSettings{
		Meta:         domain.Meta{At: g.Now().UTC().Truncate(time.Millisecond)},
		User:         guest,
		Off:          domain.EmailReplies,
		GuestAddress: e.ID,
	})
	return ignoreNotFound(err)
}
