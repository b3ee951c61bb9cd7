package control

import (
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Tables of hash lists. Every key starts with the space and a zero byte.
const (
	tableHashList    = 'B' // name, 0 → HashList without Versions
	tableHashVersion = 'C' // list ID, version(8) → HashLogEntry
	tableHashPart    = 'D' // list ID, version(8), upload(8), number(4) → a part of the version's encoded change
)

func (s *service) hashListHandlers() []shard.Handler {
	return []shard.Handler{shard.Query(opHashLists, hashLists), shard.Query(opHashList, hashList),
		shard.Command(opSaveHashList, s.saveHashList), shard.Command(opDeleteHashList, deleteHashList),
		shard.Command(opPutHashPart, putHashPart), shard.Command(opCommitHashes, commitHashes),
		shard.Query(opHashLog, hashLog), shard.Query(opHashPart, hashPart), shard.Query(opAllHashLists, allHashLists)}
}

func ownHashLists(v *shard.View, space string) []domain.HashList {
	return scanHashLists(v, at(tableHashList, []byte(space), []byte{0}))
}

func allHashLists(v *shard.View, _ *struct{}) ([]domain.HashList, error) {
	return scanHashLists(v, at(tableHashList)), nil
}

func scanHashLists(v *shard.View, prefix shard.Key) (all []domain.HashList) {
	v.Scan(prefix, func(_ shard.Key, decode func(any)) bool {
		var l domain.HashList
		decode(&l)
		all = append(all, l)
		return true
	})
	return all
}

// hashLists returns the lists that apply to a space. A space's own list comes before, but does not hide, a server-wide
// list of the same name.
func hashLists(v *shard.View, q *bySlug) ([]domain.HashList, error) {
	all := ownHashLists(v, q.Slug)
	if q.Slug != domain.FirstSpace {
		all = append(all, slices.DeleteFunc(ownHashLists(v, domain.FirstSpace),
			func(l domain.HashList) bool { return l.Name == domain.BlockList })...)
	}
	slices.SortStableFunc(all, func(a, b domain.HashList) int { return cmp.Compare(a.Name, b.Name) })
	return all, nil
}

func findHashList(v *shard.View, q scopedName) (l domain.HashList, ok bool) {
	return l, v.Get(q.key(tableHashList), &l) ||
		(q.Name != domain.BlockList && v.Get(scopedName{Name: q.Name}.key(tableHashList), &l))
}

func hashList(v *shard.View, q *scopedName) (domain.HashList, error) {
	l, ok := findHashList(v, *q)
	if !ok {
		return l, errNoList
	}
	for n := l.Version; n > 0 && len(l.Versions) < domain.MaxNamedListVersions; n-- {
		var e HashLogEntry
		if v.Get(refOf(&l).versionKey(n), &e) {
			l.Versions = append(l.Versions, e.HashListVersion)
		}
	}
	return l, nil
}

type saveHashList struct {
	domain.SaveHashList `cbor:"1,keyasint"`
	NewID               domain.ID `cbor:"2,keyasint"`
}

func (s *service) saveHashList(tx *shard.Tx, c *saveHashList) (l domain.HashList, err error) {
	next := domain.HashList{ID: c.NewID, Name: c.Name, Space: c.Space, HashListSettings: c.HashListSettings}
	err = cmp.Or(next.CheckChange(c.By, c.Space), c.Validate())
	if err != nil {
		return l, err
	}

	l, found := findHashList(&tx.View, scopedName{c.Space, c.Name})
	switch {
	case found && l.Space != c.Space:
		return l, domain.InvalidField("name", "A server-wide list already has this name. Choose another one.")
	case found && c.IfMatch == 0:
		return l, domain.InvalidField("name", "A list with this name already exists.")
	case c.IfMatch != domain.AnyMatch && c.IfMatch != l.Version:
		return l, errListChanged
	case found && l.Restricted != c.Restricted:
		return l, domain.InvalidField("restricted", "A list cannot become or stop being restricted. Create another list.")
	case found && l.HashListSettings == c.HashListSettings:
		l.Added = 0
		l.Removed = 0
		return l, nil
	case found:
		next.ID = l.ID
	case !domain.IsBlockList(c.Name) && len(ownHashLists(&tx.View, c.Space)) >= domain.MaxNamedLists:
		return l, domain.InvalidField("name", "The limit of %d lists has been reached. Delete unused lists first.",
			domain.MaxNamedLists)
	case c.Space != domain.FirstSpace:
		if _, err := s.space(&tx.View, &bySlug{c.Space}); err != nil {
			return l, err
		}
	}

	next.HashListVersion = domain.HashListVersion{Version: l.Version + 1, Count: l.Count, By: c.By.ID, At: tx.At()}
	putHashVersion(tx, &next, HashLogEntry{})
	return next, nil
}

func deleteHashList(tx *shard.Tx, c *domain.DeleteHashList) (none struct{}, err error) {
	name := scopedName{c.Space, c.Name}
	l, found := findHashList(&tx.View, name)
	if !found {
		return none, errNoList
	}
	if err := l.CheckChange(c.By, c.Space); err != nil {
		return none, err
	}
	if c.IfMatch != domain.AnyMatch && c.IfMatch != l.Version {
		return none, errListChanged
	}
	tx.Delete(name.key(tableHashList))
	dropHashLog(tx, refOf(&l), l.Version+2) // the next version may have staged parts
	return none, nil
}

// HashLists returns the lists that apply to a space, as the leader has them.
func (c Client) HashLists(ctx context.Context, space string) ([]domain.HashList, error) {
	return system.Query[[]domain.HashList](ctx, c.sys, Name, 0, opHashLists, &bySlug{space})
}

// LocalHashLists is HashLists from this node's replica, which may lag. ok is false if the node has none.
func (c Client) LocalHashLists(space string) (lists []domain.HashList, ok bool) {
	return queryLocal[[]domain.HashList](&Directory{sys: c.sys}, opHashLists, &bySlug{space})
}

// AllLocalHashLists is LocalHashLists for the server and all spaces.
func (c Client) AllLocalHashLists() (lists []domain.HashList, ok bool) {
	return queryLocal[[]domain.HashList](&Directory{sys: c.sys}, opAllHashLists, &struct{}{})
}

// HashList returns one of the lists that apply to a space, with its versions.
func (c Client) HashList(ctx context.Context, space, name string) (domain.HashList, error) {
	return system.Query[domain.HashList](ctx, c.sys, Name, 0, opHashList, &scopedName{space, name})
}

// SaveHashList creates a list with the given ID, or changes the settings of one.
func (c Client) SaveHashList(ctx context.Context, cmd domain.SaveHashList, newID domain.ID) (domain.HashList, error) {
	l, _, err := system.Command[domain.HashList](ctx, c.sys, Name, 0, opSaveHashList, &saveHashList{cmd, newID})
	return l, err
}

// DeleteHashList deletes a list with its log.
func (c Client) DeleteHashList(ctx context.Context, cmd domain.DeleteHashList) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opDeleteHashList, &cmd)
	return err
}
