package rules

import (
	"cmp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// This file lets the script editor use the same code as the pages of a plugin.

// Upload registers a module and counts it against the rate limit for uploads. Uploading is idempotent, so it leaves the
// request's idempotency key to the command that follows.
func (g *Handlers) Upload(c *edge.Call, name string, module []byte) (v domain.PluginVersion, existed bool, err error) {
	if err := g.ChargeUpload(c); err != nil {
		return v, false, err
	}
	return g.register(c, c.FreshMeta(), name, module)
}

// BacktestScript returns the effect of activating a module that may not be uploaded yet. For a new rule, only the name
// is set.
func (g *Handlers) BacktestScript(c *edge.Call, r *domain.Rule, module, config []byte) *web.Backtest {
	cmd := baseCommand(r)
	cmd.Active = domain.DigestOf(module)
	cmd.Config = config

	change := web.DraftOf(r, &cmd)
	change.Rules[0].Module = module
	return g.Backtest(c, c.Slug(), change)
}

// StartShadow gives a rule a shadow, and redirects to the plugin's page. For a new rule, only the name is set.
func (g *Handlers) StartShadow(c *edge.Call, r *domain.Rule, shadow *domain.Candidate) error {
	cmd := baseCommand(r)
	cmd.Shadow = shadow
	if _, err := g.change(c, cmd); err != nil {
		return err
	}
	if r.Active.IsZero() {
		return web.RedirectWithFlash(c, "/plugins/"+r.Name, "watching")
	}
	return web.RedirectWithFlash(c, "/plugins/"+r.Name, "shadowed")
}

// FormConfig returns a form's config field as a rule would store it. A blank field is the empty object.
func FormConfig(f *edge.Form) ([]byte, error) {
	value, err := formConfig(f)
	if err = cmp.Or(err, checkConfig("config", &value)); err != nil || len(value) == 0 {
		return []byte("{}"), err
	}
	config := []byte(value)
	err = normalizeConfigDomains("config", &config)
	return config, err
}

// HasScript reports whether the viewer can open a version in the script editor.
func (p *pluginTop) HasScript(v domain.PluginVersion) bool { return opensInEditor(p.call, &v) }

func opensInEditor(c *edge.Call, v *domain.PluginVersion) bool {
	scripts := c.Edge.Services.Scripts
	return scripts != nil && scripts.IsScript(v.Manifest) && c.MayOpen("/plugins/scripts/edit", c.Slug())
}
