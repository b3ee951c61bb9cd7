package account

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"log/slog"
	"slices"
	"strconv"
	"strings"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// minRSA is the minimum size of an app's RSA key, in bits.
const minRSA = 2048

// signingAlgorithms returns the JWT algorithms that are accepted for an app's key, or nil if the key is unsupported.
// The key decides, never the JWT's own header.
func signingAlgorithms(public any) []string {
	switch k := public.(type) {
	case []byte:
		return []string{"HS256"}
	case ed25519.PublicKey:
		return []string{"EdDSA", "Ed25519"}
	case *rsa.PublicKey:
		if k.N.BitLen() >= minRSA {
			return []string{"RS256", "PS256"}
		}
	case *ecdsa.PublicKey:
		if alg, ok := map[int]string{256: "ES256", 384: "ES384", 521: "ES512"}[k.Params().BitSize]; ok {
			return []string{alg}
		}
	}
	return nil
}

// CheckAppKey returns Invalid unless der is a PKIX public key that can verify assertions.
func CheckAppKey(der []byte) error {
	if public, err := x509.ParsePKIXPublicKey(der); err != nil || signingAlgorithms(public) == nil {
		return domain.InvalidField("publicKey", "Provide the public key in PEM format, or omit it to use a shared "+
			"secret. Supported keys are Ed25519, RSA with at least %d bits, and ECDSA with P-256, P-384 or P-521.", minRSA)
	}
	return nil
}

// AppSecret returns the shared secret of an app without a public key. It is derived from the cluster secret, the app's
// ID and the time of its last rotation, and is never stored.
func (g *Handlers) AppSecret(a *domain.App) string {
	purpose := "ticketing app 1\x00" + a.ID.String()
	if !a.RotatedAt.IsZero() {
		purpose += "\x00" + strconv.FormatInt(a.RotatedAt.UnixMilli(), 10)
	}
	return base64.RawURLEncoding.EncodeToString(edge.Derive(g.Keys.Secret(), purpose))
}

// appKey returns the key that an app's assertions are verified with.
func (g *Handlers) appKey(a *domain.App) (any, error) {
	if len(a.PublicKey) == 0 {
		return []byte(g.AppSecret(a)), nil
	}
	return x509.ParsePKIXPublicKey(a.PublicKey)
}

var (
	errAssertionAlone = domain.InvalidField("assertion", "An assertion cannot be combined with other credentials.")
	errNoAssertion    = domain.CodeRequired.Field("assertion", "Provide a JWT that your app has signed for the user.")
	errOtherSubject   = badAssertion("The JWT does not belong to the signed-in user.")
)

func badAssertion(format string, args ...any) error {
	return domain.CodeAssertionInvalid.Errorf(format, args...)
}

// openAssertion verifies a sign-in JWT, and returns the app that issued it and its claims.
func (g *Handlers) openAssertion(c *edge.Call, text string) (domain.App, assertionClaims, error) {
	return g.verifyAssertion(c, text, g.checkAsserted)
}

// verifyAssertion verifies a JWT's signature and times, and lets check examine its claims.
func (g *Handlers) verifyAssertion(c *edge.Call, text string,
	check func(*edge.Call, *assertionClaims) error) (app domain.App, said assertionClaims, err error) {
	parser := jwt.NewParser(jwt.WithExpirationRequired(), jwt.WithIssuedAt(), jwt.WithLeeway(domain.AssertionDrift),
		jwt.WithStrictDecoding(), jwt.WithPaddingAllowed(), jwt.WithTimeFunc(g.Now))
	token, err := parser.ParseWithClaims(strings.TrimSpace(text), &said, func(t *jwt.Token) (any, error) {
		id, err := domain.ParseID(said.Issuer)
		if err != nil {
			return nil, badAssertion("The iss claim must be the app's ID.")
		}
		if app, err = g.Services.Apps.App(c.Context(), id); domain.KindOf(err) == domain.NotFound {
			return nil, badAssertion("App %s not found. An operator may have revoked it.", id)
		} else if err != nil {
			return nil, err
		}
		key, err := g.appKey(&app)
		if methods := signingAlgorithms(key); err == nil && !slices.Contains(methods, t.Method.Alg()) {
			return nil, badAssertion("JWTs for this app must be signed with %s, not %s.",
				strings.Join(methods, " or "), t.Method.Alg())
		}
		return key, err
	})
	switch {
	case err == nil:
		err = cmp.Or(checkSubjectAndExpiry(c, &said), check(c, &said))
		if err == nil {
			err = g.checkUnpaused(c, &app)
		}
	case errors.Is(err, jwt.ErrTokenUnverifiable) && token != nil && token.Method == nil:
		alg, _ := token.Header["alg"].(string)
		err = badAssertion("The algorithm %.20q in the alg header is not supported.", alg)
	}
	if err = assertionFault(err); err != nil {
		g.Audit(c, slog.LevelWarn, "assertion refused", domain.ID{}, slog.String("why", edge.Sentence(err)))
	}
	return app, said, err
}

// assertionFault converts a JWT error into a message that helps the app's developer.
func assertionFault(err error) error {
	var known *domain.Error
	switch {
	case err == nil:
		return nil
	case errors.As(err, &known):
		return known
	case errors.Is(err, jwt.ErrTokenExpired):
		return badAssertion("The JWT has expired. Create a new one for each sign-in, and check for clock skew.")
	case errors.Is(err, jwt.ErrTokenRequiredClaimMissing):
		return badAssertion("The JWT has no exp claim.")
	case errors.Is(err, jwt.ErrTokenUsedBeforeIssued), errors.Is(err, jwt.ErrTokenNotValidYet):
		return badAssertion("The JWT is not valid yet. The app's clock is ahead of the server's.")
	case errors.Is(err, jwt.ErrTokenSignatureInvalid):
		return badAssertion("The JWT signature does not match this app's key.")
	}
	return badAssertion("The assertion is not a signed JWT.")
}

func checkSubjectAndExpiry(c *edge.Call, said *assertionClaims) error {
	switch {
	case said.Subject == "" || len(said.Subject) > 255:
		return badAssertion("The sub claim must be the user's ID in your system (1 to 255 bytes).")
	case said.ExpiresAt.Sub(c.At) > domain.AssertionLife+domain.AssertionDrift:
		return badAssertion("The exp claim must be at most %d minutes in the future.",
			int(domain.AssertionLife.Minutes()))
	}
	return nil
}

// checkAsserted checks the claims of a JWT that can be used once.
func (g *Handlers) checkAsserted(c *edge.Call, said *assertionClaims) error {
	switch {
	case said.ID == "" || len(said.ID) > 255:
		return badAssertion("The jti claim must be a unique string of 1 to 255 bytes.")
	case !slices.ContainsFunc(said.Audience, func(aud string) bool { return g.isOwnAudience(c, aud) }):
		return badAssertion("The aud claim must be this server's URL, such as %s.", g.Origin(c))
	}
	return nil
}

// isOwnAudience reports whether aud is the URL of this server or of its token endpoint.
func (g *Handlers) isOwnAudience(c *edge.Call, aud string) bool {
	aud = strings.TrimSuffix(strings.TrimSuffix(aud, "/api/token"), "/")
	return aud != "" && (strings.EqualFold(aud, g.Origin(c)) || strings.EqualFold(aud, g.Config.PublicURL))
}

// signInByApp exchanges an SSO app's JWT for a session.
func (g *Handlers) signInByApp(c *edge.Call, text string) (api.Token, error) {
	app, said, err := g.openAssertion(c, text)
	if err != nil {
		return api.Token{}, err
	}
	u, err := g.userOfApp(c, signInMeta(c, "assertion"), &app, &said)
	if err != nil {
		return api.Token{}, err
	}
	t, err := g.startClientSession(c, domain.Credentials{User: u}, func(s *domain.StartSession) {
		s.Meta = signInMeta(c, "session")
		s.App = app.ID
		s.Scope.Space = app.Space
	})
	if errors.Is(err, errRetryTooLate) {
		err = domain.CodeAssertionUsed.Errorf("This JWT has already been used. Create a new one with a different jti.")
	}
	return t, err
}

// redemption returns the command that uses an assertion up. id is the user's, or that of a new account.
func redemption(c *edge.Call, app domain.ID, said *assertionClaims, id domain.ID) domain.EnterByApp {
	hash := sha256.Sum256([]byte(app.String() + said.ID))
	return domain.EnterByApp{
		Meta:      c.FreshMeta(),
		ID:        id,
		Foreign:   domain.ForeignUser(app, said.Subject),
		Assertion: hash[:16],
		Until:     said.ExpiresAt.Add(2 * domain.AssertionDrift),
	}
}

// assertedUser uses an assertion up and returns its user, without creating or changing an account. It returns NotFound
// if the user has no account.
func (g *Handlers) assertedUser(c *edge.Call, text string) (domain.User, error) {
	const op = "gateway.assertedUser"
	app, said, err := g.openAssertion(c, text)
	if err != nil {
		return domain.User{}, err
	}
	known, err := g.Services.Users.AppUser(c.Context(), domain.ForeignUser(app.ID, said.Subject))
	if err != nil {
		return domain.User{}, domain.Wrap(op, err)
	}
	cmd := redemption(c, app.ID, &said, known.User.ID)
	cmd.Said = known.Said
	u, err := g.Services.Users.EnterByApp(c.Context(), cmd)
	return u, domain.Wrap(op, err)
}

// userOfApp finds or creates the account of an app's user, and updates it from the claims.
func (g *Handlers) userOfApp(c *edge.Call, meta domain.Meta, app *domain.App,
	said *assertionClaims) (domain.User, error) {
	const op = "gateway.userOfApp"
	foreign := domain.ForeignUser(app.ID, said.Subject)
	known, err := g.Services.Users.AppUser(c.Context(), foreign)
	isNew := domain.KindOf(err) == domain.NotFound
	if err != nil && !isNew {
		return known.User, domain.Wrap(op, err)
	}
	id, err := g.Services.Users.UserID(c.Context(), foreign, c.At)
	if err != nil {
		return known.User, domain.Wrap(op, err)
	}
	if isNew {
		known.User = domain.User{ID: id, Roles: domain.RoleUser}
	}
	cmd := redemption(c, app.ID, said, id)
	cmd.Meta = meta
	why := ""
	if slices.Contains(app.Claims, domain.ClaimName) && domain.Shows(said.Name) {
		cmd.Said = domain.ImportedName(said.Name)
	}
	if isNew || cmd.Said != known.Said {
		if cmd.Name, why, err = g.nameByApp(c, known.User, cmd.Said); err != nil {
			return known.User, err
		}
	}
	if isNew {
		if cmd.Application, err = g.admit(&edge.Spending{Call: c}, applicant{}, ""); err != nil {
			return known.User, err
		}
	}
	u, err := g.Services.Users.EnterByApp(c.Context(), cmd)
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	if isNew {
		g.Audit(c, slog.LevelInfo, "signed up", u.ID, slog.String("app", app.ID.String()))
	}
	if err := g.joinAppSpace(c, app, &u); err != nil {
		return u, domain.Wrap(op, err)
	}
	return g.completeByApp(c, app, said, u, why), nil
}

// joinAppSpace makes an approved user a member of the app's space, on behalf of the operator who created the app.
func (g *Handlers) joinAppSpace(c *edge.Call, app *domain.App, u *domain.User) error {
	if app.Space == "" || u.SignUpReview.State != "" {
		return nil
	}
	roles, err := g.Services.Spaces.RolesOf(c.Context(), u.ID)
	if err != nil || roles[app.Space] != 0 {
		return err
	}
	by := domain.Principal{ID: app.CreatedBy, Roles: domain.RoleOperator, Space: app.Space}
	_, err = g.Services.Spaces.SetMembership(c.Context(),
		domain.SetMembership{Meta: c.FreshMeta(), By: by, Space: app.Space, User: u.ID, Roles: domain.RoleUser})
	return err
}

// nameByApp returns the display name for an app's user, and the reason if the claimed name needs review. An
// unacceptable name never blocks sign-in: an existing user keeps their name, and a new user gets a generated one.
func (g *Handlers) nameByApp(c *edge.Call, u domain.User, said string) (name, why string, err error) {
	if said != "" {
		if err = g.checkName(c.Context(), u.ID, u.Roles, said); err == nil {
			why, err = g.judgeName(c, u, said)
		}
		if err != nil && domain.KindOf(err) != domain.Invalid {
			return "", "", err
		}
	}
	switch {
	case said != "" && err == nil && why == "":
		return said, "", nil
	case u.Name != "":
		return "", why, nil // keep the current name
	}
	return domain.PlainName(u.ID), why, nil
}

// completeByApp requests the review of a claimed name and updates the email address. Failures do not block the sign-in,
// because both steps can wait for a later one.
func (g *Handlers) completeByApp(c *edge.Call, app *domain.App, said *assertionClaims, u domain.User,
	why string) domain.User {
	if why != "" {
		if wished, err := g.requestNameReview(c, u, domain.ImportedName(said.Name), why); err == nil {
			u = wished
		}
	}
	email, err := NormalizeEmail(said.Email)
	if err != nil || !said.Verified || email == u.Email || isPlaceholder(email) ||
		!slices.Contains(app.Claims, domain.ClaimEmail) {
		return u
	}
	changed, err := g.Services.Users.SetAppEmail(c.Context(),
		domain.SetAppEmail{Meta: c.FreshMeta(), User: u.ID, Email: email})
	if err != nil { // most likely another account has the address, and keeps it
		g.Log.Info("failed to set the email address of an SSO user", "request", edge.RequestID(c.RequestCtx),
			"error", err.Error())
		return u
	}

	if changed.Email != u.Email {
		c.StoreMailboxLink(u.ID, u.Email)
	}
	return changed
}

// checkUnpaused refuses an app whose holder has left.
func (g *Handlers) checkUnpaused(c *edge.Call, app *domain.App) error {
	pause, err := g.PauseOf(c.Context(), app.Space, app.Custody)
	if pause.InEffect() {
		return badAssertion(
			"App %s is paused, because the person who held its secret has left. An operator can adopt or rotate it.",
			app.ID)
	}
	return err
}

// appEndsSession reports whether a session's app was revoked, is paused, or has had a new secret since it started the
// session. It returns false if a lookup fails.
func (g *Handlers) appEndsSession(c *edge.Call, s *domain.Session) bool {
	if s.App.IsZero() {
		return false
	}

	app, err := g.Services.Apps.App(c.Context(), s.App)
	if err != nil {
		return domain.KindOf(err) == domain.NotFound
	}
	return s.StartedAt.Before(app.RotatedAt) || hasCode(g.checkUnpaused(c, &app), domain.CodeAssertionInvalid)
}
