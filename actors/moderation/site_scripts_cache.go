package moderation

import (
	"time"

	"ticketing/domain"
	"ticketing/internal/text/script"
	"ticketing/runtime/shard"
)

// Summing a space's scripts costs more than the rules do. Within each period, a shard therefore does so only a few
// times for each space and script, and then repeats its last answer.
const (
	scriptCachePeriod = 10 * time.Second
	sumsPerPeriod     = 6
)

type spaceScript struct {
	space  string
	script script.Script
}

type cachedScript struct {
	sums       int
	unfamiliar bool
	common     [domain.Slots / jobSlots]bool // by bucket: the script's texts are only sampled
}

// A scriptCache saves a busy space most reads of its [scriptCounts].
type scriptCache struct {
	since   time.Time
	entries map[spaceScript]*cachedScript
}

func (c *scriptCache) entry(tx *shard.Tx, space string, used script.Script) *cachedScript {
	if c.entries == nil || tx.At().Sub(c.since).Abs() > scriptCachePeriod {
		c.since = tx.At()
		c.entries = map[spaceScript]*cachedScript{}
	}

	key := spaceScript{space, used}
	if c.entries[key] == nil {
		c.entries[key] = new(cachedScript)
	}
	return c.entries[key]
}

// hasUnfamiliarScript reports whether an item's space hardly publishes its script. Latin is familiar everywhere.
func (s *service) hasUnfamiliarScript(tx *shard.Tx, item *domain.Item) bool {
	used := script.Of(item.Body())
	if used == script.Latin || s.replicas == nil {
		return false
	}

	cached := s.scripts.entry(tx, item.Space, used)
	if cached.sums < sumsPerPeriod {
		cached.sums++
		cached.unfamiliar = s.isUnfamiliar(item.Space, used)
	}
	return cached.unfamiliar
}

// countPublished counts the script of a text that the rules have approved. A newcomer's text cannot make its script
// familiar, or spam without a link would prepare the way for spam with one.
func (s *service) countPublished(tx *shard.Tx, item *domain.Item) {
	used := script.Of(item.Body())
	cached := s.scripts.entry(tx, item.Space, used)
	common := &cached.common[item.Author.ID.Slot()/jobSlots]
	if *common && !inScriptSample(item) {
		return
	}
	if used != script.Latin && !byKnownAuthor(item) && s.hasUnfamiliarScript(tx, item) {
		return
	}
	if countScript(tx, item, 1) {
		*common = true
	}
}
