package moderation

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	// effectsCleanupInterval is the time between passes over the labels and message counts. Reads ignore expired rows,
	// so it bounds only how long they are stored.
	effectsCleanupInterval = time.Hour
	// maxKeysPerStep is how many rows one command or query of a scan over all authors examines.
	maxKeysPerStep = 512
)

// effectTables returns the tables whose keys consist of an author and a space, and whose rows expire.
func effectTables() []byte { return []byte{tableLabels, tableMessageCounts} }

// effectsCleanup is the progress of the cleanup in one shard. A new leader starts again.
type effectsCleanup struct {
	due     time.Time
	cursors []shard.Key // one for each table that the current pass has not finished
}

// tidy implements [shard.Spec.Tidy].
func (s *service) tidy(tx *shard.Tx) (more bool) {
	s.profiles.dropExpired()
	s.ruleStateCleanup.step(tx)
	return s.effectsCleanup.step(tx) || s.expireSamples(tx)
}

// step deletes some expired labels and message counts, and reports whether the pass is incomplete.
func (c *effectsCleanup) step(tx *shard.Tx) (more bool) {
	if len(c.cursors) == 0 {
		if domain.WithinLifetime(tx.Now(), c.due, effectsCleanupInterval) {
			return false
		}
		c.due = tx.Now().Add(effectsCleanupInterval)
		for _, table := range effectTables() {
			c.cursors = append(c.cursors, shard.KeyAt(table, 0))
		}
	}

	for i, from := range c.cursors {
		var keys []shard.Key
		keys, c.cursors[i] = keysFrom(&tx.View, from, domain.Slots)
		for _, k := range keys {
			deleteExpired(tx, k)
		}
	}

	c.cursors = slices.DeleteFunc(c.cursors, func(next shard.Key) bool { return next == nil })
	return len(c.cursors) > 0
}

func deleteExpired(tx *shard.Tx, k shard.Key) {
	if k.Table() == tableMessageCounts {
		var count messageCount
		if tx.Get(k, &count) && count.expired(tx.Now()) {
			tx.Delete(k)
		}
		return
	}

	var stored storedLabels
	tx.Get(k, &stored)
	if row := loadLabels(&tx.View, k, tx.Now()); len(row.Grants) < len(stored.Grants) {
		saveLabels(tx, k, &row)
	}
}

// keysFrom returns up to maxKeysPerStep keys of a table, from the key from on and in the slots before end. next is
// where to continue, or nil if there are no more.
func keysFrom(v *shard.View, from shard.Key, end domain.Slot) (keys []shard.Key, next shard.Key) {
	rows := v.Scanner(nil)
	defer rows.Close()

	for slot := slotOfKey(from); slot < end && next == nil; slot++ {
		rows.Scan(shard.KeyAt(from.Table(), slot), from, func(k shard.Key, _ []byte) bool {
			if len(keys) == maxKeysPerStep {
				next = slices.Clone(k)
				return false
			}
			keys = append(keys, slices.Clone(k))
			return true
		})
	}
	return keys, next
}

func slotOfKey(k shard.Key) domain.Slot { return domain.Slot(k[0])<<8 | domain.Slot(k[1]) }
