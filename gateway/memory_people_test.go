package gateway

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"ticketing"
	"ticketing/gateway/edge"
)

// change changes an account, as the staff may. held: mu
func (m *memory) change(id ticketing.ID, by ticketing.Principal, f func(*ticketing.User)) (ticketing.User, error) {
	u, ok := m.users[id]
	if !ok {
		return u, edge.NotFound()
	}
	if u.Roles.Moderates() && !by.Roles.Has(ticketing.RoleOperator) {
		return u, ticketing.Errorf(ticketing.Forbidden, "")
	}
	f(&u)
	m.users[id] = u
	return u, nil
}

func (m *memory) Suspend(_ context.Context, c ticketing.Suspend) (ticketing.User, error) {
	return once(m, c.Meta, func() (ticketing.User, error) {
		return m.change(c.User, c.By,
			func(u *ticketing.User) { u.Suspension = ticketing.Suspension{Until: c.Until, Reason: c.Reason} })
	})
}

func (m *memory) GiveName(_ context.Context, c ticketing.GiveName) (ticketing.User, error) {
	return once(m, c.Meta, func() (ticketing.User, error) {
		return m.change(c.User, c.By, func(u *ticketing.User) {
			u.Name, u.Wish, u.Renamed = c.Name, ticketing.NameWish{}, c.Name != u.Wish.Name
		})
	})
}

func (m *memory) WishName(_ context.Context, c ticketing.WishName) (ticketing.User, error) {
	return once(m, c.Meta, func() (ticketing.User, error) {
		u, err := m.member(c.User)
		if err == nil {
			u.Wish = c.Wish
			m.users[u.ID] = u
		}
		return u, err
	})
}

func (m *memory) StartHandover(_ context.Context, c ticketing.StartHandover) (ticketing.User, error) {
	return once(m, c.Meta, func() (ticketing.User, error) {
		m.proofs[proofOf{c.User, ticketing.ProveReset}] = proofHash{c.Token, c.At.Add(ticketing.HandoverLife)}
		return m.change(c.User, c.By, func(*ticketing.User) {})
	})
}

func (m *memory) AccountLog(_ context.Context, id ticketing.ID) ([]ticketing.AccountEntry, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.users[id]; !ok {
		return nil, edge.NotFound()
	}
	return []ticketing.AccountEntry{}, nil
}

func (m *memory) People(_ context.Context, f ticketing.PeopleFilter, p ticketing.Page) (ticketing.PeoplePage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	found := []ticketing.User{}
	for _, u := range m.users {
		fits := strings.Contains(u.Name, f.Text) || f.Emails && strings.Contains(u.Email, f.Text)
		if fits && (f.Role == 0 || u.Roles&f.Role != 0) && (f.Suspended.IsZero() || u.Suspension.Active(f.Suspended)) {
			found = append(found, u)
		}
	}
	slices.SortFunc(found, func(a, b ticketing.User) int { return strings.Compare(a.ID.String(), b.ID.String()) })
	some, next, err := page(found, p)
	return ticketing.PeoplePage{People: some, Next: next}, err
}

func (m *memory) MoveEmail(_ context.Context, c ticketing.MoveEmail) (ticketing.User, error) {
	return once(m, c.Meta, func() (ticketing.User, error) {
		u, err := m.member(c.User)
		m.moving = &c
		return u, err
	})
}

func (m *memory) ChangeEmail(_ context.Context, c ticketing.ChangeEmail) (ticketing.EmailChanged, error) {
	return once(m, c.Meta, func() (ticketing.EmailChanged, error) {
		if m.moving == nil || !bytes.Equal(m.moving.Token, c.Token) {
			return ticketing.EmailChanged{}, ticketing.InvalidField("token", "no good")
		}
		r := m.readdress(c.User, m.moving.Email)
		m.moving = &ticketing.MoveEmail{Email: r.Before, Token: c.Undo}
		return r, nil
	})
}

func (m *memory) RestoreEmail(_ context.Context, c ticketing.RestoreEmail) (ticketing.EmailChanged, error) {
	return once(m, c.Meta, func() (ticketing.EmailChanged, error) {
		if m.moving == nil || !bytes.Equal(m.moving.Token, c.Token) {
			return ticketing.EmailChanged{}, ticketing.InvalidField("token", "no good")
		}
		m.hashes[c.User] = c.PasswordHash
		m.endAll(c.User, ticketing.ID{})
		return m.readdress(c.User, m.moving.Email), nil
	})
}

// readdress gives an account another address. held: mu
func (m *memory) readdress(id ticketing.ID, email string) ticketing.EmailChanged {
	u := m.users[id]
	r := ticketing.EmailChanged{Before: u.Email, Proved: u.Verified}
	delete(m.emails, u.Email)
	u.Email, u.Verified = email, true
	m.users[id], m.emails[email] = u, id
	r.User = u
	return r
}
