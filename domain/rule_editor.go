package domain

import (
	"context"
	"time"
)

// ConditionsRule is the name of the built-in rule whose configuration moderators may change.
const ConditionsRule = "conditions"

// Limits of a rule's history. The oldest revisions are deleted first, and the newest two are always kept.
const (
	MaxRuleRevisions = 100
	MaxRuleHistory   = 2 << 20 // bytes of configuration
)

// SaveConditions replaces the configuration of the conditions rule. It is the only rule change that a moderator may
// make: the rule's limits, scope, failure policy and signature requirement stay as its operators set them.
type SaveConditions struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	Space   string    `cbor:"3,keyasint,omitempty"` // empty for the server-wide rule
	Config  []byte    `cbor:"4,keyasint,omitempty"`
	Shadow  bool      `cbor:"5,keyasint,omitempty"` // save Config as the shadow, and keep the active configuration
	IfMatch uint64    `cbor:"6,keyasint"`           // Rule.Changed, or AnyMatch
	Why     string    `cbor:"7,keyasint,omitempty"` // at most MaxWhy bytes
}

// A RuleRevision is the state of a rule after one change.
type RuleRevision struct {
	Generation uint64        `cbor:"1,keyasint"`
	At         time.Time     `cbor:"2,keyasint,omitzero"` // zero if the change is older than the history
	By         ID            `cbor:"3,keyasint,omitzero"` // zero for a change that the server made
	Why        string        `cbor:"4,keyasint,omitempty"`
	Digest     Digest        `cbor:"5,keyasint,omitzero"` // of the active version; zero if the rule was off
	Version    string        `cbor:"6,keyasint,omitempty"`
	Config     []byte        `cbor:"7,keyasint,omitempty"`
	OnFailure  FailurePolicy `cbor:"8,keyasint,omitempty"`
	Scope      []ItemKind    `cbor:"9,keyasint,omitempty"`
	Shadow     *Candidate    `cbor:"10,keyasint,omitempty"`
	Canary     *Candidate    `cbor:"11,keyasint,omitempty"`

	BeforeSending bool `cbor:"12,keyasint,omitempty"`
}

// RuleEditor is the moderators' side of the rules: the conditions rule, rule history and named lists. The space is
// [FirstSpace] for the server-wide rules and lists. Changes require a moderator of that space.
type RuleEditor interface {
	// Conditions returns the conditions rule. Only its name is set if it was never saved.
	Conditions(ctx context.Context, space string) (Rule, error)
	// SaveConditions returns the rule once it is in effect. It uses the newest built-in version, unless an operator
	// activated a module of their own. A configuration without rules disables the rule, or stops the shadow. A stale
	// IfMatch is Precondition, a bad configuration is Invalid, and an operator's running canary is Conflict.
	SaveConditions(ctx context.Context, c SaveConditions) (Rule, error)
	// DraftConditions returns an active rule with the version, limits and list versions that a configuration would get
	// if it were saved. It stores nothing. An unknown list is Invalid, and the field is the path of the condition.
	DraftConditions(ctx context.Context, space string, config []byte) (Rule, error)
	// Revisions returns the history of a rule, newest first. It is empty for a rule that does not exist.
	Revisions(ctx context.Context, space, rule string) ([]RuleRevision, error)

	// NamedLists returns the lists that a space's rules may use, its own and the server's, sorted by name and without
	// Versions and UsedBy.
	NamedLists(ctx context.Context, space string) ([]NamedList, error)
	// NamedList returns one of those lists. For a space, UsedBy contains only that space. [PluginService.List] reads
	// the entries of a version.
	NamedList(ctx context.Context, space, name string) (NamedList, error)
	// SaveNamedList creates or replaces a list, and moves every rule that uses it to the new version atomically.
	SaveNamedList(ctx context.Context, c SaveNamedList) (NamedList, error)
	// DeleteNamedList deletes a list. It is Conflict while a rule uses the list.
	DeleteNamedList(ctx context.Context, c DeleteNamedList) error
}
