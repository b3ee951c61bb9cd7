package gateway

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
)

// These recalls only keep their records. The tests of package spaces check their effects on a real server.

const exampleRecall = "000g38g89hy40b75xy2asam57g"

func (*memory) RecallCandidates(context.Context, domain.RecallFilter) (domain.RecallCandidates, error) {
	return domain.RecallCandidates{Coverage: 100}, nil
}

func (*memory) PreviewRecall(context.Context, domain.RecallFilter) (domain.RecallPreview, error) {
	return domain.RecallPreview{Coverage: 100}, nil
}

func (m *memory) StartRecall(_ context.Context, c domain.StartRecall) (domain.Recall, error) {
	return once(m, c.Meta, func() (domain.Recall, error) {
		r := domain.Recall{ID: c.ID, Filter: c.Filter, State: domain.RecallDone, By: c.By.ID, At: c.At}
		m.recalls = append(m.recalls, r)
		return r, nil
	})
}

func (m *memory) UndoRecall(ctx context.Context, c domain.UndoRecall) (domain.Recall, error) {
	r, err := m.Recall(ctx, c.ID)
	r.State, r.UndoneBy, r.UndoneAt = domain.RecallUndone, c.By.ID, c.At
	return r, err
}

func (m *memory) Recall(ctx context.Context, id domain.ID) (domain.Recall, error) {
	all, _ := m.Recalls(ctx, "")
	if i := slices.IndexFunc(all, func(r domain.Recall) bool { return r.ID == id }); i >= 0 {
		return all[i], nil
	}
	return domain.Recall{}, domain.Errorf(domain.NotFound, "Restore not found.")
}

func (m *memory) Recalls(context.Context, string) ([]domain.Recall, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.recalls), nil
}

func (w *world) useRecalls(p *goProgram) {
	p.t.Helper()
	f := domain.RecallFilter{Rule: "links", From: w.clock.now().Add(-time.Hour)}
	_, err1 := p.RecallCandidates(p.ctx, f.From, time.Time{})
	_, err2 := p.PreviewRecall(p.ctx, f)
	started, err3 := p.StartRecall(p.ctx, f)
	listed, err4 := p.Recalls(p.ctx)
	found, err5 := p.Recall(p.ctx, started.ID)
	undone, err6 := p.UndoRecall(p.ctx, started.ID)
	p.ok(err1, err2, err3, err4, err5, err6)
	if len(listed) != 1 || found.Filter.Rule != f.Rule || undone.State != domain.RecallUndone {
		p.t.Errorf("listed %+v, found %+v, undone %+v", listed, found, undone)
	}
}
