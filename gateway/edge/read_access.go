package edge

import (
	"context"
	"errors"
	"slices"

	"ticketing/domain"
)

// checkReader decides who may read a space. Pages, the API, streams, feeds, search, images and emails all ask it,
// through [Edge.visit] or [Call.Spaces]. A nil space is the default space, and roles are those of the identity there.
//
// A refusal is NotFound, like a space that does not exist. If a ban is the reason, [banOf] returns it.
func (g *Edge) checkReader(ctx context.Context, who *Identity, space *domain.Space, roles domain.Roles) error {
	if g.excludes(who) || !who.admitted(space, roles) {
		return errNoSpace()
	}
	if g.IsPublic(space) {
		return nil
	}

	slug := domain.FirstSpace
	if space != nil {
		slug = space.Slug
	}
	bans, err := g.bansOf(ctx, who)
	if ban := domain.StrictestSanction(bans, slug, g.Now()); ban != nil {
		return &domain.Error{Kind: domain.NotFound, Msg: "Space not found.", Err: readingBan{ban}}
	}
	return err
}

// admitted reports whether a space is open to an identity with the given roles there. id is nil for anonymous callers.
func (id *Identity) admitted(s *domain.Space, roles domain.Roles) bool {
	if s == nil {
		return true
	}
	if id != nil && !id.scope.IsZero() {
		return s.Slug == id.home && (s.Public || roles != 0)
	}
	return roles != 0 || (id == nil && s.Public) || (id != nil && id.home == "" && (s.Public || id.Roles.Moderates()))
}

// bansOf returns the bans that keep an identity from reading the private spaces that they cover. API keys have none,
// because they are paused or revoked instead. Neither has the server's last operator, who must not be locked out.
func (g *Edge) bansOf(ctx context.Context, who *Identity) ([]domain.Sanction, error) {
	if who == nil || !who.key.IsZero() {
		return nil, nil
	}

	bans, err := g.activeBans(ctx, who)
	if err != nil || len(bans) == 0 || !who.Roles.Has(domain.RoleOperator) {
		return bans, err
	}
	if replaced, err := g.hasUnbannedOperator(ctx); err != nil || !replaced {
		return nil, err
	}
	return bans, nil
}

func (g *Edge) activeBans(ctx context.Context, who *Identity) (bans []domain.Sanction, err error) {
	now := g.Now()
	suspended := now.Before(who.Suspended)
	bans, err = g.Services.SanctionLists.AccountSanctions(ctx, who.User, now)
	bans = slices.DeleteFunc(bans, func(s domain.Sanction) bool {
		return s.Kind != domain.SanctionBan || isLifted(&s, suspended)
	})

	if suspended && !slices.ContainsFunc(bans, func(s domain.Sanction) bool { return s.ServerWide }) {
		bans = append(bans, domain.Sanction{Kind: domain.SanctionBan, ServerWide: true, Until: who.Suspended})
	}
	return bans, domain.Wrap("gateway.activeBans", err)
}

// readingBan is the cause of a refusal by [Edge.checkReader].
type readingBan struct{ *domain.Sanction }

func (readingBan) Error() string { return "banned from a private space" }

// banOf returns the ban that is the reason for an error, or nil.
func banOf(err error) *domain.Sanction {
	ban, _ := errors.AsType[readingBan](err)
	return ban.Sanction
}

// refuseBanned explains a ban to a member, who already knows that the space exists. It reads a page's form first, so
// that the error page shows what they have typed.
func (c *Call) refuseBanned(ban *domain.Sanction) error {
	if c.Route.Page && c.IsPost() {
		_, _ = c.Form() // a form that cannot be read has nothing to show
	}

	c.refusingBan = ban
	code := domain.CodeSanctioned
	if ban.ServerWide {
		code = domain.CodeSuspended
	}
	return code.Errorf("%s", ban.Explanation())
}

// visit returns a space, or nil for the default space, and the identity with its roles in that space. It fails unless
// the identity may read the space.
func (g *Edge) visit(ctx context.Context, who *Identity, slug string) (*domain.Space, *Identity, error) {
	if g.excludes(who) { // before the lookup, whose errors depend on what exists
		return nil, nil, errNoSpace()
	}

	space, roles, err := g.rolesIn(ctx, who, slug)
	if err == nil {
		err = g.checkReader(ctx, who, space, roles)
	}
	if err != nil {
		return nil, nil, err
	}
	return space, who.in(slug, roles), nil
}

// rolesIn returns a space, or nil for the default space, and an identity's membership of it.
func (g *Edge) rolesIn(ctx context.Context, who *Identity, slug string) (*domain.Space, domain.Roles, error) {
	switch {
	case who != nil && who.inOneSpace() && who.home != slug:
		return nil, 0, who.errOtherSpace()
	case slug == domain.FirstSpace:
		return nil, 0, nil
	}

	space, err := g.Services.Spaces.Space(ctx, slug)
	if err != nil {
		return nil, 0, domain.Wrap("gateway.visit", err)
	}
	roles, err := g.membershipIn(ctx, who, slug)
	return &space, roles, err
}

// in returns the identity with its roles in a space added.
func (id *Identity) in(slug string, roles domain.Roles) *Identity {
	if roles == 0 || id.Roles.Has(domain.RoleOperator) {
		return id
	}

	there := *id
	there.Roles |= roles
	there.Space = slug
	return &there
}

// Spaces lists the spaces that the caller can read, sorted by slug. The default space is not among them.
func (c *Call) Spaces() ([]domain.Space, error) {
	roles, err := c.Memberships()
	if err != nil || c.Excluded() {
		return nil, err
	}

	all, err := c.Edge.Services.Spaces.Spaces(c.Context())
	readable := all[:0]
	for i := range all {
		switch refusal := c.Edge.checkReader(c.Context(), c.Self(), &all[i], roles[all[i].Slug]); {
		case refusal == nil:
			readable = append(readable, all[i])
		case domain.KindOf(refusal) != domain.NotFound:
			return nil, refusal
		}
	}
	return readable, domain.Wrap("gateway.Spaces", err)
}

// spacesClosedByBans returns the spaces that the caller could read if they were not banned.
func (c *Call) spacesClosedByBans() (map[string]bool, error) {
	g := c.Edge
	bans, err := g.bansOf(c.Context(), c.Self())
	if err != nil || len(bans) == 0 {
		return nil, err
	}

	slugs := []string{domain.FirstSpace}
	spaces, err := g.Services.Spaces.Spaces(c.Context())
	for i := range spaces {
		slugs = append(slugs, spaces[i].Slug)
	}

	closed := map[string]bool{}
	for _, slug := range slugs {
		if _, _, refusal := g.visit(c.Context(), c.Self(), slug); banOf(refusal) != nil {
			closed[slug] = true
		}
	}
	return closed, domain.Wrap("gateway.spacesClosedByBans", err)
}
