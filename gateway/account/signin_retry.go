package account

import (
	"errors"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// signInRetryWindow is short, because a retry presents a one-time code or an SSO JWT that has already been used.
const signInRetryWindow = 5 * time.Minute

// errRetryTooLate means that the first attempt's session is too old, has been refreshed, or has ended.
var errRetryTooLate = errors.New("the sign-in can no longer be repeated")

// signInMeta returns the metadata for one step of a sign-in, with a command ID that only its retries share.
func signInMeta(c *edge.Call, step string) domain.Meta {
	request := c.RetryID()
	if request.IsZero() {
		return c.FreshMeta()
	}
	return domain.Meta{ID: domain.DerivedCommandID(step, request[:]), At: c.At}
}

// repeatTokens responds to the retry of a sign-in. No token is stored: they are derived from the session again.
func (g *Handlers) repeatTokens(c *edge.Call, first domain.Session) (api.Token, error) {
	current, err := g.Services.Users.Session(c.Context(), first.User, first.ID)
	switch {
	case domain.KindOf(err) == domain.Unauthorized:
		return api.Token{}, errRetryTooLate
	case err != nil:
		return api.Token{}, domain.Wrap("gateway.repeatTokens", err)
	case current.Session.Refreshes != 1 || c.At.Sub(first.StartedAt).Abs() > signInRetryWindow:
		return api.Token{}, errRetryTooLate
	}
	return g.tokenResponse(current, refreshToken{first.User, first.ID, 1})
}
