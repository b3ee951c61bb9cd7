package moderation

import (
	"context"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// External content is partitioned by its author. An index finds the author of an item by the caller's ID for the item
// alone. A row lives as long as the revision's text, in the author's bucket (see jobSlots).
const tableItemIndex = 'i' // bucket, slug, 0, hash of the key(8), author id, revision(4) → true

func itemIndexPrefix(bucket domain.Slot, ids *domain.OutsideText) shard.Key {
	prefix := shard.KeyAt(tableItemIndex, bucket, []byte(ids.Space), []byte{0})
	return binary.BigEndian.AppendUint64(prefix, domain.Hash64([]byte(ids.Key)))
}

func itemIndexKey(item *domain.Item, ids *domain.OutsideText) shard.Key {
	author := item.Author.ID
	return binary.BigEndian.AppendUint32(append(itemIndexPrefix(bucketOf(author), ids), author[:]...), item.Rev)
}

func bucketOf(author domain.ID) domain.Slot { return author.Slot() / jobSlots * jobSlots }

// unindexItem deletes the row of external content whose evidence is about to be erased.
func unindexItem(tx *shard.Tx, e *storedEvidence) {
	if e.Outside != nil {
		tx.Delete(itemIndexKey(&e.Item, e.Outside))
	}
}

type itemAuthorsQuery struct {
	Slot domain.Slot        `cbor:"1,keyasint"` // any slot of the shard
	IDs  domain.OutsideText `cbor:"2,keyasint"`
}

// itemAuthors returns up to two authors of items with a key, which is enough to tell whether the key is ambiguous.
func (s *service) itemAuthors(v *shard.View, q *itemAuthorsQuery) (authors []domain.ID, err error) {
	rows := v.Scanner(nil)
	defer rows.Close()
	for _, bucket := range s.buckets(q.Slot) {
		prefix := itemIndexPrefix(bucket, &q.IDs)
		rows.Scan(prefix, nil, func(k shard.Key, _ []byte) bool {
			if author := domain.ID(k[len(prefix):]); len(authors) < 2 && !slices.Contains(authors, author) {
				authors = append(authors, author)
			}
			return len(authors) < 2
		})
	}
	return authors, nil
}

// authorOf returns the author of a stored item.
func (c Client) authorOf(ctx context.Context, ids *domain.OutsideText) (domain.ID, error) {
	if ids.Writer != "" {
		return ids.Author().ID, nil
	}

	var authors []domain.ID
	for i := range c.sys.Shards(Name) {
		q := &itemAuthorsQuery{c.firstSlot(i), *ids}
		some, err := system.Query[[]domain.ID](ctx, c.sys, Name, q.Slot, opItemAuthors, q)
		if err != nil {
			return domain.ID{}, err
		}
		authors = append(authors, some...)
	}

	switch len(authors) {
	case 0:
		return domain.ID{}, errNoItem
	case 1:
		return authors[0], nil
	}
	return domain.ID{}, domain.Errorf(domain.Conflict, "Several authors have an item with this ID. Also send author.id.")
}
