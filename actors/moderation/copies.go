package moderation

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
	"unicode"

	"ticketing/domain"
	"ticketing/internal/text/letters"
	"ticketing/internal/text/words"
	"ticketing/runtime/shard"
)

// maxFingerprints is how many fingerprints are kept for an author. The oldest is dropped first.
const maxFingerprints = 100

// A fingerprint identifies a text that a moderator removed or rejected. It outlives the item, because the author could
// otherwise delete the item and post the text again. It points to the revision whose decisions say whether the removal
// still stands, so an undo or an appeal needs no bookkeeping here.
type fingerprint struct {
	Hash    [16]byte  `cbor:"1,keyasint"`
	Subject domain.ID `cbor:"2,keyasint"`
	Rev     uint32    `cbor:"3,keyasint"`
}

func removedKey(author domain.ID) shard.Key { return shard.KeyOf(tableRemoved, author) }

// textHash hashes an item's text, ignoring case, spacing, punctuation and symbols. Symbols count if the text has
// nothing else, and images if there is no text at all. A post is identified by its body, so that a new title does not
// make a new text.
func textHash(item *domain.Item) [16]byte {
	var folder words.Folder
	folded := folder.Append(nil, cmp.Or(item.Text, item.Title))
	kept := filterRunes(folded, unicode.Letter, unicode.Number, unicode.Mark)
	if len(kept) == 0 {
		kept = filterRunes(folded, unicode.Symbol)
	}
	if len(kept) == 0 {
		for _, image := range item.Images() {
			file := image.Fingerprint()
			kept = append(kept, file[:]...)
		}
	}
	sum := sha256.Sum256(slices.Concat(item.Author.ID[:], []byte(item.Space), []byte{0}, kept))
	return [16]byte(sum[:])
}

// plainTextHash is textHash after letter folding, in a cluster whose nodes all fold.
func plainTextHash(item *domain.Item) [16]byte {
	plain := *item
	plain.Title = letters.Fold(item.Title)
	plain.Text = letters.Fold(item.Text)
	return textHash(&plain)
}

// filterRunes returns the characters of a text that are in the given categories.
func filterRunes(text []byte, categories ...*unicode.RangeTable) []byte {
	return bytes.Map(func(r rune) rune {
		if unicode.In(r, categories...) {
			return r
		}
		return -1
	}, text)
}

// storeFingerprint stores the fingerprint of revision rev, which a moderator's decision d took down.
func storeFingerprint(tx *shard.Tx, d *domain.Decision, rev uint32) {
	var author storedNames
	tx.Get(namesKey(d.Author), &author)
	if author.Removed {
		return
	}

	seen, ok := firstEvidence(&tx.View, &domain.Decision{Author: d.Author, Subject: d.Subject, Rev: rev})
	if !ok || seen.Gone || seen.Item.Event {
		return
	}

	var all []fingerprint
	tx.Get(removedKey(d.Author), &all)
	if f := (fingerprint{plainTextHash(&seen.Item), d.Subject, d.Rev}); !slices.Contains(all, f) {
		all = append(all, f)
		tx.Put(removedKey(d.Author), all[max(0, len(all)-maxFingerprints):])
		markFingerprinted(tx, d.Author)
	}
	if !author.Fingerprinted {
		author.Fingerprinted = true
		tx.Put(namesKey(d.Author), &author)
	}
}

// storePublishedFingerprint stores the fingerprint of the revision that readers saw until a removal, which is an
// earlier one if an edit was waiting or rejected.
func storePublishedFingerprint(tx *shard.Tx, removal *domain.Decision, before []domain.Decision) {
	for _, d := range slices.Backward(before) {
		if d.Rev <= removal.Rev && d.Status == domain.Approved {
			storeFingerprint(tx, removal, d.Rev)
			return
		}
	}
}

// deleteFingerprints deletes the fingerprints of one item.
func deleteFingerprints(tx *shard.Tx, author, subject domain.ID) {
	var all []fingerprint
	if !tx.Get(removedKey(author), &all) {
		return
	}
	if all = slices.DeleteFunc(all, func(f fingerprint) bool { return f.Subject == subject }); len(all) == 0 {
		tx.Delete(removedKey(author))
		return
	}
	tx.Put(removedKey(author), all)
}

// repeatsRemoved reports whether an item repeats removed content of its author. If moderators decided about several
// copies, the latest decision counts.
func repeatsRemoved(tx *shard.Tx, item *domain.Item) bool {
	if item.Event || (item.ExternalAuthor != "" && !mayBeFingerprinted(tx, item.Author.ID)) {
		return false
	}

	if !cachedNames(tx, item.Author.ID).Fingerprinted {
		return false
	}

	var all []fingerprint
	var latest domain.Decision
	tx.Get(removedKey(item.Author.ID), &all)
	hash := textHash(item) // as earlier releases stored it
	plainHash := plainTextHash(item)
	for _, f := range all {
		if f.Hash != hash && f.Hash != plainHash {
			continue
		}
		if d := lastDecision(&tx.View, item.Author.ID, f.Subject, f.Rev); d.ByPerson() && !d.At.Before(latest.At) {
			latest = d
		}
	}
	return latest.Status == domain.Rejected
}
