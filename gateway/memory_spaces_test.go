package gateway

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing"
)

// memorySpaces are spaces in memory.
type memorySpaces struct {
	mu      sync.Mutex
	all     []ticketing.Space
	members map[string][]ticketing.Membership
	rules   ticketing.PluginService
	stalled chan struct{} // nothing is judged before it is closed; nil: at once
	judged  atomic.Int64  // texts
}

func (m *memorySpaces) Any() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.all) > 0
}

func (m *memorySpaces) Rules(string) ticketing.PluginService { return m.rules }

func (m *memorySpaces) ChangeSpace(_ context.Context, c ticketing.ChangeSpace) (ticketing.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.all, func(s ticketing.Space) bool { return s.Slug == c.Slug })
	s, err := c.Apply(m.all[i])
	if err == nil {
		m.all[i] = s
	}
	return s, err
}

func (m *memorySpaces) SetMembership(_ context.Context, c ticketing.SetMembership) (ticketing.Membership, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.members == nil {
		m.members = map[string][]ticketing.Membership{}
	}
	one := ticketing.Membership{User: c.User, Roles: c.Roles, Since: c.At}
	all := slices.DeleteFunc(m.members[c.Space], func(other ticketing.Membership) bool { return other.User == c.User })
	if m.members[c.Space] = all; c.Roles != 0 {
		m.members[c.Space] = append(all, one)
	}
	return one, nil
}

func (m *memorySpaces) Members(_ context.Context, slug string, _ ticketing.ID, _ int) ([]ticketing.Membership, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.members[slug]), nil
}

func (m *memorySpaces) RolesOf(_ context.Context, user ticketing.ID) (map[string]ticketing.Roles, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	roles := map[string]ticketing.Roles{}
	for slug, all := range m.members {
		if i := slices.IndexFunc(all, func(one ticketing.Membership) bool { return one.User == user }); i >= 0 {
			roles[slug] = all[i].Roles
		}
	}
	return roles, nil
}

// Discussions in memory are all in the first space. Package spaces tries the others, on a real server.

func (m *memory) SpaceOf(ticketing.ID) (string, bool, error) { return ticketing.FirstSpace, true, nil }

func (m *memory) TotalsIn(ctx context.Context, _ ...string) (ticketing.Totals, error) {
	return m.Totals(ctx)
}

func (m *memory) StatisticsIn(ctx context.Context, _ string, since time.Time) (ticketing.Statistics, error) {
	return m.Statistics(ctx, since)
}

func (m *memory) AuthorItemsIn(ctx context.Context, _ string, author ticketing.ID) (ticketing.AuthorItems, error) {
	return m.AuthorItems(ctx, author)
}

func (m *memory) RecordIn(ctx context.Context, _ string, author ticketing.ID,
	subjects []ticketing.ID) (ticketing.AuthorRecord, error) {
	return m.Record(ctx, author, subjects)
}

func (m *memorySpaces) CreateSpace(_ context.Context, c ticketing.CreateSpace) (ticketing.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := c.Space
	if err := s.Validate(); err != nil {
		return s, err
	}
	for _, one := range m.all {
		if one.Slug == s.Slug {
			return s, ticketing.Errorf(ticketing.Conflict, "There is a space %s already.", s.Slug)
		}
	}
	s.ID, s.CreatedAt, s.CreatedBy = ticketing.NewID(0, c.At, uint64(len(m.all))), c.At, c.By.ID
	m.all = append(m.all, s)
	return s, nil
}

func (m *memorySpaces) Spaces(context.Context) ([]ticketing.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return append([]ticketing.Space{}, m.all...), nil
}

func (m *memorySpaces) Space(_ context.Context, slug string) (ticketing.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, one := range m.all {
		if one.Slug == slug {
			return one, nil
		}
	}
	return ticketing.Space{}, ticketing.Errorf(ticketing.NotFound, "There is no such space.")
}

// Judge holds every text with an exclamation mark, and rejects "No.".
func (m *memory) Judge(ctx context.Context, meta ticketing.Meta,
	texts []ticketing.JudgeText) (all []ticketing.Verdict, err error) {
	if m.spaces.stalled != nil {
		select {
		case <-m.spaces.stalled:
		case <-ctx.Done():
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, &ticketing.Error{Kind: ticketing.Unavailable, Err: err}
	}
	m.spaces.judged.Add(int64(len(texts)))
	for _, c := range texts {
		all = append(all, new(m.judgeText(c, meta.At)).Verdict())
	}
	return all, nil
}

func (m *memory) judgeText(c ticketing.JudgeText, at time.Time) ticketing.Decision {
	item := c.Item(at)
	d := ticketing.Decision{Kind: ticketing.KindText, Subject: item.ID, Rev: c.Rev, Author: item.Author.ID, At: at,
		Status: ticketing.Approved, ID: ticketing.NewID(item.Author.ID.Slot(), at, 1)}
	if c.Text.Text[len(c.Text.Text)-1] == '!' {
		d.Status, d.Reason = ticketing.Held, "It is loud."
		d.Rules = []ticketing.RuleOutcome{{Rule: "loud", Action: ticketing.ActionHold, Labels: []string{"loud", "short"},
			LabelScores: []uint16{9_500, 5_000}}}
	}
	if c.Text.Text == "No." {
		d.Status, d.Reason = ticketing.Rejected, "It is rude."
		m.mu.Lock()
		defer m.mu.Unlock()
		m.kept = map[ticketing.ID]ticketing.KeptText{d.ID: {Text: c.Text, Decision: d}}
	}
	return d
}

// Kept knows the texts that Judge has rejected.
func (m *memory) Kept(_ context.Context, decision ticketing.ID) (ticketing.KeptText, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	k, ok := m.kept[decision]
	if !ok {
		return k, ticketing.Errorf(ticketing.NotFound, "There is no such text.")
	}
	return k, nil
}
