package host

import (
	"sync"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A GoldenCache remembers which modules have passed their golden tests, so that the many hosts of a test process run
// them once. A server has none, because each node must test a module itself. The zero value is an empty cache.
type GoldenCache struct {
	passed sync.Map // goldenKey to struct{}
}

// A goldenKey has everything that the result of a module's golden tests depends on.
type goldenKey struct {
	module      domain.Digest
	words       words.Version
	usual, most domain.RuleLimits
}

func (c *GoldenCache) has(key goldenKey) bool {
	if c == nil {
		return false
	}
	_, ok := c.passed.Load(key)
	return ok
}

func (c *GoldenCache) add(key goldenKey) {
	if c != nil {
		c.passed.Store(key, struct{}{})
	}
}
