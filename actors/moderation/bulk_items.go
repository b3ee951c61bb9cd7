package moderation

import (
	"cmp"
	"context"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// bulkBatch is how many revisions one command changes at most.
const bulkBatch = 32

// What authors read if the moderator gives no reason.
const (
	bulkRemovedReason = "It matched a moderator's search for content that breaks our rules."
	bulkImageReason   = "It contains a copy of an image that a moderator has removed."
	bulkBanReason     = "A moderator's search found content of yours that breaks our rules."
)

// bulkItems applies an action to revisions of one bucket, which are named by their first decisions.
type bulkItems struct {
	domain.Meta `cbor:"1,keyasint"`
	Action      domain.BulkAction `cbor:"2,keyasint"`
	Decisions   []domain.ID       `cbor:"3,keyasint"`
	Bans        []domain.ID       `cbor:"4,keyasint,omitempty"` // those of Decisions whose authors may be banned
}

// bulkBuckets names an action's rows from a bucket, given by its first slot, to the end of that bucket's shard.
type bulkBuckets struct {
	domain.Meta `cbor:"1,keyasint"`
	Action      domain.ID   `cbor:"2,keyasint"`
	First       domain.Slot `cbor:"3,keyasint"`
	Spaces      []string    `cbor:"4,keyasint,omitempty"` // see BulkJob.UndoSpaces
	Repeat      uint32      `cbor:"5,keyasint,omitempty"` // see BulkCursor
	By          domain.ID   `cbor:"6,keyasint,omitzero"`  // the moderator who lifts the action's bans
}

// undoRows returns the prefix of the rows that an undo of a bulk action or a recall handles in a slot. repeat is the
// number of earlier undos.
func undoRows(slot domain.Slot, job domain.ID, repeat uint32) shard.Key {
	if repeat == 0 {
		return recallKey(slot, rowItem, job[:])
	}
	return recallKey(slot, rowSkipped, job[:], binary.BigEndian.AppendUint32(nil, repeat))
}

func historyOfItem(tx *shard.Tx, item *domain.Item) itemHistory {
	return historyOfSubject(&tx.View, item.Author.ID, item.ID)
}

// applyBulk checks each revision again, because it may have changed since the scan. It returns the number of changes.
func applyBulk(tx *shard.Tx, c *bulkItems) (int, error) {
	a := &c.Action
	bucket := bucketOf(c.Decisions[0])
	if tx.Has(recallKey(bucket, rowFence, a.ID[:])) {
		return 0, nil
	}

	var n domain.BulkCounts
	for _, id := range c.Decisions {
		row := recallKey(bucket, rowItem, a.ID[:], id[:])
		e, ok := storedInput(&tx.View, id)
		if !ok || tx.Has(row) || !a.Search.Covers(e.Item.Space) {
			continue
		}
		h := historyOfItem(tx, &e.Item)
		m, ok := matchOf(&tx.View, id, &e, h)
		if !ok || m.Trial || !a.Search.Admits(&m) {
			continue
		}
		own := h.of(m.Rev)
		last := &own[len(own)-1]
		// The moderator who started the action cannot have meant to overrule a later decision.
		protected := (m.Reviewed && !a.IncludeReviewed) || (m.Reviewed && last.At.After(a.At))
		if slices.Contains(c.Bans, id) && (!protected || m.Status == domain.Rejected) && banInBulk(tx, a, &e) {
			n.Banned++
		}
		if protected || !a.Search.Changes(a.Action, &m) || (m.Status == domain.Rejected && removedByBan(tx, &e.Item)) {
			continue
		}
		d := bulkDecision(tx, a, last, &e.Item)
		if appendHumanDecision(tx, &d) {
			announce(tx, domain.Moderated{Decision: d, Text: e.externalSummary(), BulkAction: a.ID})
			liftUnfoundedSanctions(tx, d.Author, d.Space)
			tx.Put(row, true)
			n.Changed++
		}
	}

	countBulk(tx, bucket, a.ID, n)
	return int(n.Changed + n.Banned), nil
}

// banInBulk bans an item's author unless they are protected or permanently banned, and reports whether it did. The ban
// gets an undo row like a decision. Its ID is derived from the action, so a repeated step cannot renew a lifted ban.
func banInBulk(tx *shard.Tx, a *domain.BulkAction, e *storedEvidence) bool {
	author := e.Item.Author.ID
	ban := domain.Sanction{
		ID:         domain.NewID(author.Slot(), a.At, domain.Hash64(a.ID[:], author[:])),
		Kind:       domain.SanctionBan,
		Author:     author,
		Space:      a.Search.Space,
		ServerWide: a.Search.Space == domain.FirstSpace,
		Reason:     cmp.Or(a.Reason, bulkBanReason),
		Policy:     a.Policy,
		By:         a.By,
		Basis:      domain.DecisionBasis{Detected: true, Locale: e.Item.Locale},
	}
	if e.Outside != nil {
		ban.External = true
		ban.ExternalID = e.Outside.Writer
		ban.Space = e.Item.Space
		ban.ServerWide = false
	}

	covers := func(s domain.Sanction) bool {
		return s.Kind == ban.Kind && s.Until.IsZero() && s.Covers(ban.Space) && (s.ServerWide || !ban.ServerWide)
	}
	row := recallKey(bucketOf(author), rowItem, a.ID[:], ban.ID[:])
	if tx.Has(row) || e.Item.Roles.Moderates() || slices.Contains(a.Search.SparedAuthors, author) ||
		slices.ContainsFunc(activeSanctions(&tx.View, author), covers) {
		return false
	}

	_, err := imposeSanction(tx, ban) // fails if the author has too many sanctions; the removal stands
	if err == nil {
		tx.Put(row, true)
	}
	return err == nil
}

// bulkDecision returns the decision that follows last. It is never a strike, because nobody has read the content.
func bulkDecision(tx *shard.Tx, a *domain.BulkAction, last *domain.Decision, item *domain.Item) domain.Decision {
	d := domain.Decision{
		Kind:    last.Kind,
		Subject: last.Subject,
		Rev:     last.Rev,
		Author:  last.Author,
		Space:   item.Space,
		Post:    item.Post,
		Status:  domain.Rejected,
		By:      a.By,
		Ticket:  a.ID,
		At:      tx.Now(),
		Policy:  a.Policy,
		Basis: domain.DecisionBasis{
			Source:   domain.SourceOwnInitiative,
			Detected: true,
			Bulk:     true,
			Locale:   item.Locale,
		},
	}
	switch {
	case a.BlocksImage:
		d.SetReason(domain.ReasonOther, cmp.Or(a.Reason, bulkImageReason))
	case a.Action == domain.BulkRemove:
		d.SetReason(domain.ReasonOther, cmp.Or(a.Reason, bulkRemovedReason))
	default:
		hold(&d, domain.ReasonBulkHold, item.Post)
	}

	if last.At.After(d.At) { // another node's clock is ahead
		d.At = last.At
	}
	return d
}

// countBulk changes a bucket's counts in the same entry as its items, so retries cannot falsify them.
func countBulk(tx *shard.Tx, bucket domain.Slot, action domain.ID, more domain.BulkCounts) {
	if more == (domain.BulkCounts{}) {
		return
	}
	var n domain.BulkCounts
	key := recallKey(bucket, rowBulkCounts, action[:])
	tx.Get(key, &n)
	addBulkCounts(&n, more)
	tx.Put(key, &n)
}

func addBulkCounts(sum *domain.BulkCounts, n domain.BulkCounts) {
	sum.Changed += n.Changed
	sum.Reverted += n.Reverted
	sum.Skipped += n.Skipped
	sum.Banned += n.Banned
	sum.Unbanned += n.Unbanned
}

func (s *service) bulkCounts(v *shard.View, q *bulkBuckets) (sum domain.BulkCounts, err error) {
	for _, bucket := range s.buckets(q.First) {
		var n domain.BulkCounts
		v.Get(recallKey(bucket, rowBulkCounts, q.Action[:]), &n)
		addBulkCounts(&sum, n)
	}
	return sum, nil
}

// A BulkReverted says how far one command has undone an action.
type BulkReverted struct {
	Bucket int `cbor:"1,keyasint"` // in which to continue
	Rows   int `cbor:"2,keyasint"`
}

// revertBulk undoes a batch of an action's decisions. It also fences off batches that are still on their way.
func (s *service) revertBulk(tx *shard.Tx, c *bulkBuckets) (out BulkReverted, err error) {
	for _, bucket := range s.buckets(c.First) {
		if bucket < c.First {
			continue
		}
		tx.Put(recallKey(bucket, rowFence, c.Action[:]), true)
		var keys []shard.Key
		tx.Scan(undoRows(bucket, c.Action, c.Repeat), func(k shard.Key, _ func(any)) bool {
			keys = append(keys, k)
			return out.Rows+len(keys) < bulkBatch
		})
		countBulk(tx, bucket, c.Action, revertBulkRows(tx, c, bucket, keys))
		out.Bucket = int(bucket / jobSlots)
		out.Rows += len(keys)
		if out.Rows == bulkBatch {
			break
		}
		out.Bucket++
	}
	return out, nil
}

// revertBulkRows handles some rows of an undo, and returns the change of the counts. Content in a space that the undo
// does not cover gets a row for the next undo.
func revertBulkRows(tx *shard.Tx, c *bulkBuckets, bucket domain.Slot, rows []shard.Key) (n domain.BulkCounts) {
	for _, row := range rows {
		tx.Delete(row)
		first := domain.ID(row[len(row)-len(domain.ID{}):])
		switch e, ok := storedInput(&tx.View, first); {
		case !ok: // the row of a ban, or of erased content
			if ban, err := findSanction(&tx.View, first); err == nil && ban.Active(tx.At()) {
				endSanction(tx, &ban, c.By, false)
				n.Unbanned++
			}
		case len(c.Spaces) > 0 && !slices.Contains(c.Spaces, e.Item.Space):
			tx.Put(append(undoRows(bucket, c.Action, c.Repeat+1), first[:]...), true)
			n.Skipped++
		case revertBulkItem(tx, c.Action, first, &e):
			n.Reverted++
		}
	}

	if c.Repeat > 0 {
		n.Skipped -= uint64(len(rows)) // wraps around, so adding it subtracts the rows that were counted before
	}
	return n
}

// revertBulkItem deletes an action's decision about the revision of a first decision, and reports whether it did. The
// decision stays if a moderator has decided since, or if the content was replaced. If a ban or another bulk action
// followed, the status remains theirs until they are undone too.
func revertBulkItem(tx *shard.Tx, action, first domain.ID, e *storedEvidence) bool {
	h := historyOfItem(tx, &e.Item)
	own := h.of(e.Item.Rev)
	i := slices.IndexFunc(own, func(d domain.Decision) bool {
		return d.Origin() == domain.OriginBulk && d.Ticket == action
	})
	individual := func(d domain.Decision) bool { return !d.Sweeping() }
	if _, ok := matchOf(&tx.View, first, e, h); !ok || i < 1 || slices.ContainsFunc(own[i+1:], individual) {
		return false
	}

	defer trackCounts(tx, e.Item.Author.ID, e.Item.ID)()
	tx.Delete(keyOf(&own[i]))
	tx.Delete(humanDecisionKey(own[i].ID))
	if i == len(own)-1 {
		before := own[i-1]
		before.Ticket = action
		before.At = tx.At()
		before.Post = e.Item.Post
		announce(tx, domain.Moderated{Decision: before, Undone: true, Text: e.externalSummary(), BulkAction: action})
		removeUnderOtherBan(tx, &before)
	}
	return true
}

// ApplyBulkAction applies an action to matches of one page, and returns the number of changes. bans lists the
// matches whose authors may be banned.
func (c Client) ApplyBulkAction(ctx context.Context, a domain.BulkAction, matches []domain.ID,
	bans ...domain.ID) (changed int, _ error) {
	a.Search.When = nil
	a.Search.Words = ""
	a.Search.Image = nil
	for batch := range slices.Chunk(matches, bulkBatch) {
		cmd := &bulkItems{Action: a, Decisions: batch, Bans: bans}
		n, _, err := system.Command[int](ctx, c.sys, Name, batch[0].Slot(), opApplyBulk, cmd)
		changed += n
		if err != nil {
			return changed, err
		}
	}
	return changed, nil
}

// RevertBulkAction undoes one batch of an action, from a bucket on.
func (c Client) RevertBulkAction(ctx context.Context, j *BulkJob, bucket int) (BulkReverted, error) {
	cmd := &bulkBuckets{
		Action: j.Action.ID,
		First:  domain.Slot(bucket * jobSlots),
		Spaces: j.UndoSpaces,
		Repeat: j.Cursor.Repeat,
	}
	if j.Action.BanAuthors {
		cmd.By = j.Action.UndoneBy
	}
	out, _, err := system.Command[BulkReverted](ctx, c.sys, Name, cmd.First, opRevertBulk, cmd)
	return out, err
}
