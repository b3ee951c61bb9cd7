package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// addPreviousSource gives an edit the source of the newest published revision, if that is still stored, or an empty one
// if no revision was published. Comparing with a held or rejected revision would let a second edit publish what a rule
// has stopped in the first. All revisions are in the author's slot, and are erased together.
func addPreviousSource(tx *shard.Tx, item *domain.Item) {
	if item.RuleRevision() <= 1 {
		return
	}

	earlier := slices.DeleteFunc(standingDecisions(tx, item.Author.ID, item.ID), func(d domain.Decision) bool {
		return d.Rev >= item.Rev
	})
	if len(earlier) == 0 { // the caller has not sent the earlier revisions of external content
		return
	}

	published := slices.DeleteFunc(earlier, func(d domain.Decision) bool { return d.Status != domain.Approved })
	if len(published) == 0 {
		item.EnsureSignals().PreviousSource = new("")
		return
	}

	e, ok := firstEvidence(&tx.View, &published[len(published)-1])
	if source, known := e.Item.TypedSource(); ok && known && !e.Gone {
		item.EnsureSignals().PreviousSource = &source
	}
}

func staffTagsKey(author, post domain.ID) shard.Key {
	return shard.KeyOf(tableStaffTags, author, post[:])
}

// storedTags are a post's tags since a moderator last changed them.
type storedTags struct {
	Tags domain.PostTags `cbor:"1,keyasint"`
	Rev  uint32          `cbor:"2,keyasint"` // the revision that had Tags.All
}

// trackStaffTags records which of a post's tags moderators have added. A tag stops being theirs when anyone removes it.
func trackStaffTags(tx *shard.Tx, e *domain.PostEdited) {
	p := &e.Post
	key := staffTagsKey(p.Author.ID, p.ID)
	var stored storedTags
	if !tx.Get(key, &stored) && !e.TagsChanged && e.AddedTags == "" {
		return
	}

	before := stored.Tags.ByStaff
	removed := before.WithChange(p.Tags, "")
	byStaff := before.WithChange(removed, "").WithChange("", e.AddedTags)
	tx.Put(key, &storedTags{Tags: domain.PostTags{All: p.Tags, ByStaff: byStaff}, Rev: p.Rev})
}

// addCurrentTags gives a post the tags that moderators have set since it was written. earlier are the outcomes of the
// revision's standing decision, whose labels may have added tags too.
func addCurrentTags(tx *shard.Tx, item *domain.Item, earlier []domain.RuleOutcome) {
	if item.Kind != domain.KindPost {
		return
	}

	tags := domain.PostTags{All: item.Tags.WithLabels(earlier)}
	var stored storedTags
	if tx.Get(staffTagsKey(item.Author.ID, item.ID), &stored) && stored.Rev == item.Rev {
		tags = stored.Tags
	}
	if tags != item.CurrentTags() {
		item.EnsureSignals().Tags = &tags
	}
}
