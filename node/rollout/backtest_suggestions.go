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

// suggested judges the texts that people elsewhere have labelled, when the candidate is one for the rule that scores such texts: nothing was
// decided about them here, so they are compared with their labels alone.
func (r *backtestRun) suggested(ctx context.Context) error {
	if r.t.Rule != ScoringRule || r.t.Space != domain.FirstSpace ||
		len(r.t.Kinds) > 0 && !slices.Contains(r.t.Kinds, domain.KindComment) {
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
			if after = s.ID; s.At.Before(r.t.From) || !s.At.Before(r.t.To) {
				continue
			}
			label := backtest.Good
			if s.Bad() {
				label = backtest.Bad
			}
			r.run.Judge(&backtest.Case{Item: &domain.Item{Kind: domain.KindComment, ID: s.ID, Rev: 1, Text: s.Text, Locale: s.Language, At: s.At}, Label: label})
			r.t.Done++
			if err := r.breathe(ctx); err != nil {
				return err
			}
		}
	}
}
