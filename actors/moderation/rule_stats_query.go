package moderation

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// whichStats requests a rule's statistics from the shard with a range of slots.
type whichStats struct {
	Rule  string      `cbor:"1,keyasint"`
	First domain.Slot `cbor:"2,keyasint"`
	End   domain.Slot `cbor:"3,keyasint"` // exclusive
}

// read returns a rule's statistics, including the unflushed counts. It scans every slot, because rows from a time with
// more shards can be outside the shard's first slot.
func (t *ruleStats) read(v *shard.View, q *whichStats) ([]domain.VersionStats, error) {
	all := map[statsID]*domain.VersionStats{}
	for slot := q.First; slot < q.End; slot++ {
		v.Scan(shard.KeyAt(tableStats, slot, []byte(q.Rule), []byte{0}), func(_ shard.Key, decode func(any)) bool {
			var s storedStats
			decode(&s)
			mergeStats(statsRow(all, statsID{s.Stats.Rule, s.Stats.Digest, s.Stats.Role}), &s.Stats)
			return true
		})
	}

	t.beginBatch(v)
	fresh := t.pending
	if !t.flushed {
		fresh = t.unflushed()
	}
	for id, more := range fresh {
		if id.rule == q.Rule {
			mergeStats(statsRow(all, id), more)
		}
	}
	return sortedStats(all), nil
}

// sortedStats returns the statistics as a list, with the most recently started first.
func sortedStats(all map[statsID]*domain.VersionStats) []domain.VersionStats {
	list := make([]domain.VersionStats, 0, len(all))
	for _, s := range all {
		slices.SortStableFunc(s.Samples, func(a, b domain.StatsSample) int { return a.At.Compare(b.At) })
		list = append(list, *s)
	}
	slices.SortFunc(list, func(a, b domain.VersionStats) int {
		return cmp.Or(b.Since.Compare(a.Since), slices.Compare(a.Digest[:], b.Digest[:]), cmp.Compare(a.Role, b.Role))
	})
	return list
}

// Stats implements domain.ModerationService.
func (c Client) Stats(ctx context.Context, rule string) ([]domain.VersionStats, error) {
	n := len(c.sys.Shards(Name))
	parts := make([][]domain.VersionStats, n)
	errs := make([]error, n)
	var wg sync.WaitGroup
	for i := range n {
		wg.Go(func() {
			first := slotOf(i, n)
			parts[i], errs[i] = system.Query[[]domain.VersionStats](ctx, c.sys, Name, first, opStats,
				&whichStats{rule, first, slotOf(i+1, n)})
		})
	}

	wg.Wait()
	all := map[statsID]*domain.VersionStats{}
	for i := range parts {
		if errs[i] != nil {
			return nil, domain.Wrap("moderation.Stats", errs[i])
		}
		for j := range parts[i] {
			s := &parts[i][j]
			mergeStats(statsRow(all, statsID{s.Rule, s.Digest, s.Role}), s)
		}
	}
	return sortedStats(all), nil
}

// FlushStats makes a shard commit its rule statistics and the counters of stateless checks, before its leader hands
// over or stops. For the next half minute it commits both with each decision, so that the transfer loses nothing.
func (c Client) FlushStats(ctx context.Context, index int) error {
	first := slotOf(index, len(c.sys.Shards(Name)))
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, first, opFlushStats, &flushStats{First: first})
	return domain.Wrap("moderation.FlushStats", err)
}
