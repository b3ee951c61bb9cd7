package gateway

import (
	"context"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
)

// reviewedSamples is a domain.QualityService in which every sample exists, and has a review that disagrees. Package
// spaces tests the real one.
type reviewedSamples struct{}

func (reviewedSamples) QualitySample(_ context.Context, _ domain.QualityQuery,
	id domain.ID) (domain.QualitySample, error) {
	item := domain.Item{ID: id, Rev: 1, Author: domain.Author{ID: id}, Title: "Hello", Text: "No."}
	return domain.QualitySample{ID: id, Kind: domain.KindPost, Item: item, Result: &domain.QualityResult{
		Judgments: domain.QualityJudgments{Automatic: domain.Approved, Review: domain.Rejected},
		Current:   domain.Approved}}, nil
}

func (r reviewedSamples) QualitySamples(ctx context.Context, q domain.QualityQuery,
	_ domain.Page) (domain.QualityPage, error) {
	s, err := r.QualitySample(ctx, q, domain.ID{0, 0, 1})
	s.Result = nil
	return domain.QualityPage{Samples: []domain.QualitySample{s}, Open: 1}, err
}

func (reviewedSamples) ReviewQualitySample(context.Context, domain.ReviewQualitySample) error {
	return nil
}

func (reviewedSamples) DiscardQualitySample(context.Context, string, domain.ID) error { return nil }

func (reviewedSamples) CountQuality(context.Context, string, time.Time, time.Time) (domain.QualityCounts, error) {
	return domain.QualityCounts{Groups: []domain.QualityGroup{{Count: 3, Judgments: domain.QualityJudgments{
		Automatic: domain.Held, Rate: 1_000, StoppedBy: []string{"spam"}, Human: domain.Rejected,
		Moderator: domain.ID{0, 0, 1}, Review: domain.Rejected}}}}, nil
}

func (p *goProgram) useQuality() {
	_, err := p.SetQualityRates(p.ctx, goclient.QualityRates{AllowedPercent: 0.5, StoppedPercent: 10})
	p.ok(err)
	settings, err := p.QualitySettings(p.ctx)
	p.ok(err)
	page, err := p.QualitySamples(p.ctx, goclient.Page{Limit: 5})
	p.ok(err)
	id := page.Items[0].ID
	_, err = p.ReviewQualitySample(p.ctx, id, domain.OutcomeReject)
	p.ok(err)
	sample, err := p.QualitySample(p.ctx, id)
	p.ok(err)
	ticket, err := p.CorrectQualitySample(p.ctx, id)
	p.ok(err)
	stats, err := p.QualityStatistics(p.ctx, 7)
	p.ok(err)
	p.ok(p.InheritQualityRates(p.ctx))
	if settings.AllowedPercent != 0.5 || !sample.Result.Correctable || ticket.IsZero() || stats.Reviewed != 3 {
		p.t.Errorf("%+v, %+v, %v, %+v", settings, sample, ticket, stats)
	}
}
