package moderation

import (
	"container/heap"
	"context"
	"encoding/binary"
	"iter"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

const (
	// localPageFactor is how much larger a page is when it is read from a local snapshot. Remote pages stay small,
	// because they are read in the shard's actor, between its commands.
	localPageFactor = 8
	recentPageSteps = 256
	recentSkips     = 2 // decisions that one step examines at most
	recentPageBytes = 128 << 10
	// firstPageCases limits a shard's first local page, because a scan yields nothing until it has one of each shard.
	firstPageCases = 160
	// maxRecentScan bounds the decisions that one scan examines. Evidence has no index by space.
	maxRecentScan = 200_000
)

// RecentFilter selects the cases of [Client.RecentCases].
type RecentFilter struct {
	// Space selects one space. [domain.FirstSpace] selects every space in which the server's rule named Rule runs.
	Space string `cbor:"1,keyasint,omitempty"`
	Rule  string `cbor:"2,keyasint,omitempty"`
	// Outcomes is passed on as [Query.Outcomes].
	Outcomes bool `cbor:"3,keyasint,omitempty"`
	// Judgments selects each revision's first decision, with complete outcomes and with Case.Judgments. It requires
	// [domain.Format7]. Like History, it leaves out events.
	Judgments bool `cbor:"30,keyasint,omitempty"`
	// History selects each revision's first decision with Case.History, and makes [domain.FirstSpace] mean the default
	// space alone. It requires [domain.Format8].
	History bool `cbor:"31,keyasint,omitempty"`
	// Until, if set, is where the scan starts.
	Until time.Time `cbor:"-"`
	// Since, if set, replaces maxRecentScan: the scan reads no further page once it has passed that time.
	Since time.Time `cbor:"-"`
	// Expected, if set, is about how many cases the caller will take. It limits how far the scan reads ahead.
	Expected int `cbor:"-"`
}

// ends reports whether a scan stops at a decision, after examining a number of them.
func (f *RecentFilter) ends(position domain.ID, examined uint64) bool {
	if f.Since.IsZero() {
		return examined >= maxRecentScan
	}
	return position.Time().Before(f.Since)
}

// recentQuery asks one shard for a page of cases, newest first.
type recentQuery struct {
	Filter RecentFilter `cbor:"1,keyasint"`
	First  domain.Slot  `cbor:"2,keyasint"`
	End    domain.Slot  `cbor:"3,keyasint"` // exclusive
	Before domain.ID    `cbor:"4,keyasint"` // exclusive; its slot is ignored
	// Only, if set, asks for the case of this decision instead of a page.
	Only  domain.ID   `cbor:"5,keyasint,omitzero"`
	Also  []domain.ID `cbor:"6,keyasint,omitempty"` // more like Only, from [domain.Format8] on
	local bool
	first bool // no page of the shard precedes it
	limit int // of the cases in a local page; 0 is none
}

// A slotHead is the next decision of a slot that the scan has to look at.
type slotHead struct {
	id       domain.ID
	included bool   // it is in a selected space
	examined uint64 // itself, and the decisions of other spaces that were skipped to reach it
}

// slotHeap is a heap with the newest decision on top.
type slotHeap []slotHead

func (h slotHeap) Len() int           { return len(h) }
func (h slotHeap) Less(i, j int) bool { return newestFirst(h[i].id, h[j].id) < 0 }
func (h slotHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *slotHeap) Push(head any)     { *h = append(*h, head.(slotHead)) }
func (h *slotHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}

// A recentReader makes one page for a recentQuery.
type recentReader struct {
	pageReader
	filter RecentFilter
	factor int // of the page's limits
	heads  slotHeap
}

// recentCases merges the slots' evidence by time, until the page is full.
func (s *service) recentCases(v *shard.View, q *recentQuery) (Page, error) {
	query := &Query{Outcomes: q.Filter.Outcomes, Repeats: !q.Only.IsZero() || q.Filter.Judgments}
	r := recentReader{
		filter: q.Filter,
		factor: 1,
		pageReader: pageReader{
			Query:     query,
			view:      v,
			evidence:  v.Scanner(nil),
			decisions: v.Scanner(nil),
			names:     map[domain.ID]storedNames{},
			rules:     map[string]string{},
		},
	}
	defer r.evidence.Close()
	defer r.decisions.Close()
	if q.Filter.Space == domain.FirstSpace {
		r.Rule = q.Filter.Rule
	}
	if q.local {
		r.factor = localPageFactor
	}
	if !q.Only.IsZero() {
		r.add(q.Only)
		for _, id := range q.Also {
			r.add(id)
		}
		return r.page, r.err
	}

	r.page.Cases = slices.Grow(r.page.Cases, q.limit)
	before := q.Before
	for slot := q.First; slot < q.End; slot++ {
		binary.BigEndian.PutUint16(before[:], uint16(slot))
		r.advance(before)
	}

	for steps := 1; len(r.heads) > 0 && r.err == nil; steps++ {
		head := heap.Pop(&r.heads).(slotHead)
		r.page.Looked += head.examined
		if head.included {
			r.add(head.id)
		}
		enough := q.limit > 0 && len(r.page.Cases) == q.limit
		if enough || steps == r.factor*recentPageSteps || r.size >= r.factor*recentPageBytes {
			r.page.Next = head.id
			break
		}
		r.advance(head.id)
	}
	return r.page, r.err
}

// advance finds the next head of a slot. It skips a few decisions of other spaces, which is cheaper than a seek each.
func (r *recentReader) advance(before domain.ID) {
	var head slotHead
	r.evidence.Back(shard.KeyAt(tableEvidence, before.Slot()), evidenceKey(before), func(k shard.Key) bool {
		head = slotHead{domain.ID(k[3:]), r.includes(r.evidence.Value()), head.examined + 1}
		return !head.included && int(head.examined) < r.factor*recentSkips
	})
	if head.examined > 0 {
		heap.Push(&r.heads, head)
	}
}

// includes reports whether stored evidence is in a selected space.
func (r *recentReader) includes(evidence []byte) bool {
	if r.filter.Space == domain.FirstSpace && !r.filter.History {
		return true // [pageReader.one] leaves out the spaces in which the rule does not run
	}
	const itemKey, spaceKey = 1, 14
	w := wire.NewReader(evidence)
	if !seekField(&w, itemKey) || !seekField(&w, spaceKey) {
		return r.filter.Space == domain.FirstSpace
	}
	return string(w.Text()) == r.filter.Space
}

// seekField moves a reader from the start of a map to the value of a key, and reports whether the map has that key.
func seekField(w *wire.Reader, key uint64) bool {
	for n := w.Map(); n > 0; n-- {
		if w.Uint() == key {
			return true
		}
		w.Skip()
	}
	return false
}

// add adds a decision's case to the page, unless its content was deleted or the filter excludes it.
func (r *recentReader) add(decision domain.ID) {
	key := evidenceKey(decision)
	before := len(r.page.Cases)
	r.evidence.Scan(key, key, func(k shard.Key, val []byte) bool {
		if r.includes(val) {
			r.addCase(k, val)
		}
		return false
	})
	if len(r.page.Cases) == before {
		return
	}

	c := &r.page.Cases[before]
	contentOnly := r.filter.Judgments || r.filter.History // tuning and training need a text
	if (contentOnly && c.Evidence.Item.Event) || (r.filter.Judgments && !r.addJudgments(c, decision)) ||
		(r.filter.History && !r.addHistory(c, decision)) {
		r.page.Cases = r.page.Cases[:before]
	}
	c.Was.ID = decision // a revision that was evaluated again has several decisions with evidence
}

// recentCursor is the position of a scan in one shard.
type recentCursor struct {
	query recentQuery // of the next page; Before is zero after the last page
	cases []Case
}

// position returns the newest decision that the shard may still yield. It is zero at the end.
func (c *recentCursor) position() domain.ID {
	if len(c.cases) > 0 {
		return c.cases[0].Was.ID
	}
	return c.query.Before
}

// RecentCases yields the cases of all shards, newest first, without deleted content. It holds one page per shard in
// memory, and ends after an error or after examining maxRecentScan decisions. Case.Was.ID is the decision's ID. After
// reading a page it yields nil, so that the caller can throttle or stop a scan that finds nothing.
func (c Client) RecentCases(ctx context.Context, f RecentFilter) iter.Seq2[*Case, error] {
	return func(yield func(*Case, error) bool) {
		n := len(c.sys.Shards(Name))
		cursors := make([]*recentCursor, n)
		for i := range cursors {
			cursors[i] = &recentCursor{query: recentQuery{
				Filter: f,
				First:  slotOf(i, n),
				End:    slotOf(i+1, n),
				Before: idAfter(f.Until),
				first:  true,
			}}
		}
		for examined := uint64(0); ; {
			next := slices.MinFunc(cursors, func(a, b *recentCursor) int { return newestFirst(a.position(), b.position()) })
			if len(next.cases) > 0 {
				if !yield(&next.cases[0], nil) {
					return
				}
				next.cases = next.cases[1:]
				continue
			}
			if next.query.Before.IsZero() || f.ends(next.query.Before, examined) {
				return
			}
			page, err := c.recentPage(ctx, next.query)
			if err != nil {
				yield(nil, domain.Wrap("moderation.RecentCases", err))
				return
			}
			next.cases = page.Cases
			next.query.Before = page.Next
			next.query.first = false
			examined += page.Looked
			if !yield(nil, nil) {
				return
			}
		}
	}
}

// RecentCase returns the case of one decision from the shard's leader. It is nil if the content was deleted or the
// filter excludes it.
func (c Client) RecentCase(ctx context.Context, f RecentFilter, decision domain.ID) (*Case, error) {
	if decision.IsZero() || decision.Slot() >= domain.Slots {
		return nil, nil
	}
	page, err := queryConcurrently[Page](ctx, c, decision.Slot(), opRecentCases, &recentQuery{Filter: f, Only: decision})
	if err != nil || len(page.Cases) == 0 {
		return nil, domain.Wrap("moderation.RecentCase", err)
	}
	return &page.Cases[0], nil
}

// recentPage reads from a snapshot of the local replica, which does not delay the shard's commands. A follower may be
// slightly behind. Without a usable local replica, it asks the leader.
func (c Client) recentPage(ctx context.Context, q recentQuery) (Page, error) {
	if err := ctx.Err(); err != nil {
		return Page{}, err
	}
	a := c.sys.Shard(Name, q.First.Shard(len(c.sys.Shards(Name)))).Local()
	if a == nil || a.Empty() || a.Leader() == "" {
		return system.Query[Page](ctx, c.sys, Name, q.First, opRecentCases, &q)
	}
	q.local = true
	q.limit = q.Filter.Expected * 5 / 4 / len(c.sys.Shards(Name)) // a little more than the shard's share
	if q.first && (q.limit == 0 || q.limit > 4*firstPageCases) {
		q.limit = firstPageCases
	}
	page, err := a.Stale(opRecentCases, &q)
	if err != nil {
		return Page{}, err
	}
	return page.(Page), nil
}
