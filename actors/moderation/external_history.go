package moderation

import (
	"context"
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// One query for an author's history examines historyKeys items of the slot, and returns about historyBytes of text.
const (
	historyKeys  = 1_024
	historyBytes = 256 << 10
)

var errNoItem = domain.Errorf(domain.NotFound,
	`Item not found. Only items that were sent with "keep": true or with a report are stored.`)

type externalItemQuery struct {
	IDs    domain.OutsideText `cbor:"1,keyasint"`
	Rev    *uint32            `cbor:"2,keyasint,omitempty"`
	Author domain.ID          `cbor:"3,keyasint,omitzero"`
}

func externalItem(v *shard.View, q *externalItemQuery) (domain.ExternalItem, error) {
	author := q.Author
	item := q.IDs.ItemIDOf(author)
	subject := storedSubject(v, author, item)
	rev := newestRevision(v, author, subject)
	if q.Rev != nil {
		rev = *q.Rev
	}
	it, ok := loadRevision(v, author, subject, rev)
	if !ok || beingErased(v, author, item) {
		return domain.ExternalItem{}, errNoItem
	}

	// The response has the IDs even after the stored ones have expired.
	it.Text.Space = q.IDs.Space
	it.Text.Key = q.IDs.Key
	it.Text.Writer = q.IDs.Writer
	return it, nil
}

// newestRevision returns an item's highest committed revision, or 0 if there is none.
func newestRevision(v *shard.View, author, subject domain.ID) (rev uint32) {
	prefix := shard.KeyOf(tableDecision, author, subject[:])
	keys := v.Scanner(prefix)
	defer keys.Close()
	keys.Back(prefix, decisionKey(author, subject, 1<<32-1, 1<<16-1), func(k shard.Key) bool {
		rev = binary.BigEndian.Uint32(k[len(prefix):])
		return false
	})
	return rev
}

// loadRevision reports false if the revision was never stored, or was deleted.
func loadRevision(v *shard.View, author, subject domain.ID, rev uint32) (it domain.ExternalItem, ok bool) {
	first := decisionKey(author, subject, rev, 0)
	v.ScanFrom(shard.KeyOf(tableDecision, author, subject[:]), first, func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		if it.Superseded = d.Rev > rev; !it.Superseded {
			it.Decisions = append(it.Decisions, d)
		}
		return !it.Superseded
	})
	var e storedEvidence
	if len(it.Decisions) == 0 || !v.Get(evidenceKey(it.Decisions[0].ID), &e) || e.Deleted {
		return it, false
	}
	if e.Outside != nil {
		it.Text = e.Outside.WithContent(&e.Item)
	}
	if s := e.Item.Signals; s != nil {
		it.Attributes = s.Attributes
		it.ItemAttributes = s.ItemAttributes
		it.Handle = s.Handle
		it.Established = s.Established
	}

	it.Locale = e.Item.Locale
	it.WrittenAt = e.Item.At
	return it, true
}

type externalHistoryQuery struct {
	Space  string    `cbor:"1,keyasint"`
	Author domain.ID `cbor:"2,keyasint"`
	Before domain.ID `cbor:"3,keyasint"` // a decision in the author's slot
	Limit  int       `cbor:"4,keyasint"`
}

// externalHistory walks back through the space's stored items in the author's slot, which are in the order of time.
func externalHistory(v *shard.View, q *externalHistoryQuery) (h domain.ExternalHistory, err error) {
	if v.Has(jobKey(q.Author, domain.ID{})) {
		return h, nil
	}

	v.Get(countsKey(q.Space, q.Author), &h.Counts)
	if q.Limit == 0 {
		return h, nil
	}

	prefix := shard.KeyAt(tableKept, q.Author.Slot(), []byte(q.Space), []byte{0})
	keys := v.Scanner(prefix)
	defer keys.Close()
	examined := 0
	size := 0
	last := q.Before
	keys.Back(prefix, append(prefix[:len(prefix):len(prefix)], q.Before[:]...), func(k shard.Key) bool {
		examined++
		if examined > historyKeys || size > historyBytes || len(h.Items) == q.Limit {
			h.Next = last
			return false
		}
		var e storedEvidence
		_, last = readKeptKey(k)
		if !v.Get(evidenceKey(last), &e) || e.Item.Author.ID != q.Author || e.Outside == nil {
			return true
		}
		if it, ok := loadRevision(v, q.Author, e.Item.ID, e.Item.Rev); ok &&
			!beingErased(v, q.Author, e.Outside.ItemID()) {
			h.Items = append(h.Items, it)
			size += len(it.Text.Text) + len(it.Text.ParentText)
		}
		return true
	})
	return h, nil
}

// storePublished stores content that the caller has published, so that it can be reported. The rules do not run: they
// have usually seen it in a stateless check, and would count it twice. A new revision of removed content is held.
func (s *service) storePublished(tx *shard.Tx, c *judgeTexts) (struct{}, error) {
	s.profiles.changed()
	t := &c.Texts[0]
	item := t.Item(tx.At())
	erasing := beingErased(&tx.View, item.Author.ID, item.ID)
	scopeToAuthor(tx, item)
	if key := firstDecisionKey(item); !erasing && !tx.Has(key) {
		if item.Type == "" {
			item.Type = storedType(tx, item)
		} else if changesType(tx, item) {
			return struct{}{}, domain.CodeRevisionReused.Errorf(domain.OtherTypeMessage)
		}

		item.FromZero = item.Rev == 0 || storedRevisions(tx, item).hasZero
		loadAuthorCounts(tx, item)
		d := &domain.Decision{
			ID:      decisionID(item.Author.ID.Slot(), item.ID, item.Rev, 0, tx.At()),
			Kind:    domain.KindText,
			Subject: item.ID,
			Rev:     item.Rev,
			Author:  item.Author.ID,
			Status:  domain.Approved,
			At:      tx.At(),
			Space:   item.Space,
			Event:   item.Event,
		}
		held := holdReportedEdit(tx, d)
		tx.Put(key, d)
		storeExternalEvidence(tx, d, item, nil, &t.Text)
		if held && !hasLaterDecision(&tx.View, d.Author, d.Subject, key) {
			tx.Emit(&domain.Moderated{Decision: *d, Text: textForEvent(d, &t.Text)})
		}
	}
	return struct{}{}, nil
}

// ExternalItem implements the method of domain.ExternalContentService.
func (c Client) ExternalItem(ctx context.Context, ids domain.OutsideText, rev *uint32) (domain.ExternalItem, error) {
	author, err := c.authorOf(ctx, &ids)
	if err != nil {
		return domain.ExternalItem{}, err
	}
	q := &externalItemQuery{ids, rev, author}
	return system.Query[domain.ExternalItem](ctx, c.sys, Name, author.Slot(), opExternalItem, q)
}

// ExternalHistory implements the method of domain.ExternalContentService.
func (c Client) ExternalHistory(ctx context.Context, ids domain.OutsideText, after domain.ID,
	limit int) (h domain.ExternalHistory, err error) {
	const attempts = 16 // to find an item among those of other authors; after that the page is empty
	author := ids.Author().ID
	h.Next = after
	if after.IsZero() {
		h.Next = domain.NewID(author.Slot(), time.UnixMilli(1<<48-1), 1<<64-1)
	}
	for n := 0; n < attempts && err == nil && len(h.Items) == 0 && !h.Next.IsZero(); n++ {
		q := &externalHistoryQuery{ids.Space, author, h.Next, limit}
		h, err = system.Query[domain.ExternalHistory](ctx, c.sys, Name, author.Slot(), opExternalHistory, q)
	}
	return h, err
}

// StorePublished implements the method of domain.ExternalContentService.
func (c Client) StorePublished(ctx context.Context, m domain.Meta, t domain.JudgeText) error {
	cmd := &judgeTexts{m, []domain.JudgeText{t}}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, t.Text.Author().ID.Slot(), opStorePublished, cmd)
	return err
}
