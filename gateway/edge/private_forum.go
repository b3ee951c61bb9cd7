package edge

import (
	"bytes"
	"context"
	"strings"

	"ticketing/domain"
)

// A private forum is enforced in two layers. A route without [Route.NonMembers] refuses non-members before its handler
// runs. On the other routes, a non-member is an outsider to every space, including the default one (see outsider.go).

var (
	errSignInToRead = domain.Errorf(domain.Unauthorized, "This forum is private. Sign in to read it.")
	errNotMember    = domain.Errorf(domain.Forbidden, "Only members can read this forum.")
)

// Private reports whether only members may read the forum. It is also true while this node cannot know.
func (g *Edge) Private() bool {
	return g.CheckSiteConfirmed() != nil || g.Services.Site.Site().Private
}

// HidesAddresses reports whether a sign-up gets the same response whether or not its address has an account. The answer
// then goes to the mailbox, so a private forum can do that only if it sends email.
func (g *Edge) HidesAddresses() bool {
	return g.Config.SignUpStrict || (g.Services.Mail != nil && g.Private())
}

// IsPublic reports whether anonymous visitors can read a space. A nil space is the default space.
func (g *Edge) IsPublic(space *domain.Space) bool {
	return (space == nil || space.Public) && !g.Private()
}

// isMember reports whether an identity belongs to a private forum.
func (g *Edge) isMember(id *Identity) bool {
	switch {
	case id == nil || id.User.IsZero() || id.Guest:
		return false
	case id.Roles.Has(domain.RoleOperator) || !id.key.IsZero(): // see [Edge.bansOf]
		return true
	}
	return id.Approval == "" && !g.Now().Before(id.Suspended)
}

func (g *Edge) excludes(id *Identity) bool { return g.Private() && !g.isMember(id) }

// Excluded reports whether the forum is private and the caller is not a member.
func (c *Call) Excluded() bool { return c.Edge.excludes(c.Self()) }

// ExcludedByCredentials is [Call.Excluded] for an [Open] route. It checks the request's credentials only if the forum
// is private, and leaves the caller anonymous.
func (c *Call) ExcludedByCredentials() bool {
	if !c.Edge.Private() {
		return false
	}

	route := c.Route
	c.Route = route.withCredentials()
	excluded := c.Edge.authenticate(c) != nil || c.Excluded()
	c.Route = route
	c.Caller = nil
	return excluded
}

// withCredentials returns a copy of an Open route that identifies its caller. Such routes serve programs, such as feed
// readers, which need a status instead of a sign-in page.
func (r Route) withCredentials() *Route {
	r.Access = Anyone
	r.Scope = domain.ScopeRead
	r.Page = false
	return &r
}

// needsMember reports whether only members can use the request's route.
func (c *Call) needsMember() bool { return !c.Route.NonMembers && c.Edge.Private() }

// checkMembership refuses a non-member, or takes away their staff roles if the route admits them. It runs before any
// lookup, so that a refusal does not reveal what exists.
func (c *Call) checkMembership() error {
	if !c.Excluded() {
		return nil
	}
	if c.Route.showsContent() {
		if err := c.RequireSettings(); err != nil {
			return err
		}
	}
	if !c.Excluded() { // the settings were only unconfirmed
		return nil
	}
	if !c.Route.NonMembers {
		return c.refuseNonMember()
	}

	if c.Caller != nil {
		who := *c.Caller
		who.Roles = domain.RoleUser
		c.Caller = &who
	}
	return nil
}

func (c *Call) refuseNonMember() error {
	if err := c.Edge.CheckSiteConfirmed(); err != nil {
		return err
	}

	switch {
	case c.Route.Widget != WidgetClosed && c.Route.Reads() && strings.HasPrefix(c.Route.Pattern, "/api/embed/"):
		return errNoSpace() // as for a private space, so that the widget offers to sign in
	case c.Caller == nil:
		return errSignInToRead
	case c.Route.Publishes && c.sanctioned():
		return c.refuseSanctioned()
	}
	return errNotMember
}

// restrictCaching keeps a response for members out of shared caches.
func (c *Call) restrictCaching() {
	if c.needsMember() && bytes.Contains(c.Response.Header.PeekBytes(HdrCache), []byte("public")) {
		c.Response.Header.SetBytesK(HdrCache, "private, no-cache")
	}
}

// checkStreamMembership ends a non-member's stream that was opened while the forum was public, and that of a paused API
// key. Without confirmed settings, it ends the streams of all API keys, which may have been revoked.
func (g *Edge) checkStreamMembership(s *Stream) {
	switch {
	case g.CheckSiteConfirmed() != nil && (s.Use == ForKey || !g.isMember(s.Caller)):
		s.Cancel(errStopping) // the client reconnects, perhaps to another node
	case g.excludes(s.Caller):
		s.Cancel(errRolesChanged)
	case s.Use == ForKey:
		ctx, cancel := context.WithTimeout(s.Ctx, g.Config.RequestTimeout)
		defer cancel()
		if err := g.checkKeyActive(ctx, s.Caller.key); err != nil {
			s.Cancel(err)
		}
	}
}
