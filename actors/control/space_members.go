package control

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

func membersKey(space string) shard.Key { return at(tableMembership, []byte(space), []byte{0}) }

func (s *service) setMembership(tx *shard.Tx, c *domain.SetMembership) (m domain.Membership, err error) {
	if leaves := c.Roles == 0 && c.User == c.By.ID; !leaves && !c.By.Operates(c.Space) {
		return m, domain.Errorf(domain.Forbidden, "Only an operator of this space can change it.")
	}
	if _, err := s.space(&tx.View, &bySlug{c.Space}); err != nil {
		return m, err
	}
	m = membership(tx, c.Space, c.User)
	m = domain.Membership{User: m.User, Since: m.Since, Roles: c.Roles}
	putMembership(tx, c.Space, m)
	setLapsed(tx, c.User, c.Space, false)
	return m, nil
}

// membership returns a user's membership, which has no roles if it is new.
func membership(tx *shard.Tx, space string, user domain.ID) (m domain.Membership) {
	if !tx.Get(append(membersKey(space), user[:]...), &m) {
		m = domain.Membership{User: user, Since: tx.At()}
	}
	return m
}

// putMembership stores a membership, or deletes it if it has no roles.
func putMembership(tx *shard.Tx, space string, m domain.Membership) {
	key := append(membersKey(space), m.User[:]...)
	roles := map[string]domain.Roles{}
	tx.Get(at(tableRolesOf, m.User[:]), &roles)
	if m.Roles == 0 {
		delete(roles, space)
		tx.Delete(key)
	} else {
		roles[space] = m.Roles
		tx.Put(key, &m)
	}
	tx.Put(at(tableRolesOf, m.User[:]), roles)
	tx.Put(at(tableSpaceMarks), nextMarks(tx))
}

type whichMembers struct {
	Space string    `cbor:"1,keyasint"`
	After domain.ID `cbor:"2,keyasint,omitzero"`
	Limit int       `cbor:"3,keyasint"`
}

func (s *service) spaceMembers(v *shard.View, q *whichMembers) (all []domain.Membership, err error) {
	from := append(append(membersKey(q.Space), q.After[:]...), 0)
	v.ScanFrom(membersKey(q.Space), from, func(_ shard.Key, decode func(any)) bool {
		var m domain.Membership
		decode(&m)
		all = append(all, m)
		return len(all) < q.Limit
	})
	return all, nil
}

type byUser struct {
	User domain.ID `cbor:"1,keyasint"`
}

func (s *service) rolesOf(v *shard.View, q *byUser) (roles map[string]domain.Roles, err error) {
	v.Get(at(tableRolesOf, q.User[:]), &roles)
	dropDeletedSpaces(v, roles)
	return roles, nil
}
