package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/runtime/shard"
)

// applyOverrides is the overrides stage. An override can hold a revision for review, but never publishes or rejects it.
// If several would hold an approved revision, the first call below provides the reason that the author reads.
func (s *service) applyOverrides(tx *shard.Tx, e *evaluation) {
	d := e.decision

	// Removals come first and keep their reason, because it decides whether the next edit needs a review. A stateless
	// check has no history, and is not compared with removed content.
	held := false
	if e.source != statelessCheck {
		held = holdIfRemovedBefore(tx, d, e.item, e.editHistory(tx))
	}
	if !held {
		applyChatHold(e)
		s.holdUntrustedAuthor(d, e.item, e.sanction)
	}

	// This override is the last, so that ReasonRaid means that nothing else holds the revision.
	e.raid.apply(tx, d)
}

// editHistory is [decisionsBeforeApprovedEdit] for e.decision. It skips the scan for an item that is known to be new.
func (e *evaluation) editHistory(tx *shard.Tx) []domain.Decision {
	if e.newItem {
		return nil
	}
	return decisionsBeforeApprovedEdit(tx, e.decision)
}

// holdIfRemovedBefore turns an approval into a hold in three cases: an edit needs a review (see [editReviewReason]), an
// edit would publish content that a deleted account has left unpublished, or the author repeats their own removed
// content. earlier is the result of [decisionsBeforeApprovedEdit].
func holdIfRemovedBefore(tx *shard.Tx, d *domain.Decision, item *domain.Item, earlier []domain.Decision) (held bool) {
	reason := editReviewReason(d, earlier)
	if len(earlier) > 0 && staysUnpublished(&tx.View, &earlier[len(earlier)-1]) {
		reason = domain.ReasonDeletedAccount // also for a moderator's edit
	}

	wouldPublish := reason == domain.ReasonNone && d.Status == domain.Approved
	if wouldPublish && d.Editor == nil && repeatsRemoved(tx, item) {
		reason = domain.ReasonRemovedCopy
	}

	if reason == domain.ReasonNone {
		return false
	}
	hold(d, reason, item.Post)
	return true
}

// holdUntrustedAuthor holds a revision because of who wrote it, if it would otherwise be published, either now or when
// a rule's quarantine ends. It leaves a moderator's edit alone. sanction is the author's active sanction, or nil.
func (s *service) holdUntrustedAuthor(d *domain.Decision, item *domain.Item, sanction *domain.Sanction) {
	publishable := d.Status == domain.Approved || (d.Status == domain.Held && blockingQuarantinedRules(d) != nil)
	if !publishable || d.Editor != nil {
		return
	}

	// Each hold replaces the reason of the previous one.
	applyPremoderationRules(d, item)
	if item.Event { // the other holds keep content from readers, and an event has none
		return
	}
	if s.mayBeNewcomer(item, d.Kind) && s.raids.Site().LockdownHolds(item) {
		hold(d, domain.ReasonLockdown, item.Post)
	}
	if item.HasNewcomerUpload() {
		hold(d, domain.ReasonImageReview, item.Post)
	}
	if item.Signals != nil && item.Signals.HoldGuest {
		hold(d, domain.ReasonGuest, item.Post)
	}
	if item.HeldByLinks() { // the account is linked to a banned one
		hold(d, domain.ReasonLinked, item.Post)
	}
	applyPremoderation(d, item, sanction)
}

// applyPremoderationRules holds d if a rule asks for approval. The caller has checked that d would be published.
func applyPremoderationRules(d *domain.Decision, item *domain.Item) {
	if slices.ContainsFunc(d.Rules, conditions.Premoderates) {
		hold(d, domain.ReasonPremoderation, item.Post)
	}
}

// applyPremoderation holds d if the author's sanction, active, is pre-moderation or stricter. The caller has checked
// that d would otherwise be published. A mute or ban gets here only when older content is re-evaluated.
func applyPremoderation(d *domain.Decision, item *domain.Item, active *domain.Sanction) {
	if active != nil && active.Kind >= domain.SanctionPremoderate {
		hold(d, domain.ReasonPremoderation, item.Post)
	}
}

// applyChatHold holds a chat event that would otherwise be published, if the gateway has found a reason.
func applyChatHold(e *evaluation) {
	d := e.decision
	if e.hasChatHold() && d.Status == domain.Approved {
		d.Status = domain.Held
		d.Review = false
		d.SetReason(domain.ReasonFinding, e.request.Chat.Hold)
	}
}

// hasChatHold reports whether the gateway has found a reason to hold a chat event. The evidence lacks that reason, so a
// re-evaluation could not repeat the hold. Such an event therefore waits for neither a model nor the end of a
// quarantine.
func (e *evaluation) hasChatHold() bool {
	return e.request != nil && e.request.Chat != nil && e.request.Chat.Hold != ""
}
