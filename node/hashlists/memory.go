package hashlists

import (
	"sort"

	"ticketing/domain"
	"ticketing/internal/images/hashlist"
)

// memoryWith returns the bytes that the lists of all spaces take if l has that many hashes. Any node may have to load
// every list, so the lists without a copy on this node count too.
func (s *Service) memoryWith(l *domain.HashList, hashes int) int64 {
	all, _ := s.control.AllLocalHashLists() // a node that is still joining counts only l
	total := hashlist.Memory(hashes)
	for i := range all {
		if all[i].ID != l.ID {
			total += hashlist.Memory(all[i].Count)
		}
	}
	return total
}

// HashListCapacity implements [domain.HashListService].
func (s *Service) HashListCapacity(l *domain.HashList) int {
	capacity := domain.MaxSpaceHashes
	if l.Space == domain.FirstSpace {
		capacity = domain.MaxServerHashes
	}
	all, _ := s.control.AllLocalHashLists()
	for i := range all {
		if all[i].Space == l.Space && all[i].ID != l.ID {
			capacity -= all[i].Count
		}
	}

	if s.maxBytes > 0 {
		free := s.maxBytes - s.memoryWith(l, 0)
		capacity = sort.Search(capacity, func(hashes int) bool { return hashlist.Memory(hashes+1) > free })
	}
	return max(capacity, l.Count)
}

// checkMemory refuses to grow a list beyond the lists' share of the memory limit.
func (s *Service) checkMemory(l *domain.HashList, growth int) error {
	if growth <= 0 || s.memoryWith(l, l.Count+growth) <= s.maxBytes {
		return nil
	}
	return domain.Errorf(domain.TooLarge, "These hashes do not fit into the server's memory limit, which leaves "+
		"%d MiB for the hash lists of all spaces. Remove other hashes, or ask the operator to raise that limit.",
		s.maxBytes>>20)
}

// mayIndex reports whether there is memory for a list's index, which takes twice as much as its hashes. Lists can
// exceed their share after the limit was lowered, or if another node has a higher one. They then match by a linear scan.
func (s *Service) mayIndex(l *domain.HashList, hashes int) bool {
	// Blocks are exempt from the limit, and must not turn the indexes off.
	if s.maxBytes == 0 || s.memoryWith(l, hashes) <= s.maxBytes+s.maxBytes/8 {
		return true
	}
	if !s.warned.Swap(true) {
		s.log.Warn("the hash lists exceed their share of the memory limit; image checks are slower",
			"share_mib", s.maxBytes>>20)
	}
	return false
}
