package domain

import "time"

// StateWithOutcomes is a [RuleState] that also supplies the outcomes of rules outside the [Judge], for plugins that
// read other rules' labels and scores. A space's rules get the outcomes of the server's rules in this way, and a
// backtest gets the stored ones. Pass a pointer to it, as the outermost state. RuleState may be nil.
type StateWithOutcomes struct {
	RuleState
	Outcomes []RuleOutcome
}

// RuleCounts returns the author's counts as rules see them: with [Signals.Established], at least [EstablishedAfter]
// items are approved. The stored counts never include them.
func (it *Item) RuleCounts() Counts {
	counts := it.Counts
	if it.Signals != nil && it.Signals.Established {
		counts.Approved = max(counts.Approved, EstablishedAfter)
	}
	return counts
}

// AuthorAgeKnown is false for external content that came without the time at which its author's account was created.
// AuthorAge is then one year.
func (it *Item) AuthorAgeKnown() bool {
	return it.AuthorAge != defaultAccountAge.Milliseconds() || !it.Author.ID.Timeless()
}

// ForgetAuthorAge makes [Item.AuthorAgeKnown] false. It changes the author's ID, so it is only for made-up items.
func (it *Item) ForgetAuthorAge() {
	it.AuthorAge = defaultAccountAge.Milliseconds()
	it.Author.ID = NewID(it.Author.ID.Slot(), time.Time{}, 1)
}
