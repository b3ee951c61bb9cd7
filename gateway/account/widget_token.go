package account

import (
	"crypto/rand"
	"crypto/sha256"
	"log/slog"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// widgetAudience follows the server's URL in the aud claim of a JWT for the widget. Such a JWT is part of a page, where
// any script can read it, so the routes that issue full tokens or delete accounts must not accept it.
const widgetAudience = "/embed"

var errCode = domain.Errorf(domain.Unauthorized, "This sign-in code is no longer valid. Sign in again.")

// WidgetToken starts or continues a session that is restricted to one space and to the origin of the request.
func (g *Handlers) WidgetToken(c *edge.Call) error {
	var in api.WidgetGrant
	if err := c.JSON(&in); err != nil {
		return err
	}
	if countGiven(in.Code, in.Assertion, in.GuestName, in.RefreshToken) != 1 {
		return domain.Errorf(domain.Invalid, "Provide exactly one of code, assertion, guestName and refreshToken.")
	}
	slug, err := c.Query("space")
	if err != nil {
		return err
	}
	scope := domain.SessionScope{Space: spaceSlug(slug), Origin: string(c.Request.Header.Peek("Origin"))}
	if scope.Origin == "" {
		return domain.Errorf(domain.BadRequest, "Send the origin of the embedding site in the Origin header.")
	}
	space, err := c.EmbeddedSpace(scope.Space, scope.Origin)
	if err != nil {
		return err
	}
	var tokens api.Token
	switch {
	case in.Code != "":
		tokens, err = g.redeemCode(c, scope, &in)
	case in.Assertion != "":
		tokens, err = g.admitWidgetByApp(c, scope, in.Assertion)
	case in.GuestName != "":
		tokens, err = g.admitGuest(c, scope, space, &in)
	default:
		tokens, err = g.rotateRefreshToken(c, in.RefreshToken) // the session keeps its own scope
	}
	return c.Respond(&tokens, err)
}

func countGiven(values ...string) int {
	return len(slices.DeleteFunc(values, func(v string) bool { return v == "" }))
}

func (g *Handlers) redeemCode(c *edge.Call, scope domain.SessionScope, in *api.WidgetGrant) (api.Token, error) {
	code, ok := openCode(g.Keys.Secret(), scope, in.Code, in.Verifier)
	if !ok || !domain.WithinLifetime(c.At, code.expires, codeLife) {
		return api.Token{}, errCode
	}
	hash := sha256.Sum256([]byte(in.Code))
	return g.startClientSession(c, domain.Credentials{User: domain.User{ID: code.user}}, func(s *domain.StartSession) {
		s.Scope = scope
		s.Code = &domain.SignInCode{
			Hash:    hash[:16],
			Session: code.session,
			Until:   code.expires.Add(2 * domain.AssertionDrift),
		}
	})
}

// admitWidgetByApp accepts a JWT repeatedly until it expires, because its page can be reloaded or have two widgets.
func (g *Handlers) admitWidgetByApp(c *edge.Call, scope domain.SessionScope, text string) (api.Token, error) {
	app, said, err := g.verifyAssertion(c, text, g.checkWidgetClaims)
	if err != nil {
		return api.Token{}, err
	}
	if app.Space != "" && app.Space != scope.Space {
		return api.Token{}, domain.CodeOtherSpace.Errorf("This app belongs to a different space.")
	}
	said.ID = rand.Text()
	u, err := g.userOfApp(c, c.FreshMeta(), &app, &said)
	if err != nil {
		return api.Token{}, err
	}
	if err := c.CheckScope(u.ID, scope); domain.KindOf(err) == domain.NotFound {
		return api.Token{}, domain.Errorf(domain.Forbidden, "Only members can comment here.")
	} else if err != nil {
		return api.Token{}, err
	}
	return g.startClientSession(c, domain.Credentials{User: u}, func(s *domain.StartSession) {
		// The session can be short, because the next page view brings a new JWT.
		s.Scope, s.App, s.IssuedAt, s.Idle = scope, app.ID, said.IssuedAt.UTC(), domain.SessionIdle
	})
}

func (g *Handlers) checkWidgetClaims(c *edge.Call, said *assertionClaims) error {
	forWidget := func(aud string) bool {
		server, ok := strings.CutSuffix(aud, widgetAudience)
		return ok && g.isOwnAudience(c, server)
	}
	switch {
	case !slices.ContainsFunc(said.Audience, forWidget),
		slices.ContainsFunc(said.Audience, func(aud string) bool { return g.isOwnAudience(c, aud) }):
		return badAssertion("The aud claim of a JWT for the widget must be %s.", g.Origin(c)+widgetAudience)
	case said.IssuedAt == nil:
		return badAssertion("The JWT has no iat claim.")
	}
	return nil
}

// WidgetSignOut ends a session by its refresh token, or the widget sessions of the user whom an app's JWT names.
func (g *Handlers) WidgetSignOut(c *edge.Call) error {
	var in api.WidgetSignOut
	err := c.JSON(&in)
	switch {
	case err != nil:
	case countGiven(in.RefreshToken, in.Assertion) != 1:
		err = domain.Errorf(domain.Invalid, "Provide either refreshToken or assertion.")
	case in.Assertion != "":
		err = g.signOutByApp(c, in.Assertion)
	default:
		// As in RFC 7009, an unknown token is not an error: it cannot be used either way.
		if t, ok := g.refresh.open(in.RefreshToken); ok {
			err = g.TerminateSession(c, &edge.Identity{User: t.user, Session: t.session})
		}
	}
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

func (g *Handlers) signOutByApp(c *edge.Call, text string) error {
	const op = "gateway.signOutByApp"
	app, said, err := g.verifyAssertion(c, text, g.checkWidgetClaims)
	if err != nil {
		return err
	}
	known, err := g.Services.Users.AppUser(c.Context(), domain.ForeignUser(app.ID, said.Subject))
	if domain.KindOf(err) == domain.NotFound {
		return nil // the user has never opened a page with comments
	} else if err != nil {
		return domain.Wrap(op, err)
	}
	err = g.Services.Users.EndSession(c.Context(),
		domain.EndSession{Meta: c.FreshMeta(), User: known.User.ID, App: app.ID, IssuedAt: said.IssuedAt.UTC()})
	if err != nil {
		return domain.Wrap(op, err)
	}
	g.RoleChanged(known.User.ID) // so that this node checks the user's tokens against the sessions at once
	g.Audit(c, slog.LevelInfo, "signed out", known.User.ID, slog.String("app", app.ID.String()))
	return nil
}
