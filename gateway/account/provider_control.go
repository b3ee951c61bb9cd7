package account

import (
	"context"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// An identity provider decides about an account if it has granted the account a role, or if it has admitted the account
// to something that is not open to everyone. Package sso then asks it again while the account is in use.

// A DecidingIdentity is a linked identity whose provider decides about its account.
type DecidingIdentity struct {
	domain.LinkedIdentity
	Source *edge.OIDCProvider
	// Admits says that the account depends on the identity, and not only one of its roles.
	Admits bool
}

// MayDecide reports whether a provider can decide about any account on this server.
func (g *Handlers) MayDecide(ctx context.Context, p *edge.OIDCProvider) (bool, error) {
	if len(p.Roles) > 0 {
		return true, nil
	}
	return g.isRestricted(ctx, &domain.User{Roles: domain.RoleModerator}, nil)
}

// isRestricted reports whether an account has access that a stranger would not get by signing up.
func (g *Handlers) isRestricted(ctx context.Context, u *domain.User, roles map[string]domain.Roles) (bool, error) {
	if g.Site().Private || g.SignUpSettings().Mode() != domain.SignUpsOpen {
		return true, nil
	}
	if !g.AnySpace() || (len(roles) == 0 && !u.Roles.Moderates()) {
		return false, nil
	}

	spaces, err := g.Services.Spaces.Spaces(ctx)
	return slices.ContainsFunc(spaces, func(s domain.Space) bool {
		return !s.Public && (roles[s.Slug] != 0 || u.Roles.Moderates())
	}), err
}

// DecidingIdentities returns the identities whose providers decide about an account. A disabled provider decides
// nothing.
func (g *Handlers) DecidingIdentities(ctx context.Context, linked *domain.LinkedIdentities) (
	deciding []DecidingIdentity, err error) {
	u := &linked.User
	if len(linked.Identities) == 0 {
		return nil, nil
	}

	var roles map[string]domain.Roles
	if g.AnySpace() {
		if roles, err = g.Services.Spaces.RolesOf(ctx, u.ID); err != nil {
			return nil, err
		}
	}
	restricted, err := g.isRestricted(ctx, u, roles)
	if err != nil {
		return nil, err
	}

	// An operator who was appointed by hand keeps the password with which they may have to repair the provider.
	appointed := (u.Roles &^ linked.MappedRoles).Has(domain.RoleOperator)
	admitted := false
	for _, identity := range linked.Identities {
		p := g.OIDCProvider(identity.Provider)
		if p == nil || p.Disabled || !p.Issues(identity.Issuer) {
			continue
		}

		onlyWayIn := !admitted && !appointed && !g.PasswordSignIn()
		admits := restricted && (onlyWayIn || (identity.Founded(u) && !identity.Released))
		mapsSpace := slices.ContainsFunc(p.Roles, func(m domain.OIDCRoleMapping) bool { return roles[m.Space] != 0 })
		if admits || identity.Roles&linked.MappedRoles != 0 || (mapsSpace && !appointed) {
			deciding = append(deciding, DecidingIdentity{identity, p, admits})
		}
		admitted = admitted || admits
	}
	return deciding, nil
}

// admittingIdentity returns the identity that an account depends on, or nil. The last operator depends on none.
func (g *Handlers) admittingIdentity(ctx context.Context, user domain.ID) (*DecidingIdentity, error) {
	const op = "gateway.admittingIdentity"
	if !g.HasProviders() {
		return nil, nil
	}

	linked, err := g.Services.Identities.Identities(ctx, user)
	if domain.KindOf(err) == domain.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	deciding, err := g.DecidingIdentities(ctx, &linked)
	i := slices.IndexFunc(deciding, func(d DecidingIdentity) bool { return d.Admits })
	if err != nil || i < 0 {
		return nil, domain.Wrap(op, err)
	}

	if last, err := g.IsLastOperator(ctx, &linked.User, &deciding[i].LinkedIdentity); last || err != nil {
		return nil, err
	}
	return &deciding[i], nil
}

// usesProvider reports whether a queued email would offer a password reset to an account that depends on a provider.
func (g *Handlers) usesProvider(ctx context.Context, m *domain.Mail) (bool, error) {
	if (m.Kind != resetMail && m.Kind != takenMail) || !g.HasProviders() {
		return false, nil
	}

	known, err := g.Services.Users.Credentials(ctx, m.To)
	if err != nil || known.User.Disabled {
		return false, ignoreObsolete(err)
	}
	admitting, err := g.admittingIdentity(ctx, known.User.ID)
	return admitting != nil, err
}

// IsLastOperator reports whether a user is an operator, and the server would have none who can sign in if a provider
// shut this identity out. Of several operators whom their providers refuse, that is the one who was confirmed last.
func (g *Handlers) IsLastOperator(ctx context.Context, u *domain.User, identity *domain.LinkedIdentity) (bool, error) {
	const op = "gateway.IsLastOperator"
	if !u.Roles.Has(domain.RoleOperator) {
		return false, nil
	}

	staff, err := g.ActiveStaff(ctx, domain.FirstSpace)
	if err != nil {
		return false, err
	}
	for _, other := range staff {
		if other.ID == u.ID || !other.Roles.Has(domain.RoleOperator) {
			continue
		}

		linked, err := g.Services.Identities.Identities(ctx, other.ID)
		if err != nil {
			return false, domain.Wrap(op, err)
		}
		deciding, err := g.DecidingIdentities(ctx, &linked)
		shutOut := slices.ContainsFunc(deciding, func(d DecidingIdentity) bool {
			return d.Grant.Lapsed && !d.ConfirmedAt().After(identity.ConfirmedAt())
		})
		if err != nil || !shutOut {
			return false, domain.Wrap(op, err)
		}
	}
	return true, nil
}

// dropMappedMemberships runs a change that may unlink identities, and removes the space roles that those have granted.
func (g *Handlers) dropMappedMemberships(c *edge.Call, user domain.ID, change func() error) error {
	before, _ := g.IdentitiesOf(c, user) // the change reports an unknown user
	if err := change(); err != nil || len(before) == 0 {
		return err
	}

	now, err := g.IdentitiesOf(c, user)
	for i := 0; i < len(before) && err == nil; i++ {
		if !slices.ContainsFunc(now, func(kept api.LinkedIdentity) bool { return kept.ID == before[i].ID }) {
			err = g.mapMemberships(c, user, before[i].Provider, nil)
		}
	}
	if err != nil { // the link is used up, so the client cannot retry
		g.Log.Warn("failed to remove the roles of an unlinked identity", "user", user, "error", err.Error())
	}
	return nil
}
