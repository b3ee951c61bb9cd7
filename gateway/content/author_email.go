package content

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// authorEmail records the caller's network, and returns their [accountFacts].
func authorEmail(c *edge.Call) domain.AuthorEmail {
	seen := c.SightingOf(c.Caller.User)
	c.RecordSightings(c.Slug(), seen)()
	return accountFacts(c, seen)
}

// accountFacts returns what rules may know about the caller's account. For an established author outside the widget,
// it reads only the token.
func accountFacts(c *edge.Call, seen edge.Sighting) (account domain.AuthorEmail) {
	g := c.Edge
	if c.Caller.Guest {
		account.HoldGuest = g.GuestPolicy(c.Space) != domain.GuestsAllowed
	} else {
		account = domain.AuthorEmailOf(c.Caller.Email, c.Caller.Verified)
		account.Handle = c.Caller.Handle
	}
	account.StaffInWidget = c.StaffInWidget()
	if seen.Established {
		return account
	}
	email := c.Caller.Email
	if strings.HasPrefix(email, "@") { // a widget's token has only the domain
		u, err := g.Services.Query.User(c.Context(), c.Caller.User)
		if err != nil { // the read model may not have a new account yet
			u, _ = g.Services.Users.User(c.Context(), c.Caller.User)
		}
		email = u.Email
	}
	seen.Email = email
	account.Links = c.CountLinks(seen)
	account.Challenge = c.Caller.Challenge
	return account
}
