package rollout

import (
	"slices"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// A simulatedAuthor follows an author through their items, once with the current rules and once with the proposed ones.
type simulatedAuthor struct {
	before, after moderation.DryRunAuthor
	recorded      []domain.AddedLabel // by the stored decisions about the items so far
}

// decide returns both decisions about the author's next item, with their effects.
func (a *simulatedAuthor) decide(pair *rulePair, c *recordedCase) (before, after *domain.Decision) {
	others := a.otherLabels(c)
	a.recorded = append(a.recorded, c.labeled...)

	decide := func(author *moderation.DryRunAuthor, rules []*pairedRule) *domain.Decision {
		labels := author.Labels(others, c.Item.At)
		item := withLabels(c.Item, labels)
		d := moderation.DryRun(item, evaluateAll(rules, c, item))
		if !c.staffEdit {
			author.Apply(d, labels, c.Item.At)
		}
		return d
	}
	return decide(&a.before, pair.before), decide(&a.after, pair.after)
}

// otherLabels returns the labels in an item's evidence that the simulation does not replace: those from moderators,
// from stateless checks, and from items that are older than the backtest.
func (a *simulatedAuthor) otherLabels(c *recordedCase) []string {
	decided := c.Decision.Time()
	a.recorded = slices.DeleteFunc(a.recorded, func(l domain.AddedLabel) bool { return !decided.Before(l.ExpiresAt) })

	return slices.DeleteFunc(slices.Clone(labelsOf(c.Item)), func(name string) bool {
		return slices.ContainsFunc(a.recorded, func(l domain.AddedLabel) bool { return l.Name == name })
	})
}

func labelsOf(item *domain.Item) []string {
	if item.Signals == nil {
		return nil
	}
	return item.Signals.AuthorLabels
}

// withLabels returns an item whose author has the given labels. It does not change the original.
func withLabels(item *domain.Item, labels []string) *domain.Item {
	if slices.Equal(labelsOf(item), labels) {
		return item
	}

	labeled := *item
	if item.Signals != nil {
		labeled.Signals = new(*item.Signals)
	}
	labeled.EnsureSignals().AuthorLabels = labels
	return &labeled
}
