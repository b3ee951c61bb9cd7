package api

import (
	"encoding/json"
	"time"

	"ticketing/domain"
)

// Rule is an entry of the rule set.
type Rule struct {
	Name            string            `json:"name"`
	Active          string            `json:"active"` // a digest; empty: retired
	Version         string            `json:"version,omitempty"`
	Trusted         bool              `json:"trusted,omitzero"`
	Config          json.RawMessage   `json:"config"`
	OnFailure       string            `json:"onFailure"`
	Scope           []string          `json:"scope"`
	Previous        string            `json:"previous,omitempty"`
	PreviousVersion string            `json:"previousVersion,omitempty"`
	Shadow          *Candidate        `json:"shadow,omitzero"`
	Canary          *Candidate        `json:"canary,omitzero"`
	Limits          domain.RuleLimits `json:"limits,omitzero"`          // the operator's
	Effective       domain.RuleLimits `json:"effectiveLimits,omitzero"` // under which it runs
	Signed          bool              `json:"signed,omitzero"`
	SuspendedUntil  time.Time         `json:"suspendedUntil,omitzero"`
	ETag            string            `json:"etag"`
	Generation      uint64            `json:"generation,omitzero"` // of the whole set, where the rule stands alone
}

// Change is the rule as a change that leaves it as it is.
func (r *Rule) Change() RuleChange {
	c := RuleChange{Active: r.Active, Config: r.Config, OnFailure: r.OnFailure, Scope: r.Scope, Shadow: r.Shadow.asked(), Canary: r.Canary.asked(), Signed: &r.Signed}
	if r.Limits != (domain.RuleLimits{}) {
		c.Limits = &r.Limits
	}
	return c
}

// RuleList is a list of words or domains that a rule looks for.
type RuleList struct {
	List      string   `json:"list"`           // its label, or its number from 1
	Title     string   `json:"title,omitzero"` // for display; also accepted in place of List
	Kind      string   `json:"kind"`           // words or domains
	Action    string   `json:"action,omitempty"`
	Disguised bool     `json:"disguised,omitzero"` // words are also found where people hide them: b4dword
	Count     int      `json:"count"`
	Entries   []string `json:"entries,omitzero"` // where one list is asked for
}

// RuleListChange changes a list of a rule and leaves the rest of its config as it is.
type RuleListChange struct {
	List    string   `json:"list,omitempty"` // empty: the first of the kind
	Kind    string   `json:"kind,omitempty"` // words, which is the default, or domains
	Mode    string   `json:"mode"`           // add, remove or replace
	Entries []string `json:"entries"`        // as people write them: a domain may be an address
	Skip    bool     `json:"skip,omitempty"` // leave out what is none, and take the others
	// New begins the list under List as its label if the rule has none such. Action is what a hit does then, where the
	// rule lets lists say that: flag, hold or reject.
	New bool `json:"new,omitempty"`
	// Disguised says whether words are also found where people hide them; nil: as it is.
	Disguised *bool  `json:"disguised,omitempty"`
	Action    string `json:"action,omitempty"`
	Why       string `json:"why,omitempty"` // for the history
}

// RuleListChanged is what became of a list.
type RuleListChanged struct {
	RuleList
	Added    int        `json:"added"`
	Removed  int        `json:"removed"`
	Refused  []ListNote `json:"refused,omitzero"`  // what was left out
	Warnings []ListNote `json:"warnings,omitzero"` // what may do something else than was meant
	ETag     string     `json:"etag"`              // of the rule
}

// ListNote is what there is to say about an entry.
type ListNote struct {
	Line int    `json:"line"` // among the entries that were sent, from 1
	Text string `json:"text"`
	Why  string `json:"why"`
}

// Candidate is a shadow or a canary. Version, Since and By are the server's.
type Candidate struct {
	Digest     string          `json:"digest"`
	Version    string          `json:"version,omitempty"`
	Config     json.RawMessage `json:"config,omitzero"`
	Share      uint32          `json:"share,omitzero"` // of the authors, per ten thousand
	Auto       bool            `json:"auto,omitzero"`
	MinJudged  uint32          `json:"minJudged,omitzero"`
	MinSeconds uint32          `json:"minSeconds,omitzero"`
	Since      time.Time       `json:"since,omitzero"`
	By         string          `json:"by,omitempty"`
}

// asked is the candidate without what is the server's.
func (c *Candidate) asked() *Candidate {
	if c == nil {
		return nil
	}
	next := *c
	next.Version = ""
	next.Since = time.Time{}
	next.By = ""
	return &next
}

// RuleChange is what a rule shall become.
type RuleChange struct {
	Active     string             `json:"active,omitempty"` // empty: only its Shadow looks at items
	Config     json.RawMessage    `json:"config,omitempty"`
	OnFailure  string             `json:"onFailure,omitempty"`
	Scope      []string           `json:"scope,omitempty"`
	Shadow     *Candidate         `json:"shadow,omitempty"`
	Canary     *Candidate         `json:"canary,omitempty"`
	Limits     *domain.RuleLimits `json:"limits,omitempty"`
	Signed     *bool              `json:"signed,omitempty"` // nil: as it is
	Why        string             `json:"why,omitempty"`
	AllowOlder bool               `json:"allowOlder,omitempty"`
}

// Promotion is how a candidate goes a step on. Empty members are the server's defaults.
type Promotion struct {
	To         string `json:"to,omitempty"` // canary or active
	Share      uint32 `json:"share,omitempty"`
	Auto       bool   `json:"auto,omitempty"`
	MinJudged  uint32 `json:"minJudged,omitempty"`
	MinSeconds uint32 `json:"minSeconds,omitempty"`
	Why        string `json:"why,omitempty"`
	AllowOlder bool   `json:"allowOlder,omitempty"` // a version that was uploaded before the active one is meant

	Limits *domain.RuleLimits `json:"limits,omitempty"` // nil: as they are
	Match  string             `json:"-"`                // the ETag of the rule that is meant; empty: any
}

// Signer is a key whose signatures count.
type Signer struct {
	ID string `json:"id"`
	domain.SignerKey
}

// VersionChange is one step in a version's life, with the name of who took it.
type VersionChange struct {
	domain.VersionChange
	ByName string `json:"byName,omitempty"` // empty: the server itself, or somebody of whom no name can be had
}

// RuleStats is what one version of a rule has answered so far.
type RuleStats struct {
	Rule      string               `json:"rule"`
	Digest    domain.Digest        `json:"digest"`
	Role      string               `json:"role"` // active, canary or shadow
	Judged    uint64               `json:"judged"`
	Abstained uint64               `json:"abstained"`
	Failed    uint64               `json:"failed"`
	Fuel      uint64               `json:"fuel"`   // sum of units
	Micros    uint64               `json:"micros"` // sum of wall time
	MaxFuel   uint64               `json:"maxFuel"`
	Samples   []domain.StatsSample `json:"samples,omitempty"` // the newest items about which a shadow and the rule disagreed
	Since     time.Time            `json:"since"`
	Version   string               `json:"version,omitempty"`
	Actions   map[string]uint64    `json:"actions"`
	Failures  []Cause              `json:"failures,omitempty"`
	Matrix    []AgreementRow       `json:"matrix,omitempty"`   // of a shadow
	Agreement *float64             `json:"agreement,omitzero"` // of a shadow with the rule, 0 to 1
}

// Cause counts the failures of one cause.
type Cause struct {
	Cause string `json:"cause"`
	Count uint64 `json:"count"`
}

// AgreementRow counts what a shadow answered, by action, where the rule itself answered one action.
type AgreementRow struct {
	Actual domain.Action     `json:"actual"`
	Shadow map[string]uint64 `json:"shadow"`
}

// A Trial is an item to be judged by a rule without any effect, as it stands or with another version or configuration.
type Trial struct {
	Kind   string          `json:"kind,omitempty"` // post or comment; default comment
	Title  string          `json:"title,omitempty"`
	Text   string          `json:"text"`
	Digest string          `json:"digest,omitempty"`
	Config json.RawMessage `json:"config,omitempty"`

	Author    string        `json:"author,omitempty"`    // the author's name; default: the caller's
	AuthorAge int64         `json:"authorAge,omitempty"` // milliseconds
	Counts    domain.Counts `json:"counts,omitzero"`     // how the author's items ended before
	Locale    string        `json:"locale,omitempty"`    // the author's, a BCP 47 tag
}

// Tried is what a rule answered to a Trial, and what it logged.
type Tried struct {
	Outcome domain.RuleOutcome `json:"outcome"`
	Logs    []domain.RuleLog   `json:"logs"`
}
