package moderation

import (
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// SpacesMark is the version of a shard's copy of the spaces.
type SpacesMark struct {
	Changed uint64          `cbor:"1,keyasint"`           // the version of the last space that the shard received
	Barred  []domain.Digest `cbor:"2,keyasint,omitempty"` // plugin versions that must not run
}

// storedSpace holds the settings of a space that every evaluation reads.
type storedSpace struct {
	Changed       uint64   `cbor:"1,keyasint"`
	Without       []string `cbor:"2,keyasint,omitempty"`
	Fuel          int64    `cbor:"3,keyasint,omitempty"` // per second; 0 if the space has no rules of its own
	RetentionDays int      `cbor:"4,keyasint,omitempty"`
}

func spacesMarkKey() shard.Key            { return shard.KeyAt(tableSpacesMark, 0) }
func spaceKey(slug string) shard.Key      { return shard.KeyAt(tableSpace, 0, []byte(slug)) }
func spaceRulesKey(slug string) shard.Key { return shard.KeyAt(tableSpaceRules, 0, []byte(slug)) }

func (s *service) spacesMark(v *shard.View, _ *struct{}) (m SpacesMark, err error) {
	v.Get(spacesMarkKey(), &m)
	return m, nil
}

// TakeSpaces delivers the spaces that have changed since a version. A shard that has another version ignores it.
type TakeSpaces struct {
	domain.Meta `cbor:"1,keyasint"`
	Since       uint64              `cbor:"2,keyasint"`
	Spaces      []domain.SpaceRules `cbor:"3,keyasint,omitempty"` // in the order of their changes
	Barred      []domain.Digest     `cbor:"4,keyasint,omitempty"`
	Shard       int                 `cbor:"22,keyasint,omitempty"` // set by the client, for shadows
}

func (s *service) takeSpaces(tx *shard.Tx, c *TakeSpaces) (m SpacesMark, err error) {
	tx.Get(spacesMarkKey(), &m)
	if m.Changed != c.Since {
		return m, nil
	}

	s.stats.beginBatch(&tx.View)
	for _, one := range c.Spaces {
		var before domain.RuleSet
		tx.Get(spaceRulesKey(one.Space.Slug), &before.Rules)
		s.stats.resetNewCandidates(tx, c.Shard, &before, &domain.RuleSet{Rules: one.Rules})
		space := storedSpace{
			Changed:       one.Space.Changed,
			Without:       one.Space.Without,
			RetentionDays: one.Space.RetentionDays,
		}
		if len(one.Rules) > 0 {
			space.Fuel = cmp.Or(one.Space.FuelPerSecond, domain.UsualSpaceFuel)
		}
		tx.Put(spaceKey(one.Space.Slug), &space)
		tx.Put(spaceRulesKey(one.Space.Slug), one.Rules)
		storeConfigs(tx, &domain.RuleSet{Rules: one.Rules})
		m.Changed = space.Changed
	}

	if !slices.Equal(m.Barred, c.Barred) {
		m.Barred = c.Barred
		s.closeSpaceRules(func(*spaceRuleSet) bool { return true })
	}
	tx.Put(spacesMarkKey(), &m)
	return m, nil
}

// ruleRunsIn reports whether one of the server's rules runs in a space.
func ruleRunsIn(v *shard.View, slug, rule string) bool {
	if slug == domain.FirstSpace {
		return true
	}
	var space storedSpace
	v.Get(spaceKey(slug), &space)
	return spaceScope{without: space.Without}.Asks(rule)
}

// spaceScope wraps a rule state, and tells the judge which of the server's rules to skip in a space.
type spaceScope struct {
	domain.RuleState
	without []string
}

// Asks implements domain.RuleScope.
func (s spaceScope) Asks(rule string) bool {
	return domain.RunsInSpaces(rule) && !slices.Contains(s.without, rule)
}

// firstSlot returns the first slot of the shard with an index.
func (c Client) firstSlot(index int) domain.Slot { return slotOf(index, len(c.sys.Shards(Name))) }

// SpacesMark returns the version of a shard's copy of the spaces.
func (c Client) SpacesMark(ctx context.Context, index int) (SpacesMark, error) {
	return system.Query[SpacesMark](ctx, c.sys, Name, c.firstSlot(index), opSpacesMark, &struct{}{})
}

// TakeSpaces updates a shard's copy of the spaces, and returns the version that it then has.
func (c Client) TakeSpaces(ctx context.Context, index int, cmd TakeSpaces) (SpacesMark, error) {
	cmd.Shard = index
	m, _, err := system.Command[SpacesMark](ctx, c.sys, Name, c.firstSlot(index), opTakeSpaces, &cmd)
	return m, err
}
