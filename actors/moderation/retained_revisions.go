package moderation

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// maxComparedRevisions is how many of the preceding revisions retainedRevisions reads.
const maxComparedRevisions = 16

// retainedRevisions returns the earlier revisions of a reported item that an edit contains in full. Their reporters
// must not be told that the edit has removed anything.
func retainedRevisions(tx *shard.Tx, edit *domain.Item) (retained []uint32) {
	if !tx.Has(reportsKey(edit.Author.ID, edit.ID)) {
		return nil
	}

	earlier := slices.DeleteFunc(standingDecisions(tx, edit.Author.ID, edit.ID),
		func(d domain.Decision) bool { return d.Rev >= edit.Rev })
	for _, d := range earlier[max(0, len(earlier)-maxComparedRevisions):] {
		e, ok := firstEvidence(&tx.View, &d)
		if ok && !e.Gone && containsFields(edit.PublicFields(), e.Item.PublicFields()) {
			retained = append(retained, d.Rev)
		}
	}
	return retained
}

// containsFields reports whether an edit has all texts and images of an earlier revision, apart from case and spacing.
func containsFields(edit, earlier domain.PublicFields) bool {
	normalize := func(text string) string { return strings.ToLower(strings.Join(strings.Fields(text), " ")) }
	whole := normalize(strings.Join(edit.Values(), " "))
	for _, value := range earlier.Values() {
		if !strings.Contains(whole, normalize(value)) {
			return false
		}
	}

	for _, image := range earlier.Images.All() {
		same := func(other domain.Image) bool { return other.SHA256 == image.SHA256 && other.PDQ == image.PDQ }
		if !slices.ContainsFunc(edit.Images.All(), same) {
			return false
		}
	}
	return len(earlier.Values()) > 0 || earlier.Images != nil
}
