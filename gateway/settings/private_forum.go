package settings

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// siteForNonMembers returns only what the sign-in and sign-up pages of a private forum show or link to.
func siteForNonMembers(s *domain.Site) api.Site {
	return api.Site{
		Name:        s.Name,
		Description: s.Description,
		Rules:       s.Rules,
		Privacy:     s.Privacy,
		Reasons:     s.Choices(),
		Helpline:    s.HelplineURL(),
		SignUps:     s.SignUps.Mode(),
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

// savedNotice returns the key of the message that confirms a change of the settings.
func savedNotice(wasPrivate, private bool) string {
	switch {
	case private == wasPrivate:
		return "site"
	case private:
		return "site-private"
	}
	return "site-public"
}
