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
	key, roles := append(membersKey(c.Space), c.User[:]...), map[string]domain.Roles{}
	tx.Get(at(tableRolesOf, c.User[:]), &roles)
	if !tx.Get(key, &m) {
		m = domain.Membership{User: c.User, Since: tx.At()}
	}
	if m.Roles = c.Roles; m.Roles == 0 {
		delete(roles, c.Space)
		tx.Delete(key)
	} else {
		roles[c.Space] = m.Roles
		tx.Put(key, &m)
	}
	tx.Put(at(tableRolesOf, c.User[:]), roles)
	tx.Put(at(tableSpaceMarks), nextMarks(tx))
	return m, nil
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
