package domain

import "time"

// TrialAgreementRate is the share of a trial's agreements that get a blind review, in parts per million.
const TrialAgreementRate = 50_000

// TrialReviews is the number of reviews of each kind of disagreement after which a trial concludes at the latest.
const TrialReviews = 20

// A TrialEntry enters external content into a trial, in which the rules run beside the caller's current filter, the
// incumbent, and enforce nothing.
type TrialEntry struct {
	Trial int64 `cbor:"1,keyasint"` // see [Space.TrialID]
	// Incumbent is ActionNone if the caller sent no verdict. The content is then allowed, and not compared.
	Incumbent Action `cbor:"2,keyasint,omitempty"`
}

// Action returns the action that applies to the content.
func (e TrialEntry) Action() Action { return max(e.Incumbent, ActionAllow) }

// TrialActions are the two verdicts about content in a trial. Only the incumbent's has an effect.
type TrialActions struct {
	Rules     Action `cbor:"1,keyasint" json:"rules"`
	Incumbent Action `cbor:"2,keyasint" json:"incumbent"`
}

// A TrialGroup says which filters stopped an item, by holding or rejecting it. Each group is sampled on its own.
type TrialGroup uint8

// The groups of a trial.
const (
	StoppedByNeither TrialGroup = iota
	StoppedByRules
	StoppedByIncumbent
	StoppedByBoth
)

// Group returns the group of content with these verdicts.
func (a TrialActions) Group() (g TrialGroup) {
	if a.Rules >= ActionHold {
		g |= StoppedByRules
	}
	if a.Incumbent >= ActionHold {
		g |= StoppedByIncumbent
	}
	return g
}

// Disagreement reports whether only one of the filters stopped the group's items.
func (g TrialGroup) Disagreement() bool { return g == StoppedByRules || g == StoppedByIncumbent }

// InTrial reports whether this is the first decision about content in a trial. Its status is then the incumbent's, and
// no later automatic decision replaces it.
func (d *Decision) InTrial() bool { return d.Trial != TrialActions{} }

// TrialID identifies the space's current or last trial. A later trial has a higher ID, and 0 means that there was none.
func (s *Space) TrialID() int64 {
	if s.TrialStartedAt.IsZero() {
		return 0
	}
	return s.TrialStartedAt.UnixMilli()
}

// SetTrial starts or ends a trial. It does nothing if the space is already in that state.
func (s *Space) SetTrial(on bool, at time.Time) {
	switch {
	case on && !s.Trial:
		s.TrialStartedAt = time.UnixMilli(max(at.UnixMilli(), s.TrialID()+1)).UTC()
		s.TrialEndedAt = time.Time{}
	case !on && s.Trial:
		s.TrialEndedAt = at
	}
	s.Trial = on
}

// EvTrialStarted is the type of [TrialStarted].
const EvTrialStarted EventType = 109

// TrialStarted says that an API key has started a trial.
type TrialStarted struct {
	Space string `cbor:"1,keyasint"`
	Key   string `cbor:"2,keyasint"` // its name
}

// Header routes the event to slot 0, where tickets about rules are stored.
func (TrialStarted) Header() (EventType, ID, ID, uint32) { return EvTrialStarted, ID{}, ID{}, 0 }

// TrialTicketRule is the Rule of the ticket about a [TrialStarted]. It stands for all rules of the space.
func TrialTicketRule(space string) string { return SpaceRuleName(space, "*") }

// AboutTrial reports whether the ticket tells a space's operators that an API key has started a trial.
func (t Ticket) AboutTrial() bool { return t.Kind == TicketRule && t.Rule == TrialTicketRule(t.Space) }

// A TrialTally counts one group of a trial.
type TrialTally struct {
	Items      int `cbor:"1,keyasint,omitempty"`
	Reviewed   int `cbor:"2,keyasint,omitempty"`
	Violations int `cbor:"3,keyasint,omitempty"` // among the reviewed items
}

// TrialCounts are the input of a trial's report. They identify no content, so they outlast its erasure.
type TrialCounts struct {
	Groups [StoppedByBoth + 1]TrialTally `cbor:"1,keyasint"`
	// Uncompared counts the items that came without the incumbent's verdict.
	Uncompared int `cbor:"2,keyasint,omitempty"`
	// Skipped counts the items that were selected for a review while the backlog was full.
	Skipped int `cbor:"3,keyasint,omitempty"`
}

// Add adds the counts of another part of the same trial.
func (c *TrialCounts) Add(more *TrialCounts) {
	for i, g := range more.Groups {
		sum := &c.Groups[i]
		sum.Items += g.Items
		sum.Reviewed += g.Reviewed
		sum.Violations += g.Violations
	}
	c.Uncompared += more.Uncompared
	c.Skipped += more.Skipped
}

// A TrialExample is a reviewed item that at least one filter got wrong.
type TrialExample struct {
	Actions   TrialActions `cbor:"1,keyasint"`
	Violation bool         `cbor:"2,keyasint,omitempty"`
	Excerpt   string       `cbor:"3,keyasint"`
	StoppedBy []string     `cbor:"4,keyasint,omitempty"` // the rules that held or rejected it
}

// TrialResults are the stored results of one trial.
type TrialResults struct {
	Counts TrialCounts `cbor:"1,keyasint"`
	Open   int         `cbor:"2,keyasint,omitempty"` // samples that wait for a review
	// Examples has at most [MaxTrialExamples] for each group and outcome of the review.
	Examples []TrialExample `cbor:"3,keyasint,omitempty"`
	// Earlier has the number of compared items of each earlier trial that had any, by [Space.TrialID].
	Earlier map[int64]int `cbor:"4,keyasint,omitempty"`
}

// MaxTrialExamples limits each kind of example in [TrialResults].
const MaxTrialExamples = 5
