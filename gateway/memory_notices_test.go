package gateway

import (
	"context"

	"ticketing/api"
	"ticketing/domain"
)

// anyNotices accepts every notice, and knows every reference.
type anyNotices struct{ domain.LegalNoticeService }

func (anyNotices) RegisterNotice(_ context.Context, c domain.RegisterNotice) (domain.RegisterNotice, error) {
	return c, nil
}

func (anyNotices) FileNotice(context.Context, domain.FileNotice) (domain.TicketChange, error) {
	return domain.TicketChange{}, nil
}

func (anyNotices) ChangeNotice(context.Context, domain.ChangeNotice) (domain.Position, error) {
	return domain.Position{}, nil
}

func (anyNotices) Submission(_ context.Context, reference domain.ID) ([]domain.LegalNotice, error) {
	return []domain.LegalNotice{{Reference: reference}}, nil
}

func (anyNotices) MonthlyCounts(context.Context) ([]domain.MonthlyCount, error) { return nil, nil }

func (p *goProgram) useNotices() {
	p.t.Helper()
	receipt, err := p.SendLegalNotice(p.ctx, api.NewLegalNotice{URLs: []string{"https://example.org/"},
		Explanation: "It is my address.", Name: "Kim", Email: "kim@example.org", GoodFaith: true})
	p.ok(err, p.EraseNoticeSender(p.ctx, receipt.Reference))
	exact, err := p.TransparencyReport(p.ctx, "2026-01", "2026-03")
	public, failed := p.PublishTransparencyReport(p.ctx, api.PublishReport{From: exact.From, To: exact.To})
	if p.ok(err, failed, p.WithdrawTransparencyReport(p.ctx, exact.From, exact.To)); exact.Rounded || !public.Rounded {
		p.t.Errorf("the exact report is %+v, and the public one %+v", exact, public)
	}
}
