package moderation

import (
	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/runtime/shard"
)

// gatherSignals is the signals stage. It submits a newcomer's revision to raid detection, which adds the raid counts to
// the item, and leaves the result in e.raid for the overrides. For any author's edit, it also adds the published
// source, and removes the earlier revisions from their raids. It adds the author's labels. Signals that other services
// know, such as the author's email domain, arrive with the event or the request, and are already in the item.
func (s *service) gatherSignals(tx *shard.Tx, e *evaluation) {
	if e.mayBeRestricted && !e.anonymous() {
		addAuthorLabels(tx, e.item)
	}
	if e.source != statelessCheck {
		addPreviousSource(tx, e.item)
	}

	switch e.source {
	case forumContent:
		rebuildCounts(tx, e.item.Space, e.item.Author.ID)
		e.raid = s.checkRaid(tx, e.item, e.item.Kind)
	case forumDraft: // raid detection would count it
		rebuildCounts(tx, e.item.Space, e.item.Author.ID)
	case storedExternal:
		e.raid = s.checkRaid(tx, e.item, domain.KindText, e.request.Text.ParentText)
	case supersededExternal, statelessCheck:
		// A raid's ticket could not act on this content, so raid detection does not count it.
	}
	s.addAuthorAndSite(tx, e)
}

// addAuthorAndSite loads the author's counts. It adds the signals about the author's probation and website, and about
// the scripts, domains and words of the space.
func (s *service) addAuthorAndSite(tx *shard.Tx, e *evaluation) {
	item := e.item
	tx.Get(countsKey(item.Space, item.Author.ID), &e.counts)
	item.Counts = e.counts.counts()

	e.counts.addTrust(item)
	if e.request != nil && e.request.Text.WriterURL != "" && !ruleitem.IsLinkback(e.request.Text.Type) {
		item.EnsureSignals().HasWebsite = true
	}
	if !e.anonymous() && mayLink(item) && s.hasUnfamiliarScript(tx, item) {
		item.EnsureSignals().UnfamiliarScript = true
	}
	if s.profiles != nil {
		s.addSiteSignals(item)
	}
}

// addOpenReports gives an edit the number of reports that still await a moderator, so that an author cannot escape them
// by editing.
func addOpenReports(tx *shard.Tx, item *domain.Item) {
	var reports storedReports
	if tx.Get(reportsKey(item.Author.ID, item.ID), &reports) && reports.Open {
		item.EnsureSignals().Reports = reports.Count
	}
}

// markOnTopic copies an event's OnTopicLink flag into the item's signals. It allocates the signals only if the flag is
// set.
func markOnTopic(item *domain.Item, onTopicLink bool) {
	if onTopicLink {
		item.EnsureSignals().OnTopicLink = true
	}
}
