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
	// Texts that are only counted have their own answer, so that they do not use up the sums of texts with a link.
	forLinks, forCounts scriptAnswer

	common [domain.Slots / jobSlots]bool // by bucket: the script's texts are only sampled
}

type scriptAnswer struct {
	sums       int
	unfamiliar bool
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
	return used != script.Latin && s.answerFor(&s.scripts.entry(tx, item.Space, used).forLinks, item.Space, used)
}

// answerFor reports whether a script is unfamiliar. It repeats the last answer once the period's sums are used up.
func (s *service) answerFor(last *scriptAnswer, space string, used script.Script) bool {
	if last.sums < sumsPerPeriod && s.replicas != nil {
		last.sums++
		last.unfamiliar = s.isUnfamiliar(space, used)
	}
	return last.unfamiliar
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
	if used != script.Latin && !byKnownAuthor(item) && s.answerFor(&cached.forCounts, item.Space, used) {
		return
	}
	if countScript(tx, item, 1) {
		*common = true
	}
}
