package domain

import (
	"context"
	"time"
)

// BacktestState is the lifecycle state of a backtest.
type BacktestState string

// The states of a backtest.
const (
	BacktestQueued    BacktestState = "queued"
	BacktestRunning   BacktestState = "running"
	BacktestDone      BacktestState = "done"
	BacktestFailed    BacktestState = "failed"
	BacktestCancelled BacktestState = "cancelled"
)

// Ended reports whether the state is final.
func (s BacktestState) Ended() bool {
	return s == BacktestDone || s == BacktestFailed || s == BacktestCancelled
}

// ConfigSource is where the configuration of a backtest comes from.
type ConfigSource string

// The sources of a configuration, in order of precedence.
const (
	ConfigGiven   ConfigSource = "given" // provided in the request
	ConfigOfRule  ConfigSource = "rule"
	ConfigBuiltin ConfigSource = "builtin"
	ConfigNone    ConfigSource = "none"
)

// Words describes the source for display. It returns "" for old backtests, which did not record their source.
func (s ConfigSource) Words() string {
	switch s {
	case ConfigGiven:
		return "provided for this backtest"
	case ConfigOfRule:
		return "the rule's current configuration"
	case ConfigBuiltin:
		return "the built-in rule's default configuration"
	case ConfigNone:
		return "none (not provided, and the rule has none yet)"
	}
	return ""
}

// Backtest is a run of a candidate plugin version over stored content. Its verdicts have no effect.
type Backtest struct {
	ID      ID         `cbor:"1,keyasint" json:"id"`
	Rule    string     `cbor:"2,keyasint" json:"rule"`
	Digest  Digest     `cbor:"3,keyasint" json:"digest"`
	Version string     `cbor:"4,keyasint,omitempty" json:"version,omitzero"`
	Config  []byte     `cbor:"5,keyasint,omitempty" json:"-"`
	Kinds   []ItemKind `cbor:"6,keyasint,omitempty" json:"kinds,omitzero"` // empty: all
	From    time.Time  `cbor:"7,keyasint,omitzero" json:"from,omitzero"`
	To      time.Time  `cbor:"8,keyasint,omitzero" json:"to,omitzero"`
	// CPU is the share of one CPU core that the backtest may use (default 0.25).
	CPU   float64       `cbor:"9,keyasint,omitempty" json:"cpu"`
	State BacktestState `cbor:"10,keyasint" json:"state"`
	Done  uint64        `cbor:"11,keyasint,omitempty" json:"done"` // the number of items evaluated so far
	// Total is the estimated number of items, or 0 if not yet known.
	Total   uint64          `cbor:"12,keyasint,omitempty" json:"total"`
	Why     string          `cbor:"13,keyasint,omitempty" json:"why,omitzero"`
	By      ID              `cbor:"14,keyasint,omitzero" json:"by,omitzero"`
	At      time.Time       `cbor:"15,keyasint" json:"at"`
	EndedAt time.Time       `cbor:"16,keyasint,omitzero" json:"endedAt,omitzero"`
	Report  *BacktestReport `cbor:"17,keyasint,omitempty" json:"report,omitzero"` // partial while the backtest runs
	// Progress is the checkpoint for resuming after a restart.
	Progress []byte `cbor:"18,keyasint,omitempty" json:"-"`
	Labels   int    `cbor:"19,keyasint,omitempty" json:"labels"` // the number of labels provided

	ConfigFrom ConfigSource `cbor:"20,keyasint,omitempty" json:"configFrom,omitzero"`
	// Space is set for a backtest of a space's own rule, which covers only that space's content.
	Space string `cbor:"38,keyasint,omitempty" json:"space,omitzero"`
	// Limits replaces the limits of the rule, unless it is nil.
	Limits *RuleLimits `cbor:"1100,keyasint,omitempty" json:"limits,omitzero"`
}

// BacktestReport compares a candidate's verdicts with the actual decisions. An item counts as caught if the verdict is
// hold or reject.
type BacktestReport struct {
	Judged uint64 `cbor:"1,keyasint" json:"judged"`
	Failed uint64 `cbor:"2,keyasint,omitempty" json:"failed"`
	// Missing counts the decisions whose evidence was deleted with their item.
	Missing uint64 `cbor:"3,keyasint,omitempty" json:"missing"`
	// Matrix counts items by the candidate's action (first index) and their current status (second index: pending,
	// approved, rejected, held).
	Matrix    [5][4]uint64 `cbor:"4,keyasint" json:"-"`
	Human     Confusion    `cbor:"5,keyasint" json:"human"`     // compared with human decisions
	Automatic Confusion    `cbor:"6,keyasint" json:"automatic"` // compared with whether the rules caught the item
	// Labels compares with the provided labels. Each evaluated revision of a labeled item counts.
	Labels    Confusion `cbor:"7,keyasint" json:"labels"`
	Caught    []Sample  `cbor:"8,keyasint,omitempty" json:"newlyCaught,omitzero"`
	Released  []Sample  `cbor:"9,keyasint,omitempty" json:"newlyReleased,omitzero"`
	NewCaught uint64    `cbor:"10,keyasint,omitempty" json:"newlyCaughtCount"`
	NewFree   uint64    `cbor:"11,keyasint,omitempty" json:"newlyReleasedCount"`
	Fuel      uint64    `cbor:"12,keyasint,omitempty" json:"fuel"`
	MaxFuel   uint64    `cbor:"13,keyasint,omitempty" json:"maxFuel"`
	Micros    uint64    `cbor:"14,keyasint,omitempty" json:"micros"` // the time spent in the rule
	// Unseen counts the decisions that were made before the server started to store evidence.
	Unseen uint64 `cbor:"15,keyasint,omitempty" json:"unseen"`
	// Unrecorded counts the evaluated items from before format 9, if the candidate reads a field that they lack.
	Unrecorded uint64 `cbor:"700,keyasint,omitempty" json:"unrecorded,omitzero"`
	// WouldLabel counts the items whose author the candidate would have labeled. A backtest does not simulate these
	// labels, so later items do not see them.
	WouldLabel uint64 `cbor:"701,keyasint,omitempty" json:"wouldLabel,omitzero"`
	// Failures are samples of the items on which the candidate failed.
	Failures []Sample `cbor:"702,keyasint,omitempty" json:"failures,omitzero"`
}

// A Confusion is a confusion matrix, which compares verdicts with the ground truth.
type Confusion struct {
	TruePositive  uint64 `cbor:"1,keyasint,omitempty" json:"truePositive"`
	FalsePositive uint64 `cbor:"2,keyasint,omitempty" json:"falsePositive"`
	TrueNegative  uint64 `cbor:"3,keyasint,omitempty" json:"trueNegative"`
	FalseNegative uint64 `cbor:"4,keyasint,omitempty" json:"falseNegative"`
}

// Add counts one verdict. caught is the prediction, and bad is the ground truth.
func (c *Confusion) Add(caught, bad bool) {
	switch {
	case caught && bad:
		c.TruePositive++
	case caught:
		c.FalsePositive++
	case bad:
		c.FalseNegative++
	default:
		c.TrueNegative++
	}
}

// Total returns the number of verdicts counted.
func (c Confusion) Total() uint64 {
	return c.TruePositive + c.FalsePositive + c.TrueNegative + c.FalseNegative
}

// Precision returns TP/(TP+FP), the share of caught items that are bad, or 0 if no item was caught.
func (c Confusion) Precision() float64 { return ratio(c.TruePositive, c.TruePositive+c.FalsePositive) }

// Recall returns TP/(TP+FN), the share of bad items that were caught, or 0 if no item is bad.
func (c Confusion) Recall() float64 { return ratio(c.TruePositive, c.TruePositive+c.FalseNegative) }

// F1 is the harmonic mean of precision and recall, 2TP/(2TP+FP+FN).
func (c Confusion) F1() float64 {
	return ratio(2*c.TruePositive, 2*c.TruePositive+c.FalsePositive+c.FalseNegative)
}

// Ratios are precision, recall and F1 for display. A ratio with a denominator of 0 is undefined, and NaN here.
type Ratios struct{ Precision, Recall, F1 float64 }

// Ratios returns the ratios for display. [Confusion.Precision] and the others return 0 where these are NaN.
func (c Confusion) Ratios() Ratios {
	tp := float64(c.TruePositive)
	fp := float64(c.FalsePositive)
	fn := float64(c.FalseNegative)
	return Ratios{Precision: tp / (tp + fp), Recall: tp / (tp + fn), F1: 2 * tp / (2*tp + fp + fn)}
}

func ratio(a, b uint64) float64 {
	if b == 0 {
		return 0
	}
	return float64(a) / float64(b)
}

// A Sample is an item for which the candidate's verdict differs from the actual decision, or on which it failed.
type Sample struct {
	Kind    ItemKind `cbor:"1,keyasint" json:"kind"`
	Subject ID       `cbor:"2,keyasint" json:"subject"`
	Author  ID       `cbor:"3,keyasint" json:"author"`
	Text    string   `cbor:"4,keyasint" json:"text"` // an excerpt of up to 300 bytes
	Was     Status   `cbor:"5,keyasint" json:"was"`
	Now     Action   `cbor:"6,keyasint" json:"now"`
	Detail  string   `cbor:"7,keyasint,omitempty" json:"detail,omitzero"`
	Human   bool     `cbor:"8,keyasint,omitempty" json:"human,omitzero"` // whether a moderator decided

	// Failure is the cause of the candidate's failure.
	Decision ID     `cbor:"9,keyasint,omitzero" json:"decisionId,omitzero"`
	Failure  string `cbor:"10,keyasint,omitempty" json:"failure,omitzero"`
}

// StartBacktest queues a backtest.
type StartBacktest struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal  `cbor:"2,keyasint"`
	Rule   string     `cbor:"3,keyasint"`
	Digest Digest     `cbor:"4,keyasint"`
	Config []byte     `cbor:"5,keyasint,omitempty"`
	Kinds  []ItemKind `cbor:"6,keyasint,omitempty"`
	From   time.Time  `cbor:"7,keyasint,omitzero"`
	To     time.Time  `cbor:"8,keyasint,omitzero"`
	CPU    float64    `cbor:"9,keyasint,omitempty"` // the share of one CPU core, from 0.01 to 1; 0 means 0.25
	Labels Labels     `cbor:"10,keyasint,omitzero"` // additional ground truth, stored with the backtest
	// ConfigFrom is set by the service. Callers leave it empty.
	ConfigFrom ConfigSource `cbor:"11,keyasint,omitempty"`
	Space      string       `cbor:"29,keyasint,omitempty"` // see Backtest.Space

	Limits *RuleLimits `cbor:"1100,keyasint,omitempty"` // see Backtest.Limits; not allowed in a space
}

// BacktestService runs candidate plugin versions over stored content.
type BacktestService interface {
	// StartBacktest queues a backtest. Only one runs at a time. It returns Conflict if the version has not passed its
	// golden tests.
	StartBacktest(ctx context.Context, c StartBacktest) (Backtest, error)
	// Backtests lists the most recent backtests of the server and all spaces, newest first, without their reports.
	Backtests(ctx context.Context, limit int) ([]Backtest, error)
	// Backtest returns a backtest with its report, which is partial while the backtest runs.
	Backtest(ctx context.Context, id ID) (Backtest, error)
	// CancelBacktest cancels a backtest. It has no effect if the backtest has already ended.
	CancelBacktest(ctx context.Context, by Principal, id ID) (Backtest, error)
}
