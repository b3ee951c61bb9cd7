package moderation

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A ban removes its author's content in rounds. Each round handles a batch of items and emits the sanction with its new
// cursor. The tickets service handles a batch of the author's tickets and relays the event, which starts the next
// round. Events take effect exactly once, so the removal needs no background job and continues after any failover.
//
// A removal appends a moderator's decision whose Ticket is the sanction's ID. The undo deletes those decisions again,
// as undoing a ticket does.

// One round changes at most removalBatch items, and looks at no more than removalScan.
const (
	removalBatch = 32
	removalScan  = 128
)

// sanctionRelayed runs the next round of a removal or its undo. It ignores an outdated event, because the event of the
// newer version is on its way.
func sanctionRelayed(tx *shard.Tx, _ *domain.Event, e *domain.SanctionChanged) error {
	if !e.Sanction.Removal.State.InProgress() {
		return nil
	}

	s, err := findSanction(&tx.View, e.Sanction.ID)
	if err != nil || s.Version != e.Sanction.Version {
		return nil
	}

	switch r := &s.Removal; {
	case !r.Scanned:
		removalRound(tx, &s)
	case e.MoreTickets:
	case r.State == domain.ContentRemoving:
		r.State = domain.ContentRemoved
	default:
		r.State = domain.ContentRestored
	}

	saveSanction(tx, &s, 0)
	return nil
}

func removalRound(tx *shard.Tx, s *domain.Sanction) {
	r := &s.Removal
	changed := 0
	items := nextItems(tx, s.Author, r.After)
	for _, item := range items {
		if changed == removalBatch {
			return
		}
		r.After = item[0].Subject
		switch {
		case r.State == domain.ContentRemoving && s.Covers(item[0].Space) && removeItem(tx, s, item):
			r.Removed++
			changed++
		case r.State == domain.ContentRestoring && restoreItem(tx, s, item): // also if it has moved to another space
			r.Restored++
			changed++
			removeUnderOtherBan(tx, &item[0])
		}
	}

	r.Scanned = len(items) < removalScan
}

// removeUnderOtherBan removes the restored item of a decision again if another active ban removes the author's content
// in its space. That ban has skipped the item, because it was already removed.
func removeUnderOtherBan(tx *shard.Tx, of *domain.Decision) {
	for _, other := range activeSanctions(&tx.View, of.Author) {
		if !other.Active(tx.At()) || !other.Covers(of.Space) || other.Removal.State == 0 {
			continue
		}
		var item []domain.Decision
		scanDecisions(tx, of.Author, of.Subject, func(_ shard.Key, d *domain.Decision) { item = append(item, *d) })
		if ban, err := findSanction(&tx.View, other.ID); err == nil && len(item) > 0 && removeItem(tx, &ban, item) {
			ban.Removal.Removed++
			saveSanction(tx, &ban, 0)
		}
		return
	}
}

// nextItems returns the decisions about an author's next items, by item and then oldest first.
func nextItems(tx *shard.Tx, author, after domain.ID) (items [][]domain.Decision) {
	prefix := shard.KeyOf(tableDecision, author)
	tx.ScanFrom(prefix, shard.KeyOf(tableDecision, author, after[:]), func(k shard.Key, decode func(any)) bool {
		subject := domain.ID(k[len(prefix):])
		n := len(items)
		if subject == after {
			return true
		}
		if n == 0 || items[n-1][0].Subject != subject {
			if n == removalScan {
				return false
			}
			items = append(items, nil)
			n++
		}
		var d domain.Decision
		decode(&d)
		items[n-1] = append(items[n-1], d)
		return true
	})
	return items
}

// inputOf returns the evidence of an item's newest revision. ok is false if the item was deleted or has expired.
func inputOf(tx *shard.Tx, item []domain.Decision) (e storedEvidence, ok bool) {
	newest := item[len(item)-1].Rev
	first := slices.IndexFunc(item, func(d domain.Decision) bool { return d.Rev == newest })
	tx.Get(evidenceKey(item[first].ID), &e)
	return e, !e.Gone
}

// removeItem rejects the revision that is published and the one that awaits review, and reports whether there was one.
// It leaves out a page, and an item whose newest revision is from a trial.
func removeItem(tx *shard.Tx, s *domain.Sanction, item []domain.Decision) bool {
	var revs []uint32
	status := map[uint32]domain.Status{}
	last := &item[len(item)-1]
	for i := range item {
		status[item[i].Rev] = item[i].Status
		if item[i].Status == domain.Approved {
			revs = []uint32{item[i].Rev} // it replaced the earlier ones, even if it was removed later
		}
	}

	revs = slices.DeleteFunc(revs, func(rev uint32) bool { return status[rev] != domain.Approved })
	if last.Status == domain.Held {
		revs = append(revs, last.Rev)
	}
	e, ok := inputOf(tx, item)
	if !ok || slices.ContainsFunc(item, func(d domain.Decision) bool { return d.Rev == last.Rev && d.InTrial() }) {
		return false
	}
	if s.Removal.OwnsPages && standsForPage(&e.Item, &item[0]) {
		return false
	}

	for _, rev := range revs {
		d := domain.Decision{
			Kind:     last.Kind,
			Subject:  last.Subject,
			Rev:      rev,
			Author:   s.Author,
			Status:   domain.Rejected,
			Policy:   s.Policy,
			By:       s.By,
			Ticket:   s.ID,
			Sanction: s.ID,
			At:       tx.Now(),
			Post:     e.Item.Post,
			Space:    last.Space,
			Basis:    domain.DecisionBasis{Locale: e.Item.Locale},
		}
		d.SetReason(domain.ReasonBanRemoval, s.Reason)
		recordHumanDecision(tx, d, e.externalSummary())
	}
	return len(revs) > 0
}

// standsForPage is [domain.Post.StandsForPage] for an item's evidence and its first decision. The widget approves the
// posts that it creates in their author's name.
func standsForPage(item *domain.Item, first *domain.Decision) bool {
	_, endsWithLink := domain.PageAddress(cmp.Or(item.Markdown, item.Text))
	return item.Kind == domain.KindPost && endsWithLink && (item.ID.Timeless() || first.By == first.Author)
}

// restoreItem deletes the decisions of a removal, and reports whether there were any.
func restoreItem(tx *shard.Tx, s *domain.Sanction, item []domain.Decision) bool {
	if !slices.ContainsFunc(item, func(d domain.Decision) bool {
		return d.Ticket == s.ID && !staysUnpublished(&tx.View, &d)
	}) {
		return false
	}
	e, ok := inputOf(tx, item)
	if ok {
		undoTicketDecisions(tx, &domain.Ticket{
			ID:      s.ID,
			Item:    item[0].Kind,
			Subject: item[0].Subject,
			Author:  s.Author,
			Post:    e.Item.Post,
			Space:   item[0].Space,
			Outside: e.externalSummary(),
		})
	}
	return ok
}
