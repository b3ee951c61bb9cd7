package rules

import (
	"encoding/json/jsontext"
	"fmt"
	"net/http"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// GetDeployment returns what rules directories have applied in the request's space, and its policies.
func (g *Handlers) GetDeployment(c *edge.Call) error {
	d, err := g.Services.Deployments.Deployment(c.Context(), c.Slug())
	d.Applied = edge.OrEmpty(d.Applied)
	return c.Respond(&d, err)
}

// RecordApplied stores what a rules directory has applied.
func (g *Handlers) RecordApplied(c *edge.Call) error {
	var in api.AppliedObjects
	if err := c.JSON(&in); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}

	cmd := domain.RecordApplied{Meta: meta, By: c.Caller.Principal(), Space: c.Slug(), Applied: in.Applied}
	if err := g.Services.Deployments.RecordApplied(c.Context(), cmd); err != nil {
		return err
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// DryRun validates and backtests changes to rules and lists.
func (g *Handlers) DryRun(c *edge.Call) error {
	var in domain.DryRun
	if err := c.JSON(&in); err != nil {
		return err
	}
	switch {
	case in.Items < 0 || in.Items > domain.PreviewDecisions:
		return domain.InvalidField("items", "A dry run covers 0 to %d items.", domain.PreviewDecisions)
	case len(in.Rules) > domain.MaxRules:
		return domain.InvalidField("rules", "A rule set can have at most %d rules.", domain.MaxRules)
	case len(in.Lists) > domain.MaxNamedLists:
		return domain.InvalidField("lists", "A dry run can change at most %d lists.", domain.MaxNamedLists)
	case in.Without != nil && c.Space == nil:
		return domain.InvalidField("without", "Only a space can turn off server-wide rules.")
	case len(in.Without) > domain.MaxRules:
		return domain.InvalidField("without", "A rule set can have at most %d rules.", domain.MaxRules)
	}

	if err := g.normalizeDraftRules(c, in.Rules); err != nil {
		return err
	}
	for i := range in.Lists {
		l := &in.Lists[i]
		before, err := g.currentEntries(c, l.Name)
		if err != nil {
			return err
		}
		read, err := listParser{l.Kind, listLimit(c, domain.MaxNamedList), false, before}.parse("lists", l.Text)
		if err != nil {
			return err
		}
		l.Text = string(domain.ListText(storedEntries(l.Kind, read.Entries, before)))
	}

	if problems := append(g.uploadProblems(c, in.Rules), withoutProblems(c, in.Without)...); len(problems) > 0 {
		return c.Respond(&domain.DryRunResult{Problems: problems}, nil)
	}

	result, err := g.Services.Deployments.DryRun(c.Context(), c.Caller.Principal(), c.Slug(), &in)
	return c.Respond(&result, err)
}

// uploadProblems reports a deployment that the rate limit for uploads would stop partway, at its last new module.
func (g *Handlers) uploadProblems(c *edge.Call, rules []domain.DraftRule) []domain.DraftProblem {
	problem := domain.DraftProblem{Field: "module"}
	uploads := 0
	for _, r := range rules {
		if len(r.Module) > 0 {
			problem.Rule = r.Name
			uploads++
		}
	}

	switch wait, perHour := g.UploadWait(c, uploads); {
	case uploads == 0 || wait == 0:
		return nil
	case uploads > perHour:
		problem.Message = fmt.Sprintf("The changes need more uploads (%d) than the limit of %d per hour allows. "+
			"Deploy fewer plugins at once, or raise the setting limits.", uploads, perHour)
	default:
		problem.Message = fmt.Sprintf("The changes need more uploads (%d) than are left of the limit of %d per hour. "+
			"Try again in %v.", uploads, perHour, (wait + time.Second).Truncate(time.Second))
	}
	return []domain.DraftProblem{problem}
}

// withoutProblems names the server-wide rules that the caller may not turn on or off in the request's space.
func withoutProblems(c *edge.Call, without []string) (problems []domain.DraftProblem) {
	if without == nil || (c.Caller.Principal().Operates(domain.FirstSpace) && c.Caller.HasScope(domain.ScopeSpaces)) {
		return nil
	}

	for _, name := range slices.Concat(without, c.Space.Without) {
		if slices.Contains(without, name) != slices.Contains(c.Space.Without, name) {
			message := fmt.Sprintf("Turning the server-wide rule %.64q on or off needs an operator of the server, "+
				"or an API key for the whole server that also has the spaces scope.", name)
			problems = append(problems, domain.DraftProblem{Field: "without", Message: message})
		}
	}
	return problems
}

// normalizeDraftRules checks and normalizes rules as PutRule does.
func (g *Handlers) normalizeDraftRules(c *edge.Call, rules []domain.DraftRule) error {
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.DryRun", err)
	}

	for i := range rules {
		r := &rules[i]
		if err := domain.CheckPluginName(r.Name); err != nil {
			return err
		}
		if err := checkKinds("scope", r.Scope); err != nil {
			return err
		}
		if err := checkConfig("config", (*jsontext.Value)(&r.Config)); err != nil {
			return err
		}

		cmd := domain.SetRule{Config: r.Config}
		current := web.FindRule(&set, r.Name)
		if err := normalizeDomains(&cmd, current); err != nil {
			return err
		}
		if err := g.markNewWords(c, &cmd, current); err != nil {
			return err
		}
		r.Config = cmd.Config
	}
	return nil
}
