package perspective

import (
	"context"
	"slices"

	"ticketing/domain"
)

// scorers holds the sources of scores for a request.
type scorers struct {
	ruleLanguages  []string
	model          *domain.ModelSettings // nil unless the local model is enabled
	modelLanguages []string
}

func (g *Handlers) scorers(ctx context.Context) (s scorers, err error) {
	s.model, s.modelLanguages = g.Services.Models.LocalSettings(ctx)
	s.ruleLanguages, err = g.Services.Scorer.Languages()
	return s, err
}

// consultModel returns the local model's outcomes, or nil if the rule's scores stand. rule is the rule's outcome for
// the whole text.
func (g *Handlers) consultModel(ctx context.Context, a *analysis,
	rule *domain.RuleOutcome) ([]domain.RuleOutcome, error) {
	if a.model == nil || rule.Failure != "" {
		return nil, nil
	}

	needed := a.needsModel(rule)
	if !needed && !a.isUncertain(rule) {
		return nil, nil
	}

	outcomes, failure := g.Services.Models.ScoreLocally(ctx, a.model, a.language, a.texts)
	if failure == "" {
		return outcomes, nil
	}
	if needed {
		return nil, domain.Errorf(domain.Unavailable, "The local model could not score the comment: %s.", failure)
	}

	a.answer.ModelFailure = failure
	return nil, nil
}

// needsModel reports whether the request has a language or an attribute that only the local model can score.
func (a *analysis) needsModel(rule *domain.RuleOutcome) bool {
	if !slices.Contains(a.ruleLanguages, a.language) || (len(a.Languages) == 0 && unscored(rule)) {
		return true
	}

	return slices.ContainsFunc(a.names, func(name string) bool {
		attribute := a.attributeOf(name)
		return attribute == spamAttribute || (a.builtin && isStandard(attribute) && !a.scores[0].has(attribute))
	})
}

// isUncertain reports whether the rule does not fully support the text's language, or its score is in the model's band.
func (a *analysis) isUncertain(rule *domain.RuleOutcome) bool {
	if unscored(rule) || (a.builtin && !a.scores[0].complete()) || (a.dropIn && a.mayBeForeign()) {
		return true
	}

	return slices.ContainsFunc(a.model.ScoreBands, func(b domain.ScoreBand) bool {
		return b.Plugin == "toxicity" && b.Contains(rule.Score)
	})
}
