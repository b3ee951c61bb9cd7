package gateway

import (
	"bytes"
	"context"
	"slices"
	"time"

	"ticketing/domain"
)

func (m memoryUsers) StartSession(_ context.Context, c domain.StartSession) (domain.UserSession, error) {
	return once(m.memory, c.Meta, func() (domain.UserSession, error) {
		u, err := m.activeUser(c.User)
		if err != nil || (c.PasswordHash != "" && c.PasswordHash != m.hashes[u.ID]) {
			return domain.UserSession{}, domain.Errorf(domain.Unauthorized, "")
		}
		return m.openSession(c, u, c.At), nil
	})
}

func (m memoryUsers) RenewSession(_ context.Context, c domain.RenewSession) (domain.UserSession, error) {
	return once(m.memory, c.Meta, func() (domain.UserSession, error) {
		m.sessionLookups++
		us, err := m.activeSession(c.Session, c.At)
		if err == nil {
			us.Session.SeenAt = c.At
			m.sessions[c.Session] = us.Session
		}
		return us, err
	})
}

func (m memoryUsers) RefreshSession(_ context.Context, c domain.RefreshSession) (domain.Refreshed, error) {
	return once(m.memory, c.Meta, func() (domain.Refreshed, error) {
		us, err := m.activeSession(c.Session, c.At)
		if err == nil && us.Session.Refreshes == 0 {
			err = domain.Errorf(domain.Unauthorized, "")
		}
		if err != nil {
			return domain.Refreshed{}, err
		}
		if bytes.Equal(m.refresh[c.Session], c.New) && c.At.Sub(us.Session.SeenAt) <= domain.RefreshAgain {
			return domain.Refreshed{UserSession: us}, nil
		}
		if !bytes.Equal(m.refresh[c.Session], c.Old) {
			delete(m.sessions, c.Session)
			return domain.Refreshed{UserSession: us, Reused: true}, nil
		}
		us.Session.Refreshes++
		us.Session.SeenAt = c.At
		m.sessions[c.Session], m.refresh[c.Session] = us.Session, c.New
		return domain.Refreshed{UserSession: us}, nil
	})
}

func (m memoryUsers) EndSession(_ context.Context, c domain.EndSession) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if s, ok := m.sessions[c.Session]; ok && s.User == c.User {
		delete(m.sessions, c.Session)
	} else if c.Session.IsZero() {
		m.endSessions(c.User, c.Except)
	}
	return nil
}

func (m memoryUsers) Session(ctx context.Context, user, session domain.ID) (domain.UserSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.sessionLookups++
	if err := m.checkLeader(ctx); err != nil {
		return domain.UserSession{}, err
	}
	us, err := m.activeSession(session, time.Time{})
	if err == nil && us.User.ID != user {
		err = domain.Errorf(domain.Unauthorized, "")
	}
	return us, err
}

func (m memoryUsers) Sessions(ctx context.Context, user domain.ID) ([]domain.Session, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.checkLeader(ctx); err != nil {
		return nil, err
	}
	var all []domain.Session
	for _, s := range m.sessions {
		if s.User == user {
			all = append(all, s)
		}
	}
	slices.SortFunc(all, func(a, b domain.Session) int { return bytes.Compare(a.ID[:], b.ID[:]) })
	return all, nil
}

func (m *memory) openSession(c domain.StartSession, u domain.User, at time.Time) domain.UserSession {
	s := domain.Session{
		ID:        c.ID,
		User:      u.ID,
		StartedAt: at,
		SeenAt:    at,
		ProvenAt:  at,
		Agent:     c.Agent,
		Address:   c.Address,
		App:       c.App,
		Scope:     c.Scope,
	}
	if len(c.Refresh) > 0 {
		m.refresh[s.ID], s.Refreshes, s.Idle = c.Refresh, 1, c.Idle
	}
	m.sessions[s.ID] = s
	return domain.UserSession{Session: s, User: u}
}

// activeSession returns a session that has not ended or expired. held: mu
func (m *memory) activeSession(id domain.ID, at time.Time) (domain.UserSession, error) {
	s, ok := m.sessions[id]
	if m.down {
		return domain.UserSession{}, domain.Errorf(domain.Unavailable, "down")
	}
	if !ok || (!at.IsZero() && !s.Alive(at)) {
		return domain.UserSession{}, domain.Errorf(domain.Unauthorized, "")
	}
	u, err := m.activeUser(s.User)
	return domain.UserSession{Session: s, User: u}, err
}

func (m *memory) endSessions(user, except domain.ID) {
	for id, s := range m.sessions {
		if s.User == user && id != except {
			delete(m.sessions, id)
		}
	}
}

// sessionOf returns the first session of a user.
func (m *memory) sessionOf(user domain.ID) domain.ID {
	all, _ := m.Users.Sessions(context.Background(), user)
	return all[0].ID
}
