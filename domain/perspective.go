package domain

import (
	"slices"
	"time"
)

// A site stores at most maxPerspectiveGaps gaps, and lists each for perspectiveGapLifetime after its last request.
const (
	maxPerspectiveGaps     = 64
	perspectiveGapLifetime = 30 * 24 * time.Hour
)

// PerspectiveSettings is the state of the Perspective API endpoint.
type PerspectiveSettings struct {
	// DropIn maps scores to Google's scale, and leaves out the attributes that cannot be scored instead of refusing the
	// request. Only new servers start with it.
	DropIn bool `cbor:"1,keyasint,omitempty"`
	// Gaps has the most recent gap first. Some may have expired; see [PerspectiveSettings.RecentGaps].
	Gaps []PerspectiveGap `cbor:"2,keyasint,omitempty"`
}

// A PerspectiveGap is an attribute, a language, or an attribute in one language that a client requested and the server
// could not score. It has nothing of the comment or the client.
type PerspectiveGap struct {
	Attribute string    `cbor:"1,keyasint,omitempty" json:"attribute,omitempty"` // empty: every attribute
	Language  string    `cbor:"2,keyasint,omitempty" json:"language,omitempty"`  // empty: every language
	LastAt    time.Time `cbor:"3,keyasint,omitzero" json:"lastAt"`               // accurate to an hour
	Dismissed bool      `cbor:"4,keyasint,omitempty" json:"-"`                   // hidden from the admin overview
}

// RecentGaps returns a copy of the gaps that have not expired at the given time.
func (p *PerspectiveSettings) RecentGaps(at time.Time) []PerspectiveGap {
	return slices.DeleteFunc(slices.Clone(p.Gaps), func(g PerspectiveGap) bool {
		return at.Sub(g.LastAt) > perspectiveGapLifetime
	})
}

// A PerspectiveChange changes the [PerspectiveSettings]. The zero value changes nothing.
type PerspectiveChange struct {
	DropIn      *bool `cbor:"1,keyasint,omitempty"`
	DismissGaps bool  `cbor:"2,keyasint,omitempty"`
	// Gaps records gaps at the time of the command, and must be its only change. The site keeps its version, so that
	// clients' requests do not conflict with an operator's edit.
	Gaps *[]PerspectiveGap `cbor:"3,keyasint,omitempty"`
}

func (c *PerspectiveChange) apply(p *PerspectiveSettings, at time.Time) {
	setIfPresent(&p.DropIn, c.DropIn)

	p.Gaps = p.RecentGaps(at)
	if c.DismissGaps {
		for i := range p.Gaps {
			p.Gaps[i].Dismissed = true
		}
	}

	if c.Gaps != nil {
		for _, gap := range *c.Gaps {
			p.recordGap(gap, at)
		}
	}
}

// recordGap moves a gap to the front. A dismissed gap stays dismissed.
func (p *PerspectiveSettings) recordGap(gap PerspectiveGap, at time.Time) {
	i := slices.IndexFunc(p.Gaps, func(g PerspectiveGap) bool {
		return g.Attribute == gap.Attribute && g.Language == gap.Language
	})
	if i >= 0 {
		gap = p.Gaps[i]
		p.Gaps = slices.Delete(p.Gaps, i, i+1)
	}

	gap.LastAt = at
	p.Gaps = slices.Insert(p.Gaps, 0, gap)
	p.Gaps = p.Gaps[:min(len(p.Gaps), maxPerspectiveGaps)]
}
