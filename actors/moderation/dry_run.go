package moderation

import (
	"time"

	"ticketing/domain"
)

// SampleComment returns a Markdown comment as the rules would see it, by a member who has just signed up.
func SampleComment(space, text string, at time.Time) *domain.Item {
	c := &domain.Comment{
		ID:     domain.NewID(0, at, 1),
		Post:   domain.NewID(0, at, 2),
		Text:   text,
		Author: domain.Author{ID: domain.NewID(0, at, 3)},
	}
	c.Rev = 1
	c.Format = domain.Markdown
	c.Roles = domain.RoleUser
	c.Space = space
	return commentItem(c, at)
}

// DryRun returns the decision that follows from the rules' outcomes alone. It reads no state, so it knows nothing of
// sanctions, spam waves or models.
func DryRun(format int, item *domain.Item, outcomes []domain.RuleOutcome) *domain.Decision {
	applyExemptions(&domain.Judgement{Outcomes: outcomes})
	d := conclude(format, item, outcomes)
	if d.Status == domain.Approved {
		applyPremoderationRules(format, d, item)
	}
	return d
}
