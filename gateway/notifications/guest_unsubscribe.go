package notifications

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"net/http"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// A guest's address may be a stranger's, and one reader may be several guests. The unsubscribe link in a guest's email
// therefore names the mailbox, and not the guest.

// mailboxTokenPrefix tells these tokens from those of a [subscription].
const mailboxTokenPrefix = "mailbox."

// A mailboxSubscription is what a guest's unsubscribe link turns off.
type mailboxSubscription struct {
	space, address string
	request        bool // the link is in a request for confirmation
}

func mailboxCipher(secret []byte) cipher.AEAD {
	block, _ := aes.NewCipher(edge.Derive(secret, "ticketing unsubscribe mailbox 1")) // the key has a valid size
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}

// token encrypts the subscription, because URLs end up in logs. Like a member's token, it does not expire.
func (s mailboxSubscription) token(secret []byte) string {
	kind := "reply"
	if s.request {
		kind = "request"
	}

	sealed := mailboxCipher(secret).Seal(nil, nil, []byte(kind+" "+s.space+" "+s.address), nil)
	return mailboxTokenPrefix + base64.RawURLEncoding.EncodeToString(sealed)
}

func parseMailboxToken(secret []byte, token string) (s mailboxSubscription, ok bool) {
	encoded, ok := strings.CutPrefix(token, mailboxTokenPrefix)
	sealed, err := base64.RawURLEncoding.DecodeString(encoded)
	if !ok || err != nil {
		return s, false
	}

	opened, err := mailboxCipher(secret).Open(nil, nil, sealed, nil)
	parts := strings.SplitN(string(opened), " ", 3)
	if err != nil || len(parts) != 3 {
		return s, false
	}
	return mailboxSubscription{request: parts[0] == "request", space: parts[1], address: parts[2]}, true
}

// guestUnsubscribePath returns the link for an email to a guest.
func (g *Handlers) guestUnsubscribePath(s mailboxSubscription) string {
	return "/unsubscribe?token=" + s.token(g.Keys.Secret())
}

// mailboxOf returns the mailbox that a request's link is about. A link that names a guest is about their current
// address, which may be empty. ok is false for any other link.
func (g *Handlers) mailboxOf(c *edge.Call) (s mailboxSubscription, ok bool, err error) {
	token := string(c.QueryArgs().Peek("token"))
	if s, ok = parseMailboxToken(g.Keys.Secret(), token); ok {
		return s, true, nil
	}

	named, ok := parseToken(g.Keys.Secret(), token)
	if u, _ := g.Services.Query.User(c.Context(), named.user); !ok || !u.Guest {
		return s, false, nil
	}
	e, err := g.GuestEmail(c.Context(), named.user)
	if err != nil {
		return s, true, err
	}

	space, _, err := g.spaceOfGuest(c.Context(), named.user)
	return mailboxSubscription{space: space, address: e.Address, request: !e.Confirmed && e.Address != ""}, true, err
}

// spaceOfGuest returns the space of a guest's newest comment. known is false if they have none.
func (g *Handlers) spaceOfGuest(ctx context.Context, guest domain.ID) (space string, known bool, err error) {
	own, err := g.Services.Query.OwnComments(ctx, guest, 0, domain.Page{Limit: 1})
	if err != nil || len(own.Comments) == 0 {
		return "", false, err
	}
	return own.Comments[0].Space, true, nil
}

// unsubscribeMailbox deletes a mailbox from all guests of a site. It reports whether the recipient has declined a
// request, as opposed to ending emails that they had asked for.
func (g *Handlers) unsubscribeMailbox(ctx context.Context, s mailboxSubscription) (declined bool, err error) {
	if s.address == "" {
		return false, nil
	}
	addresses, err := g.addressesIn(ctx, s)
	if err != nil {
		return false, err
	}

	declined = s.request
	for _, e := range addresses {
		declined = declined && !e.Confirmed
	}
	if declined {
		if err := g.Decline(ctx, s.address); err != nil {
			return false, err
		}
	}

	for guest, e := range addresses {
		if err := g.deleteGuestEmail(ctx, guest, &e); err != nil {
			return false, err
		}
	}
	return declined, nil
}

// addressesIn returns, by guest, the addresses of a subscription's mailbox on its site.
func (g *Handlers) addressesIn(ctx context.Context, s mailboxSubscription) (map[domain.ID]domain.GuestEmail, error) {
	guests, err := g.Services.Notifications.GuestsWithMailbox(ctx, s.address)
	if err != nil {
		return nil, err
	}

	addresses := map[domain.ID]domain.GuestEmail{}
	for _, guest := range guests {
		space, known, err := g.spaceOfGuest(ctx, guest)
		if err != nil {
			return nil, err
		}
		e, err := g.GuestEmail(ctx, guest)
		if err != nil {
			return nil, err
		}
		if (!known || space == s.space) && domain.Mailbox(e.Address) == domain.Mailbox(s.address) {
			addresses[guest] = e
		}
	}
	return addresses, nil
}

func (g *Handlers) showGuestUnsubscribe(c *edge.Call, v unsubscribeView) error {
	v.Guest = true
	v.Labels = []string{"Replies to your comments"}
	v.Action = string(c.RequestURI())
	return g.Render(c, http.StatusOK, "unsubscribe.html", web.View{Title: "Unsubscribe", Data: &v})
}
