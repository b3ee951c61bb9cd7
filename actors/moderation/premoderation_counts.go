package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/runtime/shard"
)

// trackApprovals is [trackCounts] for external content. These counts otherwise follow only automatic decisions, which
// never approve pre-moderated content, so its author would stay a newcomer forever.
func trackApprovals(tx *shard.Tx, author, subject domain.ID) (update func()) {
	before := premoderatedRevisions(tx, author, subject)
	return func() {
		if len(before) == 0 {
			return
		}
		for i, d := range premoderatedRevisions(tx, author, subject) {
			if d.Status != before[i].Status {
				recount(tx, &d, before[i].Status)
			}
		}
	}
}

// premoderatedRevisions returns the first decision about each revision that a pre-moderation rule matched. Its status
// is the one under which the revision counts: approved while a person's approval stands, and otherwise the rules'.
func premoderatedRevisions(tx *shard.Tx, author, subject domain.ID) (all []domain.Decision) {
	var automatic domain.Status
	scanDecisions(tx, author, subject, func(k shard.Key, d *domain.Decision) {
		if numberOf(k) == 0 && slices.ContainsFunc(d.Rules, conditions.Premoderates) {
			all = append(all, *d)
		}
		if len(all) == 0 || all[len(all)-1].Rev != d.Rev {
			return
		}

		if !d.ByPerson() {
			automatic = d.Status
		}
		counted := &all[len(all)-1]
		counted.Status = automatic
		if d.Status == domain.Approved {
			counted.Status = domain.Approved
		}
	})
	return all
}
