package gateway

import (
	"context"
	"io"
	"slices"
	"sync"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// memoryHashLists holds one list without hashes, for the tests of routes and of the API description. The tests in
// test/server/spaces use the real service.
type memoryHashLists struct {
	domain.HashListService
	mu    sync.Mutex
	lists []domain.HashList
}

func (m *memoryHashLists) HashLists(context.Context, string) ([]domain.HashList, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.lists), nil
}

func (m *memoryHashLists) HashList(ctx context.Context, space, name string) (domain.HashList, error) {
	if all, _ := m.HashLists(ctx, space); len(all) > 0 && all[0].Name == name {
		return all[0], nil
	}
	return domain.HashList{}, edge.NotFound()
}

func (m *memoryHashLists) Hashes(context.Context, *domain.HashList, uint64) ([]domain.ImageHash, error) {
	return []domain.ImageHash{{Value: [32]byte{1}}}, nil
}

func (m *memoryHashLists) SaveHashList(_ context.Context, c domain.SaveHashList) (domain.HashList, error) {
	l := domain.HashList{Name: c.Name, HashListSettings: c.HashListSettings,
		HashListVersion: domain.HashListVersion{Version: 1, At: c.At}}
	if err := c.Validate(); err != nil {
		return l, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.lists = []domain.HashList{l}
	return l, nil
}

func (m *memoryHashLists) ChangeHashes(ctx context.Context, c domain.ChangeHashes) (domain.ChangedHashes, error) {
	l, err := m.HashList(ctx, c.Space, c.Name)
	return domain.ChangedHashes{List: l, Added: len(c.Hashes)}, err
}

func (m *memoryHashLists) DeleteHashList(ctx context.Context, c domain.DeleteHashList) error {
	_, err := m.HashList(ctx, c.Space, c.Name)
	return err
}

func (p *goProgram) useHashLists() {
	p.t.Helper()
	saved, err1 := p.SaveHashList(p.ctx, "scams", "", goclient.HashListSettings{Action: domain.HashListHold})
	changed, err2 := p.ChangeHashes(p.ctx, "scams", goclient.HashChange{Hashes: []domain.ImageHash{{Value: [32]byte{1}}}})
	_, err3 := p.RestoreHashList(p.ctx, "scams", "", 1)
	all, err4 := p.HashLists(p.ctx)
	read, err5 := p.HashList(p.ctx, "scams")
	body, err6 := p.ExportHashes(p.ctx, "scams", 1)
	p.ok(err1, err2, err3, err4, err5, err6)
	text, err := io.ReadAll(body)
	p.ok(err, body.Close(), p.DeleteHashList(p.ctx, "scams", saved.ETag))
	if changed.Added != 1 || len(all) != 1 || read.Action != domain.HashListHold || len(text) != len("pdq \n")+64 {
		p.t.Errorf("changed %+v, listed %+v, read %+v, exported %q", changed, all, read, text)
	}
}
