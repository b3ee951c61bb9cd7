package gateway

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// memoryPrograms are the keys of programs, and the apps.
type memoryPrograms struct {
	m    *memory
	keys []domain.APIKey
	apps []domain.App
	now  func() time.Time
}

func (p *memoryPrograms) APIKeys(context.Context) ([]domain.APIKey, error) {
	p.m.mu.Lock()
	defer p.m.mu.Unlock()
	return append([]domain.APIKey{}, p.keys...), nil
}

func (p *memoryPrograms) CreateKey(_ context.Context, c domain.CreateKey) (domain.APIKey, error) {
	c.Meta.ID[0]++ // another service's command
	return once(p.m, c.Meta, func() (domain.APIKey, error) {
		c.Key.CreatedAt, c.Key.CreatedBy = c.At, c.By.ID
		p.keys = append(p.keys, c.Key)
		return c.Key, nil
	})
}

// find returns a key for a change. held: mu
func (p *memoryPrograms) find(id domain.ID) (int, error) {
	for i := range p.keys {
		if p.keys[i].ID == id {
			return i, nil
		}
	}
	return 0, edge.NotFound()
}

func (p *memoryPrograms) RotateKey(_ context.Context, c domain.RotateKey) (domain.APIKey, error) {
	return once(p.m, c.Meta, func() (domain.APIKey, error) {
		i, err := p.find(c.ID)
		if err != nil {
			return domain.APIKey{}, err
		}
		k := &p.keys[i]
		k.Former, k.FormerEnd, k.Hash, k.Start = k.Hash, c.At.Add(c.Overlap), c.Hash, c.Start
		return *k, nil
	})
}

func (p *memoryPrograms) EndKey(_ context.Context, c domain.EndKey) error {
	_, err := once(p.m, c.Meta, func() (struct{}, error) {
		i, err := p.find(c.ID)
		if err == nil {
			p.keys = append(p.keys[:i:i], p.keys[i+1:]...)
		}
		return struct{}{}, err
	})
	return err
}

func (p *memoryPrograms) KeyOf(_ context.Context, text domain.Digest) (domain.APIKey, error) {
	p.m.mu.Lock()
	defer p.m.mu.Unlock()
	for _, k := range p.keys {
		if k.Opens(text, p.now()) {
			return k, nil
		}
	}
	return domain.APIKey{}, edge.NotFound()
}

func (p *memoryPrograms) Apps(context.Context) ([]domain.App, error) {
	p.m.mu.Lock()
	defer p.m.mu.Unlock()
	return append([]domain.App{}, p.apps...), nil
}

func (p *memoryPrograms) App(_ context.Context, id domain.ID) (domain.App, error) {
	p.m.mu.Lock()
	defer p.m.mu.Unlock()
	for _, a := range p.apps {
		if a.ID == id {
			return a, nil
		}
	}
	return domain.App{}, edge.NotFound()
}

func (p *memoryPrograms) CreateApp(_ context.Context, c domain.CreateApp) (domain.App, error) {
	if err := c.App.Check(); err != nil {
		return c.App, err
	}
	return once(p.m, c.Meta, func() (domain.App, error) {
		c.App.CreatedAt, c.App.CreatedBy = c.At, c.By.ID
		p.apps = append(p.apps, c.App)
		return c.App, nil
	})
}

func (p *memoryPrograms) EndApp(_ context.Context, c domain.EndApp) error {
	_, err := once(p.m, c.Meta, func() (struct{}, error) {
		i := slices.IndexFunc(p.apps, func(a domain.App) bool { return a.ID == c.ID })
		if i < 0 {
			return struct{}{}, edge.NotFound()
		}
		p.apps = slices.Delete(p.apps, i, i+1)
		return struct{}{}, nil
	})
	return err
}

// AppUser and the others are what users promises about apps' users, but for assertions that are used twice.
func (m *memory) AppUser(_ context.Context, foreign string) (domain.AppUser, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	u, ok := m.users[m.emails[foreign]]
	if !ok {
		return domain.AppUser{}, edge.NotFound()
	}
	return domain.AppUser{User: u, Said: u.Name}, nil
}

func (m *memory) EnterByApp(_ context.Context, c domain.EnterByApp) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, ok := m.users[m.emails[c.Foreign]]
		if !ok {
			u = domain.User{ID: c.ID, Email: c.Foreign, Roles: domain.RoleUser, CreatedAt: c.At}
			m.emails[c.Foreign] = c.ID
		}
		if c.Name != "" {
			u.Name = c.Name
		}
		m.users[u.ID] = u
		return u, nil
	})
}

func (m *memory) SetAppEmail(_ context.Context, c domain.SetAppEmail) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		if _, taken := m.emails[c.Email]; taken {
			return domain.User{}, domain.Errorf(domain.Conflict, "taken")
		}
		u := m.users[c.User]
		u.Email, u.Verified = c.Email, true
		m.users[u.ID], m.emails[c.Email] = u, u.ID
		return u, nil
	})
}
