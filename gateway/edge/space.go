package edge

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
)

// Where selects the space of a route's requests. The caller's roles in that space are added to their server roles, both
// for the route's Access and in the handler.
type Where uint8

const (
	OnServer Where = iota // no space: space roles do not count, and a space's API key is refused
	InPath                // the {space} parameter
	InQuery               // ?space=; the default is the API key's space, or else the default space
	OfPost                // the space of {post}
	OfTicket              // the space of {id}; likewise OfKey and OfWebhook
	OfKey
	OfWebhook
	OfBulkAction // like InQuery, but the default is the space of {id}
	// Anywhere admits a caller who has the route's Access in any space. Space roles count only when the handler
	// requests them with [Call.SelectSpace], [Call.In] or [Call.AccessibleSpaces].
	Anywhere
)

// FirstSpaceName selects the default space in ?space=, where an empty value means all spaces.
const FirstSpaceName = "-"

// Self returns the caller with server roles only.
func (c *Call) Self() *Identity { return cmp.Or(c.self, c.Caller) }

// Rules returns the plugin service for the rule set of the request's space.
func (c *Call) Rules() domain.PluginService {
	if c.Space == nil {
		return c.Edge.Services.Plugins
	}
	return c.Edge.Services.Spaces.Rules(c.Space.Slug)
}

// Slug returns the slug of the request's space.
func (c *Call) Slug() string {
	if c.Space == nil {
		return domain.FirstSpace
	}
	return c.Space.Slug
}

// AnySpace reports whether this node knows of a space other than the default one.
func (g *Edge) AnySpace() bool { return g.Services.Spaces.Any() }

// membershipsOf returns an identity's roles by space. A space's API key has the roles of its scopes. Other API keys,
// SSO sessions, restricted sessions and sessions that fail the staff policy are ordinary members, regardless of the
// account's roles.
func (g *Edge) membershipsOf(ctx context.Context, who *Identity) (map[string]domain.Roles, error) {
	switch {
	case who == nil:
		return nil, nil
	case who.isSpaceKey():
		return map[string]domain.Roles{who.home: who.atHome}, nil
	}

	roles, err := g.Services.Spaces.RolesOf(ctx, who.User)
	if !who.scope.IsZero() {
		maps.DeleteFunc(roles, func(space string, _ domain.Roles) bool { return space != who.home })
	}
	if who.byApp || !who.key.IsZero() || !who.scope.IsZero() || (len(roles) > 0 && g.failsStaffPolicy(who)) {
		for space := range roles {
			roles[space] = domain.RoleUser
		}
	}
	return roles, domain.Wrap("gateway.membershipsOf", err)
}

// membershipIn returns the entry of [Edge.membershipsOf] for one space. It builds no map for a space's own API key.
func (g *Edge) membershipIn(ctx context.Context, who *Identity, slug string) (domain.Roles, error) {
	if who != nil && who.isSpaceKey() && who.home == slug {
		return who.atHome, nil
	}
	roles, err := g.membershipsOf(ctx, who)
	return roles[slug], err
}

// isSpaceKey reports whether an identity is an API key that is restricted to one space.
func (id *Identity) isSpaceKey() bool { return id.home != "" && id.scope.IsZero() }

// Memberships returns the caller's roles in the spaces that they are a member of.
func (c *Call) Memberships() (map[string]domain.Roles, error) {
	return c.Edge.membershipsOf(c.Context(), c.Self())
}

func errNoSpace() error { return domain.Errorf(domain.NotFound, "Space not found.") }

func (id *Identity) errOtherSpace() error {
	if !id.scope.IsZero() {
		return domain.CodeOtherSpace.Errorf("This access token is restricted to a different space.")
	}
	return domain.CodeOtherSpace.Errorf("API key %s is restricted to the space %s.", id.Name, id.home)
}

// In returns the caller with their roles in a space, or nil if anonymous. A space that they cannot read is NotFound. In
// does not change the request, and may be called concurrently once the request has its Context.
func (c *Call) In(slug string) (*Identity, error) {
	if slug == c.Slug() && (c.Space != nil || c.Caller == nil || c.Caller.home == "") && !c.Edge.Private() {
		return c.Caller, nil
	}
	_, who, err := c.Edge.visit(c.Context(), c.Self(), slug)
	if domain.KindOf(err) == domain.NotFound {
		err = NotFound()
	}
	return who, err
}

// ViewerIn is [Call.In] for callers that only check visibility.
func (c *Call) ViewerIn(slug string) (domain.Viewer, error) {
	who, err := c.In(slug)
	return who.Viewer(), err
}

// enter sets the request's space, and adds the caller's roles in it to Caller.
func (c *Call) enter(slug string) error {
	self := c.Self()
	if slug == domain.FirstSpace && (self == nil || self.home == "") {
		return nil
	}
	space, who, err := c.Edge.visit(c.Context(), self, slug)
	if err == nil {
		c.Space = space
		c.self = self
		c.Caller = who
	}
	return err
}

// spaceInQuery returns the space in ?space=, or else the space to which the caller is restricted.
func (c *Call) spaceInQuery() (string, error) {
	slug, err := c.Query("space")
	switch {
	case slug == FirstSpaceName:
		slug = domain.FirstSpace
	case slug == "" && c.Caller != nil:
		slug = c.Self().home
	}
	return slug, err
}

// slugOf resolves the ID of a space that the caller can read to its slug. It returns any other name unchanged.
func (c *Call) slugOf(name string) (string, error) {
	id, err := domain.ParseID(name)
	if err != nil {
		return name, nil
	}
	all, err := c.Spaces()
	if i := slices.IndexFunc(all, func(s domain.Space) bool { return s.ID == id }); i >= 0 {
		name = all[i].Slug
	}
	return name, err
}

// SelectSpace sets the space of a request that creates something. name is a slug or ID from the body; if it is empty,
// the space is selected as for [InQuery]. The caller needs the route's Access in that space.
func (c *Call) SelectSpace(name string) error {
	otherwise, err := c.spaceInQuery()
	if err != nil {
		return err
	}

	slug, err := c.slugOf(cmp.Or(name, otherwise))
	if err == nil {
		err = c.enter(slug)
	}
	switch ban := banOf(err); {
	case ban != nil:
		return c.refuseBanned(ban)
	case domain.KindOf(err) == domain.NotFound:
		return domain.InvalidField("space", "Space not found.")
	case err == nil && !c.Route.Access.grants(c.Caller.Roles):
		return domain.Errorf(domain.Forbidden, "")
	}
	return err
}

// SpaceSet is the set of spaces in which a caller has a role.
type SpaceSet struct {
	All    bool     // the caller has the role on the server
	Spaces []string // sorted; nil if and only if All is set
}

// Has reports whether the set includes a space.
func (r SpaceSet) Has(space string) bool { return r.All || slices.Contains(r.Spaces, space) }

// Any reports whether the set is non-empty.
func (r SpaceSet) Any() bool { return r.All || len(r.Spaces) > 0 }

// AccessibleSpaces returns the spaces that the caller can read, and in which they have an Access.
func (c *Call) AccessibleSpaces(a Access) (SpaceSet, error) {
	r := SpaceSet{Spaces: []string{}}
	closed, err := c.spacesClosedByBans()
	if err != nil {
		return r, err
	}

	self := c.Self()
	switch everywhere := !self.inOneSpace() && a.grants(self.Roles); {
	case everywhere && len(closed) == 0:
		return SpaceSet{All: true}, nil
	case c.Excluded():
		return r, nil
	case everywhere:
		var spaces []domain.Space
		spaces, err = c.Spaces()
		r.Spaces = append(r.Spaces, domain.FirstSpace)
		for i := range spaces {
			r.Spaces = append(r.Spaces, spaces[i].Slug)
		}
	default:
		var roles map[string]domain.Roles
		roles, err = c.Memberships()
		for space := range roles {
			if a.grants(roles[space]) {
				r.Spaces = append(r.Spaces, space)
			}
		}
	}

	r.Spaces = slices.DeleteFunc(r.Spaces, func(space string) bool { return closed[space] })
	slices.Sort(r.Spaces)
	return r, err
}

// SelectedSpaces is [Call.AccessibleSpaces] for lists. With ?space=, the result has at most that space.
func (c *Call) SelectedSpaces(a Access) (SpaceSet, error) {
	r, err := c.AccessibleSpaces(a)
	if err != nil || len(c.QueryArgs().Peek("space")) == 0 {
		return r, err
	}
	slug, err := c.spaceInQuery()
	if err == nil {
		_, _, err = c.Edge.visit(c.Context(), c.Self(), slug)
	}
	if err != nil || !r.Has(slug) {
		return SpaceSet{Spaces: []string{}}, err
	}
	return SpaceSet{Spaces: []string{slug}}, nil
}

// TotalsIn returns the totals of a set of spaces.
func (c *Call) TotalsIn(r SpaceSet) (domain.Totals, error) {
	if r.All {
		return c.Edge.Services.Query.Totals(c.Context())
	}
	return c.Edge.Services.Query.TotalsIn(c.Context(), r.Spaces...)
}

// ChargeSpace charges new items to the rate limit of the request's space.
func (c *Call) ChargeSpace(texts int) error {
	if c.Space == nil || c.Space.TextsPerMinute == 0 {
		return nil
	}
	if most := c.Space.TextsPerMinute; texts > most {
		return domain.InvalidField("items", "This space is limited to %d items per minute. Send fewer items at once.",
			most)
	}
	q := quota{"space", float64(c.Space.TextsPerMinute), time.Minute}
	each := quota{burst: q.burst / float64(texts), period: q.period}
	return c.limited(q, c.Edge.limits.take(limitKey{class: keyed, kind: 'p', who: c.Space.ID}, each))
}
