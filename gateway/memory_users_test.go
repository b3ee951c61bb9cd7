package gateway

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

type memoryUsers struct {
	domain.UserService
	*memory
}

func (m memoryUsers) UserID(_ context.Context, email string, at time.Time) (domain.ID, error) {
	return domain.NewID(domain.SlotOf([]byte(email)), at, domain.Hash64([]byte(email))), nil
}

func (m memoryUsers) SignUp(_ context.Context, c domain.SignUp) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		if id, ok := m.emails[c.Email]; ok {
			if c.Existing {
				return m.users[id], nil
			} else if c.Discreet {
				return domain.User{}, nil
			}
			return domain.User{}, domain.Errorf(domain.Conflict, "taken")
		}
		u := domain.User{ID: c.ID, Email: c.Email, Name: c.Name, Roles: c.Roles, CreatedAt: c.At, Verified: c.Verified}
		m.users[u.ID], m.hashes[u.ID], m.emails[u.Email] = u, c.PasswordHash, u.ID
		return u, nil
	})
}

func (m memoryUsers) Credentials(_ context.Context, email string) (domain.Credentials, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	id, ok := m.emails[email]
	if !ok {
		return domain.Credentials{}, edge.NotFound()
	}
	return domain.Credentials{User: m.users[id], PasswordHash: m.hashes[id]}, nil
}

func (m memoryUsers) User(ctx context.Context, id domain.ID) (domain.User, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.checkLeader(ctx); err != nil {
		return domain.User{}, err
	}
	u, ok := m.users[id]
	if !ok {
		return u, edge.NotFound()
	}
	return u, nil
}

// activeUser returns an account that is neither disabled nor deleted. held: mu
func (m *memory) activeUser(id domain.ID) (domain.User, error) {
	u, ok := m.users[id]
	if m.down {
		return u, domain.Errorf(domain.Unavailable, "down")
	}
	if !ok || u.Disabled || u.Removed {
		return u, domain.Errorf(domain.Unauthorized, "")
	}
	return u, nil
}

func (m memoryUsers) SetRoles(_ context.Context, c domain.SetRoles) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		u, ok := m.users[c.User]
		if !ok {
			return u, edge.NotFound()
		}
		u.Roles = c.Roles
		m.users[u.ID] = u
		return u, nil
	})
}

func (m memoryUsers) SetName(_ context.Context, c domain.SetName) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		u, err := m.activeUser(c.User)
		if err == nil {
			u.Name = c.Name
			m.users[u.ID] = u
		}
		return u, err
	})
}

func (m memoryUsers) SetDisabled(_ context.Context, c domain.SetDisabled) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		u, ok := m.users[c.User]
		if !ok {
			return u, edge.NotFound()
		}
		u.Disabled = c.Disabled
		if u.Disabled {
			m.endSessions(u.ID, domain.ID{})
		}
		m.users[u.ID] = u
		return u, nil
	})
}

func (m memoryUsers) Suspend(_ context.Context, c domain.Suspend) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		u := m.users[c.User]
		u.Suspension = domain.Suspension{Until: c.Until, Reason: c.Reason}
		m.users[u.ID] = u
		return u, nil
	})
}

func (m memoryUsers) RemoveUser(_ context.Context, c domain.RemoveUser) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		u, err := m.activeUser(c.User)
		if err != nil || m.hashes[u.ID] != c.PasswordHash {
			return u, domain.Errorf(domain.Unauthorized, "")
		}
		delete(m.emails, u.Email)
		delete(m.hashes, u.ID)
		m.endSessions(u.ID, domain.ID{})
		u = domain.User{
			ID:        u.ID,
			Name:      domain.RemovedName,
			Roles:     domain.RoleUser,
			CreatedAt: u.CreatedAt,
			Removed:   true,
		}
		m.users[u.ID] = u
		return u, nil
	})
}

func (m memoryUsers) SetPassword(_ context.Context, c domain.SetPassword) (domain.UserSession, error) {
	return once(m.memory, c.Meta, func() (domain.UserSession, error) {
		u, err := m.activeUser(c.User)
		if err != nil || m.hashes[u.ID] != c.Old {
			return domain.UserSession{}, domain.Errorf(domain.Unauthorized, "")
		}
		m.hashes[u.ID] = c.New
		m.endSessions(u.ID, domain.ID{})
		return m.openSession(c.Session, u, c.At), nil
	})
}

func (memoryUsers) AccountLog(context.Context, domain.ID) ([]domain.AccountEntry, error) {
	return nil, nil
}
