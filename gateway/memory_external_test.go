package gateway

import (
	"context"
	"errors"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
)

// rejectedItems is a domain.ExternalContentService in which every item exists, and is rejected. Package spaces tests
// the real one.
type rejectedItems struct{}

func (rejectedItems) ExternalItem(_ context.Context, ids domain.OutsideText, _ *uint32) (domain.ExternalItem, error) {
	at, author := time.Unix(1_800_000_000, 0), ids.Author().ID
	ids.Text = "No."
	return domain.ExternalItem{Text: ids, Decisions: []domain.Decision{{ID: domain.NewID(author.Slot(), at, 1),
		Kind: domain.KindText, Subject: ids.ItemID(), Rev: 1, Author: author, Status: domain.Rejected, At: at}}}, nil
}

func (r rejectedItems) ExternalHistory(ctx context.Context, ids domain.OutsideText, _ domain.ID,
	_ int) (domain.ExternalHistory, error) {
	ids.Key = "1"
	item, err := r.ExternalItem(ctx, ids, nil)
	return domain.ExternalHistory{Counts: domain.Counts{Rejected: 1}, Items: []domain.ExternalItem{item}}, err
}

func (rejectedItems) ExternalTickets(context.Context, domain.ID, domain.ID) ([]domain.TicketCase, error) {
	return nil, nil
}

func (rejectedItems) StorePublished(context.Context, domain.Meta, domain.JudgeText) error { return nil }

func (rejectedItems) EraseExternal(context.Context, domain.Meta, domain.OutsideText) (bool, error) {
	return true, nil
}

func (rejectedItems) RecordCallerDecision(context.Context, domain.RecordCallerDecision) (domain.Verdict, error) {
	return domain.Verdict{Action: domain.ActionReject, Human: true}, nil
}

func (rejectedItems) TrialResults(context.Context, *domain.Space, time.Time) (domain.TrialResults, error) {
	return domain.TrialResults{}, nil
}

func (p *goProgram) useExternalContent(space string) {
	kim := goclient.ExternalPerson{ID: "kim"}
	item, err := p.ExternalItem(p.ctx, space, kim.ID, "1")
	p.ok(err)
	author, err := p.ExternalAuthor(p.ctx, space, kim.ID, goclient.Page{})
	p.ok(err)
	report, err := p.ReportExternal(p.ctx, space,
		goclient.ExternalReport{ID: "1", Author: kim, Reporter: goclient.ExternalPerson{ID: "ada"}, Reason: "Rude."})
	p.ok(err)
	appeal, err := p.AppealExternal(p.ctx, space, goclient.ExternalAppeal{ID: "1", Author: kim, Reason: "Sorry."})
	p.ok(err)
	_, err = p.DecideExternal(p.ctx, space, goclient.ExternalDecision{ID: "1", Decision: "reject"})
	p.ok(err)
	_, err = p.EarlierTrial(p.ctx, space, 1)
	if e, ok := errors.AsType[*goclient.Error](err); !ok || e.Status != 404 {
		p.t.Errorf("an unknown trial: %v", err)
	}
	_, err = p.Trial(p.ctx, space)
	p.ok(err)
	p.ok(p.DeleteExternalItem(p.ctx, space, kim.ID, "1"))
	p.ok(p.EraseExternalAuthor(p.ctx, space, kim.ID))
	if item.Action != "reject" || len(author.Items) != 1 || report.Kind != domain.TicketReport || appeal.Item != "1" {
		p.t.Errorf("%+v, %+v, %+v, %+v", item, author, report, appeal)
	}
}
