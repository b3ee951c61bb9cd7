package gateway

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
)

// memorySpaces are spaces in memory.
type memorySpaces struct {
	mu      sync.Mutex
	all     []domain.Space
	members map[string][]domain.Membership
	rules   domain.PluginService
	stalled chan struct{} // nothing is judged before it is closed; nil: at once
	judged  atomic.Int64  // texts
}

func (m *memorySpaces) Any() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.all) > 0
}

func (m *memorySpaces) Rules(string) domain.PluginService { return m.rules }

func (m *memorySpaces) ChangeSpace(_ context.Context, c domain.ChangeSpace) (domain.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.all, func(s domain.Space) bool { return s.Slug == c.Slug })
	s, err := c.Apply(m.all[i])
	if err == nil {
		m.all[i] = s
	}
	return s, err
}

func (m *memorySpaces) SetMembership(_ context.Context, c domain.SetMembership) (domain.Membership, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.members == nil {
		m.members = map[string][]domain.Membership{}
	}
	one := domain.Membership{User: c.User, Roles: c.Roles, Since: c.At}
	all := slices.DeleteFunc(m.members[c.Space], func(other domain.Membership) bool { return other.User == c.User })
	if m.members[c.Space] = all; c.Roles != 0 {
		m.members[c.Space] = append(all, one)
	}
	return one, nil
}

func (m *memorySpaces) Members(_ context.Context, slug string, _ domain.ID, _ int) ([]domain.Membership, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.members[slug]), nil
}

func (m *memorySpaces) RolesOf(_ context.Context, user domain.ID) (map[string]domain.Roles, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	roles := map[string]domain.Roles{}
	for slug, all := range m.members {
		if i := slices.IndexFunc(all, func(one domain.Membership) bool { return one.User == user }); i >= 0 {
			roles[slug] = all[i].Roles
		}
	}
	return roles, nil
}

// Discussions in memory are all in the first space. Package spaces tries the others, on a real server.

func (m *memory) SpaceOf(domain.ID) (string, bool, error) { return domain.FirstSpace, true, nil }

func (m *memory) TotalsIn(ctx context.Context, _ ...string) (domain.Totals, error) {
	return m.Totals(ctx)
}

func (m *memory) StatisticsIn(ctx context.Context, _ string, since time.Time) (domain.Statistics, error) {
	return m.Statistics(ctx, since)
}

func (m *memory) AuthorItemsIn(ctx context.Context, _ string, author domain.ID) (domain.AuthorItems, error) {
	return m.AuthorItems(ctx, author)
}

func (m *memory) RecordIn(ctx context.Context, _ string, author domain.ID,
	subjects []domain.ID) (domain.AuthorRecord, error) {
	return m.Record(ctx, author, subjects)
}

func (m *memorySpaces) CreateSpace(_ context.Context, c domain.CreateSpace) (domain.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := c.Space
	if err := s.Validate(); err != nil {
		return s, err
	}
	for _, one := range m.all {
		if one.Slug == s.Slug {
			return s, domain.Errorf(domain.Conflict, "There is a space %s already.", s.Slug)
		}
	}
	s.ID, s.CreatedAt, s.CreatedBy = domain.NewID(0, c.At, uint64(len(m.all))), c.At, c.By.ID
	m.all = append(m.all, s)
	return s, nil
}

func (m *memorySpaces) Spaces(context.Context) ([]domain.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return append([]domain.Space{}, m.all...), nil
}

func (m *memorySpaces) Space(_ context.Context, slug string) (domain.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, one := range m.all {
		if one.Slug == slug {
			return one, nil
		}
	}
	return domain.Space{}, domain.Errorf(domain.NotFound, "There is no such space.")
}

// Judge holds every text with an exclamation mark, and rejects "No.".
func (m *memory) Judge(ctx context.Context, meta domain.Meta,
	texts []domain.JudgeText) (all []domain.Verdict, err error) {
	if m.spaces.stalled != nil {
		select {
		case <-m.spaces.stalled:
		case <-ctx.Done():
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, &domain.Error{Kind: domain.Unavailable, Err: err}
	}
	m.spaces.judged.Add(int64(len(texts)))
	for _, c := range texts {
		all = append(all, new(m.judgeText(c, meta.At)).Verdict())
	}
	return all, nil
}

func (m *memory) judgeText(c domain.JudgeText, at time.Time) domain.Decision {
	item := c.Item(at)
	d := domain.Decision{Kind: domain.KindText, Subject: item.ID, Rev: c.Rev, Author: item.Author.ID, At: at,
		Status: domain.Approved, ID: domain.NewID(item.Author.ID.Slot(), at, 1)}
	if strings.HasSuffix(c.Text.Text, "!") {
		d.Status, d.Reason = domain.Held, "It is loud."
		d.Rules = []domain.RuleOutcome{{Rule: "loud", Action: domain.ActionHold, Labels: []string{"loud", "short"},
			LabelScores: []uint16{9_500, 5_000}}}
	}
	if c.Text.Text == "No." {
		d.Status, d.Reason = domain.Rejected, "It is rude."
		m.mu.Lock()
		defer m.mu.Unlock()
		m.kept = map[domain.ID]domain.KeptText{d.ID: {Text: c.Text, Decision: d}}
	}
	return d
}

// Kept knows the texts that Judge has rejected.
func (m *memory) Kept(_ context.Context, decision domain.ID) (domain.KeptText, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	k, ok := m.kept[decision]
	if !ok {
		return k, domain.Errorf(domain.NotFound, "There is no such text.")
	}
	return k, nil
}
