package hashlists

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/images/hashlist"
)

// HashLists implements [domain.HashListService].
func (s *Service) HashLists(ctx context.Context, space string) ([]domain.HashList, error) {
	return s.control.HashLists(ctx, space)
}

// HashList implements [domain.HashListService].
func (s *Service) HashList(ctx context.Context, space, name string) (domain.HashList, error) {
	return s.control.HashList(ctx, space, name)
}

// SaveHashList implements [domain.HashListService].
func (s *Service) SaveHashList(ctx context.Context, c domain.SaveHashList) (domain.HashList, error) {
	return s.control.SaveHashList(ctx, c, domain.NewID(0, time.Now(), rand.Uint64()))
}

// DeleteHashList implements [domain.HashListService].
func (s *Service) DeleteHashList(ctx context.Context, c domain.DeleteHashList) error {
	return s.control.DeleteHashList(ctx, c)
}

// Hashes implements [domain.HashListService].
func (s *Service) Hashes(ctx context.Context, l *domain.HashList, version uint64) ([]domain.ImageHash, error) {
	if l.Restricted {
		return nil, domain.Errorf(domain.Forbidden, "The hashes of a restricted list cannot be read or exported.")
	}
	hashes, err := s.hashesAt(ctx, l, version)
	return hashes.List(), err
}

var errNoVersion = domain.Errorf(domain.NotFound, "This version of the list was not found.")

func (s *Service) hashesAt(ctx context.Context, l *domain.HashList, version uint64) (h hashlist.Hashes, err error) {
	if !slices.ContainsFunc(l.Versions, func(v domain.HashListVersion) bool { return v.Version == version }) {
		return h, errNoVersion
	}
	current := false
	err = s.read(ctx, l, func(c *listCopy) {
		if current = c.version == version; current {
			h = c.list.Hashes()
		}
	})
	if current || err != nil {
		return h, err
	}
	earlier, err := s.rebuild(ctx, l, version)
	return earlier.Hashes(), err
}

// rebuild returns an earlier version of a list, without an index.
func (s *Service) rebuild(ctx context.Context, l *domain.HashList, version uint64) (*hashlist.List, error) {
	var c listCopy
	err := s.follow(ctx, l, &c, version)
	if err == nil && c.version != version {
		err = errNoVersion
	}
	return &c.list, err
}

// ChangeHashes implements [domain.HashListService].
func (s *Service) ChangeHashes(ctx context.Context, c domain.ChangeHashes) (out domain.ChangedHashes, err error) {
	hashes := hashlist.NewHashes(c.Hashes)
	if c.Restore != 0 {
		l, err := s.listToChange(ctx, &c)
		if err != nil {
			return out, err
		}
		if hashes, err = s.hashesAt(ctx, &l, c.Restore); err != nil {
			return out, err
		}
		c.Mode = domain.ReplaceHashes
	}
	return s.change(ctx, &c, func(l *hashlist.List) hashlist.Change { return l.Edit(c.Mode, hashes) })
}

// BlockImage implements [domain.HashListService].
func (s *Service) BlockImage(ctx context.Context, c domain.BlockImage) error {
	hashes := hashlist.NewHashes(c.Image.Hashes())
	if c.Action.IsZero() || hashes.Len() == 0 {
		return domain.Errorf(domain.Invalid, "This image has no hash that could be blocked.")
	}
	return s.changeBlockList(ctx, &c, func(l *hashlist.List) hashlist.Change { return l.Block(c.Action, hashes) })
}

// UnblockImage implements [domain.HashListService].
func (s *Service) UnblockImage(ctx context.Context, c domain.BlockImage) error {
	return s.changeBlockList(ctx, &c, func(l *hashlist.List) hashlist.Change { return l.Unblock(c.Action) })
}

func (s *Service) changeBlockList(ctx context.Context, c *domain.BlockImage,
	plan func(*hashlist.List) hashlist.Change) error {
	name := domain.BlockList
	description := "Images that moderators blocked"
	if c.Everywhere {
		name = domain.ServerBlockList
		description = "Images that moderators blocked in all spaces"
	}
	target := &domain.ChangeHashes{Meta: c.Meta, By: c.By, Space: c.Space, Name: name, IfMatch: domain.AnyMatch}
	if _, err := s.change(ctx, target, plan); domain.KindOf(err) != domain.NotFound {
		return err
	}
	_, created := s.SaveHashList(ctx, domain.SaveHashList{
		Meta:             domain.Meta{At: c.At},
		By:               c.By,
		Space:            c.Space,
		Name:             name,
		HashListSettings: domain.HashListSettings{Description: description},
	})
	_, err := s.change(ctx, target, plan) // also if another request has just created the list
	if domain.KindOf(err) == domain.NotFound {
		return cmp.Or(created, err)
	}
	return err
}

func (s *Service) listToChange(ctx context.Context, c *domain.ChangeHashes) (domain.HashList, error) {
	l, err := s.HashList(ctx, c.Space, c.Name)
	if err == nil {
		err = l.CheckChange(c.By, c.Space)
	}
	if err == nil && c.IfMatch != domain.AnyMatch && c.IfMatch != l.Version {
		err = domain.Errorf(domain.Precondition, "The list has changed since you loaded it.")
	}
	return l, err
}

// change commits the change that plan computes from the current content of the list that c names.
func (s *Service) change(ctx context.Context, c *domain.ChangeHashes,
	plan func(*hashlist.List) hashlist.Change) (out domain.ChangedHashes, err error) {
	l, err := s.listToChange(ctx, c)
	if err != nil {
		return out, err
	}
	writing := &s.copyOf(&l).writing
	writing.Lock()
	defer writing.Unlock()
	err = retry(ctx, func() (err error) {
		if out.List, err = s.listToChange(ctx, c); err == nil {
			out, err = s.commit(ctx, c, &out.List, plan)
		}
		return err
	})
	if err == nil {
		s.compact(ctx, &out.List)
	}
	return out, domain.Wrap("hashlists.change", err)
}

func (s *Service) commit(ctx context.Context, c *domain.ChangeHashes, l *domain.HashList,
	plan func(*hashlist.List) hashlist.Change) (out domain.ChangedHashes, err error) {
	var change hashlist.Change
	var version uint64
	err = s.read(ctx, l, func(have *listCopy) {
		change = plan(&have.list)
		version = have.version
		out.Added, out.Removed = have.list.Effect(&change)
	})
	out.List = *l
	switch {
	case err == nil && version != l.Version:
		return out, control.ErrHashListMoved
	case err != nil || change.Size() == 0:
		return out, err
	}
	if change.Add.Len() > 0 && s.maxBytes > 0 { // a block adds only three hashes, and must work with full lists
		s.growing.Lock()
		defer s.growing.Unlock()
		if err := s.checkMemory(l, out.Added-out.Removed); err != nil {
			return out, err
		}
	}
	meta := domain.Meta{At: c.At}
	if !c.ID.IsZero() { // each attempt is another command, and repeating a change has no effect anyway
		meta.ID = domain.NewCommandID(time.Now(), rand.Uint64())
	}
	out.List, err = s.control.CommitHashes(ctx, meta, l,
		control.HashChange{By: c.By, Added: out.Added, Removed: out.Removed, Data: change.Encode()})
	return out, err
}

// A log is compacted when the versions that are no longer listed cost more than twice their snapshot plus minGarbage.
// Each version counts as versionCost bytes besides its change, for the time that it takes to read.
const (
	versionCost = 4 << 10
	minGarbage  = 256 * versionCost
)

// compact brings this node's copy up to date, and shortens the log if that is worthwhile. After a failure, the next
// change tries again.
func (s *Service) compact(ctx context.Context, l *domain.HashList) {
	var upTo uint64
	err := s.read(ctx, l, func(c *listCopy) { upTo = compactionPoint(c.log) })
	if err != nil || upTo == 0 {
		return
	}
	earlier, err := s.rebuild(ctx, l, upTo)
	if err == nil {
		snapshot := earlier.Snapshot()
		err = s.control.CompactHashes(ctx, l, upTo, snapshot.Encode())
	}
	if err != nil {
		s.log.Warn("failed to compact a hash list", "space", l.Space, "list", l.Name, "error", err)
		return
	}
	c := s.copyOf(l)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.log = slices.DeleteFunc(c.log, func(e control.HashLogEntry) bool { return e.Version <= upTo })
}

// compactionPoint returns the oldest listed version if the log should be compacted up to it, and otherwise 0.
func compactionPoint(log []control.HashLogEntry) uint64 {
	oldest := len(log) - domain.MaxNamedListVersions
	if oldest <= 0 {
		return 0
	}
	cost := 0
	for _, e := range log[:oldest+1] {
		cost += e.Size + versionCost
	}
	if cost < 2*len(domain.PDQ{})*log[oldest].Count+minGarbage {
		return 0
	}
	return log[oldest].Version
}
