package moderation

import (
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
)

// raidRejectedReason is what authors read if the moderator gives no reason.
const raidRejectedReason = "It was part of a spam wave: several new accounts posted similar content within a short time."

// maxRaidDelay is the age beyond which external content is a backfill. Raid detection counts by arrival, so it would
// take the similar comments of several years for a raid.
const maxRaidDelay = time.Hour

// A raidCheck is the result of raid detection for one revision. The zero value means that the revision is not counted.
type raidCheck struct {
	candidate *domain.RaidCandidate
	hold      bool
}

// mayBeNewcomer reports whether raid detection or a lockdown can apply to an item, without reading the state.
// Neither applies to an event.
func (s *service) mayBeNewcomer(item *domain.Item, kind domain.ItemKind) bool {
	imported := kind != domain.KindText && item.ID.Timeless()
	return item.ByNewAccount() && !imported && !item.Event && s.raids != nil
}

// checkRaid submits a newcomer's revision to raid detection, and adds the numbers of authors with similar content to
// its signals. For any author's edit, it first takes the earlier revisions out of their raids. kind is that of the
// decision, and parents has the text that external content replies to. The detector is in memory, so it counts the
// revision even if the transaction does not commit.
func (s *service) checkRaid(tx *shard.Tx, item *domain.Item, kind domain.ItemKind, parents ...string) raidCheck {
	if item.RuleRevision() > 1 {
		removeEarlierRevisionsFromRaids(tx, item)
	}

	backfilled := kind == domain.KindText && tx.At().Sub(item.At) > maxRaidDelay
	if !s.mayBeNewcomer(item, kind) || s.raids.Site().RaidDetectionOff || backfilled {
		return raidCheck{}
	}

	loadAuthorCounts(tx, item)
	if !item.ByNewcomer() {
		return raidCheck{}
	}

	counted := s.raids.WithoutExpectedText(item, s.isMarketplace(tx, item.Space))
	c := s.raids.Fingerprint(withQuotesMarked(counted), parents...)
	if c == nil {
		return raidCheck{}
	}

	c.Copy = domain.RaidCopy{Kind: kind, Subject: item.ID, Rev: item.Rev, Author: item.Author.ID, Post: item.Post}
	m := s.raids.Observe(*c, tx.At())
	if m.SimilarAuthors > 0 || m.DomainAuthors > 0 {
		signals := item.EnsureSignals()
		signals.SimilarAuthors = uint32(m.SimilarAuthors)
		signals.DomainAuthors = uint32(m.DomainAuthors)
	}
	return raidCheck{c, m.Holds()}
}

// withQuotesMarked returns an item in whose text every quoted line starts with ">". The text that rules get marks only
// the first line of a Markdown quote.
func withQuotesMarked(item *domain.Item) *domain.Item {
	var quotes strings.Builder
	for line := range strings.Lines(item.Markdown) {
		if strings.HasPrefix(strings.TrimSpace(line), ">") {
			quotes.WriteString(line)
		}
	}

	if quotes.Len() == 0 {
		return item
	}

	bare := func(line string) string { return strings.Trim(line, "> \n") }
	quoted := map[string]bool{}
	for line := range strings.Lines(markdown.Plain(domain.Markdown, quotes.String())) {
		quoted[bare(line)] = true
	}

	var text strings.Builder
	for line := range strings.Lines(item.Text) {
		if quoted[bare(line)] {
			text.WriteByte('>')
		}
		text.WriteString(line)
	}

	marked := *item
	marked.Text = text.String()
	return &marked
}

// apply holds d if the revision is a copy of a raid and is not rejected. It emits the fingerprint of every revision
// that was counted, held or not.
func (r raidCheck) apply(tx *shard.Tx, d *domain.Decision) {
	c := r.candidate
	if c == nil {
		return
	}

	c.Copy.Decision = d.ID
	c.Rejected = d.Status == domain.Rejected
	c.Held = r.hold && !c.Rejected
	if c.Held {
		holdForRaid(d, &c.Copy)
	}

	tx.Emit(c)
}

// holdForRaid marks d as part of a raid, and holds it if it was approved. An existing hold keeps its reason.
func holdForRaid(d *domain.Decision, c *domain.RaidCopy) {
	d.Raid = true
	if d.Status == domain.Approved {
		hold(d, domain.ReasonRaid, c.Post)
	}
}

// leaveRaids emits the events that remove revisions from their raid tickets, once those tickets must no longer decide
// about them: for example after an edit, an erasure or a separate decision. It affects only revisions below rev, so a
// caller passes Rev+1 to include the current one.
func leaveRaids(tx *shard.Tx, decisions []domain.Decision, rev uint32) {
	for i := range decisions {
		if d := &decisions[i]; (d.Raid || d.Basis.RaidMatch != 0) && d.Rev < rev {
			tx.Emit(&domain.RaidCopyLeft{
				Space: d.Space,
				Copy:  domain.RaidCopy{Kind: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author},
			})
		}
	}
}

// removeEarlierRevisionsFromRaids takes the revisions that an edit replaces out of their raid tickets.
func removeEarlierRevisionsFromRaids(tx *shard.Tx, edit *domain.Item) {
	leaveRaids(tx, standingDecisions(tx, edit.Author.ID, edit.ID), edit.Rev)
}
