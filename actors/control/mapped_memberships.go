package control

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableLapsed has the spaces in which a user's operator role has expired: user → slugs.
const tableLapsed = 'z'

func lapsedKey(user domain.ID) shard.Key { return at(tableLapsed, user[:]) }

func lapsedOperatorOf(v *shard.View, q *byUser) (spaces []string, _ error) {
	v.Get(lapsedKey(q.User), &spaces)
	return spaces, nil
}

// setLapsed records whether a user's operator role in a space has expired.
func setLapsed(tx *shard.Tx, user domain.ID, space string, lapsed bool) {
	spaces, _ := lapsedOperatorOf(&tx.View, &byUser{user})
	switch i := slices.Index(spaces, space); {
	case lapsed && i < 0:
		tx.Put(lapsedKey(user), append(spaces, space))
	case !lapsed && i >= 0 && len(spaces) == 1:
		tx.Delete(lapsedKey(user))
	case !lapsed && i >= 0:
		tx.Put(lapsedKey(user), slices.Delete(spaces, i, i+1))
	}
}

func (s *service) mapMemberships(tx *shard.Tx, c *domain.MapMemberships) (struct{}, error) {
	if tx.Has(lapsedKey(c.User)) { // a provider has now been asked
		tx.Delete(lapsedKey(c.User))
	}

	have, _ := s.rolesOf(&tx.View, &byUser{c.User})
	spaces := slices.AppendSeq(slices.Collect(maps.Keys(have)), maps.Keys(c.Roles))
	slices.Sort(spaces)
	for _, space := range slices.Compact(spaces) {
		if _, err := s.space(&tx.View, &bySlug{space}); err != nil {
			continue
		}
		m := membership(tx, space, c.User)
		next := m.Mapped(c.Provider, c.Roles[space])
		if next.Provider == c.Provider {
			next.MappedUntil = tx.At().Add(domain.MappedRoleLife)
		}
		if next.Roles != m.Roles {
			putMembership(tx, space, next)
		} else if next != m { // the nodes' caches of roles stay valid
			tx.Put(append(membersKey(space), c.User[:]...), &next)
		}
	}
	return struct{}{}, nil
}

// sweepRows is how many memberships one call of the sweep reads.
const sweepRows = 2000

// membershipSweep returns a cleanup function that ends expired grants of identity providers. Each call continues
// where the last one stopped.
func membershipSweep() func(*shard.Tx) (more bool) {
	var next shard.Key
	return func(tx *shard.Tx) bool {
		table := at(tableMembership)
		from := table
		left := sweepRows
		if next != nil {
			from = next
			next = nil
		}
		tx.ScanFrom(table, from, func(k shard.Key, decode func(any)) bool {
			left--
			if left < 0 {
				next = k
				return false
			}
			var m domain.Membership
			decode(&m)
			if m.Provider != "" && !tx.At().Before(m.MappedUntil) {
				space, _, _ := bytes.Cut(k[len(table):], []byte{0})
				putMembership(tx, string(space), m.Mapped(m.Provider, 0))
				setLapsed(tx, m.User, string(space), m.Roles.Has(domain.RoleOperator))
			}
			return true
		})
		return next != nil
	}
}

// MapMemberships implements domain.SpaceService.
func (d *Directory) MapMemberships(ctx context.Context, c domain.MapMemberships) error {
	defer d.invalidate()
	_, _, err := system.Command[struct{}](ctx, d.sys, Name, 0, opMapMemberships, &c)
	return err
}

// LapsedOperatorOf implements domain.SpaceService.
func (d *Directory) LapsedOperatorOf(ctx context.Context, user domain.ID) ([]string, error) {
	return queryFresh[[]string](ctx, d, opLapsedOperatorOf, &byUser{user})
}
