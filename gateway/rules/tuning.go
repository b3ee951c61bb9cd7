package rules

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/tuning"
)

const (
	maxBudget         = 1_000_000
	defaultTuningDays = 28
)

// tune runs the tuner with the request's budget and days.
func (g *Handlers) tune(c *edge.Call) (none api.Tuning, _ error) {
	budget, budgetErr := c.Query("budget")
	days, daysErr := c.Query("days")
	if err := cmp.Or(budgetErr, daysErr); err != nil {
		return none, err
	}
	var q api.TuningQuery
	var err error
	if q.Budget, err = strconv.Atoi(strings.TrimSpace(budget)); err != nil || q.Budget < 1 || q.Budget > maxBudget {
		return none, domain.InvalidField("budget", "Enter a whole number of items per day, from 1 to %d.", maxBudget)
	}
	q.Days, err = strconv.Atoi(cmp.Or(days, strconv.Itoa(defaultTuningDays)))
	if err != nil || q.Days < 1 || q.Days > domain.QualityKeptDays {
		return none, domain.InvalidField("days", "The days parameter must be from 1 to %d.", domain.QualityKeptDays)
	}
	return g.Services.Tuner.Tune(c.Context(), c.Caller.User, c.Slug(), q)
}

// Tune proposes hold thresholds for a review budget.
func (g *Handlers) Tune(c *edge.Call) error {
	t, err := g.tune(c)
	return c.Respond(&t, err)
}

// CancelTuning cancels the caller's run, if there is one.
func (g *Handlers) CancelTuning(c *edge.Call) error {
	g.Services.Tuner.CancelTuning(c.Caller.User, c.Slug())
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// StartTuningShadows starts a proposal's changes as shadows.
func (g *Handlers) StartTuningShadows(c *edge.Call) error {
	var in api.TuningShadows
	if err := c.JSON(&in); err != nil {
		return err
	}
	return c.NoContent(g.startShadows(c, in.Changes))
}

// startShadows checks all changes before it applies the first. Each rule is a command of its own. A rule that already
// has the shadow is skipped, so a request that failed halfway can be repeated.
func (g *Handlers) startShadows(c *edge.Call, changes []api.TuningChange) error {
	const op = "gateway.startShadows"
	if len(changes) == 0 {
		return domain.InvalidField("changes", "Provide at least one change.")
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return domain.Wrap(op, err)
	}
	var commands []*domain.SetRule
	for i, change := range changes {
		if slices.ContainsFunc(changes[:i], func(o api.TuningChange) bool { return o.Rule == change.Rule }) {
			return domain.InvalidField("changes", "Name each rule only once.")
		}
		cmd, err := shadowWith(web.FindRule(&set, change.Rule), &change)
		if err != nil {
			return err
		}
		if cmd != nil {
			commands = append(commands, cmd)
		}
	}
	for _, cmd := range commands {
		cmd.Meta, cmd.By = c.FreshMeta(), c.Caller.Principal()
		if _, err := c.Rules().SetRule(c.AuditItem("plugin", cmd.Name), *cmd); err != nil {
			return domain.Wrap(op, err)
		}
	}
	return nil
}

// shadowWith returns the command that shadows a rule with new thresholds, or nil if that shadow is already running.
func shadowWith(r *domain.Rule, change *api.TuningChange) (*domain.SetRule, error) {
	var dial *tuning.Dial
	if r != nil {
		dial = tuning.DialOf(r)
	}
	if dial == nil {
		return nil, domain.InvalidField("rule", "The rule is off, or has no hold thresholds that can be tuned.")
	}
	config, err := dial.Apply(configOf(r.Config), change.Thresholds)
	switch {
	case err != nil:
		return nil, err
	case r.Shadow != nil && r.Shadow.Digest == r.Active && slices.Equal(r.Shadow.Config, config):
		return nil, nil
	case r.Changed != change.Generation:
		return nil, domain.Errorf(domain.Precondition, "A rule has changed since this proposal. Run the tuning again.")
	}
	cmd := baseCommand(r)
	cmd.Shadow = &domain.Candidate{Digest: r.Active, Config: config}
	cmd.Why = "tuned to a review budget"
	return &cmd, nil
}
