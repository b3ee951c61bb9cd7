package rules

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// A rollout is the part of a plugin's page about one version: how it differs from the rules that run now, and the
// steps that deploy it.
type rollout struct {
	*domain.PluginVersion
	Config         string        // with which it would run
	From           string        // describes the source of Config
	Shadow, Canary bool          // its current roles
	Backtest       *web.Backtest // nil unless the URL asks for it, because it takes seconds
}

// rolloutOf returns the rollout of the version in the parameter "version", or nil if that names no runnable version.
func (g *Handlers) rolloutOf(c *edge.Call, p *pluginCard) (*rollout, error) {
	digest, err := c.Query("version")
	v := p.Named(digest)
	if err != nil || v == nil || !v.State.Runnable() {
		return nil, err
	}

	r := &rollout{PluginVersion: v}
	r.Config, r.From = g.preset(p, v)
	r.From = strings.TrimPrefix(r.From, "For "+v.Version+": ")
	if p.Rule != nil {
		r.Shadow = p.Rule.Shadow != nil && p.Rule.Shadow.Digest == v.Digest
		r.Canary = p.Rule.Canary != nil && p.Rule.Canary.Digest == v.Digest
	}

	if c.QueryArgs().Has("backtest") && !p.Active(v.Digest) {
		cmd := p.activation(v, []byte(r.Config), p.ETag())
		r.Backtest = g.Backtest(c, c.Slug(), web.DraftOf(p.Rule, &cmd))
	}
	return r, nil
}

// RollsOut reports whether the page shows the rollout of a version.
func (p *pluginView) RollsOut(d domain.Digest) bool { return p.Rollout != nil && p.Rollout.Digest == d }

// ExplainsRejection reports whether the top of the page says why a version was rejected.
func (p *pluginView) ExplainsRejection(d domain.Digest) bool {
	return p.Rejected != nil && p.Rejected.Digest == d
}

// RolloutURL links to the rollout of a version.
func (p *pluginCard) RolloutURL(d domain.Digest) string { return p.URL("", "version", d.String()) }

// backtestChange is [web.Web.BacktestBeforeSaving] for a change of a rule. current is nil for a new rule.
func (g *Handlers) backtestChange(c *edge.Call, current *domain.Rule, cmd *domain.SetRule) error {
	if c.Sent == nil {
		return nil
	}
	versions, _ := c.Rules().Plugins(c.Context()) // only for the name, whose lack must not prevent a rollback

	draft := web.DraftOf(current, cmd)
	name := web.RuleTitle(cmd.Name)
	if v := findVersion(versions, cmd.Name, draft.Rules[0].Active); v != nil {
		name += " " + v.Version
	}

	return g.BacktestBeforeSaving(c, web.RuleChange{
		Space:  c.Slug(),
		Name:   name,
		Action: actionOf(current, cmd),
		Draft:  func() (domain.DryRun, error) { return draft, nil },
	})
}

func actionOf(current *domain.Rule, cmd *domain.SetRule) web.RuleAction {
	switch {
	case web.StartsCanary(current, cmd):
		return web.StartCanary
	case cmd.Active.IsZero():
		return web.TurnOff
	case current == nil || current.Active != cmd.Active:
		return web.Activate
	}
	return ""
}
