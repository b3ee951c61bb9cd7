package raid

import (
	"slices"
	"time"

	"ticketing/domain"
)

// Limits of the index. They bound its memory and the time of a lookup.
const (
	maxEntries = 16_384
	maxMatches = 64 // for a text, and for each of its domains
	maxMisses  = 8  // entries in one chain that turn out not to match
)

// An index holds the recent candidates in order of insertion. Entries with the same key form a chain from the newest to
// the oldest. A lookup starts at the entry itself, so its result does not depend on what was inserted later.
type index struct {
	entries []*entry
	first   uint32              // sequence number of entries[0]; it wraps around
	heads   map[uint32]uint32   // key → sequence number of its newest entry
	known   map[revision]*entry // all entries
	lookups uint64
}

type revision struct {
	subject domain.ID
	rev     uint32
}

type entry struct {
	*domain.RaidCandidate
	at        time.Time
	keys      []uint32 // one for each domain, followed by the bands of the sketch
	previous  []uint32 // for each key, the sequence number of the next older entry
	committed bool     // the candidate comes from an event log
	group     *group   // nil unless it is part of a raid
	visited   uint64   // by which lookup
}

// A group is a raid as this node sees it.
type group struct {
	first    domain.RaidCopy // that reached a threshold
	domain   string
	approved bool
}

func revisionOf(c *domain.RaidCopy) revision { return revision{c.Subject, c.Rev} }

// insert returns the entry of a candidate's revision, and adds one if there is none.
func (x *index) insert(c *domain.RaidCandidate, at time.Time) (e *entry, added bool) {
	if e := x.known[revisionOf(&c.Copy)]; e != nil {
		return e, false
	}
	for len(x.entries) >= maxEntries || len(x.entries) > 0 && at.Sub(x.entries[0].at) > domain.RaidWindow {
		x.evict()
	}
	e = &entry{RaidCandidate: c, at: at, keys: keysOf(c)}
	e.previous = make([]uint32, len(e.keys))
	for i, key := range e.keys {
		head, ok := x.heads[key]
		if !ok {
			head = x.first - 1 // evicted
		}
		e.previous[i], x.heads[key] = head, x.first+uint32(len(x.entries))
	}
	x.entries, x.known[revisionOf(&c.Copy)] = append(x.entries, e), e
	return e, true
}

func keysOf(c *domain.RaidCandidate) []uint32 {
	keys := make([]uint32, 0, len(c.Domains)+bands)
	for _, d := range c.Domains {
		keys = append(keys, uint32(domain.Hash64([]byte(c.Space), []byte(d))))
	}
	if len(c.Sketch) == 0 {
		return keys
	}
	return appendBandKeys(keys, domain.Hash64([]byte(c.Space)), c.Sketch)
}

// evict removes the oldest entry.
func (x *index) evict() {
	e := x.entries[0]
	for _, key := range e.keys {
		if x.heads[key] == x.first {
			delete(x.heads, key)
		}
	}
	delete(x.known, revisionOf(&e.Copy))
	x.entries[0] = nil
	x.entries, x.first = x.entries[1:], x.first+1
}

// lookUp returns the older entries within the time window that share one of the keys with e and match.
func (x *index) lookUp(e *entry, keys []uint32, matches func(*entry) bool) (found []*entry) {
	x.lookups++
	for _, key := range keys {
		misses := 0
		for o := x.older(e, key); o != nil && misses < maxMisses && len(found) < maxMatches; o = x.older(o, key) {
			if o.visited == x.lookups {
				continue
			}
			o.visited = x.lookups
			if o.Space == e.Space && e.at.Sub(o.at).Abs() <= domain.RaidWindow && matches(o) {
				found = append(found, o)
			} else {
				misses++
			}
		}
	}
	return found
}

// older returns the next entry in a key's chain, or nil.
func (x *index) older(e *entry, key uint32) *entry {
	if i := e.previous[slices.Index(e.keys, key)] - x.first; i < uint32(len(x.entries)) {
		return x.entries[i]
	}
	return nil
}

// similarTo returns the older near-duplicates of an entry's text.
func (x *index) similarTo(e *entry) []*entry {
	return x.lookUp(e, e.keys[len(e.Domains):], func(o *entry) bool { return similar(e.Sketch, o.Sketch) })
}

// linkedWith returns the entry's domain with the most other authors, and the older entries that link to it.
func (x *index) linkedWith(e *entry) (name string, linked []*entry) {
	for i, d := range e.Domains {
		found := x.lookUp(e, e.keys[i:i+1], func(o *entry) bool { return slices.Contains(o.Domains, d) })
		if otherAuthors(e, found) > otherAuthors(e, linked) {
			name, linked = d, found
		}
	}
	return name, linked
}

// otherAuthors counts the distinct authors of some entries, without the author of e.
func otherAuthors(e *entry, entries []*entry) int {
	authors := append(make([]domain.ID, 0, maxMatches+1), e.Copy.Author)
	for _, o := range entries {
		if !slices.Contains(authors, o.Copy.Author) {
			authors = append(authors, o.Copy.Author)
		}
	}
	return len(authors) - 1
}
