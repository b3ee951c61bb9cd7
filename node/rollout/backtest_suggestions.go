package rollout

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/plugins/backtest"
)

// ScoringRule is the rule that scores Perspective API requests, and that suggested scores are about.
const ScoringRule = "toxicity"

// suggestionPage is how many suggestions are read at a time.
const suggestionPage = 100

// suggested evaluates the texts for which Perspective API clients have suggested scores, if the candidate is for the
// scoring rule. These texts have no decisions, so the verdicts are compared only with their labels.
func (r *backtestRun) suggested(ctx context.Context) error {
	if r.t.Rule != ScoringRule || r.t.Space != domain.FirstSpace ||
		(len(r.t.Kinds) > 0 && !slices.Contains(r.t.Kinds, domain.KindComment)) {
		return nil
	}
	var after domain.ID
	for {
		page, err := r.control.Suggestions(ctx, after, suggestionPage)
		if err != nil || len(page) == 0 {
			return err
		}
		for i := range page {
			s := &page[i]
			after = s.ID
			if s.At.Before(r.t.From) || !s.At.Before(r.t.To) {
				continue
			}
			label := backtest.Good
			if s.Bad() {
				label = backtest.Bad
			}
			r.run.Judge(&backtest.Case{
				Item: &domain.Item{
					Kind:   domain.KindComment,
					ID:     s.ID,
					Rev:    1,
					Text:   s.Text,
					Locale: s.Language,
					At:     s.At,
				},
				Label: label,
			})
			r.t.Done++
			if err := r.throttle(ctx); err != nil {
				return err
			}
		}
	}
}
