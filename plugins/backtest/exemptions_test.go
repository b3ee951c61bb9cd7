package backtest_test

import (
	"testing"

	"ticketing/domain"
	"ticketing/plugins/backtest"
)

// fixedJudge gives every item the same outcome.
type fixedJudge struct {
	anyJudge
	outcome domain.RuleOutcome
}

type anyJudge = domain.Judge

func (j fixedJudge) Judge(*domain.Item, domain.RuleState) domain.Judgement {
	return domain.Judgement{Outcomes: []domain.RuleOutcome{j.outcome}}
}

func TestExemptionsCount(t *testing.T) {
	type outcomes = []domain.RuleOutcome
	allows := func(rule string) domain.RuleOutcome {
		return domain.RuleOutcome{Rule: rule, Action: domain.ActionAllow, Exempts: []string{"spam"}}
	}
	spam, silent := domain.RuleOutcome{Rule: "spam", Action: domain.ActionHold}, domain.RuleOutcome{Rule: "conditions"}
	exempted := spam
	exempted.Exempt = true
	for name, tc := range map[string]struct {
		candidate        domain.RuleOutcome
		was              domain.Status
		stored           outcomes
		caught, released uint64
	}{
		"an exempted candidate":    {spam, domain.Approved, outcomes{allows("conditions")}, 0, 0},
		"not by a space's rule":    {spam, domain.Approved, outcomes{allows("chess/conditions")}, 1, 0},
		"a new exemption":          {allows("conditions"), domain.Held, outcomes{spam}, 0, 1},
		"a space's new exemption":  {allows("chess/conditions"), domain.Held, outcomes{spam}, 0, 0},
		"the same exemption":       {allows("conditions"), domain.Approved, outcomes{exempted, allows("conditions")}, 0, 0},
		"a dropped exemption":      {silent, domain.Approved, outcomes{exempted, allows("conditions")}, 1, 0},
		"another rule's exemption": {silent, domain.Approved, outcomes{exempted, allows("trusted")}, 0, 0},
	} {
		run := backtest.New(fixedJudge{outcome: tc.candidate}, tc.candidate.Rule, nil)
		run.Judge(&backtest.Case{Item: &domain.Item{}, Was: tc.was, Status: tc.was, Rules: tc.stored})
		if r := run.Report(); r.NewCaught != tc.caught || r.NewFree != tc.released {
			t.Errorf("%s: %d newly caught, %d newly released", name, r.NewCaught, r.NewFree)
		}
	}
}
