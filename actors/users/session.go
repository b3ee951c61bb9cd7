package users

import (
	"crypto/sha256"
	"crypto/subtle"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// session is the stored record of a session. The hash of its refresh token never leaves the service.
type session struct {
	domain.Session
	Refresh []byte `cbor:"100,keyasint,omitempty"` // SHA-256 of the current refresh token

	Provisional *provisionalDates `cbor:"800,keyasint,omitempty"`
}

type bySession struct {
	User    domain.ID `cbor:"1,keyasint"`
	Session domain.ID `cbor:"2,keyasint"`
}

var errNoSession = domain.CodeSessionEnded.Errorf("Sign in to continue.")

// sessionWithUser combines a session with its user. SSO app sessions and restricted sessions have only the user role,
// regardless of the account's roles.
func sessionWithUser(v *shard.View, o domain.Session, u domain.User) domain.UserSession {
	us := domain.UserSession{Session: o, User: u}
	if !o.App.IsZero() || !o.Scope.IsZero() {
		us.User.Roles = domain.RoleUser
	}
	v.Get(shard.KeyAt(tableClockResets, o.User.Slot()), &us.ClockResets)
	return us
}

// applyGuestIdle gives a guest's session its idle timeout, whichever release has started it. A guest has no list of
// sessions, so the session does not keep their IP address and browser for that long.
func (o *session) applyGuestIdle(v *shard.View) {
	if o.Scope.Origin == "" || o.Idle == domain.GuestIdle {
		return
	}
	if a, err := find(v, o.User); err == nil && a.User.Guest {
		o.Idle = domain.GuestIdle
		o.Address = ""
		o.Agent = ""
	}
}

// startSession creates a session and deletes the user's expired sessions.
func (s *service) startSession(tx *shard.Tx, c *domain.StartSession) (domain.UserSession, error) {
	a, err := activeAccount(&tx.View, c.User)
	if err != nil {
		return domain.UserSession{}, err
	}
	if c.PasswordHash != "" && c.PasswordHash != a.Hash {
		return domain.UserSession{}, errChanged
	}

	methods, err := authenticate(tx, c, &a)
	if err != nil {
		return domain.UserSession{}, err
	}
	if err := authorizeScoped(tx, c, &a); err != nil {
		return domain.UserSession{}, err
	}

	program := len(c.Refresh) > 0
	// Restricted sessions are a kind of their own, so that an embedding site cannot push out the user's others.
	same := slices.DeleteFunc(s.sessions(tx, c.User), func(o session) bool {
		return (o.Refreshes > 0) != program || o.Scope.IsZero() != c.Scope.IsZero()
	})
	if len(same) >= domain.MaxSessions {
		s.deleteSession(tx, slices.MinFunc(same, func(a, b session) int {
			if mine := a.Agent == c.Agent; mine != (b.Agent == c.Agent) {
				return map[bool]int{true: -1, false: 1}[mine]
			}
			return a.SeenAt.Compare(b.SeenAt)
		}).Session)
	}
	return sessionWithUser(&tx.View, s.createSession(tx, c, c.User, methods), a.User), nil
}

// createSession writes a new session.
func (s *service) createSession(tx *shard.Tx, c *domain.StartSession, user domain.ID,
	m domain.AuthMethods) domain.Session {
	n := session{Session: domain.Session{
		ID:        c.ID,
		User:      user,
		StartedAt: tx.At(),
		SeenAt:    tx.At(),
		ProvenAt:  tx.At(),
		Agent:     c.Agent,
		Address:   c.Address,
		App:       c.App,
		Scope:     c.Scope,
	}}
	n.Methods = m
	n.Reauthenticated = c.Reauthenticated
	n.ProviderSession = providerSession(&tx.View, c)
	if !c.AuthTime.IsZero() && c.AuthTime.Before(n.ProvenAt) {
		n.ProvenAt = c.AuthTime
	}
	if len(c.Refresh) == sha256.Size {
		n.Refresh = c.Refresh
		n.Refreshes = 1
		n.Idle = c.Idle
		n.applyGuestIdle(&tx.View)
	}

	tx.Put(sessionKey(user, c.ID), n)
	recordVisit(tx, user)
	return n.Session
}

// deleteSession deletes a session and emits SessionEnded, which informs the gateways.
func (s *service) deleteSession(tx *shard.Tx, o domain.Session) {
	tx.Delete(sessionKey(o.User, o.ID))
	tx.Emit(&domain.SessionEnded{User: o.User, Session: o.ID, At: tx.At()})
}

// endAll ends all of a user's sessions other than except. It emits an event for each, because a single cutoff time
// would miss sessions started on a node with a fast clock, and would end a session that this same command starts.
func (s *service) endAll(tx *shard.Tx, user, except domain.ID) {
	for _, o := range s.sessions(tx, user) {
		if o.ID != except {
			s.deleteSession(tx, o.Session)
		}
	}
}

// sessions returns a user's unexpired sessions, and deletes the expired ones. Right after a jump of the clock it
// returns them all, because a correction would make them valid, so a revocation must reach them.
func (s *service) sessions(tx *shard.Tx, user domain.ID) (live []session) {
	var dead []domain.ID
	tx.Scan(shard.KeyOf(tableSession, user), func(_ shard.Key, decode func(any)) bool {
		var o session
		decode(&o)
		o.applyGuestIdle(&tx.View)
		if o.Alive(tx.At()) || tx.ClockJumped() {
			live = append(live, o)
		} else {
			dead = append(dead, o.ID)
		}
		return true
	})
	for _, id := range dead {
		tx.Delete(sessionKey(user, id))
	}
	return live
}

// activeSession returns an unexpired session and its active account.
func activeSession(tx *shard.Tx, user, id domain.ID) (session, account, error) {
	var o session
	found := tx.Get(sessionKey(user, id), &o)
	o.applyGuestIdle(&tx.View)
	if !found || !o.Alive(tx.At()) {
		return session{}, account{}, errNoSession
	}
	a, err := activeAccount(&tx.View, user)
	return o, a, err
}

// touch advances the session's last-used time and stores the session.
func (o *session) touch(tx *shard.Tx) {
	if !domain.FutureDated(o.SeenAt, tx.At()) {
		o.Provisional = nil
	}
	if idle := tx.At().Sub(o.effective().SeenAt); idle > 0 {
		o.SeenAt = o.SeenAt.Add(idle)
		if o.Provisional != nil {
			o.Provisional.SeenAt = tx.At()
		}
	}
	tx.Put(sessionKey(o.User, o.ID), *o)
	recordVisit(tx, o.User)
}

// renewSession records that a session is in use.
func (s *service) renewSession(tx *shard.Tx, c *domain.RenewSession) (domain.UserSession, error) {
	o, a, err := activeSession(tx, c.User, c.Session)
	if err != nil {
		return domain.UserSession{}, err
	}
	o.touch(tx)
	return sessionWithUser(&tx.View, o.Session, a.User), nil
}

// refreshSession rotates a refresh token. Reuse of an old token ends the session. That is reported in the reply,
// because an error would roll back the session's deletion.
func (s *service) refreshSession(tx *shard.Tx, c *domain.RefreshSession) (domain.Refreshed, error) {
	o, a, err := activeSession(tx, c.User, c.Session)
	if err != nil || len(o.Refresh) == 0 || len(c.New) != sha256.Size {
		return domain.Refreshed{}, errNoSession
	}

	r := domain.Refreshed{UserSession: sessionWithUser(&tx.View, o.Session, a.User)}
	idle := tx.At().Sub(o.effective().SeenAt)
	repeated := subtle.ConstantTimeCompare(o.Refresh, c.New) == 1
	if repeated && idle <= domain.RefreshAgain {
		return r, nil // a retry of a rotation that has just succeeded
	}
	if repeated && a.User.Guest { // they left the page before the response arrived, and cannot sign in again
		o.touch(tx)
		r.Session = o.Session
		return r, nil
	}
	if subtle.ConstantTimeCompare(o.Refresh, c.Old) != 1 {
		s.deleteSession(tx, o.Session)
		r.Reused = true
		return r, nil
	}

	o.Refresh = c.New
	o.Refreshes++
	if c.Idle > 0 && o.Scope.Origin == "" { // a widget's session keeps its own limit
		o.Idle = c.Idle
	}
	o.touch(tx)
	r.Session = o.Session
	return r, nil
}

// endSession ends one of a user's sessions, or all of them.
func (s *service) endSession(tx *shard.Tx, c *domain.EndSession) (struct{}, error) {
	if !c.App.IsZero() {
		return struct{}{}, s.signOutOfApp(tx, c)
	}
	if c.Session.IsZero() {
		s.endAll(tx, c.User, c.Except)
		tx.Delete(proofKey(c.User, domain.ProveAddress)) // one of the ended sessions may have requested the change
		if !c.By.ID.IsZero() {
			logAccountAction(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActSignedOut})
		}
		return struct{}{}, nil
	}

	var o session
	if tx.Get(sessionKey(c.User, c.Session), &o) {
		s.deleteSession(tx, o.Session)
	}
	return struct{}{}, nil
}

func (s *service) session(v *shard.View, q *bySession) (domain.UserSession, error) {
	var o session
	if !v.Get(sessionKey(q.User, q.Session), &o) {
		return domain.UserSession{}, errNoSession
	}
	a, err := activeAccount(v, q.User)
	return sessionWithUser(v, o.Session, a.User), err
}

// listSessions lists a user's stored sessions, including expired ones, ordered by start time.
func (s *service) listSessions(v *shard.View, q *byID) ([]domain.Session, error) {
	all := []domain.Session{}
	v.Scan(shard.KeyOf(tableSession, q.ID), func(_ shard.Key, decode func(any)) bool {
		var o session
		decode(&o)
		all = append(all, o.Session)
		return true
	})
	return all, nil
}
