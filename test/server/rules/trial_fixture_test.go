package rules_test

import (
	"fmt"
	"slices"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func setTrial(s *testserver.Site, game testserver.Integration, on bool) {
	must(s.Operator.ChangeSpace(s.Ctx, game.Space, domain.SpaceChange{Trial: &on}))
}

func trialReport(s *testserver.Site, game testserver.Integration) client.TrialReport {
	return must(game.API.Trial(s.Ctx, game.Space))
}

// judgeInTrial sends a message, by an author of its own, with the current filter's verdict.
func judgeInTrial(s *testserver.Site, game testserver.Integration, id, text, incumbent string) client.Verdict {
	return must(game.API.Judge(s.Ctx, game.Space, client.JudgedText{
		ID:        id,
		Text:      text,
		Author:    client.Writer{ID: id},
		Incumbent: client.Incumbent{Action: incumbent},
	}))
}

// reviewSamples answers up to n open samples.
func reviewSamples(s *testserver.Site, game testserver.Integration, n int, violation func(text string) bool) {
	reviewer := s.In(game.Space, s.Operator)
	for ; n > 0; n -= 100 {
		samples := must(reviewer.QualitySamples(s.Ctx, client.Page{Limit: min(n, 100)})).Items
		if len(samples) == 0 {
			return
		}

		for _, x := range samples {
			outcome := map[bool]string{false: "approve", true: "reject"}[violation(x.Text)]
			must(reviewer.ReviewQualitySample(s.Ctx, x.ID, outcome))
		}
	}
}

// judgeManyInTrial sends items by different authors, and returns the report.
func judgeManyInTrial(
	s *testserver.Site, game testserver.Integration, n int, text, incumbent string,
) client.TrialReport {
	items := make([]client.JudgedText, n)
	for i := range items {
		items[i] = client.JudgedText{
			ID:        "1",
			Text:      text,
			Author:    client.Writer{ID: fmt.Sprint(text, i)},
			Incumbent: client.Incumbent{Action: incumbent},
		}
	}
	s.JudgeInBatches(game.API, game.Space, items)
	return trialReport(s, game)
}

// wantSamples checks that the open quality samples have exactly these texts, and returns their IDs in the same order.
func wantSamples(s *testserver.Site, reviewer *client.Client, texts ...string) []domain.ID {
	s.T.Helper()
	samples := must(reviewer.QualitySamples(s.Ctx, client.Page{}))
	assert.Equal(s.T, "open samples", samples.Open, len(texts))

	var ids []domain.ID
	for _, text := range texts {
		i := slices.IndexFunc(samples.Items, func(x client.QualitySample) bool { return x.Text == text })
		if i < 0 {
			s.T.Fatalf("no sample has the text %q", text)
		}
		ids = append(ids, samples.Items[i].ID)
	}
	return ids
}
