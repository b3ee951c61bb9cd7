package api

import (
	"time"

	"ticketing/domain"
)

// Statistics are what happened by day or by week, and what waits for a person now.
type Statistics struct {
	By      string           `json:"by"`      // day or week
	Periods []Period         `json:"periods"` // the oldest first; the last one is not over yet
	Waiting []domain.Waiting `json:"waiting"`
}

// Period is a day, or a week that begins on a Monday, in UTC.
type Period struct {
	From           time.Time   `json:"from"`
	Posts          uint64      `json:"posts"`    // written then, and not deleted since
	Comments       uint64      `json:"comments"` // the same
	Rejected       uint64      `json:"rejected"` // of these posts and comments
	Held           uint64      `json:"held"`     // posts and comments that began to wait for a person
	Reports        uint64      `json:"reports"`
	Appeals        uint64      `json:"appeals"`
	AppealsDecided uint64      `json:"appealsDecided"`
	AppealsWon     uint64      `json:"appealsWon"`
	Decided        uint64      `json:"decided"`             // by people
	HalfWithin     int         `json:"halfWithin,omitzero"` // seconds in which half of what was decided had been
	Waiting        uint64      `json:"waiting"`             // at the end
	Moderators     []Moderator `json:"moderators"`          // who has decided most first
}

// Moderator is what somebody decided in a period.
type Moderator struct {
	ID       domain.ID `json:"id"`
	Name     string    `json:"name"`
	Approved uint64    `json:"approved"`
	Rejected uint64    `json:"rejected"`
	Answered uint64    `json:"answered"`
}

// All is the sum of somebody's decisions.
func (m *Moderator) All() uint64 { return m.Approved + m.Rejected + m.Answered }
