package settings

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// SpaceChecklistPage redirects to the space's overview, which has the checklist.
func (g *Handlers) SpaceChecklistPage(c *edge.Call) error {
	return c.SeeOther("/admin" + web.InSpace(c.Slug()))
}

// addSpaceSteps adds the steps for a space's purpose. The embed setup has the steps for comments on a site.
func (g *Handlers) addSpaceSteps(c *edge.Call, list *checklist, rules []domain.Rule) {
	if c.Space.Purpose == domain.PurposeComments {
		return
	}
	if c.Space.Purpose == domain.PurposeModeration {
		g.addSpaceAPISteps(c, list)
	} else if totals, err := g.Services.Query.TotalsIn(c.Context(), c.Slug()); err == nil {
		list.add("thread", totals.Posts[domain.Approved.String()] > 0)
	}
	if members, err := g.Services.Spaces.Members(c.Context(), c.Slug(), domain.ID{}, domain.MaxLimit); err == nil {
		list.add("moderator", slices.ContainsFunc(members,
			func(m domain.Membership) bool { return m.Roles.Moderates() && m.User != c.Who.User }))
	}
	list.add("rule", slices.ContainsFunc(rules, isCustomRule))
}

func (g *Handlers) addSpaceAPISteps(c *edge.Call, list *checklist) {
	if keys, err := g.Services.Programs.APIKeys(c.Context()); err == nil {
		keys = slices.DeleteFunc(slices.Clone(keys),
			func(k domain.APIKey) bool { return k.Space != c.Slug() || !k.Scopes.Has(domain.ScopeJudge) })
		list.add("key", len(keys) > 0)
		list.add("request", slices.ContainsFunc(keys, func(k domain.APIKey) bool { return !k.UsedAt.IsZero() }))
	}
	if hooks, err := g.Services.Webhooks.Webhooks(c.Context()); err == nil {
		list.add("webhook", slices.ContainsFunc(hooks, func(w domain.Webhook) bool { return w.Space == c.Slug() }))
	}
}
