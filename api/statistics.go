package api

import (
	"time"

	"ticketing/domain"
)

// Statistics holds the activity per day or week, and the current review backlog.
type Statistics struct {
	By      string           `json:"by"`      // day or week
	Periods []Period         `json:"periods"` // oldest first; the last period is incomplete
	Waiting []domain.Waiting `json:"waiting"`
}

// Period is a day, or a week that begins on a Monday, in UTC.
type Period struct {
	From           time.Time `json:"from"`
	Posts          uint64    `json:"posts"`    // created in the period and not deleted since
	Comments       uint64    `json:"comments"` // counted like Posts
	Rejected       uint64    `json:"rejected"` // the rejected items among Posts and Comments
	Held           uint64    `json:"held"`     // posts and comments that were held for review
	Reports        uint64    `json:"reports"`
	Appeals        uint64    `json:"appeals"`
	AppealsDecided uint64    `json:"appealsDecided"`
	AppealsWon     uint64    `json:"appealsWon"`
	Decided        uint64    `json:"decided"` // human decisions
	// HalfWithin is an upper bound of the median time to a decision, in seconds.
	HalfWithin int         `json:"halfWithin,omitzero"`
	Waiting    uint64      `json:"waiting"`    // open tickets at the end of the period
	Moderators []Moderator `json:"moderators"` // sorted by number of decisions, highest first
}

// Moderator counts one moderator's decisions in a period.
type Moderator struct {
	ID       domain.ID `json:"id"`
	Name     string    `json:"name"`
	Approved uint64    `json:"approved"`
	Rejected uint64    `json:"rejected"`
	Answered uint64    `json:"answered"`
}

// All returns the moderator's total number of decisions.
func (m *Moderator) All() uint64 { return m.Approved + m.Rejected + m.Answered }
