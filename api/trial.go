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

// A TrialReport compares a space's rules with the caller's current filter, the incumbent, in the current or last trial.
// A filter stops an item by holding or rejecting it.
type TrialReport struct {
	Active    bool      `json:"active"`
	StartedAt time.Time `json:"startedAt,omitzero"` // zero if the space has had no trial
	EndedAt   time.Time `json:"endedAt,omitzero"`

	Items         int `json:"items"`         // revisions that were compared
	Disagreements int `json:"disagreements"` // of those, the ones that only one filter stopped
	Reviewed      int `json:"reviewed"`
	Open          int `json:"open"`       // samples that wait for a review
	Uncompared    int `json:"uncompared"` // items that came without the incumbent's verdict
	Skipped       int `json:"skipped"`    // samples for which the backlog had no room

	Conclusion string `json:"conclusion"`
	// ItemsNeeded and ReviewsNeeded are what a conclusion still needs. Only reviews of disagreements count.
	ItemsNeeded   int `json:"itemsNeeded"`
	ReviewsNeeded int `json:"reviewsNeeded"`

	// The differences are negative if the rules stop fewer items. They are nil until each kind of disagreement that
	// occurred has a review.
	MoreViolationsCaught *TrialEstimate `json:"moreViolationsCaught,omitzero"`
	MoreGoodItemsStopped *TrialEstimate `json:"moreGoodItemsStopped,omitzero"`

	// Groups are the items that the rules alone, the incumbent alone, both or neither stopped, in this order.
	Groups []TrialGroup `json:"groups"`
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
	Rules     []string `json:"rules,omitempty"` // that held or rejected it
}
