package replica

import (
	"encoding/binary"
	"errors"

	"github.com/hashicorp/raft"
)

// extended is the flag in an entry's first byte that indicates extensions after the term.
const extended = 0x80

// placeholderMark is the extension that identifies a placeholder entry. Real entries have no extensions.
var placeholderMark = []byte("placeholder")

func uvarintLen(v uint64) int {
	n := 1
	for ; v >= 0x80; v >>= 7 {
		n++
	}
	return n
}

// entryLen returns the encoded length of an entry.
func entryLen(l *raft.Log) int {
	n := 1 + uvarintLen(l.Term) + len(l.Data)
	if len(l.Extensions) > 0 {
		n += uvarintLen(uint64(len(l.Extensions))) + len(l.Extensions)
	}
	return n
}

// putEntry encodes an entry into v, whose length must be entryLen(l).
func putEntry(v []byte, l *raft.Log) {
	v[0] = byte(l.Type)
	n := 1 + binary.PutUvarint(v[1:], l.Term)
	if len(l.Extensions) > 0 {
		v[0] |= extended
		n += binary.PutUvarint(v[n:], uint64(len(l.Extensions)))
		n += copy(v[n:], l.Extensions)
	}
	copy(v[n:], l.Data)
}

var errEntry = errors.New("unknown format")

// decodeEntry decodes an entry into l, which does not alias v. The index is stored in the key, and is not set.
func decodeEntry(v []byte, l *raft.Log) error {
	if len(v) < 2 {
		return errEntry
	}

	kind := v[0]
	term, n := binary.Uvarint(v[1:])
	if n <= 0 || raft.LogType(kind&^extended) > raft.LogConfiguration {
		return errEntry
	}

	rest := append([]byte(nil), v[1+n:]...)
	*l = raft.Log{Type: raft.LogType(kind &^ extended), Term: term, Data: rest}
	if kind&extended != 0 {
		size, n := binary.Uvarint(rest)
		if n <= 0 || size > uint64(len(rest)-n) {
			return errEntry
		}
		end := n + int(size)
		l.Extensions = rest[n:end:end]
		l.Data = rest[end:]
	}
	return nil
}

// Per-group limits of the entry cache.
const (
	recentEntries = 256
	recentBytes   = 1 << 20
)

// entryCache is a ring buffer of the newest log entries, so that replication and followers need not read them back from
// disk. A nil entryCache caches nothing. It is not safe for concurrent use.
type entryCache struct {
	ring   []raft.Log
	lo, hi uint64 // cached range, inclusive; empty if hi is 0
	bytes  int
}

func (c *entryCache) get(index uint64, l *raft.Log) bool {
	if c == nil || c.hi == 0 || index < c.lo || index > c.hi {
		return false
	}
	*l = c.ring[index%recentEntries]
	return true
}

func (c *entryCache) add(ls []*raft.Log) {
	if c == nil {
		return
	}
	if c.ring == nil {
		c.ring = make([]raft.Log, recentEntries)
	}
	for _, l := range ls {
		if c.hi != 0 && l.Index != c.hi+1 {
			c.reset()
		}
		if c.hi == 0 {
			c.lo = l.Index
		}
		if l.Index-c.lo == recentEntries {
			c.evict()
		}
		c.hi = l.Index
		c.ring[l.Index%recentEntries] = *l
		c.bytes += len(l.Data)
		for c.bytes > recentBytes && c.lo < c.hi {
			c.evict()
		}
	}
}

func (c *entryCache) evict() {
	slot := &c.ring[c.lo%recentEntries]
	c.bytes -= len(slot.Data)
	*slot = raft.Log{}
	c.lo++
}

func (c *entryCache) reset() {
	clear(c.ring)
	c.lo = 0
	c.hi = 0
	c.bytes = 0
}

// drop clears the whole cache if it overlaps the inclusive range from lo to hi.
func (c *entryCache) drop(lo, hi uint64) {
	if c != nil && c.hi != 0 && lo <= c.hi && hi >= c.lo {
		c.reset()
	}
}
