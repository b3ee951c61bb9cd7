package api

import (
	"encoding/json"
	"time"

	"ticketing/domain"
)

// Backtest is a version that is tried on what is stored.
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
	Labels     int                  `json:"labels"` // how many it was given
	Done       uint64               `json:"done"`
	Total      uint64               `json:"total"` // 0: not known yet
	Why        string               `json:"why,omitempty"`
	By         domain.ID            `json:"by,omitzero"`
	ByName     string               `json:"byName,omitempty"`
	At         time.Time            `json:"at"`
	EndedAt    time.Time            `json:"endedAt,omitzero"`
	Config     json.RawMessage      `json:"config,omitzero"` // where it stands alone, as Report
	ConfigFrom domain.ConfigSource  `json:"configFrom,omitempty"`
	Report     *BacktestReport      `json:"report,omitzero"`
}

// BacktestReport compares a version's answers with what was decided. An item is caught by an answer of hold or reject.
type BacktestReport struct {
	Judged     uint64          `json:"judged"`
	Failed     uint64          `json:"failed"`
	Missing    uint64          `json:"missing"` // decisions whose item was deleted
	Unseen     uint64          `json:"unseen"`  // decisions from before the server kept what the rules saw
	Matrix     []BacktestRow   `json:"matrix"`
	Automatic  Confusion       `json:"automatic"`       // against what the rules decided
	Human      Confusion       `json:"human"`           // against what people decided
	Labels     *Confusion      `json:"labels,omitzero"` // against the labels that it was given; nil: of what it judged, nothing has one
	NewCaught  uint64          `json:"newlyCaughtCount"`
	NewFree    uint64          `json:"newlyReleasedCount"`
	Caught     []domain.Sample `json:"newlyCaught"`
	Released   []domain.Sample `json:"newlyReleased"`
	Fuel       uint64          `json:"fuel"`
	MaxFuel    uint64          `json:"maxFuel"`
	Micros     uint64          `json:"microseconds"`
	MeanFuel   uint64          `json:"meanFuel"`
	MeanMicros float64         `json:"meanMicroseconds"`
}

// Labelled compares with the labels that the backtest was given; nothing, if of what it judged nothing has one.
func (r *BacktestReport) Labelled() (c Confusion) {
	if r.Labels != nil {
		c = *r.Labels
	}
	return c
}

// BacktestRow is one action of the version, by the status that counts now of the items that got it.
type BacktestRow struct {
	Action   domain.Action `json:"action"`
	Pending  uint64        `json:"pending"`
	Approved uint64        `json:"approved"`
	Rejected uint64        `json:"rejected"`
	Held     uint64        `json:"held"`
}

// Confusion counts answers against the truth.
type Confusion struct {
	domain.Confusion
	Precision float64 `json:"precision"`
	Recall    float64 `json:"recall"`
	F1        float64 `json:"f1"`
}

// NewBacktest asks for a backtest. What is not given is the server's default: the rule's present config, or else the one that a
// built-in rule comes with, the rule's kinds, all times, a quarter of a core.
type NewBacktest struct {
	Rule   string          `json:"rule"`
	Digest string          `json:"digest"`
	Config json.RawMessage `json:"config,omitempty"`
	Kinds  []string        `json:"kinds,omitempty"`
	From   time.Time       `json:"from,omitzero"`
	To     time.Time       `json:"to,omitzero"`
	CPU    float64         `json:"cpu,omitzero"`
	Labels []Label         `json:"labels,omitempty"` // at most domain.MaxLabels, each of another item
}

// Label says whether an item is good or bad, which it names by its id, or by the key under which it was imported.
type Label struct {
	ID    domain.ID `json:"id,omitzero"`
	Key   string    `json:"key,omitempty"`
	Label string    `json:"label"` // good or bad
}

// BacktestProgress is how far a backtest is.
type BacktestProgress struct {
	Type  string               `json:"type"` // progress or end
	State domain.BacktestState `json:"state"`
	Done  uint64               `json:"done"`
	Total uint64               `json:"total"`
	Why   string               `json:"why,omitempty"`
}
