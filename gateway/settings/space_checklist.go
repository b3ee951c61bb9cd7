package settings

import (
	"net/http"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// SpaceChecklistPage shows the setup steps for a space's purpose. The embed setup has the steps for comments on a site.
func (g *Handlers) SpaceChecklistPage(c *edge.Call) error {
	if c.Space == nil {
		return c.SeeOther("/admin")
	}
	if c.Space.Purpose == domain.PurposeComments {
		return c.SeeOther("/admin/embed" + web.InSpace(c.Slug()))
	}
	var list checklist
	if c.Space.Purpose == domain.PurposeModeration {
		g.addSpaceAPISteps(c, &list)
	} else if totals, err := g.Services.Query.TotalsIn(c.Context(), c.Slug()); err == nil {
		list.add("thread", totals.Posts[domain.Approved.String()] > 0)
	}
	if members, err := g.Services.Spaces.Members(c.Context(), c.Slug(), domain.ID{}, domain.MaxLimit); err == nil {
		list.add("moderator", slices.ContainsFunc(members,
			func(m domain.Membership) bool { return m.Roles.Moderates() && m.User != c.Who.User }))
	}
	if set, err := c.Rules().RuleSet(c.Context()); err == nil {
		list.add("rule", slices.ContainsFunc(set.Rules, isCustomRule))
	}
	return g.Render(c, http.StatusOK, "space_checklist.html", web.View{Title: "Set up this space", Data: &list})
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
