package rules

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// A markView is the part of a plugin's page that shows the rule to authors before they send.
type markView struct {
	On      bool
	Refusal string // why the rule cannot be marked
}

// Mark returns nil if no version of the plugin can run.
func (p *pluginTop) Mark() *markView {
	deciding := p.First()
	if deciding == nil {
		return nil
	}
	if p.Rule != nil && p.Rule.BeforeSending {
		return &markView{On: true}
	}

	err := deciding.Manifest.CheckBeforeSending()
	if err == nil && p.Rule != nil && p.Rule.Canary != nil {
		if canary := p.Version(p.Rule.Canary.Digest); canary != nil {
			err = canary.Manifest.CheckBeforeSending()
		}
	}
	if e, ok := web.AsError(err); ok && len(e.Fields) > 0 {
		return &markView{Refusal: e.Fields[0].Message}
	}
	return &markView{}
}

// markRule shows a rule to authors before they send, and turns it on if it is off.
func (g *Handlers) markRule(c *edge.Call, p *pluginTop, etag uint64) error {
	var cmd domain.SetRule
	if p.Judges() {
		cmd = baseCommand(p.Rule)
		cmd.IfMatch = etag
	} else {
		v, config, err := g.currentSettings(c, &p.pluginCard)
		if err != nil {
			return err
		}
		cmd = p.activation(v, config, etag)
	}

	cmd.BeforeSending = new(true)
	return g.sendChange(c, cmd)
}

// unmarkRule stops showing a rule before sending, and keeps the rest of the rule.
func (g *Handlers) unmarkRule(c *edge.Call, p *pluginTop, etag uint64) error {
	if p.Rule == nil || !p.Rule.BeforeSending {
		return nil
	}

	cmd := baseCommand(p.Rule)
	cmd.IfMatch = etag
	cmd.BeforeSending = new(false)
	return g.sendChange(c, cmd)
}
