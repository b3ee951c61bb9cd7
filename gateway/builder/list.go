package builder

import (
	"errors"
	"net/http"
	"net/url"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/namecheck"
)

var errNoRule = domain.Errorf(domain.NotFound, "This rule does not exist. It may have been renamed or deleted.")

// A RuleView is a stored rule as the pages describe it.
type RuleView struct {
	*conditions.Rule
	Then    action
	If      *conditionform.Condition
	Expired bool
	Link    string // to its editor
	Names   bool   // it can stop a display name
	Flaw    string // why its condition cannot work, if an earlier release saved it or its list is empty
	// OffersBody says that the list offers the correction for a rule that counts appended text.
	OffersBody bool
}

func newRuleView(c *edge.Call, space string, r *conditions.Rule) *RuleView {
	then := actions[max(0, slices.IndexFunc(actions, func(a action) bool { return a.Name == r.Action }))]
	return &RuleView{
		Rule:    r,
		Then:    then,
		If:      conditionform.Of(&r.When).WithCategories(conditionform.CategoriesIn(c, space)),
		Expired: !r.Expires.IsZero() && !c.At.Before(r.Expires),
		Link:    editorLink(space, "rule", r.Name),
		Names:   space == domain.FirstSpace && r.StopsNames(),
	}
}

// SearchTexts returns the texts by which a search finds the rule.
func (r *RuleView) SearchTexts() []string {
	texts := []string{r.Name, r.Message, r.Note, r.Label}
	for _, condition := range r.When.Leaves("") {
		texts = append(texts, condition.Strings()...)
	}
	return texts
}

// Views describes the rules in a space's config of the conditions plugin. It returns none if it cannot read the config.
func Views(c *edge.Call, space string, config []byte) (views []*RuleView) {
	decoded, err := conditions.Decode(config)
	if err != nil {
		return nil
	}
	decoded.Upgrade()
	for i := range decoded.Rules {
		views = append(views, newRuleView(c, space, &decoded.Rules[i]))
	}
	return views
}

// editorLink returns the path of the editor in a space, with one query parameter.
func editorLink(space, param, value string) string {
	query := url.Values{param: {value}}
	if space != domain.FirstSpace {
		query.Set("space", space)
	}
	return Path + "/edit?" + query.Encode()
}

type listView struct {
	Rules     []*RuleView // in the order of evaluation
	Search    *web.RuleSearch
	Others    []otherRule // set for viewers who cannot open the list of all rules
	Basics    *Basics     // likewise
	Templates []templateGroupView
	Query     string
	Staff     bool
	Fold      bool // see [conditions.Config.FoldLetters]
	Paused    bool // there are rules, but an operator turned the plugin off
	Legacy    bool // the config has conditions that the builder cannot show
	Saved     bool // there is a history
}

// ListPage lists the space's rules.
func (g *Handlers) ListPage(c *edge.Call) error { return g.ShowList(c, http.StatusOK, nil) }

// ShowList renders the list. For a moderator it is the Rules page, and starts with the everyday choices.
func (g *Handlers) ShowList(c *edge.Call, status int, f *web.FormErrors) error {
	set, err := g.load(c)
	if err != nil {
		return err
	}
	v := &listView{
		Query:     web.InSpace(c.Slug()),
		Search:    web.RuleSearchOf(c, Path),
		Staff:     set.JudgeStaff,
		Templates: templateViews(c),
		Paused:    set.Paused(),
		Saved:     set.Stored.Changed != 0,
		Fold:      set.FoldLetters,
		Legacy:    len(set.Match)+len(set.Regex)+len(set.Any) > 0,
	}
	lists, err := g.Services.RuleEditor.NamedLists(c.Context(), c.Slug())
	if err != nil {
		return domain.Wrap("builder.ShowList", err)
	}
	env := conditions.EnvironmentOf(lists)
	valid := set.Validate() == nil
	env.Advisory = true
	env.Categories = new(conditionform.CategoriesIn(c, c.Slug()))
	for i := range set.Rules {
		if set.Rules[i].SetsHoldMode() && g.IsBlog(c.Context()) { // a blog has that choice only on the Rules page
			continue
		}

		r := newRuleView(c, c.Slug(), &set.Rules[i])
		if !v.Search.Add(r.SearchTexts()...) {
			continue
		}
		if flaw := new(conditions.Error); valid && errors.As(set.Flaw(env, i), &flaw) {
			r.Flaw = flaw.Problem
		}
		r.Names = r.Names && namecheck.Covers(&set.Stored)
		r.OffersBody = countsAppendedText(r.Rule)
		v.Rules = append(v.Rules, r)
	}
	slices.SortStableFunc(v.Rules, func(a, b *RuleView) int { return b.Priority - a.Priority })
	title := "Rule builder"
	if !c.MayOpen("/plugins/{name}", c.Slug()) {
		title = "Rules"
		if v.Others, err = g.otherRules(c); err != nil {
			return err
		}
		if v.Basics, err = g.Basics(c); err != nil {
			return err
		}
	}
	return g.render(c, status, "builder.html", web.View{
		Title:  title,
		Assets: []string{"rules.css"},
		Errors: f,
		Data:   v,
	})
}

// ListForm applies a change that needs no editor. The field do is one of:
//
//   - on, off, delete: for the rule in the field name
//   - body: makes that rule's conditions about length, equality and anchors refer to the body
//   - test: adds the content of a decision to that rule's tests, with the fields decision and match
//   - staff: sets whether the rules run on content by moderators and operators, with the field staff
//   - fold: sets whether words are also found in disguised letters, with the field fold
func (g *Handlers) ListForm(c *edge.Call, f *edge.Form) (err error) {
	do := f.Get("do")
	name := f.Get("name")
	next := g.Back(c, Path+web.InSpace(c.Slug()))
	notice := "builder-" + do
	if do != "staff" && do != "fold" {
		auditRule(c, do, name)
	}
	switch do {
	case "on", "off":
		err = g.updateRule(c, name, func(r *conditions.Rule) { r.Disabled = do == "off" })
	case "body":
		err = g.updateRule(c, name, func(r *conditions.Rule) { r.BodyOnly = new(true) })
	case "delete":
		err = g.update(c, func(set *ruleSet) error { return set.remove(name) })
	case "test":
		err, next = g.addTest(c, f), editorLink(c.Slug(), "rule", name)
	case "staff":
		notice = "noted"
		err = g.update(c, func(set *ruleSet) error { set.JudgeStaff = f.Get("staff") == "on"; return nil })
	case "fold":
		notice = "noted"
		err = g.update(c, func(set *ruleSet) error {
			set.FoldLetters = f.Get("fold") == "on"
			return nil
		})
	default:
		return conditionform.ErrBadForm
	}
	if err == nil {
		return web.RedirectWithFlash(c, next, notice)
	}
	return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.ShowList(c, status, f) })
}

func (g *Handlers) updateRule(c *edge.Call, name string, change func(*conditions.Rule)) error {
	return g.update(c, func(set *ruleSet) error {
		r := set.find(name)
		if r == nil {
			return errNoRule
		}
		change(r)
		return nil
	})
}

// remove deletes a rule, unless an exemption names it: without names, that exemption would cover all rules.
func (s *ruleSet) remove(name string) error {
	for _, r := range s.Rules {
		if r.Name != name && slices.Contains(r.Exempt, name) {
			return domain.Errorf(domain.Conflict,
				"The rule “%s” exempts content from this rule. Edit it first.", r.Name)
		}
	}
	s.Rules = slices.DeleteFunc(s.Rules, func(r conditions.Rule) bool { return r.Name == name })
	return nil
}

func (g *Handlers) addTest(c *edge.Call, f *edge.Form) error {
	decision, err := f.ID("decision")
	if err != nil {
		return err
	}
	if _, err := g.contentOf(c, decision); err != nil {
		return err
	}
	return g.updateRule(c, f.Get("name"), func(r *conditions.Rule) {
		r.Tests = withTest(r.Tests, decision.String(), f.Get("match") == "true")
	})
}

// contentOf returns what the rules saw in a decision. It is NotFound unless the request's rules cover its space.
func (g *Handlers) contentOf(c *edge.Call, decision domain.ID) (domain.Item, error) {
	item, err := g.Services.Moderation.Seen(c.Context(), decision)
	if domain.KindOf(err) == domain.NotFound || (err == nil && c.Space != nil && item.Space != c.Slug()) {
		return domain.Item{}, edge.NotFound()
	}
	return item, domain.Wrap("builder.contentOf", err)
}
