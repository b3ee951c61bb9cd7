package content

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// authorEmail returns what rules may know about the caller's account, and records the caller's network. For an
// established author, it reads only the token.
func authorEmail(c *edge.Call) (account domain.AuthorEmail) {
	g := c.Edge
	if !g.Knows(domain.Format6) {
		return account
	}
	if c.Who.Guest {
		account.HoldGuest = g.GuestPolicy(c.Space) != domain.GuestsAllowed
	} else if account = domain.AuthorEmailOf(c.Who.Email, c.Who.Verified); g.Knows(domain.Format7) {
		account.Handle = c.Who.Handle
	}
	if !g.HasAuthorLinks() {
		return account
	}
	seen := c.SightingOf(c.Who.User)
	c.RecordSightings(c.Slug(), seen)()
	if seen.Established {
		return account
	}
	// A widget's token has only the domain of the address, and the read model may not have a new account yet.
	u, err := g.Services.Query.User(c.Context(), c.Who.User)
	if err != nil {
		u, _ = g.Services.Users.User(c.Context(), c.Who.User)
	}
	seen.Mailbox = domain.Mailbox(u.Email)
	account.Links, account.Challenge = c.CountLinks(seen), u.Challenge
	return account
}
