package account

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"log/slog"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A refresh token is the base64url encoding of the user ID (16 bytes), the session ID (16), a sequence number (8) and
// their HMAC-SHA-256 (32). It is unguessable but deterministic, so a retried request gets the same token although the
// token is never stored. The session stores the current token's SHA-256, which distinguishes it from earlier ones.
const (
	refreshBody = 16 + 16 + 8
	refreshSize = refreshBody + sha256.Size
)

// refreshKey signs and verifies refresh tokens.
type refreshKey struct{ key []byte }

func newRefreshKey(secret []byte) *refreshKey {
	return &refreshKey{edge.Derive(secret, "ticketing refresh 1")}
}

// refreshToken is the content of an authentic token. The stored session determines whether it is still valid.
type refreshToken struct {
	user, session domain.ID
	number        uint64
}

func (k *refreshKey) bytes(t refreshToken) []byte {
	b := make([]byte, 0, refreshSize)
	b = append(append(b, t.user[:]...), t.session[:]...)
	b = binary.BigEndian.AppendUint64(b, t.number)
	mac := hmac.New(sha256.New, k.key)
	mac.Write(b)
	return mac.Sum(b)
}

// text returns the token as the client receives it. The session stores only its hash.
func (k *refreshKey) text(t refreshToken) string {
	return base64.RawURLEncoding.EncodeToString(k.bytes(t))
}

func (k *refreshKey) hash(t refreshToken) []byte {
	sum := sha256.Sum256(k.bytes(t))
	return sum[:]
}

// open parses a token, and reports whether this cluster signed it.
func (k *refreshKey) open(text string) (t refreshToken, ok bool) {
	if base64.RawURLEncoding.DecodedLen(len(text)) != refreshSize {
		return t, false
	}
	raw, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err != nil || len(raw) != refreshSize {
		return t, false
	}
	copy(t.user[:], raw)
	copy(t.session[:], raw[16:])
	t.number = binary.BigEndian.Uint64(raw[32:])
	return t, hmac.Equal(raw, k.bytes(t))
}

func (t refreshToken) next() refreshToken { t.number++; return t }

var errRefresh = domain.CodeRefreshInvalid.Errorf("This refresh token is no longer valid. Sign in again.")

// Token issues tokens to an API client in exchange for a password, an SSO assertion or the latest refresh token.
func (g *Handlers) Token(c *edge.Call) error {
	if c.PostArgs().Has("grant_type") {
		return g.oauthToken(c)
	}
	var in struct {
		signInRequest
		RefreshToken string `json:"refreshToken"`
		Assertion    string `json:"assertion"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	var view api.Token
	var err error
	switch {
	case in.Assertion != "" && (in.Email != "" || in.Password != "" || in.RefreshToken != ""):
		err = errAssertionAlone
	case in.Assertion != "":
		view, err = g.signInByApp(c, in.Assertion)
	case in.RefreshToken == "":
		view, err = g.signInClient(c, in.signInRequest)
	case in.Email != "" || in.Password != "":
		err = domain.InvalidField("refreshToken", "Provide either a refresh token, or an email address and password.")
	default:
		view, err = g.rotateRefreshToken(c, in.RefreshToken)
	}
	return c.Respond(&view, err)
}

// signInClient verifies a user's password and second factor, and starts a session for an API client.
func (g *Handlers) signInClient(c *edge.Call, in signInRequest) (api.Token, error) {
	known, err := g.verifyCredentials(c, in.credentials)
	if err != nil {
		return api.Token{}, err
	}
	code, err := g.signInCode(c, known.User, in.Code)
	if err != nil {
		return api.Token{}, err
	}
	t, err := g.startClientSession(c, known, func(s *domain.StartSession) {
		s.Meta = signInMeta(c, "session")
		s.SecondFactor = code
	})
	if errors.Is(err, errRetryTooLate) { // a password is still valid for a new session
		t, err = g.startClientSession(c, known, func(s *domain.StartSession) { s.SecondFactor = code })
	}
	g.reportCode(c, known.User, code, err)
	return t, err
}

// replyWithTokens responds to a sign-up that requested tokens. If they cannot be issued, the sign-up still succeeds
// without them.
func (g *Handlers) replyWithTokens(c *edge.Call, known domain.Credentials) error {
	out := UserOf(known.User, c.At)
	if t, err := g.startClientSession(c, known, nil); err == nil {
		out.Tokens = &t
	} else {
		g.Log.Warn("failed to issue tokens after sign-up",
			"request", edge.RequestID(c.RequestCtx), "error", err.Error())
	}
	return c.Reply(201, &out)
}

// startClientSession starts a session for an API client. adjust, if not nil, completes the command.
func (g *Handlers) startClientSession(c *edge.Call, known domain.Credentials,
	adjust func(*domain.StartSession)) (api.Token, error) {
	start, first := g.newClientSession(c, known)
	if adjust != nil {
		adjust(&start)
	}
	us, err := g.CreateSession(c, start)
	if err != nil {
		return api.Token{}, domain.Wrap("gateway.startClientSession", err)
	}
	if start.Meta.ID.Derived() && us.Session.ID != start.ID {
		return g.repeatTokens(c, us.Session)
	}
	g.Audit(c, slog.LevelInfo, "signed in", us.User.ID, edge.SessionAttr(us.Session.ID))
	return g.tokenResponse(us, first)
}

// newClientSession returns the command that starts an API client's session, and the session's first refresh token.
func (g *Handlers) newClientSession(c *edge.Call, known domain.Credentials) (domain.StartSession, refreshToken) {
	start := g.Starting(c, known)
	first := refreshToken{start.User, start.ID, 1}
	start.Refresh = g.refresh.hash(first)
	start.Idle = g.Config.ProgramIdle
	return start, first
}

func (g *Handlers) tokenResponse(us domain.UserSession, t refreshToken) (api.Token, error) {
	access, err := g.Tokens.Issue(edge.ForAPI, us)
	return api.Token{
		AccessToken:  access,
		RefreshToken: g.refresh.text(t),
		ExpiresIn:    int(edge.TokenLife / time.Second),
	}, err
}

// rotateRefreshToken exchanges a refresh token for the next one. An authentic but outdated token indicates that two
// parties have a copy, so the session is revoked. To allow retries, the previous token gets the same response for
// [domain.RefreshAgain] or, with the same Idempotency-Key, until its successor is used.
func (g *Handlers) rotateRefreshToken(c *edge.Call, text string) (api.Token, error) {
	const op = "gateway.rotateRefreshToken"
	t, ok := g.refresh.open(text)
	if !ok {
		g.Audit(c, slog.LevelWarn, "refresh token unknown", domain.ID{})
		return api.Token{}, errRefresh
	}
	if g.HasProviders() && g.Providers.CheckSession(t.user) != nil {
		return api.Token{}, errRefresh
	}
	meta, err := g.secretMeta(c, t.session.String())
	if err != nil {
		return api.Token{}, err
	}
	r, err := g.Services.Users.RefreshSession(c.Context(), domain.RefreshSession{
		Meta:    meta,
		User:    t.user,
		Session: t.session,
		Old:     g.refresh.hash(t),
		New:     g.refresh.hash(t.next()),
		Idle:    g.Config.ProgramIdle,
	})
	us := r.UserSession
	if err == nil && !r.Reused && !meta.Fresh { // the reply may be a stored one, so read the current session
		us, err = g.Services.Users.Session(c.Context(), t.user, t.session)
	}
	switch {
	case domain.KindOf(err) == domain.Unauthorized:
		return api.Token{}, errRefresh
	case err != nil:
		return api.Token{}, domain.Wrap(op, err)
	case g.appEndsSession(c, &us.Session), c.PredatesSpace(t.session, us.Session.Scope):
		return api.Token{}, cmp.Or(g.TerminateSession(c, &edge.Identity{User: t.user, Session: t.session}), errRefresh)
	case !r.Reused && us.Session.Refreshes == t.number+1:
		return g.tokenResponse(us, t.next())
	}
	g.Audit(c, slog.LevelWarn, "refresh token reused", t.user, edge.SessionAttr(t.session))
	if err := g.TerminateSession(c, &edge.Identity{User: t.user, Session: t.session}); err != nil {
		return api.Token{}, err
	}
	return api.Token{}, errRefresh
}
