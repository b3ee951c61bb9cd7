package gateway

import (
	"context"

	"ticketing/domain"
)

// Explain and Overturned return fixed results, for the tests of routes and of the API description. The tests in
// test/server/moderation use the real service.
func (*memory) Explain(_ context.Context, r domain.ExplainRequest) (domain.Explanation, error) {
	return domain.Explanation{Decision: r.Decision, Status: domain.Held, Replays: 2,
		Rules:  []domain.StoppingRule{{Rule: "spam", Action: domain.ActionHold}},
		Causes: []domain.Change{{Kind: domain.ChangeWords, Text: "casino", Rules: []string{"spam"}}}}, nil
}

func (*memory) CancelExplanation(string) {}

func (*memory) Overturned(context.Context, string) (domain.OverturnedReport, error) {
	return domain.OverturnedReport{Examined: 2, Overturned: 1, Causes: []domain.OverturnedCause{{Rule: "spam",
		Kind: domain.ChangeWords, Text: "casino", Count: 1,
		Examples: []domain.OverturnedHit{{Decision: domain.ID{0, 1}, Author: "7", Text: "Casino Royale"}}}}}, nil
}

func (p *goProgram) useExplanations() {
	p.t.Helper()
	report, err := p.OverturnedDecisions(p.ctx)
	p.ok(err)
	e, err := p.Explanation(p.ctx, report.Causes[0].Examples[0].Decision)
	if p.ok(err); e.Sentences[0] != "Caught by Spam filter. It would have passed without the word “casino”." {
		p.t.Errorf("%+v", e)
	}
	p.ok(p.CancelExplanation(p.ctx, e.Decision))
}
