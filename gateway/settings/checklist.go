package settings

import (
	"cmp"
	"encoding/json"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// The cookie that hides the setup checklist in one browser.
const (
	checklistCookie    = "checklist"
	checklistCookieAge = 365 * 24 * 60 * 60 // seconds
)

type checklist struct {
	Steps []setupStep
	Done  int
	Space string // the slug of the first space with a site, for the links of the comments checklist
}

// setupStep is an item of the checklist. The template has the text and the link for each name.
type setupStep struct {
	Name string
	Done bool
}

func (l *checklist) add(name string, done bool) {
	l.Steps = append(l.Steps, setupStep{name, done})
	if done {
		l.Done++
	}
}

// ChecklistForm stores an answer to one of the checklist's questions, or hides or shows the checklist in this browser.
func (g *Handlers) ChecklistForm(c *edge.Call, f *edge.Form) error {
	cmd := domain.ChangeSite{Meta: c.FreshMeta(), IfMatch: domain.AnyMatch}
	if purpose := domain.Purpose(f.Get("purpose")); purpose != "" {
		g.setPurpose(&cmd, purpose)
	}
	if answer := f.Get("images"); answer != "" {
		cmd.ImageUploads = new(answer == "on")
		cmd.ImagesDecided = new(true)
	}
	if cmd.Purpose == nil && cmd.ImageUploads == nil {
		c.AuditAction(edge.NotAudited)
	} else if _, err := g.change(c, cmd); err != nil {
		return err
	}

	if f.Get("dismiss") != "" {
		g.SetCookie(c, checklistCookie, "dismissed", checklistCookieAge)
	} else {
		g.SetCookie(c, checklistCookie, "", -1)
	}
	return c.SeeOther("/admin")
}

// checklist derives the setup steps of the server or space from its state. It leaves out a step whose state cannot be
// read, so that the page still opens during an outage.
func (g *Handlers) checklist(c *edge.Call, rules []domain.Rule) *checklist {
	var list checklist
	switch purpose := g.Site().Purpose; {
	case c.Space != nil:
		g.addSpaceSteps(c, &list, rules)
	case purpose == domain.PurposeComments:
		g.addCommentsSteps(c, &list)
	case purpose == domain.PurposeModeration:
		g.addModerationSteps(c, &list, rules)
	default:
		g.addForumSteps(c, &list, rules)
	}
	return &list
}

func (g *Handlers) addCommentsSteps(c *edge.Call, list *checklist) {
	list.add("name", g.Site().Name != "")
	if spaces, err := c.Spaces(); err == nil {
		seen := false
		for _, space := range append(spaces, domain.Space{Embed: g.EmbedSettings(nil)}) {
			for _, origin := range space.Embed.Origins {
				list.Space = cmp.Or(list.Space, space.Slug, edge.FirstSpaceName)
				seen = seen || g.widgetSeen(space.Slug, origin)
			}
		}
		list.add("site", list.Space != "")
		list.add("snippet", seen)
	}
	if imports, err := g.Services.Imports.Imports(c.Context(), false); err == nil {
		list.add("import", slices.ContainsFunc(imports,
			func(im domain.Import) bool { return im.State == domain.ImportDone }))
	}
	list.add("notifications", g.emailWorks())
}

func (g *Handlers) addModerationSteps(c *edge.Call, list *checklist, rules []domain.Rule) {
	if spaces, err := c.Spaces(); err == nil {
		list.add("space", len(spaces) > 0)
	}
	if done, err := g.hasIntegration(c); err == nil {
		list.add("key", done)
	}
	g.addReviewSteps(c, list, rules)
}

func (g *Handlers) addForumSteps(c *edge.Call, list *checklist, rules []domain.Rule) {
	list.add("name", g.Site().Name != "")
	list.add("guidelines", g.Site().Rules != "")
	list.add("images", g.Site().ImageUploads || g.Site().ImagesDecided)
	list.add("email", g.emailWorks())
	g.addReviewSteps(c, list, rules)
	if done, err := g.hasIntegration(c); err == nil {
		spaces, _ := c.Spaces() // the other integrations still count
		list.add("integration", done || len(g.EmbedSettings(nil).Origins) > 0 ||
			slices.ContainsFunc(spaces, func(s domain.Space) bool { return len(s.Embed.Origins) > 0 }))
	}
}

func (g *Handlers) addReviewSteps(c *edge.Call, list *checklist, rules []domain.Rule) {
	staff := domain.PeopleFilter{Role: domain.RoleModerator | domain.RoleOperator}
	if found, err := g.Services.Query.People(c.Context(), staff, domain.Page{Limit: 2}); err == nil {
		list.add("moderator", slices.ContainsFunc(found.People,
			func(u domain.User) bool { return u.ID != c.Caller.User }))
	}
	if rules != nil {
		list.add("rule", slices.ContainsFunc(rules, isCustomRule))
	}
	if models, err := g.Services.Models.ModelEndpoints(c.Context()); err == nil {
		list.add("model", slices.ContainsFunc(models, func(e domain.ModelEndpoint) bool {
			return e.Enabled && e.Format == domain.ModelFormatLocal
		}))
	}
}

// isCustomRule reports whether a rule was made on this server: an uploaded plugin, or at least one condition.
func isCustomRule(r domain.Rule) bool {
	var config struct{ Rules, Any, Match, Regex []json.RawMessage }
	if r.Name == "conditions" && json.Unmarshal(r.Config, &config) == nil {
		return !r.Idle() && len(config.Rules)+len(config.Any)+len(config.Match)+len(config.Regex) > 0
	}
	return !r.Active.IsZero() && !r.Trusted
}

func (g *Handlers) hasIntegration(c *edge.Call) (bool, error) {
	s := &g.Services

	keys, err := s.Programs.APIKeys(c.Context())
	if err != nil {
		return false, err
	}
	apps, err := s.Apps.Apps(c.Context())
	if err != nil {
		return false, err
	}
	hooks, err := s.Webhooks.Webhooks(c.Context())
	if err != nil {
		return false, err
	}
	return len(keys)+len(apps)+len(hooks) > 0, nil
}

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
			func(m domain.Membership) bool { return m.Roles.Moderates() && m.User != c.Caller.User }))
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
