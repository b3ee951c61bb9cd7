package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// All evidence of an author is in the author's slot, and the slot lists the names under which its accounts have
// written. A search by author therefore reads only the slots that may have a match.

// An AuthorFilter selects the authors whose content may match a search.
type AuthorFilter struct {
	// Account gets an item that has only an account's ID, and a name and a handle under which the account has written.
	// It must not call the moderation service.
	Account func(*domain.Item) bool
	// ExternalIDs has the IDs of the external authors that may match. If it is nil, all of them may.
	ExternalIDs []string
}

// LimitAuthors lets the scan skip the content of other authors. It may still return some of it, and does so for the
// shards of which this node has no current replica.
func (s *Scan) LimitAuthors(f *AuthorFilter) { s.authors = f }

// skipSlots finishes the slots that have no selected author, and counts their revisions as the scan would.
func (r *candidateReader) skipSlots(f *AuthorFilter) {
	heads := r.out.Heads
	bucket := heads.Newest().Slot() / jobSlots * jobSlots
	for i, head := range heads {
		if !head.IsZero() && !r.hasExternalAuthor(f, head.Slot()) && !r.hasAccount(f, head.Slot()) {
			r.out.Heads[i] = domain.ID{}
		}
	}
	if heads == r.out.Heads {
		return
	}

	err := eachWritten(r.view, bucket, &r.filter.Search, func(w writtenRevision) {
		i := w.Decision.Slot() - bucket
		skipped := r.out.Heads[i].IsZero() && newestFirst(w.Decision, heads[i]) > 0
		if at := w.Position.Time().UnixMilli(); skipped && r.inRange(at) {
			r.count(at)
		}
	})
	r.failed(writtenPrefix(bucket, r.filter.Search.Space), err)
}

// hasAccount reports whether the filter selects an account of a slot.
func (r *candidateReader) hasAccount(f *AuthorFilter, slot domain.Slot) (found bool) {
	prefix := shard.KeyAt(tableNames, slot)
	r.decisions.Scan(prefix, prefix, func(k shard.Key, val []byte) bool {
		var names storedNames
		r.decisions.Decode(k, val, &names)

		// Position 0 stands for evidence without a stored name; see internAuthorName.
		first := 1
		if names.Removed || len(names.Names) >= maxNames {
			first = 0
		}
		for position := first; position <= len(names.Names) && !found; position++ {
			e := storedEvidence{Name: uint32(position)}
			e.Item.Author.ID = domain.ID(k[len(k)-len(domain.ID{}):])
			names.restoreName(&e)
			found = f.Account(&e.Item)
		}
		return !found
	})
	return found
}

// hasExternalAuthor reports whether a slot may have external content by a selected author.
func (r *candidateReader) hasExternalAuthor(f *AuthorFilter, slot domain.Slot) (found bool) {
	table := shard.KeyAt(tableKept, slot)
	for next := table; next != nil && !found; {
		from := next
		next = nil
		r.evidence.Scan(table, from, func(k shard.Key, _ []byte) bool {
			space, _ := readKeptKey(k)
			inSlot := func(id string) bool {
				return (&domain.OutsideText{Space: space, Writer: id}).Author().ID.Slot() == slot
			}
			found = r.filter.Search.Covers(space) && (f.ExternalIDs == nil || slices.ContainsFunc(f.ExternalIDs, inSlot))
			next = shard.KeyAt(tableKept, slot, []byte(space), []byte{1})
			return false
		})
	}
	return found
}
