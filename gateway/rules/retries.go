package rules

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// This file has the responses to retries; see [edge.Route.Replay].

func (g *Handlers) replayRule(c *edge.Call, first *domain.StoredReply) error {
	name, err := visibleRuleName(c)
	if err != nil {
		return err
	}

	var set domain.RuleSet
	status := http.StatusOK
	if err := edge.DecodeReply(first, &set, &status); err != nil {
		return err
	}
	return g.sendRule(c, status, &set, name)
}

func replayConditions(c *edge.Call, first *domain.StoredReply) error {
	var set domain.RuleSet
	if err := first.Decode(&set); err != nil {
		return err
	}
	return sendConditions(c, web.FindRule(&set, domain.ConditionsRule))
}

func (g *Handlers) replayRuleList(c *edge.Call, first *domain.StoredReply) error {
	if first.Note == "" { // committed before the cluster's upgrade
		return g.ChangeRuleList(c)
	}

	name, err := c.PathName()
	if err != nil {
		return err
	}

	var set domain.RuleSet
	var out api.RuleListChanged
	if err := edge.DecodeReply(first, &set, &out); err != nil {
		return err
	}
	out.ETag = etagOf(web.FindRule(&set, name).Changed)
	return c.Reply(http.StatusOK, &out)
}

func (g *Handlers) replayNamedList(c *edge.Call, first *domain.StoredReply) error {
	var saved struct { // the part of control.SavedList that the response needs
		List domain.NamedList `cbor:"1,keyasint"`
	}
	outcome := listOutcome{Status: http.StatusOK}
	if err := edge.DecodeReply(first, &saved, &outcome); err != nil {
		return err
	}
	return g.sendSavedList(c, &saved.List, outcome)
}

func (g *Handlers) replayHashList(c *edge.Call, first *domain.StoredReply) error {
	var l domain.HashList
	status := http.StatusOK
	if err := edge.DecodeReply(first, &l, &status); err != nil {
		return err
	}
	return g.sendSavedHashList(c, status, &l)
}

func (g *Handlers) replaySigners(c *edge.Call, first *domain.StoredReply) error {
	var keys []domain.SignerKey
	if err := first.Decode(&keys); err != nil {
		return err
	}
	return g.sendSigners(c, keys)
}

// replayRuleForm confirms a form that was sent twice, which would otherwise conflict with its own change.
func replayRuleForm(c *edge.Call, _ *domain.StoredReply) error {
	name, err := visibleRuleName(c)
	if err != nil {
		return err
	}

	page := "/plugins/" + name
	if !c.IsOperator() {
		page += "/history"
	}
	return web.RedirectWithFlash(c, page+web.InSpace(c.Slug()), "noted")
}
