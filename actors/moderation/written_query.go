package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// newestSlack is how many replaced revisions a page of [Scan.Newest] can skip and still be full.
const newestSlack = 200

// newestQuery asks for the revisions of a bucket that were written last.
type newestQuery struct {
	Bucket domain.Slot          `cbor:"1,keyasint"` // its first slot
	Search domain.Investigation `cbor:"2,keyasint"` // only its spaces apply
	From   domain.ID            `cbor:"3,keyasint"` // a position, inclusive
	Before domain.ID            `cbor:"4,keyasint"` // likewise, exclusive
	Limit  int                  `cbor:"5,keyasint"`
}

// A newestList collects the result of a query, newest first. Once it is full, From follows its last revision.
type newestList struct {
	newestQuery
	found []writtenRevision
}

// add reports false if a revision is too old for the list.
func (l *newestList) add(r writtenRevision) bool {
	if newestFirst(r.Position, l.From) > 0 {
		return false
	}

	at, _ := slices.BinarySearchFunc(l.found, r, func(a, b writtenRevision) int {
		return newestFirst(a.Position, b.Position)
	})
	l.found = slices.Insert(l.found, at, r)
	if len(l.found) >= l.Limit {
		l.found = l.found[:l.Limit]
		l.From = l.found[l.Limit-1].Position
	}
	return true
}

func newestInBucket(v *shard.View, q *newestQuery) ([]writtenRevision, error) {
	keys := v.Scanner(nil)
	defer keys.Close()

	list := newestList{newestQuery: *q}
	if v.IndexReady(tableWritten, q.Bucket) {
		list.readIndex(keys)
		return list.found, nil
	}

	err := list.readEvidence(keys)
	return list.found, err
}

func (l *newestList) readIndex(keys shard.Scanner) {
	spaces := append([]string{l.Search.Space}, l.Search.OtherSpaces...)
	if l.Search.AllSpaces {
		spaces = writtenSpaces(keys, l.Bucket)
	}

	for _, space := range spaces {
		prefix := writtenPrefix(l.Bucket, space)
		keys.Back(prefix, slices.Concat(prefix, l.Before[2:]), func(k shard.Key) bool { return l.add(readWrittenKey(k)) })
	}
}

// readEvidence gives the same result as readIndex, but reads everything that was decided since the last result was
// written. That includes all of a recent import.
func (l *newestList) readEvidence(keys shard.Scanner) (err error) {
	for slot := l.Bucket; slot < l.Bucket+shard.BucketSlots && err == nil; slot++ {
		keys.Back(shard.KeyAt(tableEvidence, slot), shard.KeyAt(tableEvidence+1, slot), func(k shard.Key) bool {
			var p evidencePeek
			id := domain.ID(k[3:])
			err = p.read(keys.Value())
			if err != nil || id.Time().Before(l.From.Time()) {
				return false
			}

			r := newWrittenRevision(id, p.at)
			if p.searchable(id) && l.Search.Covers(string(p.space)) && newestFirst(r.Position, l.Before) > 0 {
				l.add(r)
			}
			return true
		})
	}
	return err
}

// Newest returns a page of the content in the scan's spaces and time range, by the time of writing. before is zero, or
// the next of the previous page. next is zero on the last page, and an earlier page can have fewer items than limit.
// The page leaves out the matches for which skip is true.
func (s *Scan) Newest(ctx context.Context, before domain.ID, limit int,
	skip func(*domain.InvestigationMatch) bool) (page []domain.InvestigationMatch, next domain.ID, _ error) {
	revisions, err := s.newestRevisions(ctx, before, limit+newestSlack)
	if err != nil {
		return nil, next, err
	}

	for i, r := range revisions {
		current, err := s.Matches(ctx, []domain.ID{r.Decision})
		if err != nil {
			return nil, next, err
		}
		if len(current) == 0 || !s.filter.Search.Covers(current[0].Space) || skip(&current[0]) { // it may have just moved
			continue
		}
		if len(page) == limit {
			return page, revisions[i-1].Position, nil
		}
		page = append(page, current[0])
	}

	if len(revisions) == limit+newestSlack {
		next = revisions[len(revisions)-1].Position
	}
	return page, next, nil
}

func (s *Scan) newestRevisions(ctx context.Context, before domain.ID, limit int) ([]writtenRevision, error) {
	search := s.filter.Search
	if search.To.IsZero() {
		search.To = time.UnixMilli(1<<48 - 1)
	}
	if end := domain.NewID(0, search.To, 0); before.IsZero() || newestFirst(before, end) < 0 {
		before = end
	}

	list := newestList{newestQuery: newestQuery{
		Search: s.filter.Search,
		From:   domain.NewID(0, search.From, 0),
		Before: before,
		Limit:  limit,
	}}
	for ; list.Bucket < domain.Slots; list.Bucket += shard.BucketSlots {
		found, err := s.queryNewest(ctx, list.newestQuery)
		if err != nil {
			return nil, err
		}
		for _, r := range found {
			list.add(r)
		}
	}
	return list.found, nil
}

func (s *Scan) queryNewest(ctx context.Context, q newestQuery) ([]writtenRevision, error) {
	a, err := s.replica(ctx, q.Bucket)
	if err != nil {
		return nil, err
	}
	if a == nil {
		return system.Query[[]writtenRevision](ctx, s.client.sys, Name, q.Bucket, opNewest, &q)
	}

	v, err := a.Stale(opNewest, &q)
	found, _ := v.([]writtenRevision)
	return found, err
}

// eachWritten calls visit with the searchable revisions of a bucket in the search's spaces, in no particular order.
func eachWritten(v *shard.View, bucket domain.Slot, search *domain.Investigation,
	visit func(writtenRevision)) (err error) {
	keys := v.Scanner(nil)
	defer keys.Close()

	if v.IndexReady(tableWritten, bucket) {
		for _, space := range writtenSpaces(keys, bucket) {
			if !search.Covers(space) {
				continue
			}

			prefix := writtenPrefix(bucket, space)
			keys.Scan(prefix, prefix, func(k shard.Key, _ []byte) bool {
				visit(readWrittenKey(k))
				return true
			})
		}
		return nil
	}

	for slot := bucket; slot < bucket+shard.BucketSlots && err == nil; slot++ {
		prefix := shard.KeyAt(tableEvidence, slot)
		keys.Scan(prefix, prefix, func(k shard.Key, val []byte) bool {
			var p evidencePeek
			id := domain.ID(k[3:])
			if err = p.read(val); err == nil && p.searchable(id) && search.Covers(string(p.space)) {
				visit(newWrittenRevision(id, p.at))
			}
			return err == nil
		})
	}
	return err
}
