package domain

import (
	"strings"
	"time"
)

// Membership holds a user's roles in a space.
type Membership struct {
	User  ID        `cbor:"1,keyasint"`
	Roles Roles     `cbor:"2,keyasint"`
	Since time.Time `cbor:"3,keyasint"`

	// Provider names the identity provider whose groups grant more than ByHand. If it is empty, all of Roles were
	// granted by hand.
	Provider string `cbor:"120,keyasint,omitempty"`
	ByHand   Roles  `cbor:"121,keyasint,omitempty"`
	// MappedUntil is when the provider's grant expires, unless the provider confirms it again.
	MappedUntil time.Time `cbor:"122,keyasint,omitzero"`
}

// Mapped returns the membership after a provider has said which roles it grants. A grant of another provider is
// replaced only by a higher one.
func (m Membership) Mapped(provider string, granted Roles) Membership {
	// The roles of a space are ordered like their numbers.
	if m.Provider != provider && granted <= m.Roles {
		return m
	}
	if m.Provider == "" {
		m.ByHand = m.Roles
	}
	if granted <= m.ByHand {
		return Membership{User: m.User, Since: m.Since, Roles: m.ByHand}
	}
	m.Provider = provider
	m.Roles = granted
	return m
}

// SetMembership adds a user to a space or changes their role. If Roles is zero, it removes the user. It requires an
// operator of the space, except that users can remove themselves.
type SetMembership struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	Space string    `cbor:"3,keyasint"`
	User  ID        `cbor:"4,keyasint"`
	Roles Roles     `cbor:"5,keyasint,omitempty"`
}

// SpaceRole returns the name of the highest role in a space: "member", "moderator" or "operator". It returns "" for the
// empty set.
func (rs Roles) SpaceRole() string {
	switch {
	case rs.Has(RoleOperator):
		return "operator"
	case rs.Has(RoleModerator):
		return "moderator"
	case rs.Has(RoleUser):
		return "member"
	}
	return ""
}

// ParseSpaceRole parses a name from [Roles.SpaceRole], ignoring case. It returns an Invalid error for an empty or
// unknown name.
func ParseSpaceRole(name string) (Roles, error) {
	for _, rs := range [...]Roles{RoleUser, RoleUser | RoleModerator, RoleUser | RoleOperator} {
		if strings.EqualFold(rs.SpaceRole(), name) {
			return rs, nil
		}
	}
	return 0, InvalidField("role", "The role must be member, moderator or operator.")
}

// Moderates reports whether the principal is a moderator or operator of a space.
func (p Principal) Moderates(space string) bool { return p.Roles.Moderates() && p.rolesApplyIn(space) }

// Operates reports whether the principal is an operator of a space. The operators of [FirstSpace] are the server
// operators.
func (p Principal) Operates(space string) bool {
	return p.Roles.Has(RoleOperator) && p.rolesApplyIn(space)
}

func (p Principal) rolesApplyIn(space string) bool { return p.Space == "" || p.Space == space }
