package domain

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// Limits of [StrikeSettings] and of a [StrikeRecord].
const (
	MaxStrikeDays       = 3_650
	MaxStrikeThresholds = 10
	MaxStrikePoints     = 1_000
	MaxStrikes          = 200 // only an author's newest strikes in a space count
)

// StrikeSanctionReason is the reason of a sanction that a threshold applies or suggests.
const StrikeSanctionReason = "You have repeatedly violated our policies."

// A Strike is a rejection or removal that counts against its author. It is derived from the decisions that stand, so
// an undo, a successful appeal or a recall takes it away. An item has at most one.
type Strike struct {
	Decision  ID        `cbor:"1,keyasint" json:"decisionId"`
	Kind      ItemKind  `cbor:"2,keyasint" json:"kind"`
	Subject   ID        `cbor:"3,keyasint" json:"subject"`
	Policy    PolicyRef `cbor:"4,keyasint" json:"policy"` // its weight is the strike's points
	At        time.Time `cbor:"5,keyasint" json:"at"`
	ExpiresAt time.Time `cbor:"6,keyasint" json:"expiresAt"`
}

// Overturned reports whether a moderator has approved a later revision that the ticket of a rejection had rejected too.
// One report can reject several revisions, of which the author can appeal only the last. later are the item's decisions
// after this one.
func (d *Decision) Overturned(later []Decision) bool {
	for i := range later {
		rev := later[i].Rev
		if d.ByPerson() && !d.Ticket.IsZero() && later[i].Ticket == d.Ticket {
			for i+1 < len(later) && later[i+1].Rev == rev {
				i++
			}
			if later[i].Status == Approved {
				return true
			}
		}
	}
	return false
}

// A StrikeRecord is an author's unexpired strikes in one space, newest first.
type StrikeRecord struct {
	Space   string   `cbor:"1,keyasint,omitempty" json:"space,omitempty"`
	Points  int      `cbor:"2,keyasint" json:"points"`
	Strikes []Strike `cbor:"3,keyasint" json:"strikes"`
}

// A StrikeThreshold names the sanction for authors who reach a number of points.
type StrikeThreshold struct {
	Points int    `cbor:"1,keyasint" json:"points"`
	Kind   string `cbor:"2,keyasint" json:"kind"`                     // of the sanction
	Hours  int    `cbor:"3,keyasint,omitempty" json:"hours,omitzero"` // how long the sanction lasts
	// Automatic applies the sanction. Otherwise tickets suggest it to moderators.
	Automatic bool `cbor:"4,keyasint,omitempty" json:"automatic"`
}

// StrikeSettings say how strikes count, and what follows from them.
type StrikeSettings struct {
	Days int `cbor:"1,keyasint" json:"days"` // after which a strike expires
	// CountRules makes a rule's rejections strikes, too. It is off by default, so that a faulty rule sanctions nobody.
	CountRules bool              `cbor:"2,keyasint,omitempty" json:"countRules"`
	Thresholds []StrikeThreshold `cbor:"3,keyasint" json:"thresholds"` // by points, ascending
}

// DefaultStrikeSettings only suggest sanctions.
func DefaultStrikeSettings() StrikeSettings {
	return StrikeSettings{
		Days: 90,
		Thresholds: []StrikeThreshold{{Points: 3, Kind: "mute", Hours: 24},
			{Points: 6, Kind: "mute", Hours: 7 * 24}, {Points: 10, Kind: "ban", Hours: 30 * 24}},
	}
}

// StrikeSanctionKinds returns the values of [StrikeThreshold.Kind], mildest first.
func StrikeSanctionKinds() []string { return []string{"warn", "premoderate", "mute", "ban"} }

// Validate reports every fault of the settings, as Invalid.
func (s *StrikeSettings) Validate() error {
	var f Fields
	if s.Days < 1 || s.Days > MaxStrikeDays {
		f.Add("days", "Strikes must expire after 1 to %d days.", MaxStrikeDays)
	}
	if len(s.Thresholds) > MaxStrikeThresholds {
		f.Add("thresholds", "Enter at most %d thresholds.", MaxStrikeThresholds)
		return f.Err()
	}

	for i, t := range s.Thresholds {
		switch {
		case t.Points < 1 || t.Points > MaxStrikePoints:
			f.Add("thresholds", "Threshold %d must have 1 to %d strikes.", i+1, MaxStrikePoints)
		case slices.ContainsFunc(s.Thresholds[:i], func(o StrikeThreshold) bool { return o.Points == t.Points }):
			f.Add("thresholds", "Threshold %d has the same number of strikes as an earlier one.", i+1)
		case !slices.Contains(StrikeSanctionKinds(), t.Kind):
			f.Add("thresholds", "The sanction of threshold %d must be warn, premoderate, mute or ban.", i+1)
		case t.Hours < 1 || t.Hours > int(MaxSuspension/time.Hour):
			f.Add("thresholds", "The sanction of threshold %d must last from one hour to ten years.", i+1)
		}
	}
	return f.Err()
}

func (s StrikeSettings) sorted() StrikeSettings {
	s.Thresholds = append([]StrikeThreshold{}, s.Thresholds...)
	slices.SortFunc(s.Thresholds, func(a, b StrikeThreshold) int { return cmp.Compare(a.Points, b.Points) })
	return s
}

// Reached returns the highest threshold that a number of points reaches, or nil.
func (s *StrikeSettings) Reached(points int) *StrikeThreshold {
	for i, t := range slices.Backward(s.Thresholds) {
		if points >= t.Points {
			return &s.Thresholds[i]
		}
	}
	return nil
}

// StrikeService reads strikes and statements of reasons from the moderation shard of the author.
type StrikeService interface {
	// Strikes returns the record of an account or an external author in one space, at a time.
	Strikes(ctx context.Context, space string, author ID, at time.Time) (StrikeRecord, error)
	// AllStrikes returns a record for each space in which the author has strikes, ordered by slug.
	AllStrikes(ctx context.Context, author ID, at time.Time) ([]StrikeRecord, error)
	// Statement returns the statement of reasons for a decision. It is NotFound if the decision restricts nothing, or
	// was undone. The caller checks who may read it.
	Statement(ctx context.Context, decision ID) (Statement, error)
}
