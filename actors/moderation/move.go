package moderation

import (
	"bytes"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// itemMoved transfers an item's decisions, evidence and strikes to its new space, so that the bans, the recalls and the
// deletion of that space reach the item, and those of the old space do not. The author's counts follow the item.
// Quality samples measure the old space's rules, and are dropped.
func itemMoved(tx *shard.Tx, _ *domain.Event, e *domain.ItemMoved) error {
	defer trackCounts(tx, e.Author, e.Subject)()

	var moved []domain.Decision
	scanDecisions(tx, e.Author, e.Subject, func(k shard.Key, d *domain.Decision) {
		if d.Space != e.Space {
			moved = append(moved, *d)
			d.Space = e.Space
			tx.Put(k, d)
		}
	})
	for _, d := range moved {
		from := d.Space
		deleteSample(tx, from, sampleID(d.Author, d.Subject, d.Rev))
		var evidence storedEvidence
		if tx.Get(evidenceKey(d.ID), &evidence) && !evidence.Gone {
			evidence.Item.Space = e.Space
			tx.Put(evidenceKey(d.ID), &evidence)
			evidenceChanged(tx, d.ID)
		}
		if d.Basis.Strike {
			unindexStrikes(tx, &d)
			liftUnfoundedSanctions(tx, d.Author, from)
			d.Space = e.Space
			indexStrike(tx, &d)
		}
	}

	moveImages(tx, e)
	tx.Emit(e)
	return nil
}

// unindexStrikes removes a decision's item from the strike index of the decision's space.
func unindexStrikes(tx *shard.Tx, d *domain.Decision) {
	tx.Scan(strikeKey(tableStrikeIndex, d.Author, d.Space), func(k shard.Key, _ func(any)) bool {
		if bytes.HasSuffix(k, d.Subject[:]) {
			tx.Delete(k)
		}
		return true
	})
}
