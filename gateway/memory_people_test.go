package gateway

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// change changes an account, as the staff may. held: mu
func (m *memory) change(id domain.ID, by domain.Principal, f func(*domain.User)) (domain.User, error) {
	u, ok := m.users[id]
	if !ok {
		return u, edge.NotFound()
	}
	if u.Roles.Moderates() && !by.Roles.Has(domain.RoleOperator) {
		return u, domain.Errorf(domain.Forbidden, "")
	}
	f(&u)
	m.users[id] = u
	return u, nil
}

func (m *memory) Suspend(_ context.Context, c domain.Suspend) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		return m.change(c.User, c.By,
			func(u *domain.User) { u.Suspension = domain.Suspension{Until: c.Until, Reason: c.Reason} })
	})
}

func (m *memory) GiveName(_ context.Context, c domain.GiveName) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		return m.change(c.User, c.By, func(u *domain.User) {
			u.Name, u.Wish, u.Renamed = c.Name, domain.NameWish{}, c.Name != u.Wish.Name
		})
	})
}

func (m *memory) WishName(_ context.Context, c domain.WishName) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, err := m.member(c.User)
		if err == nil {
			u.Wish = c.Wish
			m.users[u.ID] = u
		}
		return u, err
	})
}

func (m *memory) StartHandover(_ context.Context, c domain.StartHandover) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		m.proofs[proofOf{c.User, domain.ProveReset}] = proofHash{c.Token, c.At.Add(domain.HandoverLife)}
		return m.change(c.User, c.By, func(*domain.User) {})
	})
}

func (m *memory) AccountLog(_ context.Context, id domain.ID) ([]domain.AccountEntry, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.users[id]; !ok {
		return nil, edge.NotFound()
	}
	return []domain.AccountEntry{}, nil
}

func (m *memory) People(_ context.Context, f domain.PeopleFilter, p domain.Page) (domain.PeoplePage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	found := []domain.User{}
	for _, u := range m.users {
		fits := strings.Contains(u.Name, f.Text) || f.Emails && strings.Contains(u.Email, f.Text)
		if fits && (f.Role == 0 || u.Roles&f.Role != 0) && (f.Suspended.IsZero() || u.Suspension.Active(f.Suspended)) {
			found = append(found, u)
		}
	}
	slices.SortFunc(found, func(a, b domain.User) int { return strings.Compare(a.ID.String(), b.ID.String()) })
	some, next, err := page(found, p)
	return domain.PeoplePage{People: some, Next: next}, err
}

func (m *memory) MoveEmail(_ context.Context, c domain.MoveEmail) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, err := m.member(c.User)
		m.moving = &c
		return u, err
	})
}

func (m *memory) ChangeEmail(_ context.Context, c domain.ChangeEmail) (domain.EmailChanged, error) {
	return once(m, c.Meta, func() (domain.EmailChanged, error) {
		if m.moving == nil || !bytes.Equal(m.moving.Token, c.Token) {
			return domain.EmailChanged{}, domain.InvalidField("token", "no good")
		}
		r := m.readdress(c.User, m.moving.Email)
		m.moving = &domain.MoveEmail{Email: r.Before, Token: c.Undo}
		return r, nil
	})
}

func (m *memory) RestoreEmail(_ context.Context, c domain.RestoreEmail) (domain.EmailChanged, error) {
	return once(m, c.Meta, func() (domain.EmailChanged, error) {
		if m.moving == nil || !bytes.Equal(m.moving.Token, c.Token) {
			return domain.EmailChanged{}, domain.InvalidField("token", "no good")
		}
		m.hashes[c.User] = c.PasswordHash
		m.endAll(c.User, domain.ID{})
		return m.readdress(c.User, m.moving.Email), nil
	})
}

// readdress gives an account another address. held: mu
func (m *memory) readdress(id domain.ID, email string) domain.EmailChanged {
	u := m.users[id]
	r := domain.EmailChanged{Before: u.Email, Proved: u.Verified}
	delete(m.emails, u.Email)
	u.Email, u.Verified = email, true
	m.users[id], m.emails[email] = u, id
	r.User = u
	return r
}
