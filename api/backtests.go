package api

import (
	"encoding/json"
	"time"

	"ticketing/domain"
)

// Backtest is a run of a plugin version over stored content. Its verdicts have no effect.
type Backtest struct {
	ID         domain.ID            `json:"id"`
	Rule       string               `json:"rule"`
	Space      string               `json:"space,omitzero"` // set for a space's own rule
	Version    string               `json:"version,omitempty"`
	Digest     string               `json:"digest"`
	State      domain.BacktestState `json:"state"`
	Kinds      []string             `json:"kinds"`
	From       time.Time            `json:"from,omitzero"`
	To         time.Time            `json:"to,omitzero"`
	CPU        float64              `json:"cpu"`
	Labels     int                  `json:"labels"` // the number of labels provided
	Done       uint64               `json:"done"`
	Total      uint64               `json:"total"` // the estimated number of items; 0: not yet known
	Why        string               `json:"why,omitempty"`
	By         domain.ID            `json:"by,omitzero"`
	ByName     string               `json:"byName,omitempty"`
	At         time.Time            `json:"at"`
	EndedAt    time.Time            `json:"endedAt,omitzero"`
	Config     json.RawMessage      `json:"config,omitzero"` // omitted in lists, like Report
	ConfigFrom domain.ConfigSource  `json:"configFrom,omitempty"`
	Report     *BacktestReport      `json:"report,omitzero"`
	Limits     *domain.RuleLimits   `json:"limits,omitzero"` // set if they replace the rule's limits
}

// BacktestReport compares a version's verdicts with the actual decisions. An item counts as caught if the verdict is
// hold or reject.
type BacktestReport struct {
	Judged    uint64        `json:"judged"`
	Failed    uint64        `json:"failed"`
	Missing   uint64        `json:"missing"` // decisions whose item was deleted
	Unseen    uint64        `json:"unseen"`  // decisions made before the server stored evidence
	Matrix    []BacktestRow `json:"matrix"`
	Automatic Confusion     `json:"automatic"` // compared with the rules' decisions
	Human     Confusion     `json:"human"`     // compared with human decisions
	// Labels compares with the provided labels. It is nil if no evaluated item has a label.
	Labels     *Confusion      `json:"labels,omitzero"`
	NewCaught  uint64          `json:"newlyCaughtCount"`
	NewFree    uint64          `json:"newlyReleasedCount"`
	Caught     []domain.Sample `json:"newlyCaught"`
	Released   []domain.Sample `json:"newlyReleased"`
	Fuel       uint64          `json:"fuel"`
	MaxFuel    uint64          `json:"maxFuel"`
	Micros     uint64          `json:"microseconds"`
	MeanFuel   uint64          `json:"meanFuel"`
	MeanMicros float64         `json:"meanMicroseconds"`
	// Unrecorded counts the evaluated items for which a field that the version reads is unknown, because they are older.
	Unrecorded uint64 `json:"unrecorded,omitzero"`
	// WouldLabel counts the items whose author the version would have labeled. Later items do not see those labels.
	WouldLabel uint64 `json:"wouldLabel,omitzero"`
	// Failures are samples of the items on which the version failed.
	Failures []domain.Sample `json:"failures,omitempty"`
}

// Labelled returns the comparison with the provided labels, or the zero value if no evaluated item has a label.
func (r *BacktestReport) Labelled() (c Confusion) {
	if r.Labels != nil {
		c = *r.Labels
	}
	return c
}

// BacktestRow counts the items for which the version returned one action, by their current status.
type BacktestRow struct {
	Action   domain.Action `json:"action"`
	Pending  uint64        `json:"pending"`
	Approved uint64        `json:"approved"`
	Rejected uint64        `json:"rejected"`
	Held     uint64        `json:"held"`
}

// Confusion is a confusion matrix with its precision, recall and F1 score.
type Confusion struct {
	domain.Confusion
	Precision float64 `json:"precision"`
	Recall    float64 `json:"recall"`
	F1        float64 `json:"f1"`
}

// NewBacktest is the request to start a backtest. Config defaults to the rule's current configuration, or else to that
// of the built-in rule. By default, the backtest covers the kinds in the rule's scope and all dates, and uses a quarter
// of a CPU core.
type NewBacktest struct {
	Rule   string          `json:"rule"`
	Digest string          `json:"digest"`
	Config json.RawMessage `json:"config,omitempty"`
	Kinds  []string        `json:"kinds,omitempty"`
	From   time.Time       `json:"from,omitzero"`
	To     time.Time       `json:"to,omitzero"`
	CPU    float64         `json:"cpu,omitzero"`
	Labels []Label         `json:"labels,omitempty"` // at most domain.MaxLabels, one per item

	Limits *domain.RuleLimits `json:"limits,omitzero"` // nil uses the rule's limits
}

// Label marks an item as good or bad. It identifies the item by its ID or its import key.
type Label struct {
	ID    domain.ID `json:"id,omitzero"`
	Key   string    `json:"key,omitempty"`
	Label string    `json:"label"` // good or bad
}

// BacktestProgress is a progress update for a backtest.
type BacktestProgress struct {
	Type  string               `json:"type"` // progress or end
	State domain.BacktestState `json:"state"`
	Done  uint64               `json:"done"`
	Total uint64               `json:"total"`
	Why   string               `json:"why,omitempty"`
}
