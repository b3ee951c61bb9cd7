package edge

import (
	"context"

	"ticketing/domain"
)

// An operator of the server can export and back up every space, and change everyone's roles. A ban therefore suspends
// that role, if it covers the whole server or a private space.

// withUsableRoles returns the identity without the server roles that the staff policy or a ban withholds.
func (g *Edge) withUsableRoles(ctx context.Context, id *Identity) *Identity {
	id = g.applyStaffPolicy(id)
	if !id.Roles.Has(domain.RoleOperator) {
		return id
	}

	bans, _ := g.bansOf(ctx, id) // operators have to be able to repair a read model that fails
	for i := range bans {
		limited := *id
		switch {
		case bans[i].ServerWide:
			limited.Roles = domain.RoleUser
			return &limited
		case g.isPrivateSpace(ctx, bans[i].Space):
			limited.Roles = domain.RoleUser | domain.RoleModerator
			id = &limited
		}
	}
	return id
}

func (g *Edge) isPrivateSpace(ctx context.Context, slug string) bool {
	if slug == domain.FirstSpace {
		return g.Private()
	}
	space, err := g.Services.Spaces.Space(ctx, slug)
	return domain.KindOf(err) != domain.NotFound && !g.IsPublic(&space)
}

// hasUnbannedOperator reports whether an operator of the server can sign in, and has no ban.
func (g *Edge) hasUnbannedOperator(ctx context.Context) (bool, error) {
	staff, err := g.ActiveStaff(ctx, domain.FirstSpace)
	if err != nil {
		return false, err
	}

	for _, p := range staff {
		if !p.Roles.Has(domain.RoleOperator) {
			continue
		}
		if bans, err := g.activeBans(ctx, &Identity{User: p.ID}); err != nil || len(bans) == 0 {
			return err == nil, err
		}
	}
	return false, nil
}
