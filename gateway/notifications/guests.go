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

// The request for confirmation has nothing that a commenter wrote: no name, comment, title or path. The address may be
// a stranger's.
const (
	publishedText = "Your comment on SITE was published. Confirm this address to see any replies, and to get " +
		"later ones by email:"
	repliedText = "Your comment on SITE was published, and you have a reply. Confirm this address to read it, and to " +
		"get later replies by email:"
	notYouText = "If you did not ask for this, ignore this email. Your address will be deleted in a week."
)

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
	declined, err := g.HasDeclined(ctx, e.Address)
	if err != nil {
		return err
	}
	if declined {
		return g.deleteGuestEmail(ctx, u.ID, &e)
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

	return g.mailer.SendMessage(ctx, g.composeConfirmation(ctx, u, &e, s), begin)
}

func (g *Handlers) composeConfirmation(ctx context.Context, u *domain.User, e *domain.GuestEmail,
	s *subject) domain.EmailMessage {
	u.Emails.Language = e.Language
	unsubscribe := g.guestUnsubscribePath(mailboxSubscription{space: s.slug, address: e.Address, request: true})
	c := g.composerFor(ctx, u, unsubscribe, s.space)

	title := "Get replies to your comment"
	text := publishedText
	if account.FirstReply(ctx, g.Services.Query, u.ID, u.CreatedAt) != nil {
		title = "You have a reply"
		text = repliedText
	}

	link := g.Home() + account.GuestConfirmationPath(g.Keys.Secret(), u.ID, e.ID)
	c.paragraph(c.language.Letter(text, []string{"SITE", cmp.Or(s.space, c.site)}))
	c.action("Confirm your email address", link)
	c.paragraph(c.language.Say(notYouText))
	return c.finish(domain.EmailMessage{To: e.Address, Subject: c.language.Say(title)})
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
