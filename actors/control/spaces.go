package control

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Tables of spaces.
const (
	tableSpace      = 'P' // slug → Space
	tableSpaceMarks = 'V' // → spaceMarks
	tableSpaceRules = 'R' // slug → RuleSet
	tableMembership = 'M' // slug, 0, user id → Membership
	tableRolesOf    = 'U' // user id → Roles by slug
)

func (s *service) spaceHandlers() []shard.Handler {
	return append(s.deletionHandlers(),
		shard.Command(opCreateSpace, s.createSpace),
		shard.Query(opSpaces, s.spaces),
		shard.Query(opSpace, s.space),
		shard.Command(opChangeSpace, s.changeSpace),
		shard.Query(opSpaceMarks, s.spaceMarks),
		shard.Query(opLogo, s.logo),
		shard.Command(opSetMembership, s.setMembership),
		shard.Query(opMembers, s.spaceMembers),
		shard.Query(opRolesOf, s.rolesOf),
		shard.Command(opSetSpaceRule, s.setSpaceRule),
		shard.Query(opSpaceRules, s.spaceRules),
		shard.Query(opSpacesSince, s.spacesSince),
	)
}

// spaceMarks are the versions of the space data. They are timestamps in ms, adjusted to increase with every change, so
// that they also exceed the versions of changes lost in a restore.
type spaceMarks struct {
	Any    uint64 `cbor:"1,keyasint"` // the latest change to a space or membership
	Spaces uint64 `cbor:"2,keyasint"` // the highest Space.Changed
}

func (s *service) spaceMarks(v *shard.View, _ *nothing) (m spaceMarks, err error) {
	v.Get(at(tableSpaceMarks), &m)
	return m, nil
}

// nextMarks returns the marks with Any advanced for a new change.
func nextMarks(tx *shard.Tx) (m spaceMarks) {
	tx.Get(at(tableSpaceMarks), &m)
	m.Any = max(m.Any+1, uint64(max(tx.Latest().UnixMilli(), 0)))
	return m
}

// putSpace stores a space and advances the marks. It must also be called when the space's rules change.
func putSpace(tx *shard.Tx, space *domain.Space) {
	m := nextMarks(tx)
	m.Spaces = m.Any
	space.Changed = m.Any
	tx.Put(at(tableSpaceMarks), &m)
	tx.Put(at(tableSpace, []byte(space.Slug)), space)
}

func (s *service) createSpace(tx *shard.Tx, c *domain.CreateSpace) (domain.Space, error) {
	const op = "control.createSpace"
	space := c.Space
	if !c.By.Operates(domain.FirstSpace) {
		return space, domain.Errorf(domain.Forbidden, "Only an operator can create a space.")
	}
	if err := space.Validate(); err != nil {
		return space, domain.Wrap(op, err)
	}
	if err := checkSlugErased(&tx.View, &space); err != nil {
		return space, err
	}

	all := 0
	tx.Scan(at(tableSpace), func(shard.Key, func(any)) bool { all++; return true })
	switch {
	case tx.Has(at(tableSpace, []byte(space.Slug))):
		return space, domain.Errorf(domain.Conflict, "A space named %s already exists.", space.Slug)
	case all >= domain.MaxSpaces:
		return space, domain.Errorf(domain.Conflict, "The limit of %d spaces has been reached.", all)
	}

	space.CreatedAt = tx.At()
	space.CreatedBy = c.By.ID
	space.ID = domain.NewID(0, tx.At(), domain.Hash64([]byte(space.Slug)))
	putSpace(tx, &space)
	return space, nil
}

func (s *service) changeSpace(tx *shard.Tx, c *domain.ChangeSpace) (domain.Space, error) {
	space, err := s.space(&tx.View, &bySlug{c.Slug})
	wasInTrial := space.Trial
	if err == nil {
		space, err = c.Apply(space)
	}
	if err != nil {
		return space, domain.Wrap("control.changeSpace", err)
	}

	set := currentRuleSet(&tx.View)
	for _, name := range space.Without {
		if findRule(&set, name) == nil {
			return space, domain.InvalidField("without", "Server-wide rule %.64q not found.", name)
		}
	}

	if c.Embed != nil && tx.Format() < c.Embed.Format() {
		return space, domain.NeedsFormat(tx.Format(), c.Embed.Format())
	}
	if err := storeLogo(tx, space.Slug, c.Branding); err != nil {
		return space, err
	}
	if c.ByKey && space.Trial && !wasInTrial {
		tx.Emit(&domain.TrialStarted{Space: space.Slug, Key: c.By.Name})
	}
	putSpace(tx, &space)
	return space, nil
}

func (s *service) spaces(v *shard.View, _ *nothing) ([]domain.Space, error) {
	all := []domain.Space{}
	v.Scan(at(tableSpace), func(_ shard.Key, decode func(any)) bool {
		var one domain.Space
		decode(&one)
		all = append(all, one)
		return true
	})
	return all, nil
}

type bySlug struct {
	Slug string `cbor:"1,keyasint"`
}

func (s *service) space(v *shard.View, q *bySlug) (one domain.Space, err error) {
	if !v.Get(at(tableSpace, []byte(q.Slug)), &one) {
		err = domain.Errorf(domain.NotFound, "Space not found.")
	}
	return one, err
}
