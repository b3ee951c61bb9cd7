package api

import "time"

// Values of [Tuning.Status].
const (
	TuningProposed      = "proposed"
	TuningUnchanged     = "unchanged"       // the current thresholds already suit the budget
	TuningUnreachable   = "unreachable"     // even the most lenient thresholds exceed the budget
	TuningTooFewSamples = "too_few_samples" // of published content
	TuningNoThresholds  = "no_thresholds"   // no active rule has thresholds that can be tuned
	// TuningTooLittleHistory means that the usable part of a longer history is less than a day. The result then has no
	// daily figures, and its queue sizes are 0.
	TuningTooLittleHistory = "too_little_history"
)

// A TuningQuery has the parameters of a tuning run.
type TuningQuery struct {
	Budget int // items per day
	Days   int // of history; 0 means 28
}

// Tuning is the result of tuning hold thresholds to a review budget. Queue sizes and violations are per day, and are
// measured on the later period.
type Tuning struct {
	Status string `json:"status"`
	Budget int    `json:"budget"`

	Earlier TuningPeriod `json:"earlier"` // on which the thresholds are fitted
	Later   TuningPeriod `json:"later"`
	// Truncated reports that the run reached a limit, and covers only the newest of the requested days. Ineffective is
	// then empty.
	Truncated bool `json:"truncated"`

	CurrentQueue float64 `json:"currentQueue"`
	LowestQueue  float64 `json:"lowestQueue"` // with the most lenient thresholds

	// The next three are missing without enough samples or without thresholds. Curve is ordered by queue size.
	Current  *TuningPoint  `json:"current,omitzero"`
	Proposal *TuningPoint  `json:"proposal,omitzero"`
	Curve    []TuningPoint `json:"curve,omitzero"`
	// Drift is set if traffic changed between the periods. The proposal is then sized for the later period.
	Drift *TuningDrift `json:"drift,omitzero"`
	// Changes turn the current thresholds into the proposal.
	Changes []TuningChange `json:"changes"`

	// SuggestedPercent is a quality sampling rate that collects the missing samples without much extra work.
	SuggestedPercent float64 `json:"suggestedPercent,omitzero"`

	Untuned     []UntunedRule     `json:"untuned"`
	Ineffective []IneffectiveRule `json:"ineffective"`
}

// A TuningPeriod describes one of the two parts of the history.
type TuningPeriod struct {
	From  time.Time `json:"from"`
	To    time.Time `json:"to"`
	Days  float64   `json:"days"` // by which totals are divided
	Items int       `json:"items"`
	// Decisions counts the items that the rules queued and a moderator then decided.
	Decisions int `json:"decisions"`
	// Samples counts the reviewed random samples of published content.
	Samples         int `json:"samples"`
	SamplesRequired int `json:"samplesRequired"`
}

// Thresholds has the values of one rule's hold thresholds by their path in its configuration, such as hold.threat.
type Thresholds map[string]int

// A TuningPoint is what a choice of thresholds does per day.
type TuningPoint struct {
	Thresholds map[string]Thresholds `json:"thresholds"` // by rule
	Queue      float64               `json:"queue"`
	Missed     TuningEstimate        `json:"missed"`     // violations that are published without a review
	Legitimate TuningEstimate        `json:"legitimate"` // acceptable items that the rules send to the queue
}

// A TuningEstimate is a number of items per day, with its 95% confidence interval.
type TuningEstimate struct {
	Value float64 `json:"value"`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
}

// TuningDrift has the queue in each period under the thresholds that were fitted on the earlier one.
type TuningDrift struct {
	EarlierQueue float64 `json:"earlierQueue"`
	LaterQueue   float64 `json:"laterQueue"`
}

// A TuningChange has new hold thresholds for a rule.
type TuningChange struct {
	Rule       string     `json:"rule"`
	Generation uint64     `json:"generation"` // in which the rule last changed
	Thresholds Thresholds `json:"thresholds"`
}

// TuningShadows asks to start changes as shadows.
type TuningShadows struct {
	Changes []TuningChange `json:"changes"`
}

// Values of [UntunedRule.Reason].
const (
	UntunedInherited   = "inherited"   // the server's rule runs in the space, and only the server can tune it
	UntunedUnsupported = "unsupported" // its scores and thresholds alone do not determine what it holds
)

// An UntunedRule is a scoring rule whose thresholds the run left as they are.
type UntunedRule struct {
	Rule   string `json:"rule"`
	Reason string `json:"reason"`
}

// An IneffectiveRule never changed an outcome: every item would have had the same one without it.
type IneffectiveRule struct {
	Rule      string `json:"rule"`
	Name      string `json:"name,omitzero"` // of a rule from the rule builder
	Evaluated int    `json:"evaluated"`
	Matched   int    `json:"matched"` // always together with another rule that was at least as strict
}
