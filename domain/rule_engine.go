package domain

import (
	"context"
	"time"
)

// RuleEngine runs rule sets. It is implemented by package plugins/host.
type RuleEngine interface {
	// Check validates a module statically, without compiling or running it, and returns its manifest. It returns an
	// Invalid error that describes the problem and its location.
	Check(module []byte) (Manifest, error)
	// Compile compiles an uploaded module in a separate process, and caches the result. It returns Invalid if the
	// module cannot be compiled within the resource limits.
	Compile(ctx context.Context, d Digest) error
	// Probe runs the module's golden tests and returns the failures. It returns Invalid if the module does not start.
	Probe(ctx context.Context, d Digest) ([]GoldenFault, error)
	// Prove runs the golden tests of the modules that a rule set uses, once per module and process. If a test fails, it
	// returns an Invalid error that names the rule. A failure in a rule's previous version is not an error, but that
	// version is then not used as a fallback.
	Prove(ctx context.Context, set RuleSet) error
	// Prepare calls Prove and loads everything that the rule set needs, so that Open is fast and does not fail. It
	// instantiates each rule with its configuration, and returns an Invalid error that names the rule if either is
	// faulty.
	//
	// Modules that other generations use stay loaded. Prepare also keeps an instance of each changed rule for every
	// open [Judge], so that [Judge.Next] rarely has to start one.
	Prepare(ctx context.Context, set RuleSet) error
	// Open returns a Judge for the rule set. The caller must close it.
	Open(ctx context.Context, set RuleSet) (Judge, error)
}

// RuleConsole lets operators inspect and test the rule engine of one node.
type RuleConsole interface {
	// Limits returns a rule's default limits, and the highest limits that an operator can set.
	Limits() (usual, most RuleLimits)
	// Effective returns the limits under which a rule runs. Each is the operator's setting or else the server's
	// default, capped by the manifest and by the server's maximum. Scripts, condition rules and modules that declare
	// their memory can get higher defaults.
	Effective(rule Rule, m Manifest) RuleLimits
	// Usage returns each version's resource usage on this node since it was opened.
	Usage() []RuleUsage
	// Logs returns the newest lines that a rule logged on this node, oldest first.
	Logs(rule string, limit int) []RuleLog
	// Try runs one rule on an item with empty state, or after the item's [Scenario], and stores nothing. It also
	// returns the lines that the rule logged.
	Try(ctx context.Context, rule Rule, item *Item) (RuleOutcome, []RuleLog, error)
	// Consult returns a Judge for the active version of one rule, for items that must leave no trace. The rule's log is
	// discarded, and its usage is not recorded. The caller must close the Judge.
	Consult(ctx context.Context, rule Rule) (Judge, error)
}

// RuleUsage is the cost of one version on one node.
type RuleUsage struct {
	Node    string    `cbor:"1,keyasint,omitempty" json:"node,omitzero"`
	Rule    string    `cbor:"2,keyasint" json:"rule"`
	Version string    `cbor:"3,keyasint" json:"version"`
	Digest  Digest    `cbor:"4,keyasint" json:"digest"`
	Role    string    `cbor:"5,keyasint" json:"role"` // active, canary or shadow
	Calls   uint64    `cbor:"6,keyasint" json:"calls"`
	Failed  uint64    `cbor:"7,keyasint,omitempty" json:"failed"`
	Fuel    uint64    `cbor:"8,keyasint,omitempty" json:"fuel"`   // units
	Micros  uint64    `cbor:"9,keyasint,omitempty" json:"micros"` // wall time in the rule
	Share   float64   `cbor:"10,keyasint,omitempty" json:"share"` // the share of one CPU core used since Since
	Since   time.Time `cbor:"11,keyasint" json:"since"`
}

// MaxRuleLogLines is how many lines of each rule a node keeps.
const MaxRuleLogLines = 200

// RuleLog is a line that a rule logged.
type RuleLog struct {
	At      time.Time `cbor:"1,keyasint" json:"at"`
	Node    string    `cbor:"2,keyasint,omitempty" json:"node,omitzero"`
	Rule    string    `cbor:"3,keyasint" json:"rule"`
	Version string    `cbor:"4,keyasint" json:"version"`
	Level   string    `cbor:"5,keyasint" json:"level"` // debug, info, warn or error
	Text    string    `cbor:"6,keyasint" json:"text"`
	Item    ID        `cbor:"7,keyasint,omitzero" json:"item,omitzero"`
	// Author and ItemAt identify the revision of Item, so that the line can be withheld once that is deleted.
	Author ID        `cbor:"8,keyasint,omitzero" json:"-"`
	ItemAt time.Time `cbor:"9,keyasint,omitzero" json:"-"`
	// Decision is the decision about that revision in which the rule failed, if any. It is set in API responses.
	Decision ID `cbor:"-" json:"decision,omitzero"`
}

// RuleTrip reports that a node's circuit breaker has tripped for a version. This happens when the version fails for 5
// distinct authors within 60 seconds, or for more than 10 within 1,000 calls.
type RuleTrip struct {
	Rule   string `cbor:"1,keyasint" json:"rule"`
	Digest Digest `cbor:"2,keyasint" json:"digest"`
	Cause  string `cbor:"3,keyasint" json:"cause"`
	Role   string `cbor:"4,keyasint" json:"role"`
	// Config is the digest of the configuration. Zero matches any configuration.
	Config Digest `cbor:"5,keyasint,omitzero" json:"config,omitzero"`
}

// A Judge holds one shard's instances of a rule set. It is not safe for concurrent use.
type Judge interface {
	// Judge runs every rule that applies to the item, in order. A rule's failure is reported in its outcome, with the
	// action from its failure policy. The caller owns the result.
	Judge(item *Item, state RuleState) Judgement
	// Next is like [RuleEngine.Open], but takes over the instances of unchanged rules. The new Judge must be used by
	// the same goroutine. The receiver remains usable, and starts new instances if needed. The caller must close both.
	Next(ctx context.Context, set RuleSet) (Judge, error)
	// Close frees the instances.
	Close()
}

// A Judgement is the result of running a rule set on one item.
type Judgement struct {
	Outcomes []RuleOutcome
	Shadows  []ShadowOutcome
	// Failed holds the outcomes of versions that failed and were replaced by a fallback; see [RuleOutcome.FellBack].
	// They are used only for statistics.
	Failed []RuleOutcome
	// Reads records, for each outcome, the data that the rule read from its state and from lists outside its
	// configuration. The data is in call order, and is used for replay. An entry is nil if the rule read nothing, and
	// Reads is nil if no rule did.
	Reads [][]byte
	// RestartFuel is the fuel used to replace instances that were lost to failures. It is not part of any outcome.
	RestartFuel uint64
	// Notes holds what the marked rules say about an [Item.Draft], before exemptions by other plugins.
	Notes []DraftNote
}

// A ShadowOutcome is the verdict of a shadow version. It is used only for statistics.
type ShadowOutcome struct {
	RuleOutcome
	Actual Action // the rule's actual action or, if Alone is set, the combined action of all rules
	Alone  bool   // the rule has no active version
}

// Would returns the value that Actual would have if the shadow were active. If Alone is set, this is the stricter of
// the two actions.
func (o *ShadowOutcome) Would() Action {
	if o.Alone {
		return max(o.Actual, o.Action)
	}
	return o.Action
}

// MaxRuleMemory limits a rule's state in one slot, in bytes as counted by [CounterSize] and [ValueSize]. Expired
// entries count until they are cleaned up.
const MaxRuleMemory = 1 << 20

// rowSize is the fixed overhead of a counter or a value, in bytes.
const rowSize = 64

// CounterSize returns the bytes that a counter uses toward [MaxRuleMemory], regardless of its sums.
func CounterSize(key []byte) int { return rowSize + len(key) }

// ValueSize returns the bytes that a key and its value use toward [MaxRuleMemory].
func ValueSize(key, value []byte) int { return rowSize + len(key) + len(value) }

// RuleState is the storage that rules keep between items. It is shared by all authors in a slot, and writes are
// committed with the verdict. Each rule can access only its own entries. A shadow's writes are discarded if the rule
// also has an active version.
type RuleState interface {
	// AddCounter adds delta to the counter for a rule, namespace and key, and returns its sum over the window that ends
	// at the item's time. The window has twelve buckets, so the sum covers between 11/12 and all of it. AddCounter
	// returns false, and counts nothing, if a new counter would exceed [MaxRuleMemory].
	AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration, at time.Time) (sum int64, ok bool)
	// Value returns the value that a rule stored under key, unless it has expired at the given time. The state owns the
	// returned bytes, so the caller must copy them.
	Value(rule string, key []byte, at time.Time) ([]byte, bool)
	// SetValue stores a copy of value until at+ttl, or indefinitely if ttl is 0. A nil value deletes the key. SetValue
	// returns false, and keeps the old value, if the write would exceed [MaxRuleMemory].
	SetValue(rule string, key, value []byte, ttl time.Duration, at time.Time) bool
	// Mark returns a savepoint, and Rewind undoes all writes since a savepoint. Savepoints can be nested, and are valid
	// only for the current item.
	Mark() int
	Rewind(mark int)
}

// A RuleScope is a [RuleState] that restricts which rules run on an item. Asks reports whether a rule should run.
type RuleScope interface {
	RuleState
	Asks(rule string) bool
}

// ModuleSource loads modules by digest. Module returns NotFound for an unknown digest.
type ModuleSource interface {
	Module(ctx context.Context, d Digest) ([]byte, error)
}
