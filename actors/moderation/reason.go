package moderation

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// noReason is what an author reads if neither the moderator nor an earlier decision gives a reason.
const noReason = "The moderator did not give a reason."

// lastDecision returns the decision that counts for a revision, or the zero value if there is none.
func lastDecision(v *shard.View, author, subject domain.ID, rev uint32) (d domain.Decision) {
	key := decisionKey(author, subject, rev, 0)
	v.Scan(key[:len(key)-2], func(_ shard.Key, decode func(any)) bool {
		d = domain.Decision{}
		decode(&d)
		return true
	})
	return d
}

// standingReason returns the reason that a rejection without a note keeps: that of an earlier rejection, or what a rule
// found when it held the revision. A reason that only announces the review would be wrong after it.
func standingReason(tx *shard.Tx, d *domain.Decision) string {
	last := lastDecision(&tx.View, d.Author, d.Subject, d.Rev)
	found := slices.ContainsFunc(last.Rules, func(o domain.RuleOutcome) bool { return o.Detail == last.Reason }) &&
		!strings.Contains(last.Reason, "moderator will") && last.Reason != domain.ImageHeldReason
	if last.Status == domain.Rejected || last.Status == domain.Held && (found || last.Reason == removedCopyReason) {
		return domain.ReasonBeforeAppeal(last.Reason)
	}
	return ""
}

// rejectionReason returns the reason of the decision d, by which a ticket rejects a revision.
func rejectionReason(tx *shard.Tx, d *domain.Decision, t *domain.Ticket) string {
	if t.Kind == domain.TicketAppeal {
		return domain.DeniedAppealReason(standingReason(tx, d), t.Note)
	}
	return cmp.Or(t.Note, standingReason(tx, d), noReason)
}
