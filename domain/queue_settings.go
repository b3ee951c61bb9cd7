package domain

import (
	"context"
	"time"
)

// QueueSettings are the due times of the priority bands, and the threshold for hiding reported content.
type QueueSettings struct {
	UrgentMinutes int `cbor:"1,keyasint" json:"urgentMinutes"`
	NormalMinutes int `cbor:"2,keyasint" json:"normalMinutes"`
	LowMinutes    int `cbor:"3,keyasint" json:"lowMinutes"`
	// HideAfterReports is the number of trusted reporters that hides content until it is reviewed. 0 means never.
	HideAfterReports int `cbor:"4,keyasint" json:"hideAfterReports"`
}

// Limits of [QueueSettings].
const (
	MaxDueMinutes       = 30 * 24 * 60
	MaxHideAfterReports = 50
)

// unverifiedFactor is how many times longer an unverified urgent ticket may wait than another urgent one.
const unverifiedFactor = 4

// QueueSettings returns the site's settings, or the defaults if it has none. The site may be nil.
func (s *Site) QueueSettings() QueueSettings {
	if s == nil || s.Queue == (QueueSettings{}) {
		return QueueSettings{UrgentMinutes: 60, NormalMinutes: 24 * 60, LowMinutes: 72 * 60, HideAfterReports: 3}
	}
	return s.Queue
}

// Allowed returns how long a ticket of a rank may wait.
func (s QueueSettings) Allowed(r TicketRank) time.Duration {
	minutes := s.LowMinutes
	switch {
	case r.Unverified:
		minutes = min(unverifiedFactor*s.UrgentMinutes, (s.UrgentMinutes+s.NormalMinutes+1)/2)
	case r.Priority == PriorityUrgent:
		minutes = s.UrgentMinutes
	case r.Priority == PriorityNormal:
		minutes = s.NormalMinutes
	}
	return time.Duration(minutes) * time.Minute
}

// Due returns when a ticket of a rank is due, to the millisecond.
func (s QueueSettings) Due(r TicketRank) time.Time {
	return r.Since.Add(s.Allowed(r)).Truncate(time.Millisecond)
}

// A QueueSettingsChange replaces the settings that are not nil.
type QueueSettingsChange struct {
	UrgentMinutes    *int `cbor:"1,keyasint,omitempty" json:"urgentMinutes,omitempty"`
	NormalMinutes    *int `cbor:"2,keyasint,omitempty" json:"normalMinutes,omitempty"`
	LowMinutes       *int `cbor:"3,keyasint,omitempty" json:"lowMinutes,omitempty"`
	HideAfterReports *int `cbor:"4,keyasint,omitempty" json:"hideAfterReports,omitempty"`
}

// apply changes a site's settings, and reports invalid ones. The change may be nil.
func (c *QueueSettingsChange) apply(site *Site) error {
	if c == nil {
		return nil
	}

	s := site.QueueSettings()
	setIfPresent(&s.UrgentMinutes, c.UrgentMinutes)
	setIfPresent(&s.NormalMinutes, c.NormalMinutes)
	setIfPresent(&s.LowMinutes, c.LowMinutes)
	setIfPresent(&s.HideAfterReports, c.HideAfterReports)
	site.Queue = s
	var f Fields
	shortest := 1
	for i, minutes := range []int{s.UrgentMinutes, s.NormalMinutes, s.LowMinutes} {
		field := "queue." + (PriorityUrgent - TicketPriority(i)).String() + "Minutes"
		switch {
		case minutes < 1 || minutes > MaxDueMinutes:
			f.Add(field, "The due time must be from 1 minute to 30 days.")
		case minutes < shortest:
			f.Add(field, "The due time must not be shorter than that of a higher priority.")
		default:
			shortest = minutes
		}
	}

	if s.HideAfterReports < 0 || s.HideAfterReports > MaxHideAfterReports {
		f.Add("queue.hideAfterReports", "Enter 1 to %d reports, or 0 to never hide content.", MaxHideAfterReports)
	}
	return f.Err()
}

// QueueCounts counts open tickets by priority band. The arrays are indexed by [TicketPriority], with the sum at 0.
type QueueCounts struct {
	Open, Overdue [PriorityUrgent + 1]int
}

// QueueQuery reads this node's index of open tickets.
type QueueQuery interface {
	// CountQueue counts the open tickets, and those that are overdue at f.At. Of the filter, it also uses Due, Spaces
	// and NoRules. It reads about limit index entries for each band, so counts from limit on are lower bounds.
	CountQueue(ctx context.Context, f TicketFilter, limit int) (QueueCounts, error)

	// CountHoldCauses counts the open held tickets of some spaces, or of all if spaces is nil. It reads at most limit
	// tickets. If there are more, partial is true, and the counts are lower bounds.
	CountHoldCauses(ctx context.Context, spaces []string, limit int) (counts map[HoldCause]int, partial bool, err error)
}
