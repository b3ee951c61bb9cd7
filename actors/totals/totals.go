// Package totals stores the monthly counts for transparency reports, in the shards of the service that counts them.
// A count changes in the transaction of its event, so it is exact across failovers.
package totals

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const table = '%' // bucket, month, name → row

type row struct {
	Count int64     `cbor:"1,keyasint"`
	Since time.Time `cbor:"2,keyasint"`
}

// A Key names a count by its month and name.
type Key string

// At returns the key of a name in the month of a time.
func At(at time.Time, name string) Key { return Key(at.UTC().Format(domain.MonthLayout) + name) }

// Add changes a count. slot is any slot of the shard.
func Add(tx *shard.Tx, slot domain.Slot, k Key, n int64) {
	if n == 0 {
		return
	}
	r := row{Since: tx.At()}
	key := shard.KeyAt(table, slot/shard.BucketSlots*shard.BucketSlots, []byte(k))
	tx.Get(key, &r)
	r.Count += n
	tx.Put(key, &r)
}

// Handler returns the query that a service must register for [Read].
func Handler() shard.Handler { return shard.Query(opRead, read) }

func read(v *shard.View, _ *struct{}) (all []domain.MonthlyCount, _ error) {
	index := map[string]int{}
	for bucket := domain.Slot(0); bucket < domain.Slots; bucket += shard.BucketSlots {
		prefix := shard.KeyAt(table, bucket)
		v.Scan(prefix, func(k shard.Key, decode func(any)) bool {
			var r row
			decode(&r)
			key := string(k[len(prefix):])
			if _, ok := index[key]; !ok {
				index[key] = len(all)
				const n = len(domain.MonthLayout)
				all = append(all, domain.MonthlyCount{Month: key[:n], Name: key[n:], Since: r.Since})
			}
			sum := &all[index[key]]
			sum.Count += r.Count
			if r.Since.Before(sum.Since) {
				sum.Since = r.Since
			}
			return true
		})
	}
	return all, nil
}

// Source reads the totals of some services.
type Source struct {
	System   *system.System
	Services []string
}

// MonthlyCounts implements domain.TotalsSource.
func (s Source) MonthlyCounts(ctx context.Context) (all []domain.MonthlyCount, _ error) {
	for _, service := range s.Services {
		shards := len(s.System.Shards(service))
		for i := range shards {
			slot := domain.Slot(i * domain.Slots / shards)
			part, err := system.Query[[]domain.MonthlyCount](ctx, s.System, service, slot, opRead, &struct{}{})
			if err != nil {
				return nil, domain.Wrap("totals.MonthlyCounts", err)
			}
			all = append(all, part...)
		}
	}
	return all, nil
}
