package builder

import (
	"bytes"
	"cmp"
	"encoding/json/v2"
	"slices"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/ruleconfig"
)

const (
	toxicityRule    = "toxicity"
	swearingSetting = "allow_swearing"
)

// swearingView is the setting of the toxicity rules that apply in a site, which can be the server's and its own.
type swearingView struct {
	Checked   bool // a toxicity rule applies
	Allowed   bool
	Inherited bool // the server's rule applies, and this page may not change it
	Outdated  bool // a rule's version lacks the setting
}

func (s *site) toxicityRules() []siteRule {
	return slices.DeleteFunc(slices.Clone(s.rules), func(r siteRule) bool { return r.Name != toxicityRule })
}

func allowsSwearing(config []byte) bool {
	var settings map[string]any
	return json.Unmarshal(config, &settings) == nil && settings[swearingSetting] == true
}

func (g *Handlers) swearing(c *edge.Call, s *site) (swearingView, error) {
	versions, err := g.Services.Plugins.Plugins(c.Context())
	v := swearingView{Allowed: true}
	for _, r := range s.toxicityRules() {
		v.Checked = true
		v.Allowed = v.Allowed && allowsSwearing(r.Config)
		v.Inherited = v.Inherited || (r.owner != s.slug && !(s.whole && c.MayOpen("/plugins", "")))
		v.Outdated = v.Outdated || !slices.ContainsFunc(versions, func(p domain.PluginVersion) bool {
			return p.Digest == r.Active && bytes.Contains([]byte(p.Manifest.Config), []byte(swearingSetting))
		})
	}
	return v, domain.Wrap("builder.swearing", err)
}

// allowSwearing changes the setting in each toxicity rule of the site, because the strictest rule decides.
func (g *Handlers) allowSwearing(c *edge.Call, s *site, allow bool) error {
	const op = "builder.allowSwearing"
	v, err := g.swearing(c, s)
	if err != nil {
		return err
	}
	if !c.IsOperator() || v.Inherited {
		return domain.Errorf(domain.Forbidden, "")
	}
	if _, err := c.Meta(); err != nil { // refuses a form that was only restored after signing in
		return err
	}

	c.AuditDetail(swearingSetting, strconv.FormatBool(allow))
	for _, r := range s.toxicityRules() {
		if allowsSwearing(r.Config) == allow {
			continue
		}
		config, err := ruleconfig.Set([]byte(cmp.Or(string(r.Config), "{}")), swearingSetting,
			strconv.AppendBool(nil, allow))
		if err != nil {
			return domain.Wrap(op, err)
		}

		cmd := domain.SetRule{
			Meta:      c.FreshMeta(),
			By:        c.Caller.Principal(),
			Name:      r.Name,
			Active:    r.Active,
			Config:    config,
			OnFailure: r.OnFailure,
			Scope:     r.Scope,
			Shadow:    r.Shadow,
			Canary:    r.Canary,
			Limits:    r.Limits,
			Signed:    r.Signed,
			IfMatch:   r.Changed,
			Older:     true,
		}
		if !allow || len(s.toxicityRules()) == 1 { // allowing it in one of two rules releases nothing
			err = g.BacktestBeforeSaving(c, web.RuleChange{
				Space: r.owner,
				Name:  "Allow swearing",
				Draft: func() (domain.DryRun, error) { return web.DraftOf(&r.Rule, &cmd), nil },
			})
		}
		if err != nil {
			return err
		}
		if _, err := g.rulesOf(r.owner).SetRule(c.Context(), cmd); err != nil {
			return domain.Wrap(op, err)
		}
	}
	return nil
}
