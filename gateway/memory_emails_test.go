package gateway

import (
	"bytes"
	"context"
	"time"

	"ticketing/domain"
)

type proofKey struct {
	user domain.ID
	kind domain.ProofKind
}

type proofHash struct {
	hash    []byte
	expires time.Time
}

func (m memoryUsers) StartProof(_ context.Context, c domain.StartProof) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		u, err := m.activeUser(c.User)
		if err != nil {
			return u, domain.Errorf(domain.Forbidden, "closed")
		}
		life := domain.ResetLife
		if c.Kind == domain.ProveVerify {
			life = domain.VerifyLife
			if u.Verified {
				return u, domain.Errorf(domain.Conflict, "verified")
			}
		}
		m.proofsStarted++
		m.proofs[proofKey{u.ID, c.Kind}] = proofHash{c.Token, c.At.Add(life)}
		return u, nil
	})
}

// consumeProof redeems an emailed token. held: mu
func (m *memory) consumeProof(user domain.ID, k domain.ProofKind, token []byte, at time.Time) (domain.User, error) {
	p, ok := m.proofs[proofKey{user, k}]
	u, err := m.activeUser(user)
	if err != nil || !ok || !bytes.Equal(p.hash, token) || !at.Before(p.expires) {
		return u, domain.InvalidField("token", "invalid")
	}
	delete(m.proofs, proofKey{user, k})
	u.Verified = true
	m.users[u.ID] = u
	return u, nil
}

func (m memoryUsers) Proven(_ context.Context, user domain.ID, token []byte) (domain.User, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	u, err := m.activeUser(user)
	reset := bytes.Equal(m.proofs[proofKey{user, domain.ProveReset}].hash, token)
	if err != nil || !reset {
		return domain.User{}, domain.InvalidField("token", "invalid")
	}
	return u, nil
}

func (m memoryUsers) ResetPassword(_ context.Context, c domain.ResetPassword) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		u, err := m.consumeProof(c.User, domain.ProveReset, c.Token, c.At)
		if err == nil {
			m.hashes[u.ID] = c.PasswordHash
			m.endSessions(u.ID, domain.ID{})
		}
		return u, err
	})
}

func (m memoryUsers) VerifyEmail(_ context.Context, c domain.VerifyEmail) (domain.User, error) {
	return once(m.memory, c.Meta, func() (domain.User, error) {
		return m.consumeProof(c.User, domain.ProveVerify, c.Token, c.At)
	})
}

func (m memoryUsers) KeepMail(_ context.Context, c domain.KeepMail) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case m.leaderless:
		return errNoLeader
	case c.Mail.Change != m.mails[c.Mail.ID].Change+1:
		return domain.Errorf(domain.Conflict, "taken")
	case c.Done:
		delete(m.mails, c.Mail.ID)
	default:
		m.mails[c.Mail.ID] = c.Mail
	}
	return nil
}

func (m memoryUsers) Mails(_ context.Context, by time.Time) (due []domain.Mail, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, v := range m.mails {
		if !v.Next.After(by) {
			due = append(due, v)
		}
	}
	return due, nil
}

func (m *memory) queuedEmails() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.mails)
}
