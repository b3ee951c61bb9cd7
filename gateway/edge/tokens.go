package edge

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"strconv"
	"sync"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/domain"
)

const (
	TokenLife   = 15 * time.Minute
	tokenLeeway = 30 * time.Second // allowed clock skew between nodes
	maxToken    = 4 << 10
	maxCached   = 16_384
	issuer      = "ticketing"
	tokenType   = "at+jwt"
)

// Use is the kind of a credential. It is a token's audience, so a cookie cannot be used as a bearer token or vice
// versa.
type Use string

const (
	ForBrowser Use = "ticketing/browser" // stored and renewed in the session cookie
	ForAPI     Use = "ticketing/api"     // sent as a bearer token
)

// claims is the payload of an access token.
type claims struct {
	jwt.RegisteredClaims
	Client   string           `json:"client_id"` // required by RFC 9068, like jti
	ID       string           `json:"id"`
	Email    string           `json:"email"`
	Verified bool             `json:"email_verified,omitempty"`
	Name     string           `json:"name"`
	Handle   string           `json:"preferred_username,omitempty"`
	Roles    []string         `json:"roles"`
	Session  string           `json:"sid"`
	ByApp    bool             `json:"by_app,omitempty"`
	Proven   *jwt.NumericDate `json:"auth_time,omitempty"` // time of the last authentication
	Silent   *jwt.NumericDate `json:"suspended,omitempty"` // end of the user's suspension
	Space    string           `json:"space,omitempty"`     // with Origin, the session's scope
	Origin   string           `json:"origin,omitempty"`
	Guest    bool             `json:"guest,omitempty"`
	Methods  []string         `json:"amr,omitempty"` // the session's authentication methods

	Approval  domain.Approval `json:"approval,omitempty"`
	Challenge domain.Answer   `json:"challenge,omitempty"`

	ClockResets uint32 `json:"clock_resets,omitempty"` // see domain.UserSession
}

// Identity is an authenticated caller. It is immutable, because the token cache shares it between requests.
type Identity struct {
	User, Session domain.ID
	Email, Name   string
	Handle        string
	Roles         domain.Roles
	Verified      bool
	Suspended     time.Time // end of the suspension; zero or past if there is none
	proven        time.Time // time of the last authentication; zero if unknown
	known         time.Time // when the user's data was read; later changes invalidate it
	Expires       time.Time
	deadline      time.Time // of a cached token: Expires on the monotonic clock, which is never set back
	clockResets   uint32    // when the token was issued
	confirmed     bool      // this node has found the token's session in the users service

	key    domain.Digest // digest of the API key; zero for a session
	scopes domain.Scopes // of the API key
	Space  string        // the space in which Roles apply; empty means all
	home   string        // the space to which the API key is restricted; empty means none
	atHome domain.Roles  // the key's roles in home; it has no access elsewhere
	byApp  bool          // signed in through an SSO app

	Methods domain.AuthMethods // with which the session authenticated

	Approval  domain.Approval // of the sign-up; empty for members
	Challenge domain.Answer   // whether the sign-up solved the challenge, which never changes

	Guest bool
	// withheld means that the staff policy has removed server roles from Roles.
	withheld bool
	scope    domain.SessionScope // if not zero, home is its space, even if that is the default space
}

// Viewer returns the identity for visibility checks. A nil identity is anonymous, and returns the zero Viewer.
func (id *Identity) Viewer() domain.Viewer {
	if id == nil {
		return domain.Viewer{}
	}
	return domain.Viewer{ID: id.User, Moderates: id.Roles.Moderates()}
}

// ByApp reports whether an SSO app has signed the user in.
func (id *Identity) ByApp() bool { return id.byApp }

// Principal returns the identity for authorization checks in services.
func (id *Identity) Principal() domain.Principal {
	return domain.Principal{ID: id.User, Name: id.Name, Roles: id.Roles, Space: id.Space}
}

// errExpired means that a token has expired or is future-dated, but is otherwise valid. It is returned together with
// the identity.
var errExpired = errors.New("token expired")

// Tokens issues and verifies access tokens, which are JWTs signed with Ed25519. Verifying a signature takes 77 µs, so
// verified tokens are cached. The cache key is a hash of the Use and the token's exact bytes, so another encoding of
// the same token is verified separately.
type Tokens struct {
	keys    Keys
	now     func() time.Time
	parsers map[Use]*jwt.Parser

	mu       sync.RWMutex
	verified map[[sha256.Size]byte]*Identity
	swept    time.Time
}

func newTokens(k Keys, now func() time.Time) *Tokens {
	t := &Tokens{keys: k, now: now, verified: make(map[[sha256.Size]byte]*Identity)}
	t.parsers = map[Use]*jwt.Parser{ForBrowser: newParser(ForBrowser, now), ForAPI: newParser(ForAPI, now)}
	return t
}

// newParser enables the checks that golang-jwt omits by default. Without them, it accepts tokens without exp, tokens
// for other audiences, and non-canonical base64.
func newParser(u Use, now func() time.Time) *jwt.Parser {
	audiences := []string{string(u)}
	if u == ForAPI {
		audiences = append(audiences, scopedAudience)
	}
	return jwt.NewParser(
		jwt.WithValidMethods([]string{"EdDSA"}),
		jwt.WithExpirationRequired(),
		jwt.WithIssuer(issuer),
		jwt.WithAudience(audiences...),
		jwt.WithIssuedAt(),
		jwt.WithLeeway(tokenLeeway),
		jwt.WithStrictDecoding(),
		jwt.WithTimeFunc(now),
	)
}

// Issue signs a token for a user's session.
func (t *Tokens) Issue(u Use, us domain.UserSession) (string, error) {
	kid, key := t.keys.Signing()
	now := t.now()
	said := claims{
		RegisteredClaims: jwt.RegisteredClaims{
			Issuer:    issuer,
			Subject:   us.User.ID.String(),
			Audience:  jwt.ClaimStrings{string(u)},
			IssuedAt:  jwt.NewNumericDate(now),
			ExpiresAt: jwt.NewNumericDate(now.Add(TokenLife)),
			ID:        us.Session.ID.String() + "-" + strconv.FormatInt(now.UnixNano(), 36),
		},
		Handle:    us.User.Handle,
		Challenge: us.User.Challenge,
		Client:    issuer,
		ID:        us.User.ID.String(),
		Email:     us.User.Email,
		Name:      us.User.Name,
		Roles:     us.User.Roles.Names(),
		Session:   us.Session.ID.String(),
		Verified:  us.User.Verified,
		Proven:    jwt.NewNumericDate(us.Session.Proven()),
		ByApp:     !us.Session.App.IsZero(),
		Methods:   us.Session.Methods.Names(),
		Approval:  us.User.SignUpReview.State,
	}
	if us.User.Suspension.Active(now) {
		said.Silent = jwt.NewNumericDate(us.User.Suspension.Until)
	}
	said.ClockResets = us.ClockResets
	said.restrict(&us)
	tok := jwt.NewWithClaims(jwt.SigningMethodEdDSA, said)
	tok.Header["kid"] = kid
	tok.Header["typ"] = tokenType
	s, err := tok.SignedString(key)
	return s, domain.Wrap("gateway.issue", err)
}

// verify returns a token's identity. For a token that is valid but expired, it returns the identity and errExpired.
func (t *Tokens) verify(u Use, token []byte) (*Identity, error) {
	if len(token) == 0 || len(token) > maxToken {
		return nil, unauthorized()
	}

	now := t.now()
	sum := t.sum(u, token)
	id := t.cached(sum)
	if id == nil {
		var err error
		if id, err = t.parse(u, string(token)); err != nil {
			return nil, unauthorized()
		}
		if id.known.After(now) { // the clock is behind, or was ahead at the time of issue
			return id, errExpired
		}
		id.deadline = now.Add(id.Expires.Sub(now))
		t.remember(sum, id)
	}
	if !now.Before(id.Expires) || !now.Before(id.deadline) {
		return id, errExpired
	}
	return id, nil
}

// cached returns a cached identity, or nil.
func (t *Tokens) cached(sum [sha256.Size]byte) *Identity {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.verified[sum]
}

func (t *Tokens) sum(u Use, token []byte) [sha256.Size]byte {
	var buf [1024]byte
	return sha256.Sum256(append(append(buf[:0], u...), token...))
}

// parse verifies a token's signature and claims. An expired or future-dated token is validated as of the time when it
// was issued.
func (t *Tokens) parse(u Use, token string) (*Identity, error) {
	var c claims
	_, err := t.parsers[u].ParseWithClaims(token, &c, t.key)
	untimely := errors.Is(err, jwt.ErrTokenExpired) || errors.Is(err, jwt.ErrTokenUsedBeforeIssued)
	if untimely && c.IssuedAt != nil {
		issued := c.IssuedAt.Time
		c = claims{}
		_, err = newParser(u, func() time.Time { return issued }).ParseWithClaims(token, &c, t.key)
	}
	if err != nil {
		return nil, err
	}
	return c.identity()
}

// key returns the public key for a token's kid header. The untrusted kid can only select one of the cluster's keys.
func (t *Tokens) key(tok *jwt.Token) (any, error) {
	kid, ok := tok.Header["kid"].(string)
	if !ok || len(kid) > 64 || tok.Header["typ"] != tokenType {
		return nil, errors.New("missing or invalid key ID or token type")
	}
	key, ok := t.keys.Verifying(kid)
	if !ok {
		return nil, errors.New("unknown key")
	}
	return key, nil
}

func (c *claims) identity() (*Identity, error) {
	user, err := domain.ParseID(c.ID)
	if err != nil || c.Subject != c.ID {
		return nil, fmt.Errorf("bad subject: %w", err)
	}

	session, err := domain.ParseID(c.Session)
	if err != nil {
		return nil, err
	}

	roles, err := domain.ParseRoles(c.Roles)
	if err != nil {
		return nil, err
	}

	id := &Identity{
		User:      user,
		Session:   session,
		Email:     c.Email,
		Name:      c.Name,
		Roles:     roles,
		Verified:  c.Verified,
		byApp:     c.ByApp,
		known:     c.IssuedAt.Time.Add(-tokenLeeway), // the issuer's clock may be ahead
		Expires:   c.ExpiresAt.Time,
		Challenge: c.Challenge,
	}
	id.Handle = c.Handle
	id.Methods = domain.ParseAuthMethods(c.Methods)
	id.Approval = c.Approval
	id.restrict(domain.SessionScope{Space: c.Space, Origin: c.Origin}, c.Guest)
	id.clockResets = c.ClockResets
	if c.Proven != nil {
		id.proven = c.Proven.Time
	}
	if c.Silent != nil {
		id.Suspended = c.Silent.Time
	}
	return id, nil
}

// remember caches an identity. A full cache first evicts all expired entries, and at least an eighth of all entries.
func (t *Tokens) remember(sum [sha256.Size]byte, id *Identity) {
	t.mu.Lock()
	defer t.mu.Unlock()

	now := t.now()
	t.sweep(now)
	if len(t.verified) >= maxCached {
		drop := maxCached / 8
		for k, v := range t.verified {
			if drop > 0 || !now.Before(v.Expires) {
				delete(t.verified, k)
				drop--
			}
		}
	}
	t.verified[sum] = id
}

// sweep deletes long-expired entries once per idleSweepEvery, because a quiet site takes years to fill the cache. Until
// then, an entry keeps its token expired if the clock is set back. The caller holds mu.
func (t *Tokens) sweep(now time.Time) {
	if now.Sub(t.swept).Abs() < idleSweepEvery {
		return
	}
	t.swept = now
	maps.DeleteFunc(t.verified, func(_ [sha256.Size]byte, id *Identity) bool {
		return !id.deadline.IsZero() && now.Sub(id.deadline) > domain.MaxZoneOffset // an API key has no deadline
	})
}

// refresh updates a token's cached identity from a read of its session that began at asked.
func (t *Tokens) refresh(u Use, token []byte, old *Identity, us domain.UserSession, asked time.Time) *Identity {
	id := *old
	id.Handle = us.User.Handle
	id.Methods = us.Session.Methods
	id.Approval = us.User.SignUpReview.State
	id.Email = us.User.Email
	id.Name = us.User.Name
	id.Roles = us.User.Roles
	id.known = asked
	id.confirmed = true
	id.Verified = us.User.Verified
	id.proven = us.Session.Proven()
	id.Suspended = us.User.Suspension.Until
	t.remember(t.sum(u, token), &id)
	return &id
}

// marks is this gateway's revocation list, fed by the events of the users service. It records revoked sessions, and
// users whose tokens have outdated claims. An entry is needed only until all tokens issued before it have expired.
type marks struct {
	now      func() time.Time
	mu       sync.RWMutex
	sessions map[domain.ID]time.Time // when the revocation arrived
	users    map[domain.ID]userMark
	pruneAt  int
}

type userMark struct {
	endedUntil time.Time // sessions started up to this time are revoked
	changed    time.Time // identities loaded up to this time are outdated
	heard      time.Time
}

func newMarks(now func() time.Time) *marks {
	return &marks{now: now, sessions: make(map[domain.ID]time.Time), users: make(map[domain.ID]userMark), pruneAt: 1024}
}

// Revoke revokes a session on this node. If session is zero, it revokes all the user's sessions that started no later
// than at. The node calls it for every SessionEnded event.
func (g *Edge) Revoke(user, session domain.ID, at time.Time) {
	defer g.streams.endSession(user, session, at) // after the mark is set, so that a stream that opens now sees it
	m := g.marks
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	if session.IsZero() {
		u := m.users[user]
		u.heard = now
		if at.After(u.endedUntil) {
			u.endedUntil = at
		}
		m.users[user] = u
	} else {
		m.sessions[session] = now
	}

	m.prune()
}

// RoleChanged invalidates a user's cached identities, so that their next request reloads the user. The node calls it
// for every UserChanged event.
func (g *Edge) RoleChanged(user domain.ID) {
	defer g.streams.endUser(user) // after the mark is set
	m := g.marks
	m.mu.Lock()
	defer m.mu.Unlock()
	u := m.users[user]
	u.heard = m.now()
	u.changed = u.heard
	m.users[user] = u
	m.prune()
}

// prune deletes the entries that are older than any unexpired token. m.mu must be held.
func (m *marks) prune() {
	if len(m.sessions)+len(m.users) < m.pruneAt {
		return
	}

	old := m.now().Add(-TokenLife - 2*tokenLeeway)
	for id, heard := range m.sessions {
		if heard.Before(old) {
			delete(m.sessions, id)
		}
	}

	for id, u := range m.users {
		if u.heard.Before(old) {
			delete(m.users, id)
		}
	}

	m.pruneAt = max(1024, 2*(len(m.sessions)+len(m.users)))
}

// standing reports whether an identity's session was revoked, and whether its user has changed since the identity was
// loaded.
func (m *marks) standing(id *Identity) (ended, changed bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	if _, ended = m.sessions[id.Session]; ended {
		return true, false
	}
	u, ok := m.users[id.User]
	if !ok {
		return false, false
	}
	// A session ID contains the session's start time.
	ended = !u.endedUntil.IsZero() && !id.Session.Time().After(u.endedUntil)
	return ended, !id.known.After(u.changed)
}
