package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// inTransaction runs a function in a transaction of the first shard.
type inTransaction struct {
	domain.Meta `cbor:"1,keyasint"`
	run         func(tx *shard.Tx) // stays in this process
}

func TestQualityBacklogIsBoundedAndExpires(t *testing.T) {
	const opRun, limit = 9_000, domain.MaxQualityBacklog / worldShards
	w := newWorldWith(t, shard.Command(opRun, func(tx *shard.Tx, c *inTransaction) (int, error) {
		c.run(tx)
		return 0, nil
	}))
	s := &service{shards: worldShards}
	step := func(day int, run func(tx *shard.Tx)) (c domain.QualityCounts, sampled int) {
		t.Helper()
		now := noon.AddDate(0, 0, day)
		w.now.Store(now.UnixMilli())
		_, _, err := system.Command[int](t.Context(), w.sys, Name, 0, opRun, &inTransaction{run: run})
		if err == nil {
			c, err = w.CountQuality(t.Context(), "chess", time.Time{}, now)
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, g := range c.Groups {
			sampled += g.Count
		}
		return c, sampled
	}
	add := func(space string, n int) func(*shard.Tx) {
		return func(tx *shard.Tx) {
			for i := range n {
				id := domain.NewID(domain.Slot(i%100), tx.Now(), uint64(i))
				s.addSample(tx, &domain.Decision{Space: space, Author: id, Subject: id, Rev: 1}, &storedSample{})
			}
		}
	}
	expire := func(tx *shard.Tx) {
		for s.expireBucket(tx) {
		}
	}
	step(0, add("golf", 5))
	for _, tc := range []struct {
		day, open, sampled int
		run                func(*shard.Tx)
	}{
		{0, limit, limit, add("chess", limit+20)},
		{domain.QualityOpenDays - 1, limit, limit, expire},
		{domain.QualityOpenDays, 0, limit, expire},
		{domain.QualityOpenDays, 3, limit + 3, add("chess", 3)},
		{domain.QualityKeptDays + 1, 0, 3, expire},
	} {
		if c, sampled := step(tc.day, tc.run); c.Open != tc.open || c.Full != (tc.open == limit) || sampled != tc.sampled {
			t.Errorf("day %d: %d open, %d sampled, full: %v", tc.day, c.Open, sampled, c.Full)
		}
	}
}
