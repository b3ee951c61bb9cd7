package api

import (
	"encoding/json"
	"time"

	"ticketing/domain"
)

// Rule is an entry of the rule set.
type Rule struct {
	Name            string            `json:"name"`
	Active          string            `json:"active"` // the active version's digest, if any
	Version         string            `json:"version,omitempty"`
	Trusted         bool              `json:"trusted,omitzero"`
	Config          json.RawMessage   `json:"config"`
	OnFailure       string            `json:"onFailure"`
	Scope           []string          `json:"scope"`
	Previous        string            `json:"previous,omitempty"`
	PreviousVersion string            `json:"previousVersion,omitempty"`
	Shadow          *Candidate        `json:"shadow,omitzero"`
	Canary          *Candidate        `json:"canary,omitzero"`
	Limits          domain.RuleLimits `json:"limits,omitzero"`          // set by the operator
	Effective       domain.RuleLimits `json:"effectiveLimits,omitzero"` // the limits that actually apply
	Signed          bool              `json:"signed,omitzero"`
	BeforeSending   bool              `json:"beforeSending,omitzero"`
	SuspendedUntil  time.Time         `json:"suspendedUntil,omitzero"`
	ETag            string            `json:"etag"`
	// Generation is the generation of the whole rule set. It is set only in responses with a single rule.
	Generation uint64 `json:"generation,omitzero"`
	// Warning says that the rule is a script, and that the scripts do not fit in memory. It is set only in responses
	// with a single rule.
	Warning string `json:"warning,omitzero"`
}

// Change returns a RuleChange with the rule's current settings, as a starting point for an update.
func (r *Rule) Change() RuleChange {
	c := RuleChange{
		Active:    r.Active,
		Config:    r.Config,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		Shadow:    r.Shadow.forRequest(),
		Canary:    r.Canary.forRequest(),
		Signed:    &r.Signed,
	}
	if r.Limits != (domain.RuleLimits{}) {
		c.Limits = &r.Limits
	}
	return c
}

// RuleList is a list of words or domains that a rule looks for.
type RuleList struct {
	List      string   `json:"list"`           // the list's label, or its number starting at 1
	Title     string   `json:"title,omitzero"` // for display; also accepted in place of List
	Kind      string   `json:"kind"`           // words or domains
	Action    string   `json:"action,omitempty"`
	Disguised bool     `json:"disguised,omitzero"` // also match obfuscated spellings, such as b4dword
	Count     int      `json:"count"`
	Entries   []string `json:"entries,omitzero"` // set only in responses with a single list
}

// RuleListChange updates one of a rule's lists, and leaves the rest of the configuration unchanged.
type RuleListChange struct {
	List    string   `json:"list,omitempty"` // default: the first list of the kind
	Kind    string   `json:"kind,omitempty"` // words (the default) or domains
	Mode    string   `json:"mode"`           // add, remove or replace
	Entries []string `json:"entries"`        // normalized by the server; a domain may be given as a URL
	Skip    bool     `json:"skip,omitempty"` // skip invalid entries instead of failing
	// New creates the list, with List as its label, if it does not exist. If the rule supports an action per list,
	// Action sets the new list's action: flag, hold or reject.
	New bool `json:"new,omitempty"`
	// Disguised sets whether obfuscated spellings also match. Nil keeps the current setting.
	Disguised *bool  `json:"disguised,omitempty"`
	Action    string `json:"action,omitempty"`
	Why       string `json:"why,omitempty"` // the reason, for the rule's history
}

// RuleListChanged is the response to a [RuleListChange].
type RuleListChanged struct {
	RuleList
	Added    int        `json:"added"`
	Removed  int        `json:"removed"`
	Refused  []ListNote `json:"refused,omitzero"`  // the entries that were skipped
	Warnings []ListNote `json:"warnings,omitzero"` // the entries that may not match as intended
	ETag     string     `json:"etag"`              // the rule's ETag
}

// ListNote is an error or a warning about a list entry.
type ListNote struct {
	Line int    `json:"line"` // the entry's position in the request, starting at 1
	Text string `json:"text"`
	Why  string `json:"why"`
}

// Candidate is a shadow or canary version of a rule. The server sets Version, Since and By.
type Candidate struct {
	Digest     string          `json:"digest"`
	Version    string          `json:"version,omitempty"`
	Config     json.RawMessage `json:"config,omitzero"`
	Share      uint32          `json:"share,omitzero"` // the share of authors, out of 10,000
	Auto       bool            `json:"auto,omitzero"`
	MinJudged  uint32          `json:"minJudged,omitzero"`
	MinSeconds uint32          `json:"minSeconds,omitzero"`
	Since      time.Time       `json:"since,omitzero"`
	By         string          `json:"by,omitempty"`
}

// forRequest returns a copy without the fields that the server sets, or nil if c is nil.
func (c *Candidate) forRequest() *Candidate {
	if c == nil {
		return nil
	}
	next := *c
	next.Version = ""
	next.Since = time.Time{}
	next.By = ""
	return &next
}

// RuleChange is the request to create or replace a rule.
type RuleChange struct {
	Active     string             `json:"active,omitempty"` // a digest; if empty, only Shadow runs
	Config     json.RawMessage    `json:"config,omitempty"`
	OnFailure  string             `json:"onFailure,omitempty"`
	Scope      []string           `json:"scope,omitempty"`
	Shadow     *Candidate         `json:"shadow,omitempty"`
	Canary     *Candidate         `json:"canary,omitempty"`
	Limits     *domain.RuleLimits `json:"limits,omitempty"`
	Signed     *bool              `json:"signed,omitempty"` // nil keeps the current setting
	Why        string             `json:"why,omitempty"`
	AllowOlder bool               `json:"allowOlder,omitempty"`

	BeforeSending *bool `json:"beforeSending,omitempty"` // nil keeps the current setting
}

// Promotion is the request to advance a candidate to its next rollout stage. Empty fields use the server's defaults.
type Promotion struct {
	To         string `json:"to,omitempty"` // canary or active
	Share      uint32 `json:"share,omitempty"`
	Auto       bool   `json:"auto,omitempty"`
	MinJudged  uint32 `json:"minJudged,omitempty"`
	MinSeconds uint32 `json:"minSeconds,omitempty"`
	Why        string `json:"why,omitempty"`
	AllowOlder bool   `json:"allowOlder,omitempty"` // allow a version uploaded before the active one

	Limits *domain.RuleLimits `json:"limits,omitempty"` // nil keeps the current limits
	Match  string             `json:"-"`                // the rule's expected ETag; empty matches any
}

// Signer is a public key that is trusted to sign plugins.
type Signer struct {
	ID string `json:"id"`
	domain.SignerKey
}

// VersionChange is a state transition of a plugin version, with the name of the user who caused it.
type VersionChange struct {
	domain.VersionChange
	ByName string `json:"byName,omitempty"` // empty if the server made the change, or the name is unavailable
}

// RuleStats summarizes the verdicts of one version of a rule.
type RuleStats struct {
	Rule      string               `json:"rule"`
	Digest    domain.Digest        `json:"digest"`
	Role      string               `json:"role"` // active, canary or shadow
	Judged    uint64               `json:"judged"`
	Abstained uint64               `json:"abstained"`
	Failed    uint64               `json:"failed"`
	Fuel      uint64               `json:"fuel"`   // the total fuel used
	Micros    uint64               `json:"micros"` // the total wall time
	MaxFuel   uint64               `json:"maxFuel"`
	Samples   []domain.StatsSample `json:"samples,omitempty"` // recent disagreements between a shadow and the rule
	Since     time.Time            `json:"since"`
	Version   string               `json:"version,omitempty"`
	Actions   map[string]uint64    `json:"actions"`
	Failures  []Cause              `json:"failures,omitempty"`
	Matrix    []AgreementRow       `json:"matrix,omitempty"`   // set for a shadow
	Agreement *float64             `json:"agreement,omitzero"` // a shadow's agreement with the rule, from 0 to 1
}

// Cause counts the failures of one cause.
type Cause struct {
	Cause string `json:"cause"`
	Count uint64 `json:"count"`
}

// AgreementRow counts a shadow's actions on the items for which the rule returned Actual.
type AgreementRow struct {
	Actual domain.Action     `json:"actual"`
	Shadow map[string]uint64 `json:"shadow"`
}

// A Trial is the request to run a rule on a sample item, without side effects. Digest and Config optionally override
// the rule's version and configuration.
type Trial struct {
	// Item describes the item as a test does. It cannot be combined with fields other than Digest and Config.
	Item *domain.TestItem `json:"item,omitempty"`

	Kind   string          `json:"kind,omitempty"` // post or comment; default comment
	Title  string          `json:"title,omitempty"`
	Text   string          `json:"text"`
	Digest string          `json:"digest,omitempty"`
	Config json.RawMessage `json:"config,omitempty"`

	Author    string        `json:"author,omitempty"`    // the author's name; default: the caller's
	AuthorAge int64         `json:"authorAge,omitempty"` // milliseconds
	Counts    domain.Counts `json:"counts,omitzero"`     // the author's moderation history
	Locale    string        `json:"locale,omitempty"`    // the author's BCP 47 language tag
}

// Tried is the response to a [Trial], with the rule's outcome and log.
type Tried struct {
	Outcome domain.RuleOutcome `json:"outcome"`
	Logs    []domain.RuleLog   `json:"logs"`
}
