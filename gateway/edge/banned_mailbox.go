package edge

import (
	"slices"

	"ticketing/domain"
)

// EvadesReadingBan reports whether the forum is private, and an address has the mailbox of an account that a ban keeps
// from reading it. It follows the settings that hold the content of linked authors.
func (c *Call) EvadesReadingBan(email string) (bool, error) {
	const op = "gateway.EvadesReadingBan"
	g := c.Edge
	settings := g.SignUpSettings()
	if email == "" || !g.Private() || settings.NoLinkHolds {
		return false, nil
	}

	links, err := c.lookupLinks(&Sighting{Email: email}, domain.FirstSpace, settings)
	if err != nil {
		return false, domain.Wrap(op, err)
	}
	linked, err := c.findLinked(domain.ID{}, domain.FirstSpace, links.personal)
	if err != nil {
		return false, domain.Wrap(op, err)
	}

	for _, author := range linked { // author.Ban may be a ban from one space that hides a server-wide one
		sanctions, err := g.Services.SanctionLists.AccountSanctions(c.Context(), author.ID, c.At)
		if err != nil {
			return false, domain.Wrap(op, err)
		}
		if slices.ContainsFunc(sanctions, func(s domain.Sanction) bool { return s.Suspends() && s.Active(c.At) }) {
			return true, nil
		}
	}
	return false, nil
}
