package host

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/golden"
)

// Try implements domain.RuleConsole. It runs only the rule's active version, with the rule's limits. As in a golden
// test, a failure on an earlier item is the result. Unless the rule has ForNames, Try fails if one of the
// configuration's inline tests does.
func (h *Host) Try(ctx context.Context, rule domain.Rule, item *domain.Item) (domain.RuleOutcome,
	[]domain.RuleLog, error) {
	j, c, err := h.openTested(ctx, rule)
	if err != nil {
		return domain.RuleOutcome{}, nil, domain.Wrap("host.Try", err)
	}
	defer j.Close()

	var outcome domain.RuleOutcome
	var lines []domain.RuleLog
	var fuel uint64
	c.log = func(l domain.RuleLog) { lines = append(lines, l) }
	for next, state := range golden.NewState(rule.Name, golden.ScenarioOf(item).State).Play(item) {
		if next != item && (ctx.Err() != nil || fuel > goldenFuelFor(c.loaded.version.manifest)) {
			return domain.RuleOutcome{}, nil, invalid("The earlier items take too long. Use fewer or shorter ones.")
		}

		lines = nil
		c.logRate = logRateLimiter{}
		judgement := j.Judge(next, state)
		outcome = firstOutcome(judgement)
		fuel += outcome.Fuel + judgement.RestartFuel
		if outcome.Failure != "" {
			break
		}
	}
	return outcome, lines, nil
}

// Consult implements domain.RuleConsole. It first runs the inline tests, as Try does.
func (h *Host) Consult(ctx context.Context, rule domain.Rule) (domain.Judge, error) {
	j, c, err := h.openTested(ctx, rule)
	if err != nil {
		return nil, domain.Wrap("host.Consult", err)
	}
	c.log = func(domain.RuleLog) {}
	return j, nil
}

// OpenUnlogged opens a rule's active version for items of every kind. Its evaluations stay out of the rule's log, where
// they would look like live ones.
func (h *Host) OpenUnlogged(ctx context.Context, rule domain.Rule) (domain.Judge, error) {
	j, err := h.openSingle(ctx, rule, words.Newest)
	if err != nil {
		return nil, domain.Wrap("host.OpenUnlogged", err)
	}
	j.rules[0].active.call.log = func(domain.RuleLog) {}
	return j, nil
}

// openTested is like openSingle, but the configuration's inline tests must pass, unless the rule has ForNames. Prepare,
// Open and Replay do not run those tests, so that a stored configuration still loads if a later release matches text
// differently. It also returns the rule's call, so that the caller can redirect its log.
func (h *Host) openTested(ctx context.Context, rule domain.Rule) (domain.Judge, *call, error) {
	if rule.ForNames {
		return h.openForNames(ctx, rule)
	}
	j, err := h.openSingle(ctx, rule, words.Newest)
	if err != nil {
		return nil, nil, err
	}
	if err := h.runInlineTests(j.rules[0].active.loaded); err != nil {
		j.Close()
		return nil, nil, ruleError(&rule, err)
	}
	return j, j.rules[0].active.call, nil
}

// openSingle opens a judge that runs only the active version of one rule, on items of every kind, even if the rule is
// quarantined. Its usage is not tracked.
func (h *Host) openSingle(ctx context.Context, rule domain.Rule, v words.Version) (*judge, error) {
	if rule.Active.IsZero() {
		return nil, invalid("The rule %s has no active version.", rule.Name)
	}
	rule.Scope = nil
	rule.Shadow = nil
	rule.Canary = nil
	rule.Previous = domain.Digest{}
	rule.SuspendedUntil = time.Time{}

	return h.open(ctx, domain.RuleSet{Rules: []domain.Rule{rule}}, judgeOptions{words: v, single: true})
}
