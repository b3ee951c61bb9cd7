package domain

import (
	"bytes"
	"time"
)

// FailurePolicy determines how an item is treated when a rule fails on it.
type FailurePolicy uint8

const (
	FailHold   FailurePolicy = iota // hold the item for human review (the default)
	FailAllow                       // continue as if the rule had no objection
	FailReject                      // reject the item
)

var failureNames = [...]string{"hold", "allow", "reject"}

func (p FailurePolicy) String() string {
	if int(p) < len(failureNames) {
		return failureNames[p]
	}
	return ""
}

// Action returns the action that replaces a failed rule's verdict.
func (p FailurePolicy) Action() Action {
	switch p {
	case FailAllow:
		return ActionNone
	case FailReject:
		return ActionReject
	}
	return ActionHold
}

// MarshalText returns the policy's name.
func (p FailurePolicy) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalText parses a policy name. It returns an Invalid error for an unknown name.
func (p *FailurePolicy) UnmarshalText(text []byte) error {
	for i, n := range failureNames {
		if n == string(text) {
			*p = FailurePolicy(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown failure policy %q. Valid policies are hold, allow and reject.", text)
}

// Rule is an entry in the rule set. It has the same name as its plugin.
type Rule struct {
	Name    string `cbor:"1,keyasint"`
	Active  Digest `cbor:"2,keyasint"`           // zero if the rule is retired or has only a shadow
	Version string `cbor:"3,keyasint,omitempty"` // the version name of Active
	// Trusted means that Active is built in. It is informational, and does not affect the rule's limits.
	Trusted   bool          `cbor:"4,keyasint,omitempty"`
	Config    []byte        `cbor:"5,keyasint,omitempty"` // JSON object for tk_init
	OnFailure FailurePolicy `cbor:"6,keyasint,omitempty"`
	Scope     []ItemKind    `cbor:"7,keyasint,omitempty"` // empty: every kind
	Previous  Digest        `cbor:"8,keyasint"`           // the version that a rollback activates if there is no canary
	PrevConf  []byte        `cbor:"9,keyasint,omitempty"` // the configuration of Previous
	Changed   uint64        `cbor:"10,keyasint"`          // the generation of the last change; the rule's ETag

	PrevVersion string     `cbor:"11,keyasint,omitempty"` // the version name of Previous
	Shadow      *Candidate `cbor:"12,keyasint,omitempty"` // runs on a copy of the state, for statistics only
	Canary      *Candidate `cbor:"13,keyasint,omitempty"` // replaces Active for a share of the authors
	Limits      RuleLimits `cbor:"14,keyasint,omitzero"`  // the limits that the operator has set
	Signed      bool       `cbor:"15,keyasint,omitempty"` // whether only signed versions may run
	// SuspendedUntil is set while the active version is quarantined and no good version can replace it. The failure
	// policy then applies to every item.
	SuspendedUntil time.Time `cbor:"16,keyasint,omitzero"`
	// Barred means that Previous cannot be the fallback when the active version fails, because it is quarantined or
	// lacks a required signature.
	Barred bool `cbor:"17,keyasint,omitempty"`
	// BeforeSending shows the rule's message to the author of a draft. The builder's rules have their own marks, in
	// Config.
	BeforeSending bool `cbor:"18,keyasint,omitempty"`
	// ForNames tells [RuleConsole.Try] and [RuleConsole.Consult] that the items are display names or handles, so that
	// they skip the conditions that apply only to content. It is never stored.
	ForNames bool `cbor:"-" json:"-"`
}

// A Candidate is a plugin version that a rule runs as its shadow or canary before activation.
type Candidate struct {
	Digest  Digest `cbor:"1,keyasint"`
	Version string `cbor:"2,keyasint,omitempty"`
	Config  []byte `cbor:"3,keyasint,omitempty"` // JSON object
	Share   uint32 `cbor:"4,keyasint,omitempty"` // the share of authors, out of 10,000; 0 for a shadow
	// Auto lets the server promote or roll back a canary automatically, based on its results.
	Auto  bool      `cbor:"5,keyasint,omitempty"`
	Since time.Time `cbor:"6,keyasint"`
	By    ID        `cbor:"7,keyasint,omitzero"`
	// MinJudged and MinSeconds are how many items a canary must evaluate, and how long it must run, before promotion.
	// Zero selects [CanaryJudged] and [CanaryTime].
	MinJudged  uint32 `cbor:"8,keyasint,omitempty"` // items
	MinSeconds uint32 `cbor:"9,keyasint,omitempty"`
}

// Same reports whether other is the same rollout as c, so that they share statistics. It ignores Share, and returns
// false if other is nil.
func (c *Candidate) Same(other *Candidate) bool {
	return other != nil && c.Digest == other.Digest && c.Since.Equal(other.Since) && bytes.Equal(c.Config, other.Config)
}

// The default number of items and running time that a canary needs for automatic promotion.
const (
	CanaryJudged = 500
	CanaryTime   = 10 * time.Minute
)

// Thresholds for the automatic rollback of a canary. Cost and shift are relative to the active version in the same
// period. Failures are checked immediately, and the others once the canary has evaluated enough items.
const (
	CanaryMaxFailures = 0.01 // the share of items on which the canary may fail
	CanaryMinFailures = 5    // fewer failures cause no immediate rollback
	CanaryMaxCost     = 2.0  // the ratio of fuel per item, or of time if unmetered
	CanaryMaxShift    = 0.05 // the absolute difference in the share of held or rejected items
)

// CanaryShares is the number of buckets into which authors are hashed for canary rollouts.
const CanaryShares = 10_000

// Chosen reports whether the candidate evaluates an author's items. An author's bucket depends only on their ID and the
// rule's name, so increasing Share only adds authors.
func (c *Candidate) Chosen(rule string, author ID) bool {
	return c != nil && Hash64([]byte(rule), author[:])%CanaryShares < uint64(c.Share)
}

// Applies reports whether the rule has an active version and its scope includes the kind.
func (r Rule) Applies(k ItemKind) bool { return !r.Active.IsZero() && r.covers(k) }

// Watches reports whether only the rule's shadow runs on items of the kind. Operators use this to try a new rule before
// it takes effect.
func (r Rule) Watches(k ItemKind) bool { return r.Active.IsZero() && r.Shadow != nil && r.covers(k) }

// Idle reports whether the rule has neither an active version nor a shadow.
func (r Rule) Idle() bool { return r.Active.IsZero() && r.Shadow == nil }

func (r Rule) covers(k ItemKind) bool {
	for _, s := range r.Scope {
		if s == k {
			return true
		}
	}
	return len(r.Scope) == 0
}

// RuleSet holds the rules of one generation, in evaluation order.
type RuleSet struct {
	Generation uint64    `cbor:"1,keyasint"`
	Rules      []Rule    `cbor:"2,keyasint"`
	By         ID        `cbor:"3,keyasint,omitzero"`
	At         time.Time `cbor:"4,keyasint"`
}

// SetRule creates or replaces a rule in a new generation. IfMatch must equal the rule's current [Rule.Changed], or 0
// for a new rule. [AnyMatch] skips the check.
type SetRule struct {
	Meta      `cbor:"1,keyasint"`
	By        Principal     `cbor:"2,keyasint"`
	Name      string        `cbor:"3,keyasint"`
	Active    Digest        `cbor:"4,keyasint"` // zero retires the rule, unless it has a shadow
	Config    []byte        `cbor:"5,keyasint,omitempty"`
	OnFailure FailurePolicy `cbor:"6,keyasint,omitempty"`
	Scope     []ItemKind    `cbor:"7,keyasint,omitempty"`
	IfMatch   uint64        `cbor:"8,keyasint"`
	// Rollback removes the canary or, if there is none, activates [Rule.Previous] with its configuration. The fields
	// that describe the new rule are then ignored.
	Rollback bool `cbor:"9,keyasint,omitempty"`
	// Prepared is the generation that the change is based on. The command fails with Conflict if it is no longer
	// current.
	Prepared uint64 `cbor:"10,keyasint"`

	Shadow *Candidate `cbor:"11,keyasint,omitempty"` // nil: none
	Canary *Candidate `cbor:"12,keyasint,omitempty"` // nil: none
	Limits RuleLimits `cbor:"13,keyasint,omitzero"`
	Signed bool       `cbor:"14,keyasint,omitempty"`
	Why    string     `cbor:"15,keyasint,omitempty"` // the reason for the history, up to 500 bytes
	Older  bool       `cbor:"16,keyasint,omitempty"` // allow a version that was uploaded before the active one

	BeforeSending *bool `cbor:"17,keyasint,omitempty"` // nil keeps [Rule.BeforeSending]
}

// AnyMatch is the IfMatch value that matches every version.
const AnyMatch = ^uint64(0)
