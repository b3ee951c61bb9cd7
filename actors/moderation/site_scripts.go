package moderation

import (
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/script"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A space counts the scripts of the texts that it publishes, for [domain.Signals.UnfamiliarScript]. The counts are
// split by the authors' buckets, so that they commit with the decisions.

const (
	minSiteTexts    = 50 // until a space has published this many, every script is familiar
	familiarPercent = 2  // the share of a space's texts that makes a script familiar
	mainPercent     = 90 // unless one script has this share, the space is multilingual, and every script is familiar

	commonInBucket = 16  // texts from which a bucket only samples a script
	sampleWeight   = 16  // one in this many of its texts is then counted, which saves most writes
	maxBucketTexts = 256 // above this count, all counts of a bucket are halved, so that recent texts matter most
)

type scriptCounts struct {
	Published map[script.Script]int `cbor:"1,keyasint,omitempty"`
	// Accepted counts the standing approvals by moderators of texts whose script was unfamiliar.
	Accepted map[script.Script]int `cbor:"2,keyasint,omitempty"`
}

func scriptsKey(bucket domain.Slot, space string) shard.Key {
	return shard.KeyAt(tableScripts, bucket, []byte(space))
}

func loadScripts(v *shard.View, key shard.Key) *scriptCounts {
	c := &scriptCounts{Published: map[script.Script]int{}, Accepted: map[script.Script]int{}}
	v.Get(key, c)
	return c
}

// WithReplicas lets a shard read this node's replicas of the other shards. Without it, no script is unfamiliar.
func WithReplicas(shards func() []*system.Shard) Option {
	return func(s *service) { s.replicas = shards }
}

// isUnfamiliar sums a space's counts. Every script is familiar while this node lacks a replica.
func (s *service) isUnfamiliar(space string, used script.Script) bool {
	var all, most, accepted int
	published := map[script.Script]int{}
	for i, sh := range s.replicas() {
		replica := sh.Local()
		if replica == nil {
			return false
		}

		err := replica.Read(func(v *shard.View) error {
			for bucket := slotOf(i, s.shards); bucket < slotOf(i+1, s.shards); bucket += jobSlots {
				var c scriptCounts
				v.Get(scriptsKey(bucket, space), &c)
				for counted, n := range c.Published {
					all += n
					published[counted] += n
					most = max(most, published[counted])
				}
				accepted += c.Accepted[used]
			}
			return nil
		})
		if err != nil || accepted > 0 {
			return false
		}
	}
	return all >= minSiteTexts && most*100 >= all*mainPercent && published[used]*100 < all*familiarPercent
}

// mayLink reports whether an item may have a link: it has a scheme, or a dot before two ASCII letters.
func mayLink(item *domain.Item) bool {
	isLetter := func(b byte) bool { return b|0x20 >= 'a' && b|0x20 <= 'z' }
	for _, text := range []string{item.Title, item.Text} {
		if strings.Contains(text, "://") {
			return true
		}
		for text != "" {
			_, text, _ = strings.Cut(text, ".")
			if len(text) > 1 && isLetter(text[0]) && isLetter(text[1]) {
				return true
			}
		}
	}
	return false
}

// countScript adds a published text to its space's counts, or takes it back if change is -1. Texts with a link are left
// out, or the spam that a new site receives would make its script familiar. It reports whether it found that the
// script is only sampled.
func countScript(tx *shard.Tx, item *domain.Item, change int) (common bool) {
	if item.Text == "" || item.RuleRevision() > 1 || mayLink(item) {
		return false
	}

	key := scriptsKey(bucketOf(item.Author.ID), item.Space)
	c := loadScripts(&tx.View, key)
	used := script.Of(item.Body())
	common = c.Published[used] >= commonInBucket
	if common {
		if !inScriptSample(item) {
			return true
		}
		change *= sampleWeight
	}

	c.Published[used] = max(c.Published[used]+change, 0)
	if c.Published[used] > maxBucketTexts {
		for s := range c.Published {
			c.Published[s] /= 2
		}
	}
	tx.Put(key, c)
	return common
}

// inScriptSample also depends on the text, because stateless checks can all have the same ID.
func inScriptSample(item *domain.Item) bool {
	return (domain.Hash64(item.ID[:])+uint64(len(item.Text)))%sampleWeight == 0
}

// recountScript updates the counts after a moderator has changed the standing of an item. h is its history.
func recountScript(tx *shard.Tx, h itemHistory, change standing) {
	var e storedEvidence
	if !tx.Get(evidenceKey(h.of(h[len(h)-1].Rev)[0].ID), &e) {
		return
	}
	item := &e.Item
	if change.published != 0 {
		countScript(tx, item, change.published)
	}
	if change.vouched == 0 || item.Signals == nil || !item.Signals.UnfamiliarScript {
		return
	}

	key := scriptsKey(bucketOf(item.Author.ID), item.Space)
	c := loadScripts(&tx.View, key)
	used := script.Of(item.Body())
	c.Accepted[used] = max(c.Accepted[used]+change.vouched, 0)
	tx.Put(key, c)
}
