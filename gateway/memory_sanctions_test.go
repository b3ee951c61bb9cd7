package gateway

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"ticketing/api"
	goclient "ticketing/client"
	"ticketing/domain"
)

const exampleSanction = "04t038g89hy40b75xy2asam58g"

// memorySanctions only keeps records. The tests of package spaces check their effects on a real server.
type memorySanctions struct {
	mu  sync.Mutex
	all []domain.Sanction
}

func (m *memorySanctions) matching(keep func(*domain.Sanction) bool) []domain.Sanction {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(m.all), func(s domain.Sanction) bool { return !keep(&s) })
}

func (m *memorySanctions) ApplySanction(_ context.Context, c domain.ApplySanction) (domain.Sanction, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.all = append(m.all, c.Sanction)
	return c.Sanction, nil
}

func (m *memorySanctions) LiftSanction(ctx context.Context, c domain.LiftSanction) (domain.Sanction, error) {
	s, err := m.Sanction(ctx, c.ID)
	s.LiftedAt, s.LiftedBy = c.At, c.By
	return s, err
}

func (m *memorySanctions) Sanction(_ context.Context, id domain.ID) (domain.Sanction, error) {
	for _, s := range m.matching(func(s *domain.Sanction) bool { return s.ID == id }) {
		return s, nil
	}
	return domain.Sanction{}, domain.Errorf(domain.NotFound, "Sanction not found.")
}

func (m *memorySanctions) SanctionsOf(_ context.Context, author domain.ID) ([]domain.Sanction, error) {
	return m.matching(func(s *domain.Sanction) bool { return s.Author == author }), nil
}

func (m *memorySanctions) ActiveSanctions(_ context.Context, f domain.SanctionFilter,
	_ domain.Page) (domain.SanctionPage, error) {
	inSpace := func(s *domain.Sanction) bool { return s.Space == cmp.Or(f.Space, s.Space) }
	return domain.SanctionPage{Sanctions: m.matching(inSpace)}, nil
}

func (*memorySanctions) FollowSuspension(context.Context, domain.User, time.Time) error { return nil }

func (*memorySanctions) AccountSanctions(context.Context, domain.ID, time.Time) ([]domain.Sanction, error) {
	return nil, nil
}

func (*memorySanctions) SanctionVersion(context.Context, domain.ID) (uint64, error) { return 0, nil }

// warnAuthor returns the ID of a new sanction of the world's author.
func (w *world) warnAuthor() string {
	body := `{"user":"` + w.author.user.String() + `","kind":"warn","reason":"Be polite."}`
	return w.mod.do("POST", "/api/sanctions", body).want(201).str("id")
}

func (op *goProgram) useSanctions(author *goProgram) {
	op.t.Helper()
	me, err := author.Me(op.ctx)
	op.ok(err)
	_, err1 := op.CreateSpace(op.ctx, "arena", "Arena")
	_, err2 := op.CreateSanction(op.ctx, "arena", api.NewSanction{Author: api.SanctionedAuthor{ID: "kim"}, Kind: "mute",
		Hours: new(1.5), Reason: "Insults."})
	made, err3 := op.CreateSanction(op.ctx, "", api.NewSanction{User: me.ID, Kind: "warn", Reason: "Be polite."})
	op.ok(cmp.Or(err1, err2, err3))
	inSpace, err1 := op.Sanctions(op.ctx, "arena", goclient.SanctionFilter{Author: "kim"}, goclient.Page{})
	all, err2 := op.Sanctions(op.ctx, "", goclient.SanctionFilter{}, goclient.Page{})
	own, err3 := author.OwnSanctions(op.ctx)
	found, err4 := author.Sanction(op.ctx, made.ID)
	appealed, err5 := author.AppealSanction(op.ctx, made.ID, "I was polite.")
	lifted, err6 := op.LiftSanction(op.ctx, made.ID)
	undone, err7 := op.UndoSanction(op.ctx, made.ID)
	op.ok(cmp.Or(err1, err2, err3, err4, err5, err6, err7))
	if len(inSpace.Items) != 1 || len(all.Items) != 2 || len(own) != 1 || !found.By.IsZero() ||
		appealed.Appeal.IsZero() || lifted.State != "lifted" || undone.State != "lifted" {
		op.t.Error(inSpace, all, own, found, appealed, lifted, undone)
	}
}
