package notifications

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// subscription is what an unsubscribe link turns off.
type subscription struct {
	user       domain.ID
	categories domain.EmailCategories
}

// token returns user(16) categories(1) MAC(16) in base64url. The MAC is keyed with the cluster's secret, which unlike
// the signing keys is never rotated, so a token does not expire. All it can do is turn emails off.
func (s subscription) token(secret []byte) string {
	signed := append(s.user[:], byte(s.categories))
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte("unsubscribe\x00"))
	mac.Write(signed)
	return base64.RawURLEncoding.EncodeToString(append(signed, mac.Sum(nil)[:16]...))
}

func parseToken(secret []byte, token string) (s subscription, ok bool) {
	raw, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil || len(raw) <= len(s.user) {
		return s, false
	}
	s = subscription{domain.ID(raw), domain.EmailCategories(raw[len(s.user)])}
	return s, hmac.Equal([]byte(s.token(secret)), []byte(token))
}

func (g *Handlers) unsubscribePath(s subscription) string {
	return "/unsubscribe?token=" + s.token(g.Keys.Secret())
}

func (g *Handlers) subscriptionOf(c *edge.Call) (subscription, error) {
	token, err := c.Query("token")
	s, ok := parseToken(g.Keys.Secret(), token)
	if err != nil || !ok {
		return s, domain.Errorf(domain.BadRequest,
			"This unsubscribe link is incomplete or not valid. Sign in to change your notification settings.")
	}
	return s, nil
}

type unsubscribeView struct {
	Labels    []string
	Action    string
	AllAction string // turns every category off; empty if Action does
	Done      bool
	Guest     bool // has no other emails and no settings
	Declined  bool // the mailbox gets no more requests for confirmation
}

func (g *Handlers) showUnsubscribe(c *edge.Call, s subscription, v unsubscribeView) error {
	for _, f := range settingsIn(new(api.EmailSettings)) {
		if s.categories&f.category != 0 {
			v.Labels = append(v.Labels, g.labelOf(c, f))
		}
	}
	v.Action = g.unsubscribePath(s)
	if s.categories != domain.EmailEvery {
		v.AllAction = g.unsubscribePath(subscription{s.user, domain.EmailEvery})
	}
	return g.Render(c, http.StatusOK, "unsubscribe.html", web.View{Title: "Unsubscribe", Data: &v})
}

// UnsubscribePage asks for confirmation. It changes nothing, because mail scanners open links.
func (g *Handlers) UnsubscribePage(c *edge.Call) error {
	if _, ofGuest, _ := g.mailboxOf(c); ofGuest {
		return g.showGuestUnsubscribe(c, unsubscribeView{})
	}

	s, err := g.subscriptionOf(c)
	if err != nil {
		return err
	}
	return g.showUnsubscribe(c, s, unsubscribeView{})
}

// Unsubscribe serves both the page's form and the one-click POST of RFC 8058, which has no cookie and no CSRF token,
// and must not be redirected.
func (g *Handlers) Unsubscribe(c *edge.Call) error {
	mailbox, ofGuest, err := g.mailboxOf(c)
	if err != nil {
		return domain.Wrap("gateway.Unsubscribe", err)
	}
	if ofGuest {
		declined, err := g.unsubscribeMailbox(c.Context(), mailbox)
		if err != nil {
			return domain.Wrap("gateway.Unsubscribe", err)
		}
		return g.showGuestUnsubscribe(c, unsubscribeView{Done: true, Declined: declined})
	}

	s, err := g.subscriptionOf(c)
	if err != nil {
		return err
	}
	_, err = g.Services.Notifications.ChangeEmailSettings(c.Context(),
		domain.ChangeEmailSettings{Meta: c.FreshMeta(), User: s.user, Off: s.categories})
	if err != nil && domain.KindOf(err) != domain.NotFound { // a deleted account gets no email anyway
		return domain.Wrap("gateway.Unsubscribe", err)
	}
	return g.showUnsubscribe(c, s, unsubscribeView{Done: true})
}
