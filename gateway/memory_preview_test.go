package gateway

import (
	"context"

	"ticketing/domain"
)

// PreviewRules returns one match, for the tests of routes and of the API description. The tests in
// test/server/moderation use the real service.
func (*memory) PreviewRules(_ context.Context, r domain.PreviewRequest) (domain.RulePreview, error) {
	counts := domain.MatchCounts{Matched: 1, Published: 1}
	sample := domain.PreviewSample{Decision: domain.ID{0, 1}, Kind: domain.KindPost, Subject: domain.ID{0, 2},
		Text: string(r.Config), Status: domain.Approved, Action: domain.ActionHold, Rules: []string{"Words"}}
	return domain.RulePreview{Evaluated: 2, MatchCounts: counts, Samples: []domain.PreviewSample{sample},
		Rules: []domain.RuleMatchCounts{{Name: "Words", MatchCounts: counts}}}, nil
}

func (p *goProgram) usePreview() {
	p.t.Helper()
	const config = `{"rules":[{"name":"Words","when":{"field":"text","op":"contains","value":["a"]}}]}`
	got, err := p.PreviewConditions(p.ctx, []byte(config))
	if p.ok(err); got.Matched != 1 || got.Rules[0].Published != 1 || got.Samples[0].Text != config {
		p.t.Errorf("%+v", got)
	}
}
