package sample

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample/community"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// priceRuleName differs from the name of the builder's template, which the owner may use too.
const priceRuleName = "Listings need a price"

// scriptRule returns the rule of the sample's script. If there is none, only the name is set.
func (g *Handlers) scriptRule(c *edge.Call) (*domain.Rule, error) {
	set, err := g.Services.Plugins.RuleSet(c.Context())
	if r := web.FindRule(&set, community.ScriptName); r != nil {
		return r, nil
	}
	return &domain.Rule{Name: community.ScriptName}, err
}

// addScript uploads and activates the script, unless the owner's version from an earlier copy still runs, or the
// rule requires a signature.
func (g *Handlers) addScript(c *edge.Call) error {
	r, err := g.scriptRule(c)
	if err != nil || !r.Idle() || r.Signed {
		return err
	}

	module, err := g.Services.Scripts.Build(community.Script())
	if err != nil {
		return err
	}
	v, _, err := g.Services.Plugins.Upload(c.Context(), domain.UploadPlugin{
		Meta:   c.FreshMeta(),
		By:     c.Caller.Principal(),
		Name:   r.Name,
		Module: module,
	})
	if err != nil || !v.State.Runnable() { // the server may require signatures
		return err
	}
	return g.activate(c, r, v.Digest)
}

// removeScript turns the script off, unless the owner has activated or is testing a version of their own. A plugin
// cannot be deleted, because replays need its versions.
func (g *Handlers) removeScript(c *edge.Call) error {
	r, err := g.scriptRule(c)
	if err != nil || r.Active.IsZero() || r.Shadow != nil || r.Canary != nil {
		return err
	}
	if sourceOf(c, r.Active) != community.Script().Script {
		return nil
	}
	return g.activate(c, r, domain.Digest{})
}

// activate makes a version the active one, and keeps the rule's settings. A zero digest turns the rule off.
func (g *Handlers) activate(c *edge.Call, r *domain.Rule, version domain.Digest) error {
	_, err := g.Services.Plugins.SetRule(c.Context(), domain.SetRule{
		Meta:      c.FreshMeta(),
		By:        c.Caller.Principal(),
		Name:      r.Name,
		Active:    version,
		Config:    r.Config,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		Limits:    r.Limits,
		Signed:    r.Signed,
		IfMatch:   r.Changed,
		Older:     true,
	})
	return err
}

// sourceOf returns a version's script, or "" if it has none. Unlike the digest, it does not depend on the release that
// built the version.
func sourceOf(c *edge.Call, version domain.Digest) string {
	scripts := c.Edge.Services.Scripts
	if scripts == nil {
		return ""
	}
	project, _ := scripts.Source(c.Context(), version) // an unreadable version counts as the owner's
	return project.Script
}

// priceRule accepts fewer ways to write a price than the builder's template, so that a newcomer can read it at a glance.
func priceRule(category string) conditions.Rule {
	lacks := func(op string, entries ...string) conditions.Node {
		return conditions.Node{Not: &conditions.Node{Field: conditions.FieldContent, Op: op, Value: entries}}
	}
	return conditions.Rule{
		Name:          priceRuleName,
		Action:        conditions.Reject,
		BeforeSending: true,
		Message:       "Please add a price, such as $40, or write that it is free or wanted.",
		When: conditions.Node{All: []conditions.Node{
			{Field: conditions.FieldKind, Op: conditions.OpIs, Value: []string{"post"}},
			{Field: conditions.FieldCategory, Op: conditions.OpIs, Value: []string{category}},
			lacks(conditions.OpContains, "$", "€", "£"),
			lacks(conditions.OpContainsWord, "free", "wanted", "dollars", "euros"),
		}},
	}
}

func isPriceRule(r conditions.Rule) bool { return r.Name == priceRuleName }

// addPriceRule adds the rule that speaks before sending. Saving would turn paused builder rules on, so it then does not.
func (g *Handlers) addPriceRule(c *edge.Call, category string) error {
	set, err := g.BuilderRules(c.Context(), domain.FirstSpace)
	if err != nil || set.Paused() {
		return err
	}

	return g.UpdateBuilderRules(c, domain.FirstSpace, func(set *web.BuilderRules) error {
		if !slices.ContainsFunc(set.Rules, isPriceRule) {
			set.Rules = append(set.Rules, priceRule(category))
		}
		return nil
	})
}

// removePriceRule deletes the rule, unless the owner has edited it, or has paused the builder's rules.
func (g *Handlers) removePriceRule(c *edge.Call) error {
	set, err := g.BuilderRules(c.Context(), domain.FirstSpace)
	if err != nil || set.Paused() || !slices.ContainsFunc(set.Rules, isOriginalPriceRule) {
		return err
	}
	if slices.ContainsFunc(set.Rules, func(r conditions.Rule) bool { return slices.Contains(r.Exempt, priceRuleName) }) {
		return nil // the owner's exemption needs it
	}

	return g.UpdateBuilderRules(c, domain.FirstSpace, func(set *web.BuilderRules) error {
		set.Rules = slices.DeleteFunc(set.Rules, isOriginalPriceRule)
		return nil
	})
}

// isOriginalPriceRule ignores whether the rule is on, and what saving it has added.
func isOriginalPriceRule(r conditions.Rule) bool {
	categories := categoriesOf(&r)
	if len(categories) != 1 {
		return false
	}

	original := priceRule(categories[0])
	original.Disabled = r.Disabled
	original.BodyOnly = r.BodyOnly
	want, wantErr := (&conditions.Config{Rules: []conditions.Rule{original}}).Marshal()
	got, gotErr := (&conditions.Config{Rules: []conditions.Rule{r}}).Marshal()
	return wantErr == nil && gotErr == nil && slices.Equal(want, got)
}

// categoriesInRules returns the slugs that the builder's rules refer to.
func (g *Handlers) categoriesInRules(c *edge.Call) (slugs []string, _ error) {
	set, err := g.BuilderRules(c.Context(), domain.FirstSpace)
	if err != nil {
		return nil, err
	}
	for i := range set.Rules {
		slugs = append(slugs, categoriesOf(&set.Rules[i])...)
	}
	return slugs, nil
}

func categoriesOf(r *conditions.Rule) (slugs []string) {
	for _, condition := range r.When.Leaves("") {
		if condition.Field == conditions.FieldCategory {
			slugs = append(slugs, condition.Strings()...)
		}
	}
	return slugs
}
