package gateway

import (
	"context"
	"slices"
	"sync"

	"ticketing/domain"
)

// memorySpaces stores spaces and their members. All posts are in the first space.
type memorySpaces struct {
	domain.SpaceService
	mu      sync.Mutex
	all     []domain.Space
	members map[string][]domain.Membership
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

func (m *memorySpaces) Spaces(context.Context) ([]domain.Space, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return append([]domain.Space{}, m.all...), nil
}

func (m *memorySpaces) Any() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.all) > 0
}

func (m *memorySpaces) SetMembership(_ context.Context, c domain.SetMembership) (domain.Membership, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.members == nil {
		m.members = map[string][]domain.Membership{}
	}
	one := domain.Membership{User: c.User, Roles: c.Roles, Since: c.At}
	all := slices.DeleteFunc(m.members[c.Space], func(other domain.Membership) bool { return other.User == c.User })
	m.members[c.Space] = all
	if c.Roles != 0 {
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

// memorySite stores the site's settings.
type memorySite struct {
	domain.SiteService
	mu   sync.Mutex
	site domain.Site

	// frozen, if set, is shared by all readers, as on a real node. A copy for each would distort a benchmark.
	frozen *domain.Site
}

func (s *memorySite) Site() *domain.Site {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.frozen != nil {
		return s.frozen
	}

	now := s.site
	return &now
}

func (s *memorySite) ChangeSite(_ context.Context, c domain.ChangeSite) (domain.Site, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.IfMatch != domain.AnyMatch && c.IfMatch != s.site.Moved {
		return s.site, domain.Errorf(domain.Precondition, "Somebody else has changed the site.")
	}
	next, err := c.Apply(s.site, c.At)
	if err == nil {
		s.site = next
	}
	return next, err
}
