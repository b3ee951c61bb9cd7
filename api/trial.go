package api

import "time"

// Values of [TrialReport.Conclusion].
const (
	TrialTooLittleData     = "too_little_data"
	TrialNoClearDifference = "no_clear_difference"
	TrialRulesBetter       = "rules_better"
	TrialIncumbentBetter   = "incumbent_better"
	TrialRulesStricter     = "rules_stricter" // they catch more violations, but also stop more good items
	TrialIncumbentStricter = "incumbent_stricter"
)

// A TrialReport compares a space's rules with the caller's current filter, the incumbent, in one trial.
// A filter stops an item by holding or rejecting it.
type TrialReport struct {
	ID        int64     `json:"id,omitzero"` // zero if the space has had no trial
	Active    bool      `json:"active"`
	StartedAt time.Time `json:"startedAt,omitzero"` // zero if the space has had no trial
	EndedAt   time.Time `json:"endedAt,omitzero"`   // known only for the last trial

	Items         int `json:"items"`         // revisions that were compared
	Disagreements int `json:"disagreements"` // of those, the ones that only one filter stopped
	Reviewed      int `json:"reviewed"`
	Open          int `json:"open"`       // samples that wait for a review
	Uncompared    int `json:"uncompared"` // items that came without the incumbent's verdict
	Skipped       int `json:"skipped"`    // samples for which the backlog had no room

	Conclusion string `json:"conclusion"`
	// ItemsNeeded and ReviewsNeeded are what a conclusion still needs. ReviewsNeeded is an upper bound for reviews in
	// the offered order.
	ItemsNeeded   int `json:"itemsNeeded"`
	ReviewsNeeded int `json:"reviewsNeeded"`

	// The differences are negative if the rules stop fewer items. They are nil until each kind of disagreement that
	// occurred has a review.
	MoreViolationsCaught *TrialEstimate `json:"moreViolationsCaught,omitzero"`
	MoreGoodItemsStopped *TrialEstimate `json:"moreGoodItemsStopped,omitzero"`

	// Groups are the items that the rules alone, the incumbent alone, both or neither stopped, in this order.
	Groups []TrialGroup `json:"groups"`
	// Earlier lists up to 20 trials before this one, the latest first. It omits those that compared no item.
	Earlier []EarlierTrial `json:"earlier,omitempty"`
}

// An EarlierTrial names the report of a trial.
type EarlierTrial struct {
	ID        int64     `json:"id"`
	StartedAt time.Time `json:"startedAt"`
	Items     int       `json:"items"`
}

// A TrialGroup is the items that the same filters stopped.
type TrialGroup struct {
	StoppedBy string `json:"stoppedBy"` // rules, incumbent, both or neither
	Items     int    `json:"items"`
	Reviewed  int    `json:"reviewed"`
	// Violations and GoodItems are estimates for all Items. They are nil if there are items, and none is reviewed.
	Violations *TrialEstimate `json:"violations,omitzero"`
	GoodItems  *TrialEstimate `json:"goodItems,omitzero"`
	// Examples are reviewed items that a filter got wrong. An API key needs the moderate scope to get them.
	Examples []TrialExample `json:"examples,omitempty"`
}

// A TrialEstimate is a number of items, with its 95% confidence interval.
type TrialEstimate struct {
	Value int `json:"value"`
	Low   int `json:"low"`
	High  int `json:"high"`
}

// A TrialExample is the beginning of a reviewed item.
type TrialExample struct {
	Text      string   `json:"text"`
	Violation bool     `json:"violation"`       // the review found it unacceptable
	Rules     []string `json:"rules,omitempty"` // the rules that held or rejected the item
}
