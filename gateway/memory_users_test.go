package gateway

import (
	"bytes"
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

type proofOf struct {
	user domain.ID
	kind domain.ProofKind
}

type proofHash struct {
	hash    []byte
	expires time.Time
}

// member finds an account that may be signed in to. held: mu
func (m *memory) member(id domain.ID) (domain.User, error) {
	u, ok := m.users[id]
	if m.down {
		return u, domain.Errorf(domain.Unavailable, "down")
	}
	if !ok || u.Disabled || u.Removed {
		return u, domain.Errorf(domain.Unauthorized, "")
	}
	return u, nil
}

// living finds a session that may be used. held: mu
func (m *memory) living(id domain.ID, at time.Time) (domain.UserSession, error) {
	s, ok := m.sessions[id]
	if m.down {
		return domain.UserSession{}, domain.Errorf(domain.Unavailable, "down")
	}
	if !ok || !at.IsZero() && !s.Alive(at) {
		return domain.UserSession{}, domain.Errorf(domain.Unauthorized, "")
	}
	u, err := m.member(s.User)
	return domain.UserSession{Session: s, User: u}, err
}

func (m *memory) endAll(user, except domain.ID) {
	for id, s := range m.sessions {
		if s.User == user && id != except {
			delete(m.sessions, id)
		}
	}
}

func (m *memory) SetRoles(_ context.Context, c domain.SetRoles) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, ok := m.users[c.User]
		if !ok {
			return u, edge.NotFound()
		}
		u.Roles = c.Roles
		m.users[u.ID] = u
		return u, nil
	})
}

func (m *memory) SetName(_ context.Context, c domain.SetName) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, err := m.member(c.User)
		if err == nil {
			u.Name = c.Name
			m.users[u.ID] = u
		}
		return u, err
	})
}

func (m *memory) SetDisabled(_ context.Context, c domain.SetDisabled) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, ok := m.users[c.User]
		if !ok {
			return u, edge.NotFound()
		}
		if u.Disabled = c.Disabled; u.Disabled {
			m.endAll(u.ID, domain.ID{})
		}
		m.users[u.ID] = u
		return u, nil
	})
}

func (m *memory) RemoveUser(_ context.Context, c domain.RemoveUser) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, err := m.member(c.User)
		if err != nil || !c.SSO && m.hashes[u.ID] != c.PasswordHash {
			return u, domain.Errorf(domain.Unauthorized, "")
		}
		delete(m.emails, u.Email)
		delete(m.hashes, u.ID)
		m.endAll(u.ID, domain.ID{})
		u = domain.User{ID: u.ID, Name: domain.RemovedName, Roles: domain.RoleUser, CreatedAt: u.CreatedAt, Removed: true}
		m.users[u.ID] = u
		return u, nil
	})
}

func (m *memory) StartSession(_ context.Context, c domain.StartSession) (domain.UserSession, error) {
	return once(m, c.Meta, func() (domain.UserSession, error) {
		u, err := m.member(c.User)
		if err != nil || c.PasswordHash != "" && c.PasswordHash != m.hashes[u.ID] {
			return domain.UserSession{}, domain.Errorf(domain.Unauthorized, "")
		}
		return m.open(c, u, c.At), nil
	})
}

func (m *memory) open(c domain.StartSession, u domain.User, at time.Time) domain.UserSession {
	s := domain.Session{ID: c.ID, User: u.ID, StartedAt: at, SeenAt: at, ProvenAt: at, Agent: c.Agent,
		Address: c.Address, App: c.App, Scope: c.Scope}
	if len(c.Refresh) > 0 {
		m.refresh[s.ID], s.Refreshes, s.Idle = c.Refresh, 1, c.Idle
	}
	m.sessions[s.ID] = s
	return domain.UserSession{Session: s, User: u}
}

func (m *memory) RenewSession(_ context.Context, c domain.RenewSession) (domain.UserSession, error) {
	return once(m, c.Meta, func() (domain.UserSession, error) {
		m.asked++
		us, err := m.living(c.Session, c.At)
		if err == nil {
			us.Session.SeenAt = c.At
			m.sessions[c.Session] = us.Session
		}
		return us, err
	})
}

func (m *memory) RefreshSession(_ context.Context, c domain.RefreshSession) (domain.Refreshed, error) {
	return once(m, c.Meta, func() (domain.Refreshed, error) {
		us, err := m.living(c.Session, c.At)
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

func (m *memory) EndSession(_ context.Context, c domain.EndSession) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if s, ok := m.sessions[c.Session]; ok && s.User == c.User {
		delete(m.sessions, c.Session)
	} else if c.Session.IsZero() {
		m.endAll(c.User, c.Except)
	}
	return nil
}

func (m *memory) Session(ctx context.Context, user, session domain.ID) (domain.UserSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.asked++
	if err := m.reach(ctx); err != nil {
		return domain.UserSession{}, err
	}
	us, err := m.living(session, time.Time{})
	if err == nil && us.User.ID != user {
		err = domain.Errorf(domain.Unauthorized, "")
	}
	return us, err
}

func (m *memory) Sessions(ctx context.Context, user domain.ID) ([]domain.Session, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.reach(ctx); err != nil {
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

func (m *memory) SetPassword(_ context.Context, c domain.SetPassword) (domain.UserSession, error) {
	return once(m, c.Meta, func() (domain.UserSession, error) {
		u, err := m.member(c.User)
		if err != nil || m.hashes[u.ID] != c.Old {
			return domain.UserSession{}, domain.Errorf(domain.Unauthorized, "")
		}
		m.hashes[u.ID] = c.New
		m.endAll(u.ID, domain.ID{})
		return m.open(c.Session, u, c.At), nil
	})
}

func (m *memory) StartProof(_ context.Context, c domain.StartProof) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, err := m.member(c.User)
		if err != nil {
			return u, domain.Errorf(domain.Forbidden, "closed")
		}
		life := domain.ResetLife
		if c.Kind == domain.ProveVerify {
			if life = domain.VerifyLife; u.Verified {
				return u, domain.Errorf(domain.Conflict, "verified")
			}
		}
		m.proved++
		m.proofs[proofOf{u.ID, c.Kind}] = proofHash{c.Token, c.At.Add(life)}
		return u, nil
	})
}

// use takes a proof away. held: mu
func (m *memory) use(user domain.ID, k domain.ProofKind, token []byte, at time.Time) (domain.User, error) {
	p, ok := m.proofs[proofOf{user, k}]
	u, err := m.member(user)
	if err != nil || !ok || !bytes.Equal(p.hash, token) || !at.Before(p.expires) {
		return u, domain.InvalidField("token", "no good")
	}
	delete(m.proofs, proofOf{user, k})
	u.Verified = true
	m.users[u.ID] = u
	return u, nil
}

func (m *memory) Proven(_ context.Context, user domain.ID, token []byte) (domain.User, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	u, err := m.member(user)
	reset := bytes.Equal(m.proofs[proofOf{user, domain.ProveReset}].hash, token)
	if err != nil || !reset && (m.moving == nil || !bytes.Equal(m.moving.Token, token)) {
		return domain.User{}, domain.InvalidField("token", "no good")
	}
	return u, nil
}

func (m *memory) ResetPassword(_ context.Context, c domain.ResetPassword) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		u, err := m.use(c.User, domain.ProveReset, c.Token, c.At)
		if err == nil {
			m.hashes[u.ID] = c.PasswordHash
			m.endAll(u.ID, domain.ID{})
		}
		return u, err
	})
}

func (m *memory) VerifyEmail(_ context.Context, c domain.VerifyEmail) (domain.User, error) {
	return once(m, c.Meta, func() (domain.User, error) {
		return m.use(c.User, domain.ProveVerify, c.Token, c.At)
	})
}

// sessionOf returns the first session of a user.
func (m *memory) sessionOf(user domain.ID) domain.ID {
	all, _ := m.Sessions(context.Background(), user)
	return all[0].ID
}

func (m *memory) KeepMail(_ context.Context, c domain.KeepMail) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case m.lost:
		return errLost
	case c.Mail.Change != m.mails[c.Mail.ID].Change+1:
		return domain.Errorf(domain.Conflict, "taken")
	case c.Done:
		delete(m.mails, c.Mail.ID)
	default:
		m.mails[c.Mail.ID] = c.Mail
	}
	return nil
}

func (m *memory) Mails(_ context.Context, by time.Time) (due []domain.Mail, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, v := range m.mails {
		if !v.Next.After(by) {
			due = append(due, v)
		}
	}
	return due, nil
}

func (m *memory) waitingMails() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.mails)
}

// DeleteAccount leaves the account in place. The tests in test/server/accounts use the real service.
func (m *memory) DeleteAccount(ctx context.Context, _ domain.Principal, c domain.RemoveUser) (domain.User, error) {
	return m.User(ctx, c.User)
}
