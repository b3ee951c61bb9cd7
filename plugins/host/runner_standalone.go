package host

import (
	"time"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

// A standaloneRunner runs one version outside any rule set: for golden tests, inline rule tests and display names. It
// has no fallback, and its usage is not tracked. Only its verdicts matter, so it gets the longest timeout.
type standaloneRunner struct {
	evaluation
	runner *versionRunner

	outcome domain.RuleOutcome // the outcome for the last item
	took    time.Duration      // the time spent on the last item
	denied  abi.FieldSet       // the undeclared fields that the guest requested for any item
}

// newStandaloneRunner returns a runner for l. It does not increment l.refs, so the caller must keep l loaded while the
// runner is in use, and then close the runner.
func (h *Host) newStandaloneRunner(rule *domain.Rule, l *loadedRule) *standaloneRunner {
	s := &standaloneRunner{evaluation: evaluation{host: h}}
	s.view.setVersion(l.key.words)
	s.runner = h.newRunner(&s.view, rule, versionRole{roleActive, rule.Version, l}, &usageCounter{})
	s.runner.call.limits.WallMicros = h.opts.Most.WallMicros
	return s
}

// evaluate runs the version on item, and starts an instance if necessary. The outcome is valid until the next call.
// supplied holds the outcomes of other rules.
func (s *standaloneRunner) evaluate(item *domain.Item, supplied []domain.RuleOutcome,
	state domain.RuleState) *domain.RuleOutcome {
	s.beginItem(item, supplied)
	began := s.now
	s.runner.run(&s.evaluation, state, &s.outcome)

	s.took = time.Duration(s.now - began)
	s.denied |= s.runner.call.denied
	return &s.outcome
}

func (s *standaloneRunner) close() { s.runner.closeInstance() }
