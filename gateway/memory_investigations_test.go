package gateway

import (
	"context"
	"encoding/json"
	"slices"
	"sync"

	"ticketing/api"
	"ticketing/domain"
)

const exampleBulkAction = "000g38g89hy40b75xy2asam58g"

// memoryInvestigations finds nothing, and only keeps the records of its actions. The tests of package builder check
// the effects on a real server.
type memoryInvestigations struct {
	mu      sync.Mutex
	actions []domain.BulkAction
	old     *bool // moderation runs an older release
}

func (m *memoryInvestigations) Investigate(context.Context,
	domain.InvestigationSearch) (domain.InvestigationResult, error) {
	if *m.old {
		return domain.InvestigationResult{}, domain.Errorf(domain.Unavailable, "This node does not know the operation.")
	}
	return domain.InvestigationResult{Coverage: domain.InvestigationCoverage{Complete: true}}, nil
}

func (*memoryInvestigations) CancelInvestigation(string) {}

func (m *memoryInvestigations) StartBulkAction(_ context.Context,
	c domain.StartBulkAction) (domain.BulkAction, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	a := c.Action
	a.State, a.By, a.At = domain.RecallDone, c.By.ID, c.At
	m.actions = append(m.actions, a)
	return a, nil
}

func (m *memoryInvestigations) UndoBulkAction(ctx context.Context,
	c domain.UndoBulkAction) (domain.BulkAction, error) {
	a, err := m.BulkAction(ctx, c.ID)
	a.State, a.UndoneBy, a.UndoneAt = domain.RecallUndone, c.By.ID, c.At
	return a, err
}

func (m *memoryInvestigations) BulkAction(ctx context.Context, id domain.ID) (domain.BulkAction, error) {
	all, _ := m.BulkActions(ctx, "")
	if i := slices.IndexFunc(all, func(a domain.BulkAction) bool { return a.ID == id }); i >= 0 {
		return all[i], nil
	}
	return domain.BulkAction{}, domain.Errorf(domain.NotFound, "Bulk action not found.")
}

func (m *memoryInvestigations) BulkActions(context.Context, string) ([]domain.BulkAction, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.actions), nil
}

func (w *world) useInvestigations(p *goProgram) {
	p.t.Helper()
	f := api.InvestigationFilter{When: json.RawMessage(`{"field":"text","op":"contains","value":"casino"}`)}
	result, err1 := p.Investigate(p.ctx, api.InvestigationSearch{InvestigationFilter: f})
	err2 := p.CancelInvestigation(p.ctx, "casino")
	started, err3 := p.StartBulkAction(p.ctx, api.NewBulkAction{InvestigationFilter: f, Action: domain.BulkRemove})
	listed, err4 := p.BulkActions(p.ctx)
	found, err5 := p.BulkAction(p.ctx, started.ID)
	undone, err6 := p.UndoBulkAction(p.ctx, started.ID)
	image := api.ImageToBlock{Hashes: &api.ImageHashes{PDQ: domain.PDQ{1}, Quality: 100}}
	preview, err7 := p.PreviewImageBlock(p.ctx, image)
	blocked, err8 := p.BlockImage(p.ctx, api.NewImageBlock{ImageToBlock: image})
	p.ok(err1, err2, err3, err4, err5, err6, err7, err8)
	if !preview.Coverage.Complete || !blocked.BlocksImage {
		p.t.Errorf("previewed %+v, blocked %+v", preview, blocked)
	}
	if !result.Coverage.Complete || len(listed) != 1 || found.Action != domain.BulkRemove ||
		undone.State != domain.RecallUndone {
		p.t.Errorf("searched %+v, listed %+v, found %+v, undone %+v", result, listed, found, undone)
	}
}
