package notifications

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/account"
)

// confirmationsPerDay limits the requests for confirmation that one mailbox gets, and those that one guest causes.
const confirmationsPerDay = 3

// confirmationText has nothing that the guest wrote: no name, comment, title or path. The address may be a stranger's.
const confirmationText = "Your comment on SITE was published. Confirm this address to see any replies, and to get " +
	"later ones by email:\n\nLINK\n\n" +
	"If you did not ask for this, ignore this email. Your address will be deleted in a week."

// addGuestEmail makes a guest with a confirmed address look like a member who wants emails only about replies.
func (g *Handlers) addGuestEmail(ctx context.Context, u *domain.User) error {
	if !u.Guest {
		return nil
	}

	e, err := g.GuestEmail(ctx, u.ID)
	if e.Confirmed {
		u.Email = e.Address
		u.Verified = true
		u.Emails = domain.EmailSettings{Immediate: domain.EmailReplies, Language: e.Language}
	}
	return err
}

// requestConfirmation queues the request to confirm an address, if the author of a published comment has left one.
func (d *dispatcher) requestConfirmation(ev *domain.Event) error {
	author, err := d.Services.Query.User(d.ctx, ev.Author)
	if err == nil && !author.Guest { // a guest's account may be too new for the read model
		return nil
	}
	e, err := d.GuestEmail(d.ctx, ev.Author)
	if err != nil || e.Address == "" || e.Confirmed || !e.Mail.IsZero() {
		return err
	}

	n := domain.EmailNotification{
		Kind:         domain.KindComment,
		Subject:      ev.Subject,
		Version:      ev.At.UnixMilli(),
		Confirmation: true,
	}
	return d.queue(domain.AddressedNotification{EmailNotification: n, User: ev.Author, Delay: d.Config.ReplyEmailDelay})
}

// sendConfirmation asks a guest to confirm their address, unless another email has, or the comment is hidden again.
func (g *Handlers) sendConfirmation(ctx context.Context, u *domain.User, m *domain.Mail, begin func() error) error {
	e, err := g.GuestEmail(ctx, u.ID)
	if err != nil || e.Address == "" || !account.HasMailbox(e.Address) || u.Disabled {
		return err
	}
	n := &m.Notifications[0]
	s, err := g.subjectOf(ctx, u, n)
	if err != nil || !s.root.Visible() || !s.content.Visible() {
		return err
	}
	if admitted, err := g.admits(ctx, u, n, s.root.Space); !admitted {
		return err
	}
	if allowed, err := g.chargeConfirmation(ctx, u.ID, &e); !allowed {
		return err
	}

	err = g.Services.Notifications.ClaimGuestConfirmation(ctx, domain.ClaimGuestConfirmation{
		Meta:    domain.Meta{At: g.Now().UTC().Truncate(time.Millisecond)},
		User:    u.ID,
		ID:      e.ID,
		Mail:    m.ID,
		Comment: n.Subject,
	})
	if err != nil {
		return err
	}

	u.Emails.Language = e.Language
	c := g.composerFor(u, domain.EmailReplies, s.space)
	link := g.Home() + account.GuestConfirmationPath(g.Keys.Secret(), u.ID, e.ID)
	c.paragraph(c.language.Letter(confirmationText, []string{"SITE", cmp.Or(s.space, c.site), "LINK", link}))
	message := c.finish(domain.EmailMessage{To: e.Address, Subject: c.language.Say("Get replies to your comment")})
	return g.mailer.SendMessage(ctx, message, begin)
}

// chargeConfirmation reports whether a request is within the limits. All attempts for one address count once.
func (g *Handlers) chargeConfirmation(ctx context.Context, guest domain.ID, e *domain.GuestEmail) (bool, error) {
	for _, key := range []string{guest.String(), domain.Mailbox(e.Address)} {
		spent, err := g.Services.SignUps.Spend(ctx, domain.Spend{
			Key:    "guest confirmation " + key,
			Limit:  confirmationsPerDay,
			Until:  g.Now().Add(24 * time.Hour),
			Holder: domain.Hash64(e.ID[:]),
		})
		if err != nil || spent == domain.SpendRefused {
			return false, err
		}
	}
	return true, nil
}
