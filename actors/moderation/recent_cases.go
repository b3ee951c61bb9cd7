package moderation

import (
	"context"
	"iter"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

const (
	// firstPageCases limits a shard's first local page, because a scan yields nothing until it has one of each shard.
	firstPageCases = 160
	// maxPageCases limits the page of a scan that asks for all of its cases at once.
	maxPageCases = 4_096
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
	// Judgments selects each revision's first decision, with complete outcomes and with Case.Judgments. Like History,
	// it leaves out events.
	Judgments bool `cbor:"30,keyasint,omitempty"`
	// History selects each revision's first decision with Case.History, and makes [domain.FirstSpace] mean the default
	// space alone.
	History bool `cbor:"31,keyasint,omitempty"`
	// Until, if set, is where the scan starts.
	Until time.Time `cbor:"-"`
	// Since, if set, replaces maxRecentScan: the scan reads no further page once it has passed that time.
	Since time.Time `cbor:"-"`
	// Expected, if set, is about how many cases the caller will take. It limits how far the scan reads ahead.
	Expected int `cbor:"-"`
	// AtOnce means that the caller needs all expected cases before it can use any. Each page costs a pass over a
	// shard's slots and decisions, so the scan then reads as few pages as it can.
	AtOnce bool `cbor:"-"`
	// LocalSummaries makes a local replica ignore Outcomes. It is for callers that need Outcomes only because earlier
	// releases leave the editor and the applied effects out of the default decision; see [Case].
	LocalSummaries bool `cbor:"-"`
	// LocalLastDecision makes a local replica shorten History to what [readStanding] decodes of the last decision. A
	// case then has only that, its decision's ID, and its item without the author's name and reports. An item that is
	// not approved may have only its identifiers.
	LocalLastDecision bool `cbor:"-"`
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
	Also  []domain.ID `cbor:"6,keyasint,omitempty"` // more like Only
	local bool
	first bool // no page of the shard precedes it
	limit int  // of the cases in a local page; 0 is none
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
	q.limit = min(q.limit, maxPageCases)
	if q.first && !q.Filter.AtOnce && (q.limit == 0 || q.limit > 4*firstPageCases) {
		q.limit = firstPageCases
	}
	q.Filter.Outcomes = q.Filter.Outcomes && !q.Filter.LocalSummaries
	page, err := a.Stale(opRecentCases, &q)
	if err != nil {
		return Page{}, err
	}
	return page.(Page), nil
}
