package spaces

import (
	"cmp"
	"log/slog"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
)

func memberOf(m domain.Membership, name string) api.SpaceMember {
	return api.SpaceMember{
		ID:       m.User,
		Name:     name,
		Role:     m.Roles.SpaceRole(),
		Since:    m.Since.UTC(),
		Provider: m.Provider,
	}
}

// members reads a page of the members of the request's space.
func (g *Handlers) members(c *edge.Call) (out api.List[api.SpaceMember], page domain.Page, err error) {
	scope := "members/" + c.Slug()
	if page, err = c.Page(scope); err != nil {
		return out, page, err
	}
	after, err := edge.OptionalID(page.After)
	if err != nil {
		return out, page, err
	}
	all, err := g.Services.Spaces.Members(c.Context(), c.Slug(), after, page.Limit+1)
	if len(all) > page.Limit {
		all = all[:page.Limit]
		out.Next = c.Next(scope, all[len(all)-1].User.String())
	}
	called := g.NameLookup(c)
	for _, m := range all {
		out.Items = append(out.Items, memberOf(m, called(m.User)))
	}
	return out, page, domain.Wrap("spaces.members", err)
}

// ListMembers returns a page of a space's members.
func (g *Handlers) ListMembers(c *edge.Call) error {
	out, _, err := g.members(c)
	return c.Respond(&out, err)
}

// SetMember adds an account to a space, or changes its role.
func (g *Handlers) SetMember(c *edge.Call) error {
	var in api.NewSpaceMember
	if err := c.JSON(&in); err != nil {
		return err
	}
	m, err := g.setMember(c, &in)
	return c.Respond(&m, err)
}

func (g *Handlers) setMember(c *edge.Call, in *api.NewSpaceMember) (api.SpaceMember, error) {
	roles, err := domain.ParseSpaceRole(cmp.Or(in.Role, "member"))
	if err != nil {
		return api.SpaceMember{}, err
	}
	u, err := g.accountOf(c, in)
	if err != nil {
		return api.SpaceMember{}, err
	}
	m, err := g.setRoles(c, u.ID, roles)
	return memberOf(m, u.Name), err
}

// accountOf finds the account that a request identifies by ID or by email address.
func (g *Handlers) accountOf(c *edge.Call, in *api.NewSpaceMember) (u domain.User, err error) {
	field := "id"
	if !in.ID.IsZero() {
		if in.Email != "" {
			return u, domain.InvalidField("email", "Provide either the user ID or the email address, not both.")
		}
		u, err = g.Services.Users.User(c.Context(), in.ID)
	} else if u.Email, err = account.NormalizeEmail(in.Email); err == nil {
		var known domain.Credentials
		known, err = g.Services.Users.Credentials(c.Context(), u.Email)
		field = "email"
		u = known.User
	}
	switch {
	case domain.KindOf(err) == domain.NotFound || u.Removed:
		return u, domain.InvalidField(field, "Account not found. Ask the user to sign up first.")
	case err == nil && field == "email" && !u.Verified && g.Services.Mail != nil: // anybody can sign up with any address
		return u, domain.InvalidField(field, "This email address is not verified yet. Ask the user to verify it first.")
	}
	return u, domain.Wrap("spaces.accountOf", err)
}

// setRoles sets a user's roles in the request's space. Empty roles end the membership.
func (g *Handlers) setRoles(c *edge.Call, user domain.ID,
	roles domain.Roles) (m domain.Membership, err error) {
	cmd := domain.SetMembership{By: c.Caller.Principal(), Space: c.Slug(), User: user, Roles: roles}
	if cmd.Meta, err = c.Meta(); err != nil {
		return m, err
	}
	if err := g.checkKeyMembership(c, user, roles); err != nil {
		return m, err
	}
	err = g.account.ChangeMemberships(c, user, func() (err error) {
		m, err = g.Services.Spaces.SetMembership(c.Context(), cmd)
		return err
	})
	if err != nil {
		return m, domain.Wrap("spaces.setRoles", err)
	}
	g.Audit(c, slog.LevelInfo, "membership changed", user, slog.String("by", c.Caller.User.String()),
		slog.String("space", c.Slug()), slog.String("role", roles.SpaceRole()))
	return m, nil
}

// RemoveMember removes a user from a space. Their content remains.
func (g *Handlers) RemoveMember(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	return g.remove(c, id)
}

// Leave removes the caller from a space.
func (g *Handlers) Leave(c *edge.Call) error { return g.remove(c, c.Caller.User) }

func (g *Handlers) remove(c *edge.Call, user domain.ID) error {
	_, err := g.setRoles(c, user, 0)
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}
