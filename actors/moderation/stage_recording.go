package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// record is the recording stage. It stores and announces the final decision, as far as the source calls for that, and
// updates the author's counts and the rule statistics.
func (s *service) record(tx *shard.Tx, e *evaluation) {
	if e.decision.Status == domain.Approved && !e.anonymous() {
		s.countPublished(tx, e.item)
	}
	if e.decision.Status == domain.Approved && e.source != statelessCheck {
		s.profiles.published(e.item)
	}

	switch e.source {
	case forumContent:
		s.recordForumContent(tx, e)
	case storedExternal, supersededExternal:
		s.recordExternalItem(tx, e)
	case statelessCheck:
		s.recordStatelessCheck(tx, e)
	}
}

// recordForumContent records the decision about a post or a comment. Unlike external content, these are moderated some
// time after they were written, so a moderator may have decided, or the author may have deleted their account.
func (s *service) recordForumContent(tx *shard.Tx, e *evaluation) {
	d := e.decision
	key := firstDecisionKey(e.item)

	s.citePolicyAndStrike(tx, d, e.item)
	if e.amendment == nil {
		countForumItem(tx, e)
	}

	// Announcing a hold opens a ticket, which nobody needs if a later decision exists.
	obsoleteHold := !e.newItem && d.Status == domain.Held && hasLaterDecision(&tx.View, d.Author, d.Subject, key)
	storeDecision(tx, key, e)
	if !obsoleteHold {
		scheduleAfterQuarantine(tx, d)
		announceFirstDecision(tx, e)
	}
	s.stats.count(tx, key, itemForSamples(e.item, d.ID, &e.judgement), &e.judgement)

	if d.Status == domain.Held { // a deleted account's held content needs no review
		withdrawUnpublished(tx, d.Author, d.Subject, domain.ID{})
	}
	s.enforceStrikeThresholds(tx, d)
	s.sampleAutomatic(tx, d)
}

// recordExternalItem records the decision about a revision of a stored external item. A superseded revision counts
// toward the author's record like any other, but is neither announced nor sampled for quality review.
func (s *service) recordExternalItem(tx *shard.Tx, e *evaluation) {
	d := e.decision
	key := firstDecisionKey(e.item)

	s.citePolicyAndStrike(tx, d, e.item)
	storeDecision(tx, key, e)
	if e.source != supersededExternal {
		if !e.hasChatHold() {
			scheduleAfterQuarantine(tx, d)
		}
		announceFirstDecision(tx, e)
		s.sampleAutomatic(tx, d)
	}

	s.enforceStrikeThresholds(tx, d)
	countExternalItem(tx, e)
	s.stats.countExternal(tx, key, e)
}

// recordStatelessCheck updates only the author's counts and the rule statistics. For an anonymous check, it rolls back
// the rules' writes and resets the counts instead. Such checks share a placeholder author, so unrelated texts would
// otherwise trip a rate limit together.
func (s *service) recordStatelessCheck(tx *shard.Tx, e *evaluation) {
	key := countsKey(e.item.Space, e.item.Author.ID)
	if e.request.Anonymous {
		tx.Rewind(e.beforeRules)
		tx.Put(key, &domain.Counts{}) // the rule statistics look for this row to learn that the batch committed
	} else {
		countExternalItem(tx, e)
	}
	s.stats.countExternal(tx, key, e)
}

// recordSanctioned replaces the recording stage for a revision that a mute or ban has rejected. No rule has run, so the
// rejection adds no strike, and changes neither the author's counts nor the rule statistics.
func recordSanctioned(tx *shard.Tx, e *evaluation) {
	d := e.decision
	switch e.source {
	case forumContent:
		if d.Rev > 1 {
			removeEarlierRevisionsFromRaids(tx, e.item)
		}
		tx.Put(firstDecisionKey(e.item), d)
		storeEvidence(tx, d.ID, e.item, nil, nil)
		tx.Emit(&domain.Moderated{Decision: *d})
	case storedExternal, supersededExternal:
		tx.Put(firstDecisionKey(e.item), d)
		storeExternalEvidence(tx, d, e.item, nil, &e.request.Text)
		if e.source != supersededExternal {
			removeEarlierRevisionsFromRaids(tx, e.item)
			event := moderatedEvent(d)
			event.Text = textForEvent(d, &e.request.Text)
			tx.Emit(event)
		}
	case statelessCheck:
		// Nothing is stored.
	}
}

// storeDecision stores e.decision under key, together with its evidence. The shard updates the recall index
// automatically (see [stoppedIndex]). For a new item, writeNewItem supplies the index rows, which saves two scans.
func storeDecision(tx *shard.Tx, key shard.Key, e *evaluation) {
	write := func() {
		tx.Put(key, e.decision)
		if e.source != forumContent {
			storeExternalEvidence(tx, e.decision, e.item, e.judgement.Reads, &e.request.Text)
		} else {
			storeEvidence(tx, e.decision.ID, e.item, e.judgement.Reads, nil)
		}
	}

	if e.newItem {
		writeNewItem(tx, e.decision, write)
	} else {
		write()
	}
}

// announceFirstDecision emits the Moderated event on which other services publish the content, open a ticket or call
// webhooks. If the revision waits for a model, the event says that it is pending, although the stored decision is a
// hold.
func announceFirstDecision(tx *shard.Tx, e *evaluation) {
	event := moderatedEvent(e.decision)
	event.First = e.newItem
	event.Messages = domain.MessageTexts(e.decision.SentMessages())
	if e.item.Rev > 1 || (e.item.FromZero && !e.newItem) {
		event.Retains = retainedRevisions(tx, e.item)
	}
	if e.source == forumContent {
		event.Decision.Post = e.item.Post // consumers may need the post to find a comment
	} else {
		event.Text = textForEvent(e.decision, &e.request.Text)
		if needsOwnTicket(e.decision) {
			event.Context = e.request.Context
		}
	}

	if e.awaitsModel {
		leavePending(event)
	}
	tx.Emit(event)
}

// needsOwnTicket reports whether a first decision opens or joins a ticket about its item, possibly after a model's
// answer. A raid's ticket is about many items.
func needsOwnTicket(d *domain.Decision) bool {
	return (d.Status == domain.Held && !d.Raid) || d.Review || d.Crisis()
}

// textForEvent returns the part of external content that the event of a decision carries. Only tickets show the text,
// so a plain approval carries just the item's IDs, type and link.
func textForEvent(d *domain.Decision, text *domain.OutsideText) *domain.OutsideText {
	if d.Status == domain.Approved && !d.Review {
		return &domain.OutsideText{
			Space:  text.Space,
			Key:    text.Key,
			Writer: text.Writer,
			Link:   text.Link,
			Type:   text.Type,
		}
	}
	return text.Brief()
}

// leavePending turns the event of a first decision into one that leaves the content pending. It opens no ticket and
// sends no notification, but it takes the content out of the backlog that would slow down posting.
func leavePending(e *domain.Moderated) {
	e.Decision.Status = domain.Pending
	e.Decision.ClearReason()
}
