package moderation

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

// The rules' reasons in a sample can quote the content, so a background job drops the samples of deleted content.

// removeReasons clears the reasons in an item's samples that are not stored yet, and may not be for days.
func (t *ruleStats) removeReasons(subject domain.ID) {
	for _, rows := range []map[statsID]*domain.VersionStats{t.committed, t.pending} {
		for _, s := range rows {
			for i := range s.Samples {
				if one := &s.Samples[i]; one.Subject == subject {
					one.ActualWhy = ""
					one.ShadowWhy = ""
				}
			}
		}
	}
}

// DeletedContent returns an erasure for each sample whose content is deleted or has expired.
func (c Client) DeletedContent(ctx context.Context, samples []Sample) (es domain.Erasures, err error) {
	err = c.eachExcerpt(ctx, domain.FirstSpace, samples, 0, func(s Sample, x *excerpt) {
		if x.Deleted {
			es = append(es, domain.Erasure{Author: s.Author, Item: s.Subject})
		}
	})
	return es, err
}

// sampleRow is a stored row of statistics that has samples.
type sampleRow struct {
	Key   shard.Key           `cbor:"1,keyasint"` // as [shard.EraseRecords] takes it
	Stats domain.VersionStats `cbor:"2,keyasint"`
}

func sampleRows(v *shard.View, q *Range) (rows []sampleRow, err error) {
	for slot := q.First; slot < q.End; slot++ {
		v.Scan(shard.KeyAt(tableStats, slot), func(k shard.Key, decode func(any)) bool {
			var s storedStats
			decode(&s)
			if len(s.Stats.Samples) > 0 {
				rows = append(rows, sampleRow{append(shard.Key{byte(store.KindState)}, k...), s.Stats})
			}
			return true
		})
	}
	return rows, nil
}

// DropDeletedSamples drops the stored samples of shadows whose content is deleted.
func (c Client) DropDeletedSamples(ctx context.Context) error {
	const op = "moderation.DropDeletedSamples"
	shards := len(c.sys.Shards(Name))
	for i := range shards {
		q := Range{First: slotOf(i, shards), End: slotOf(i+1, shards)}
		rows, err := queryConcurrently[[]sampleRow](ctx, c, q.First, opShadowSamples, &q)
		if err != nil {
			return domain.Wrap(op, err)
		}
		for k := range rows {
			es, err := c.DeletedContent(ctx, shadowSamples(rows[k].Stats))
			if err == nil && len(es) > 0 {
				_, _, err = system.Command[struct{}](ctx, c.sys, Name, q.First, shard.OpErase,
					&shard.EraseRecords{Erasures: es, Keys: []shard.Key{rows[k].Key}})
			}
			if err != nil {
				return domain.Wrap(op, err)
			}
		}
	}
	return nil
}
