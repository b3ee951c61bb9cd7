package account

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// guestTokenPrefix tells a guest's confirmation token from a member's. Both open the same page.
const guestTokenPrefix = "guest."

var errGuestLink = domain.Errorf(domain.BadRequest,
	"This link is no longer valid. To get replies by email, enter your address with your next comment.")

func (g *Handlers) emailsGuests() bool {
	return g.Services.Mail != nil
}

// AsksGuestForEmail reports whether the widget offers the caller a field for an address. It does so until one is
// confirmed, so that a guest can correct a typo.
func (g *Handlers) AsksGuestForEmail(c *edge.Call) bool {
	if !g.emailsGuests() || g.GuestPolicy(c.Space) == domain.GuestsOff {
		return false
	}
	if c.Caller == nil || !c.Caller.Guest {
		return c.Caller == nil
	}

	ctx, cancel := context.WithTimeout(c.Context(), time.Second) // comments stay readable while a shard has no leader
	defer cancel()
	stored, err := g.GuestEmail(ctx, c.Caller.User)
	return err == nil && !stored.Confirmed
}

// A GuestAddress is a valid address that came with a comment. The zero value means that there is none to store.
type GuestAddress struct{ Email, Language string }

// CheckGuestEmail validates the address that came with the caller's comment, if any.
func (g *Handlers) CheckGuestEmail(c *edge.Call, address string) (GuestAddress, error) {
	if strings.TrimSpace(address) == "" || !g.emailsGuests() {
		return GuestAddress{}, nil
	}
	address, err := g.checkNewAddress(address)
	if err != nil {
		return GuestAddress{}, err
	}
	if !c.Caller.Guest {
		return GuestAddress{}, domain.InvalidField("email", "Only guests can leave an email address with a comment.")
	}

	tag, err := c.Query("lang")
	return GuestAddress{Email: address, Language: g.WidgetLanguage(c, tag).Code()}, err
}

// GuestConfirmationPath returns the link that confirms a guest's address. It signs nobody in.
func GuestConfirmationPath(secret []byte, guest, address domain.ID) string {
	return "/verify?token=" + guestToken(secret, guest, address)
}

// guestToken returns the prefix, and guest(16) MAC(16) in base64url. It is valid while that address is stored.
func guestToken(secret []byte, guest, address domain.ID) string {
	mac := hmac.New(sha256.New, secret)
	mac.Write(slices.Concat([]byte("guest email\x00"), guest[:], address[:]))
	return guestTokenPrefix + base64.RawURLEncoding.EncodeToString(slices.Concat(guest[:], mac.Sum(nil)[:16]))
}

func isGuestToken(token string) bool { return strings.HasPrefix(token, guestTokenPrefix) }

// guestOfToken returns the guest and the address that a token is for.
func (g *Handlers) guestOfToken(ctx context.Context, token string) (guest domain.ID, e domain.GuestEmail, err error) {
	raw, err := base64.RawURLEncoding.DecodeString(strings.TrimPrefix(token, guestTokenPrefix))
	if err != nil || len(raw) < len(guest) || domain.ID(raw).Slot() >= domain.Slots {
		return guest, e, errGuestLink
	}

	guest = domain.ID(raw)
	if e, err = g.GuestEmail(ctx, guest); err != nil {
		return guest, e, domain.Wrap("gateway.guestOfToken", err)
	}
	if e.Address == "" || !hmac.Equal([]byte(token), []byte(guestToken(g.Keys.Secret(), guest, e.ID))) {
		return guest, e, errGuestLink
	}
	return guest, e, nil
}

// showGuestConfirmation asks for a click. After that, the same link leads straight to the conversation.
func (g *Handlers) showGuestConfirmation(c *edge.Call, in authView) error {
	guest, e, err := g.guestOfToken(c.Context(), in.Token)
	if err != nil {
		return err
	}
	if e.Confirmed {
		return c.SeeOther(g.conversationURL(c.Context(), guest, e.Comment))
	}

	in.Guest = true
	if err := g.showVerify(c, http.StatusOK, in, nil); err != nil {
		return err
	}
	allowFormRedirect(c, "http: https:") // the blog may redirect again, for example to its www host
	return nil
}

func (g *Handlers) confirmGuestEmail(c *edge.Call, token string) error {
	guest, e, err := g.guestOfToken(c.Context(), token)
	if err != nil {
		return err
	}

	cmd := domain.ConfirmGuestEmail{Meta: c.FreshMeta(), User: guest, ID: e.ID}
	if err := g.Services.Notifications.ConfirmGuestEmail(c.Context(), cmd); err != nil {
		return domain.Wrap("gateway.confirmGuestEmail", err)
	}
	return c.SeeOther(g.conversationURL(c.Context(), guest, e.Comment))
}

// conversationURL leads to the first reply to a guest, which no email has told them of, or else to their own comment.
func (g *Handlers) conversationURL(ctx context.Context, guest, comment domain.ID) string {
	target, err := g.Services.Comments.Comment(ctx, comment)
	if err != nil || g.Private() {
		return "/"
	}

	if reply := FirstReply(ctx, g.Services.Query, guest, guest.Time()); reply != nil {
		target = *reply
	}
	return cmp.Or(g.HostPageURL(ctx, &target, guest), web.LinkToComment(target.Post, target.ID))
}

// FirstReply returns the oldest published reply to a guest since a time. It returns nil if it finds none.
func FirstReply(ctx context.Context, q domain.OwnQuery, guest domain.ID, since time.Time) *domain.Comment {
	found, _ := q.Notices(ctx, guest, since, domain.Page{Limit: domain.MaxLimit})
	for _, n := range slices.Backward(found.Notices) {
		if n.Kind == domain.NoticeReply && n.Comment != nil {
			return n.Comment
		}
	}
	return nil
}
