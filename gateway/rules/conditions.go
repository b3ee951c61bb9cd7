package rules

import (
	"bytes"
	"encoding/json/jsontext"
	"net/http"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

func etagOf(version uint64) string { return strconv.Quote(strconv.FormatUint(version, 10)) }

// requiredMatch reads If-Match, which may be omitted only to create something. current is 0 if that does not exist yet.
func requiredMatch(c *edge.Call, current uint64) (uint64, error) {
	if current > 0 {
		return c.IfMatch()
	}
	match, _, err := c.OptionalIfMatch()
	return match, err
}

// GetConditions returns the conditions rule of the request's space.
func (g *Handlers) GetConditions(c *edge.Call) error {
	r, err := g.Services.RuleEditor.Conditions(c.Context(), c.Slug())
	if err != nil {
		return domain.Wrap("gateway.GetConditions", err)
	}
	return sendConditions(c, &r)
}

func sendConditions(c *edge.Call, r *domain.Rule) error {
	out := api.Conditions{Enabled: !r.Active.IsZero(), Config: typedConfig(r.Config), ETag: etagOf(r.Changed)}
	if r.Shadow != nil {
		out.Shadow = typedConfig(r.Shadow.Config)
	}
	c.SetETag(r.Changed)
	return c.Reply(http.StatusOK, &out)
}

// PutConditions replaces the configuration of the conditions rule.
func (g *Handlers) PutConditions(c *edge.Call) error {
	var in api.ConditionsChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	if jsontext.Value(in.Config).Kind() != '{' {
		return domain.InvalidField("config", "The config must be a JSON object.")
	}
	r, err := g.Services.RuleEditor.Conditions(c.Context(), c.Slug())
	if err != nil {
		return domain.Wrap("gateway.PutConditions", err)
	}
	cmd := domain.SaveConditions{Config: bytes.Clone(in.Config), Shadow: in.Shadow, Why: in.Why}
	if cmd.IfMatch, err = requiredMatch(c, r.Changed); err != nil {
		return err
	}
	if err := normalizeConfigDomains("config", &cmd.Config, r.Config); err != nil {
		return err
	}
	draft := domain.SetRule{Config: cmd.Config}
	if err := g.markNewWords(c, &draft, &r); err != nil {
		return err
	}
	cmd.Config = draft.Config
	if r, err = g.saveConditions(c, cmd); err != nil {
		return err
	}
	return sendConditions(c, &r)
}

func (g *Handlers) saveConditions(c *edge.Call, cmd domain.SaveConditions) (r domain.Rule, err error) {
	if cmd.Meta, err = c.Meta(); err != nil {
		return r, err
	}
	cmd.By, cmd.Space = c.Caller.Principal(), c.Slug()
	r, err = g.Services.RuleEditor.SaveConditions(c.Context(), cmd)
	return r, domain.Wrap("gateway.saveConditions", err)
}
