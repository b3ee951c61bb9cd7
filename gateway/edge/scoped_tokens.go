package edge

import (
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/domain"
)

// scopedAudience is the audience of a restricted session's access tokens. Services that verify our tokens with the
// published keys do not know about restrictions, and so must refuse these tokens.
const scopedAudience = "ticketing/space"

// WidgetAccess says which restricted access tokens can use a route.
type WidgetAccess uint8

const (
	WidgetClosed  WidgetAccess = iota // none
	WidgetMembers                     // those of accounts
	WidgetGuests                      // also those of guests
)

var errGuest = domain.Errorf(domain.Forbidden, "Guests cannot do this. Sign in to continue.")

// restrict limits the claims to the session's scope, if it has one.
func (c *claims) restrict(us *domain.UserSession) {
	scope := us.Session.Scope
	if scope.IsZero() {
		return
	}
	c.Audience = jwt.ClaimStrings{scopedAudience}
	c.Roles = domain.RoleUser.Names()
	c.Space = scope.Space
	c.Origin = scope.Origin
	c.Guest = us.User.Guest
	// The host page can read the token. Rules need only the domain of the address.
	_, host, _ := strings.Cut(c.Email, "@")
	c.Email = "@" + host
}

func (id *Identity) restrict(scope domain.SessionScope, guest bool) {
	if !scope.IsZero() {
		id.scope = scope
		id.home = scope.Space
		id.Roles = domain.RoleUser
		id.Guest = guest
	}
}

// InWidget reports whether the caller has a restricted session that did not come from an app's single sign-on.
func (id *Identity) InWidget() bool { return !id.scope.IsZero() && !id.byApp }

// inOneSpace reports whether the caller's API key or access token is restricted to the space home.
func (id *Identity) inOneSpace() bool { return id.home != "" || !id.scope.IsZero() }

// checkRoute refuses a restricted token on every route that is not explicitly open to it.
func (id *Identity) checkRoute(rt *Route) error {
	switch {
	case id.scope.IsZero():
		return nil
	case rt.Widget == WidgetClosed:
		return domain.Errorf(domain.Forbidden, "This access token can only be used to read and write comments.")
	case id.Guest && rt.Widget != WidgetGuests:
		return errGuest
	}
	return nil
}

// CheckTicketKind limits restricted tokens to appeals and reports. Guests cannot report, because one visitor can be
// many guests, and rules act on the number of reports.
func (id *Identity) CheckTicketKind(kind string) error {
	switch {
	case id.scope.IsZero(), kind == "appeal", kind == "report" && !id.Guest:
		return nil
	case id.Guest:
		return errGuest
	}
	return domain.Errorf(domain.Forbidden, "This access token can only be used to read and write comments.")
}

// PredatesSpace reports whether a restricted session was started for a deleted space whose slug is in use again. Such a
// session has ended: the user's consent, or the app that signed them in, applied to the old space.
func (c *Call) PredatesSpace(session domain.ID, scope domain.SessionScope) bool {
	if scope.Space == domain.FirstSpace {
		return false
	}
	space, err := c.Edge.Services.Spaces.Space(c.Context(), scope.Space)
	return err == nil && space.Recreated && session.Time().Before(space.CreatedAt.Truncate(time.Millisecond))
}

// CheckScope returns NotFound if a user would not be able to read the scope's space in a restricted session.
func (c *Call) CheckScope(user domain.ID, scope domain.SessionScope) error {
	who := &Identity{User: user}
	who.restrict(scope, false)
	_, _, err := c.Edge.visit(c.Context(), who, scope.Space)
	return err
}
