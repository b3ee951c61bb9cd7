package testserver

import (
	"strings"

	"ticketing/client"
	"ticketing/domain"
)

// CreateSpace creates a private space. The name of the space "chess" is "The chess club".
func (s *Site) CreateSpace(slug string) {
	Must(s.Operator.CreateSpace(s.Ctx, slug, "The "+slug+" club"))
}

// MakePublic lets everyone read a space.
func (s *Site) MakePublic(space string) {
	Must(s.Operator.ChangeSpace(s.Ctx, space, domain.SpaceChange{Public: new(true)}))
}

// Join gives a member a role in a space.
func (s *Site) Join(m Member, role, space string) {
	email := strings.ToUpper(m.Email) // the case of an address must not matter
	Must(s.Operator.SetSpaceMember(s.Ctx, space, client.NewSpaceMember{Email: email, Role: role}))
}

// In returns a client with the caller's token, whose default space is the given one.
func (s *Site) In(space string, caller Caller) *client.Client { return s.Client(caller.Token(), space) }
