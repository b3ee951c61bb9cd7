package settings

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// siteForNonMembers returns only what the sign-in and sign-up pages of a private forum show or link to.
func (g *Handlers) siteForNonMembers(s *domain.Site) api.Site {
	return api.Site{
		Name:        s.Name,
		Description: s.Description,
		Rules:       s.Rules,
		Privacy:     s.Privacy,
		Reasons:     s.Choices(),
		Helpline:    s.HelplineURL(),
		SignUps:     g.SignUpsOf(s).Mode(),
		Private:     s.Private,
		Version:     s.Moved,
	}
}

// embedsPublicComments reports whether another website shows comments that a private forum hides from its visitors.
func (g *Handlers) embedsPublicComments(c *edge.Call) bool {
	spaces, _ := c.Spaces() // a failed lookup only loses a hint
	return len(g.EmbedSettings(nil).Origins) > 0 || slices.ContainsFunc(spaces, func(s domain.Space) bool {
		return s.Public && len(s.Embed.Origins) > 0
	})
}

// closesWhenPrivate reports whether making the forum private would also change who can join.
func (g *Handlers) closesWhenPrivate() bool {
	return !g.Site().Private && g.SignUpSettings().Mode() == domain.SignUpsOpen && !g.ProviderDecidesSignUps()
}

// savedNotice returns the key of the message that confirms a change of the settings.
func savedNotice(before, now *domain.Site) string {
	switch {
	case now.Private == before.Private:
		return "site"
	case !now.Private:
		return "site-public"
	case now.SignUps.Mode() == domain.SignUpsApproval && before.SignUps.Mode() == domain.SignUpsOpen:
		return "site-closed"
	}
	return "site-private"
}
