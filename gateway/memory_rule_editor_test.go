package gateway

import (
	"context"
	"slices"
	"sync"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// memoryEditor is a rule editor for the tests of routes and of the API description. It has no spaces, and a rule's
// history is its present state. The tests in test/server/spaces use the real editor.
type memoryEditor struct {
	m     *memory
	mu    sync.Mutex
	lists []domain.NamedList
}

func (e *memoryEditor) rule(ctx context.Context, name string) (domain.Rule, error) {
	set, err := e.m.RuleSet(ctx)
	if r := web.FindRule(&set, name); r != nil {
		return *r, err
	}
	return domain.Rule{Name: name}, err
}

func (e *memoryEditor) Conditions(ctx context.Context, _ string) (domain.Rule, error) {
	return e.rule(ctx, domain.ConditionsRule)
}

func (e *memoryEditor) DraftConditions(_ context.Context, _ string, config []byte) (domain.Rule, error) {
	return domain.Rule{Name: domain.ConditionsRule, Active: domain.DigestOf([]byte(wasm)), Config: config}, nil
}

func (e *memoryEditor) SaveConditions(ctx context.Context, c domain.SaveConditions) (domain.Rule, error) {
	_, err := e.m.SetRule(ctx, domain.SetRule{Meta: c.Meta, By: c.By, Name: domain.ConditionsRule,
		Active: domain.DigestOf([]byte(wasm)), Config: c.Config, IfMatch: c.IfMatch, Why: c.Why})
	if err != nil {
		return domain.Rule{}, err
	}
	return e.Conditions(ctx, c.Space)
}

func (e *memoryEditor) Revisions(ctx context.Context, _, name string) ([]domain.RuleRevision, error) {
	r, err := e.rule(ctx, name)
	if r.Changed == 0 {
		return nil, err
	}
	return []domain.RuleRevision{{Generation: r.Changed, Digest: r.Active, Version: r.Version, Config: r.Config}}, err
}

func (e *memoryEditor) NamedLists(context.Context, string) ([]domain.NamedList, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clone(e.lists), nil
}

func (e *memoryEditor) NamedList(ctx context.Context, space, name string) (domain.NamedList, error) {
	all, _ := e.NamedLists(ctx, space)
	if i := slices.IndexFunc(all, func(l domain.NamedList) bool { return l.Name == name }); i >= 0 {
		return all[i], nil
	}
	return domain.NamedList{}, edge.NotFound()
}

func (e *memoryEditor) SaveNamedList(ctx context.Context, c domain.SaveNamedList) (l domain.NamedList, err error) {
	if err := c.Validate(); err != nil {
		return l, err
	}
	d, err := e.m.KeepList(ctx, domain.KeepList{Text: c.Text})
	v := domain.ListVersion{Version: 1, Digest: d, Count: len(domain.ListEntries(c.Text)), At: c.At}
	l = domain.NamedList{Name: c.Name, Kind: c.Kind, ListVersion: v, Versions: []domain.ListVersion{v}}
	_ = e.DeleteNamedList(ctx, domain.DeleteNamedList{Name: c.Name})
	e.mu.Lock()
	defer e.mu.Unlock()
	e.lists = append(e.lists, l)
	return l, err
}

func (e *memoryEditor) DeleteNamedList(_ context.Context, c domain.DeleteNamedList) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.lists = slices.DeleteFunc(e.lists, func(l domain.NamedList) bool { return l.Name == c.Name })
	return nil
}

func (p *goProgram) useRuleEditor() {
	p.t.Helper()
	const config = `{"rules":[{"name":"Words","when":{"field":"text","op":"contains","value":["a"]}}]}`
	before, err := p.Conditions(p.ctx)
	p.ok(err)
	saved, err := p.SaveConditions(p.ctx, before.ETag, goclient.ConditionsChange{Config: []byte(config)})
	p.ok(err)
	revisions, err := p.RuleRevisions(p.ctx, domain.ConditionsRule)
	if p.ok(err); !saved.Enabled || len(revisions) != 1 || string(revisions[0].Config) != config {
		p.t.Fatalf("saved %+v, with the history %+v", saved, revisions)
	}
	_, err = p.RestoreRule(p.ctx, domain.ConditionsRule, saved.ETag,
		goclient.RuleRestore{Generation: revisions[0].Generation})
	p.ok(err)

	list, err1 := p.SaveNamedList(p.ctx, "casinos", "", goclient.NamedListChange{Kind: "words", Entries: []string{"bet"}})
	all, err2 := p.NamedLists(p.ctx)
	read, err3 := p.NamedList(p.ctx, "casinos", 0)
	p.ok(err1, err2, err3, p.DeleteNamedList(p.ctx, "casinos", list.ETag))
	if len(all) != 1 || !slices.Equal(read.Entries, []string{"bet"}) {
		p.t.Errorf("listed %+v, read %+v", all, read)
	}
}
