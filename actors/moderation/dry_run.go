package moderation

import (
	"slices"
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
func DryRun(item *domain.Item, outcomes []domain.RuleOutcome) *domain.Decision {
	applyExemptions(&domain.Judgement{Outcomes: outcomes})
	d := conclude(item, outcomes)
	if d.Status == domain.Approved {
		applyPremoderationRules(d, item)
	}
	return d
}

// A DryRunAuthor stands in for the effects stage. It keeps the labels and the messages that one rule set would have
// given to one author in one space. Items must arrive in the order of their times. The zero value is ready to use.
type DryRunAuthor struct {
	labels   []domain.AddedLabel
	count    messageCount
	messaged []domain.Decision // with only their subject and their messages
}

// Labels returns the sorted names of the author's labels at a time. others are those that come from elsewhere.
func (a *DryRunAuthor) Labels(others []string, at time.Time) []string {
	a.labels = slices.DeleteFunc(a.labels, func(l domain.AddedLabel) bool { return !at.Before(l.ExpiresAt) })

	names := slices.Clone(others)
	for _, l := range a.labels {
		names = append(names, l.Name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Apply carries out the effects of a result of [DryRun], and lists them in d. inForce is the result of Labels.
func (a *DryRunAuthor) Apply(d *domain.Decision, inForce []string, at time.Time) {
	if !hasEffects(d.Rules) {
		return
	}

	var added []domain.AddedLabel
	for _, g := range (labeling{decision: d, stateless: true}).grants(at) {
		if len(inForce) < domain.MaxAuthorLabels && !slices.Contains(inForce, g.Name) {
			inForce = append(slices.Clip(inForce), g.Name)
			added = append(added, domain.AddedLabel{Rule: g.Rule, Match: g.Match, Name: g.Name, ExpiresAt: g.ExpiresAt})
		}
	}
	a.labels = append(a.labels, added...)

	d.SetApplied(a.send(d, at), added)
	if d.SentMessages() != nil {
		a.messaged = append(a.messaged, domain.Decision{Subject: d.Subject, Applied: d.Applied})
	}
}

// send returns the messages of d that the author has not received about its item, and that fit the daily limit.
func (a *DryRunAuthor) send(d *domain.Decision, at time.Time) []domain.SentMessage {
	messages := requestedMessages(d)
	if messages != nil && d.Rev != 1 {
		earlier := slices.DeleteFunc(slices.Clone(a.messaged), func(e domain.Decision) bool { return e.Subject != d.Subject })
		messages = slices.DeleteFunc(messages, func(m domain.SentMessage) bool { return alreadySent(earlier, m) })
	}
	if len(messages) == 0 {
		return nil
	}

	n := a.count.reserve(len(messages), at)
	if n == 0 {
		return nil
	}
	return messages[:n]
}
