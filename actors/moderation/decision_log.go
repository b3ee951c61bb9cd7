package moderation

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// The decision log is read from two tables whose keys sort by time within each slot: tableEvidence for automatic
// decisions, and tablePerson for those of moderators. For one filtered page, each shard examines logKeys decisions in
// each of up to logRounds rounds.
const (
	logKeys   = 512
	logRounds = 8
)

// humanDecisionKey returns the key of the index row that maps a moderator's decision ID to the decision's key.
func humanDecisionKey(decision domain.ID) shard.Key { return shard.KeyOf(tablePerson, decision) }

// newestFirst orders IDs by time, descending. It skips the two bytes of the slot, which precede the time.
func newestFirst(a, b domain.ID) int { return bytes.Compare(b[2:], a[2:]) }

// logQuery asks for the newest decisions in a range of slots.
type logQuery struct {
	First  domain.Slot   `cbor:"1,keyasint"`
	End    domain.Slot   `cbor:"2,keyasint"` // exclusive
	Before domain.ID     `cbor:"3,keyasint"` // selects older decisions; its slot is ignored
	Limit  int           `cbor:"4,keyasint"`
	Status domain.Status `cbor:"5,keyasint,omitempty"`
	Rule   string        `cbor:"6,keyasint,omitempty"`
	Space  string        `cbor:"7,keyasint,omitempty"`
}

// matches reports whether a decision passes the filter.
func (q *logQuery) matches(d *domain.Decision) bool {
	return (q.Status == 0 || d.Status == q.Status) && (q.Space == "" || d.Space == q.Space) &&
		(q.Rule == "" || slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool {
			return o.Rule == q.Rule && o.Catches()
		}))
}

type logPart struct {
	Decisions []domain.Decision `cbor:"1,keyasint,omitempty"`
	// Next is the last decision that was examined, or zero if none remain.
	Next domain.ID `cbor:"2,keyasint,omitzero"`
}

// decisionLogPart returns this shard's newest decisions that pass the filter.
func (s *service) decisionLogPart(v *shard.View, q *logQuery) (p logPart, err error) {
	look := q.Limit
	if q.Status != 0 || q.Rule != "" || q.Space != "" {
		look = logKeys
	}
	ids := lastIDs(v, q, look+1, tableEvidence, tablePerson)
	for i, id := range ids {
		if i == look || len(p.Decisions) == q.Limit {
			p.Next = ids[i-1]
			break
		}
		r, err := s.decision(v, &byID{id})
		if domain.KindOf(err) == domain.NotFound { // undone since its ID was read
			continue
		}
		if err != nil {
			return p, err
		}
		if q.matches(&r.Decision) {
			p.Decisions = append(p.Decisions, r.Decision)
		}
	}
	return p, nil
}

// lastIDs returns the IDs of the n newest decisions, newest first. It reads each slot backward until the keys are too
// old to qualify.
func lastIDs(v *shard.View, q *logQuery, n int, tables ...byte) []domain.ID {
	ids := make([]domain.ID, 0, n+1)
	keys := v.Scanner(nil)
	defer keys.Close()
	for slot := q.First; slot < q.End; slot++ {
		before := q.Before
		binary.BigEndian.PutUint16(before[:], uint16(slot))
		for _, table := range tables {
			keys.Back(shard.KeyAt(table, slot), shard.KeyOf(table, before), func(k shard.Key) bool {
				id := domain.ID(k[3:])
				i, _ := slices.BinarySearchFunc(ids, id, newestFirst)
				if i == n {
					return false
				}
				ids = slices.Insert(ids, i, id)
				ids = ids[:min(n, len(ids))]
				return true
			})
		}
	}
	return ids
}

// DecisionLog implements domain.ModerationService.
func (c Client) DecisionLog(ctx context.Context, f domain.DecisionFilter,
	p domain.Page) (out domain.DecisionPage, err error) {
	const op = "moderation.DecisionLog"
	q := logQuery{
		Before: domain.NewID(0, time.UnixMilli(1<<48-1), 1<<64-1),
		Limit:  p.Limit,
		Status: f.Status,
		Rule:   f.Rule,
		Space:  f.Space,
	}
	if p.After != "" {
		if q.Before, err = domain.ParseID(p.After); err != nil {
			return out, domain.Wrap(op, err)
		}
	} else if !f.Before.IsZero() {
		q.Before = domain.NewID(0, f.Before, 0)
	}

	for range logRounds {
		found, next, err := c.logRound(ctx, q)
		if err != nil {
			return out, domain.Wrap(op, err)
		}
		out.Decisions = append(out.Decisions, found...)
		q.Before = next
		q.Limit -= len(found)
		if next.IsZero() || q.Limit == 0 {
			break
		}
	}

	if !q.Before.IsZero() {
		out.Next = q.Before.String()
	}
	return out, nil
}

// logRound queries all shards once. next is the oldest decision up to which every shard has searched, or zero if no
// decisions remain.
func (c Client) logRound(ctx context.Context, q logQuery) (found []domain.Decision, next domain.ID, err error) {
	n := len(c.sys.Shards(Name))
	parts := make([]logPart, n)
	errs := make([]error, n)
	var wg sync.WaitGroup
	for i := range n {
		wg.Go(func() {
			q := q
			q.First = slotOf(i, n)
			q.End = slotOf(i+1, n)
			parts[i], errs[i] = queryConcurrently[logPart](ctx, c, q.First, opLog, &q)
		})
	}

	wg.Wait()
	for i := range parts {
		if errs[i] != nil {
			return nil, next, errs[i]
		}
		found = append(found, parts[i].Decisions...)
		if newestFirst(parts[i].Next, next) < 0 {
			next = parts[i].Next
		}
	}

	// Drop the decisions that are older than next. The next round finds them again.
	found = slices.DeleteFunc(found, func(d domain.Decision) bool { return newestFirst(d.ID, next) > 0 })
	slices.SortFunc(found, func(a, b domain.Decision) int { return newestFirst(a.ID, b.ID) })
	if len(found) > q.Limit {
		found = found[:q.Limit]
		next = found[q.Limit-1].ID
	}
	return found, next, nil
}
