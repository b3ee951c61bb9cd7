package query

import (
	"sync"

	"ticketing/domain"
)

// A cache holds recently used values up to a total cost. It has two generations: when the young generation exceeds half
// of the limit, it replaces the old generation. A hit in the old generation copies the entry to the young one.
//
// The writer calls put after it commits a value. Readers call fill with values from the database. fill does nothing if
// put was called since the reader's miss, because the reader's value may then be stale.
type cache[V any] struct {
	mu         sync.Mutex
	young, old map[domain.ID]cached[V]
	size, max  int // size is the cost of young; max limits both generations together
	puts       uint64
}

type cached[V any] struct {
	v    V
	cost int
}

func newCache[V any](limit int) *cache[V] {
	return &cache[V]{young: map[domain.ID]cached[V]{}, max: limit}
}

// get looks up a value. After a miss, pass since to fill.
func (c *cache[V]) get(id domain.ID) (v V, ok bool, since uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e, ok := c.young[id]
	if !ok {
		if e, ok = c.old[id]; ok {
			c.set(id, e)
		}
	}
	return e.v, ok, c.puts
}

// put sets a committed value.
func (c *cache[V]) put(id domain.ID, v V, cost int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.puts++
	c.set(id, cached[V]{v, cost})
}

// fill caches a value that a reader loaded after a miss, unless put has been called since that miss.
func (c *cache[V]) fill(id domain.ID, v V, cost int, since uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.puts == since {
		c.set(id, cached[V]{v, cost})
	}
}

// set adds an entry to the young generation. The caller holds mu.
func (c *cache[V]) set(id domain.ID, e cached[V]) {
	if have, ok := c.young[id]; ok {
		c.size -= have.cost
	} else if c.size > c.max/2 {
		c.old = c.young
		c.young = make(map[domain.ID]cached[V], len(c.young)/2)
		c.size = 0
	}
	c.young[id] = e
	c.size += e.cost
}
