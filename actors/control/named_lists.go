package control

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableNamedList holds named lists: space, 0, name, 0 → NamedList without UsedBy. Their texts are in tableList.
const tableNamedList = 'N'

var errNoList = domain.Errorf(domain.NotFound, "List not found.")

// findList resolves a name for the rules of a space. The space's own list hides a server-wide list of the same name.
func findList(v *shard.View, q scopedName) (l domain.NamedList, ok bool) {
	return l, v.Get(q.key(tableNamedList), &l) || v.Get(scopedName{Name: q.Name}.key(tableNamedList), &l)
}

// ownLists returns the lists that belong to a space, without their versions.
func ownLists(v *shard.View, space string) (all []domain.NamedList) {
	v.Scan(at(tableNamedList, []byte(space), []byte{0}), func(_ shard.Key, decode func(any)) bool {
		var l domain.NamedList
		decode(&l)
		l.Versions = nil
		all = append(all, l)
		return true
	})
	return all
}

func (s *service) namedLists(v *shard.View, q *bySlug) ([]domain.NamedList, error) {
	all := ownLists(v, q.Slug)
	if q.Slug != domain.FirstSpace {
		all = append(all, ownLists(v, domain.FirstSpace)...)
	}
	slices.SortStableFunc(all, func(a, b domain.NamedList) int { return cmp.Compare(a.Name, b.Name) })
	return slices.CompactFunc(all, func(a, b domain.NamedList) bool { return a.Name == b.Name }), nil
}

func (s *service) namedList(v *shard.View, q *scopedName) (domain.NamedList, error) {
	l, ok := findList(v, *q)
	if !ok {
		return l, errNoList
	}
	l.UsedBy = listUses(v, *q)
	return l, nil
}

// saveNamedList carries a list whose text was stored in parts beforehand.
type saveNamedList struct {
	domain.SaveNamedList `cbor:"1,keyasint"` // without Text
	Digest               domain.Digest       `cbor:"2,keyasint"`
	Size                 int                 `cbor:"3,keyasint,omitempty"`
	Count                int                 `cbor:"4,keyasint,omitempty"`
	Prepared             uint64              `cbor:"5,keyasint"` // the server-wide generation, as in domain.SetRule
}

// SavedList is the result of saving a named list.
type SavedList struct {
	List domain.NamedList `cbor:"1,keyasint"`
	// Rules is the new server-wide rule set. Its generation is 0 if the server-wide rules did not change.
	Rules domain.RuleSet `cbor:"2,keyasint,omitzero"`
}

func (s *service) saveNamedList(tx *shard.Tx, c *saveNamedList) (out SavedList, err error) {
	if err := c.Validate(); err != nil {
		return out, err
	}

	l, err := s.listToSave(&tx.View, c)
	if err != nil {
		return out, err
	}

	changed := l.Digest != c.Digest
	if !changed && l.Description == c.Description {
		return SavedList{List: l}, nil
	}

	l.Description = c.Description
	l.ListVersion = domain.ListVersion{
		Version: l.Version + 1,
		Digest:  c.Digest,
		Count:   c.Count,
		By:      c.By.ID,
		At:      tx.At(),
	}
	l.Versions = slices.Insert(l.Versions[:min(len(l.Versions), domain.MaxNamedListVersions-1)], 0, l.ListVersion)
	tx.Put(scopedName{c.Space, c.Name}.key(tableNamedList), &l)
	out.List = l
	if !changed {
		return out, nil
	}
	if err := registerList(tx, c.Digest, storedList{By: c.By.ID, Size: c.Size}); err != nil {
		return out, err
	}

	out.Rules, err = s.moveRules(tx, &l, c)
	return out, err
}

// listToSave returns the list that a command replaces, or a new one without a version.
func (s *service) listToSave(v *shard.View, c *saveNamedList) (domain.NamedList, error) {
	l, found := findList(v, scopedName{c.Space, c.Name})
	switch {
	case found && l.Space != c.Space:
		return l, domain.InvalidField("name", "A server-wide list already has this name. Choose another one.")
	case found && c.IfMatch == 0:
		return l, domain.InvalidField("name", "A list with this name already exists.")
	case c.IfMatch != domain.AnyMatch && c.IfMatch != l.Version:
		return l, errListChanged
	case found && l.Kind != c.Kind:
		return l, domain.InvalidField("kind", "The kind of a list cannot be changed. Create another list.")
	case found:
		return l, nil
	case len(ownLists(v, c.Space)) >= domain.MaxNamedLists:
		return l, domain.InvalidField("name", "The limit of %d lists has been reached. Delete unused lists first.",
			domain.MaxNamedLists)
	case c.Space != domain.FirstSpace:
		if _, err := s.space(v, &bySlug{c.Space}); err != nil {
			return l, err
		}
	}
	return domain.NamedList{Name: c.Name, Space: c.Space, Kind: c.Kind}, nil
}

var errListChanged = domain.Errorf(domain.Precondition, "The list has changed since you loaded it.")

func (s *service) deleteNamedList(tx *shard.Tx, c *domain.DeleteNamedList) (none struct{}, err error) {
	if !c.By.Moderates(c.Space) {
		return none, domain.Errorf(domain.Forbidden, "Only a moderator can change lists.")
	}

	name := scopedName{c.Space, c.Name}
	l, found := findList(&tx.View, name)
	switch {
	case !found:
		return none, errNoList
	case l.Space != c.Space:
		return none, domain.Errorf(domain.Forbidden, "A server-wide list cannot be changed from a space.")
	case c.IfMatch != domain.AnyMatch && c.IfMatch != l.Version:
		return none, errListChanged
	}

	if uses := listUses(&tx.View, name); len(uses) > 0 {
		var rules []string
		for _, use := range uses {
			rules = append(rules, domain.SpaceRuleName(use.Space, use.Rule))
		}
		return none, domain.Errorf(domain.Conflict, "Remove this list from the rules that use it first: %s",
			strings.Join(rules, ", "))
	}

	tx.Delete(name.key(tableNamedList))
	sweepLists(tx)
	return none, nil
}

// NamedLists returns the lists that a space's rules may use.
func (c Client) NamedLists(ctx context.Context, space string) ([]domain.NamedList, error) {
	return system.Query[[]domain.NamedList](ctx, c.sys, Name, 0, opNamedLists, &bySlug{space})
}

// NamedList returns one of those lists, with its versions and the rules that use it.
func (c Client) NamedList(ctx context.Context, space, name string) (domain.NamedList, error) {
	return system.Query[domain.NamedList](ctx, c.sys, Name, 0, opNamedList, &scopedName{space, name})
}

// StageList stores the text of a list, so that rules can be prepared with it before [Client.SaveNamedList]. A text that
// is never saved is deleted after an hour.
func (c Client) StageList(ctx context.Context, cmd *domain.SaveNamedList) (domain.Digest, error) {
	return c.uploadChunks(ctx, cmd.Meta, cmd.By, cmd.Text)
}

// SaveNamedList commits a staged list. It is Conflict if the server-wide rules use the list and are no longer of the
// generation that the caller prepared them from.
func (c Client) SaveNamedList(ctx context.Context, cmd domain.SaveNamedList, prepared uint64) (SavedList, error) {
	save := saveNamedList{
		SaveNamedList: cmd,
		Digest:        domain.DigestOf(cmd.Text),
		Size:          len(cmd.Text),
		Count:         len(domain.ListEntries(cmd.Text)),
		Prepared:      prepared,
	}
	save.Text = nil
	saved, _, err := system.Command[SavedList](ctx, c.sys, Name, 0, opSaveNamedList, &save)
	return saved, err
}

// DeleteNamedList deletes a list that no rule uses.
func (c Client) DeleteNamedList(ctx context.Context, cmd domain.DeleteNamedList) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opDeleteNamedList, &cmd)
	return err
}
