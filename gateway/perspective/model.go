package perspective

import (
	"context"
	"slices"
	"strings"

	"ticketing/domain"
)

// spamAttribute is the one attribute that only the local model has.
const spamAttribute = "SPAM"

// scorers holds the sources of scores for a request.
type scorers struct {
	ruleLanguages  []string
	model          *domain.ModelSettings // nil unless the local model is enabled
	modelLanguages []string
}

func (g *Handlers) scorers(ctx context.Context) (s scorers, err error) {
	if g.Services.LocalModel != nil {
		s.model, s.modelLanguages = g.Services.LocalModel.LocalSettings(ctx)
	}
	s.ruleLanguages, err = g.Services.Scorer.Languages()
	return s, err
}

// wantsModel reports whether the local model should score a text, and whether the request needs it. rule is the rule's
// outcome, and guessed says that the client named no language.
func (s *scorers) wantsModel(rule *domain.RuleOutcome, language string, guessed bool,
	names []string) (wanted, needed bool) {
	if s.model == nil || rule.Failure != "" {
		return false, false
	}
	needed = !slices.Contains(s.ruleLanguages, language) || (guessed && unscored(rule)) ||
		slices.ContainsFunc(names, func(name string) bool { return strings.Split(name, "@")[0] == spamAttribute })
	uncertain := slices.ContainsFunc(s.model.ScoreBands, func(b domain.ScoreBand) bool {
		return b.Plugin == "toxicity" && b.Contains(rule.Score)
	})
	return needed || uncertain || unscored(rule), needed
}

// preferModel returns the model's outcomes, with the labels added that only a custom rule has.
func preferModel(model, rule []domain.RuleOutcome) []domain.RuleOutcome {
	for i := range model {
		if o := &rule[i]; len(o.LabelScores) == len(o.Labels) && !unscored(o) {
			model[i].Labels = slices.Concat(model[i].Labels, o.Labels)
			model[i].LabelScores = slices.Concat(model[i].LabelScores, o.LabelScores)
		}
	}
	return model
}
