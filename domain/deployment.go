package domain

import (
	"context"
	"encoding/json"
	"time"
)

// Limits of deployments.
const (
	MaxAppliedObjects = 1_000    // records for the server, and for each space; the oldest are deleted first
	MaxAppliedField   = 400      // bytes of each string in a record
	MaxDryRun         = 32 << 20 // bytes of a dry run as JSON
)

// An AppliedObject records that a rules directory has set a rule, a list or a policy to some content. It lets the next
// deployment tell its own earlier changes from those of a moderator. The server does not interpret the strings.
type AppliedObject struct {
	Directory string `cbor:"1,keyasint" json:"directory"` // the ID that all copies of a directory share
	Object    string `cbor:"2,keyasint" json:"object"`
	// Fingerprint is a hash of the content. It is empty if the object was deleted.
	Fingerprint string `cbor:"3,keyasint,omitempty" json:"fingerprint,omitzero"`
	// Checkout identifies the copy of the directory, and Commit is the Git commit that has the content, if any.
	Checkout string `cbor:"4,keyasint,omitempty" json:"checkout,omitzero"`
	Commit   string `cbor:"5,keyasint,omitempty" json:"commit,omitzero"`
	// CommitTime is the time of Commit in Unix seconds, for clones without history.
	CommitTime int64 `cbor:"7,keyasint,omitempty" json:"commitTime,omitzero"`
	// Serial orders the records. The server derives it from the time, so that it also increases after a restore.
	Serial int64 `cbor:"6,keyasint,omitempty" json:"serial,omitzero"`
}

// Deployment is what a client needs, besides the rules and lists, to compare a rules directory with the server.
type Deployment struct {
	Cluster  string          `cbor:"1,keyasint" json:"cluster"`
	Space    string          `cbor:"2,keyasint,omitempty" json:"space,omitzero"`
	Applied  []AppliedObject `cbor:"3,keyasint,omitempty" json:"applied"` // oldest first
	Policies []Policy        `cbor:"4,keyasint" json:"policies"`
	Strikes  StrikeSettings  `cbor:"5,keyasint" json:"strikes"`
	// Without is [Space.Without]. It is nil only for the server.
	Without []string `cbor:"-" json:"without,omitzero"`
}

// RecordApplied adds records, which replace those with the same directory and object.
type RecordApplied struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal       `cbor:"2,keyasint"`
	Space   string          `cbor:"3,keyasint,omitempty"`
	Applied []AppliedObject `cbor:"4,keyasint"`
}

// Validate returns Forbidden or Invalid.
func (c *RecordApplied) Validate() error {
	if !c.By.Operates(c.Space) {
		return Errorf(Forbidden, "Only an operator can deploy rules.")
	}
	if len(c.Applied) > MaxAppliedObjects {
		return InvalidField("applied", "Send at most %d records.", MaxAppliedObjects)
	}

	for _, a := range c.Applied {
		if a.Directory == "" || a.Object == "" {
			return InvalidField("applied", "Each record needs a directory and an object.")
		}
		if max(len(a.Directory), len(a.Object), len(a.Fingerprint), len(a.Checkout), len(a.Commit)) > MaxAppliedField {
			return InvalidField("applied", "Each value must be at most %d bytes.", MaxAppliedField)
		}
	}
	return nil
}

// A DryRun is a set of changes to validate together, and optionally to backtest.
type DryRun struct {
	Rules []DraftRule `json:"rules,omitempty"`
	Lists []DraftList `json:"lists,omitempty"`
	// Items is how many recent items to backtest, up to [PreviewDecisions]. With 0, the changes are only validated.
	Items    int  `json:"items,omitzero"`
	Excerpts bool `json:"excerpts,omitzero"` // include the start of each sample's text
	// Without, unless it is nil, is the proposed [Space.Without] of the dry run's space.
	Without []string `json:"without,omitzero"`
}

// A DraftRule is the proposed state of a rule.
type DraftRule struct {
	Name      string          `json:"name"`
	Active    Digest          `json:"active,omitzero"`  // zero turns the rule off
	Module    []byte          `json:"module,omitempty"` // the module of Active, if the server does not have it
	Config    json.RawMessage `json:"config,omitzero"`
	OnFailure FailurePolicy   `json:"onFailure,omitzero"`
	Scope     []ItemKind      `json:"scope,omitempty"`
	Limits    RuleLimits      `json:"limits,omitzero"`
	Signed    bool            `json:"signed,omitzero"`

	BeforeSending *bool `json:"beforeSending,omitempty"` // nil keeps [Rule.BeforeSending]
}

// A DraftList is the proposed state of a named list.
type DraftList struct {
	Name        string `json:"name"`
	Kind        string `json:"kind,omitzero"`
	Description string `json:"description,omitzero"`
	Text        string `json:"text,omitzero"` // one entry per line
	Delete      bool   `json:"delete,omitzero"`
}

// DryRunResult is the result of a [DryRun].
type DryRunResult struct {
	Problems []DraftProblem `json:"problems"`
	Impact   *Impact        `json:"impact,omitzero"` // nil if there are problems, or no backtest was requested
	// Warning says that the scripts would not fit in memory. It does not prevent the change.
	Warning string `json:"warning,omitzero"`
}

// A DraftProblem is the reason why the server would refuse the change of one rule or list.
type DraftProblem struct {
	Rule    string `json:"rule,omitzero"`
	List    string `json:"list,omitzero"`
	Field   string `json:"field,omitzero"` // a field of the draft, or a path in its config
	Message string `json:"message"`
}

// Impact compares the decisions of the current rules and of the proposed rules on the same content.
type Impact struct {
	Evaluated int `json:"evaluated"`
	// Truncated reports that the backtest reached its limit of time or memory before it had evaluated all items.
	Truncated bool `json:"truncated"`
	// Sampled reports that the items were drawn from the whole period, and are not all of it. Only pages do that.
	Sampled bool `json:"-"`
	// Held, Rejected and Released are the items whose decision changes, by their new decision.
	Held     ImpactGroup `json:"held"`
	Rejected ImpactGroup `json:"rejected"`
	Released ImpactGroup `json:"released"`
	// Failed is the items on which a changed rule fails, even if its last good version then decides. FailedBefore counts
	// those on which its current version fails.
	Failed       ImpactGroup `json:"failed"`
	FailedBefore int         `json:"failedBefore"`
	// Queued is the items that stay published, and that only the proposed rules queue for review.
	Queued ImpactGroup `json:"queued"`
	// Messaged and Labeled are the items whose author gets a message or a label only from the proposed rules. They can
	// be in another group too.
	Messaged ImpactGroup `json:"messaged"`
	Labeled  ImpactGroup `json:"labeled"`
	// Published counts the evaluated items that are published now. Stopped counts those of them on which the proposed
	// rules are stricter than the current ones.
	Published int `json:"published"`
	Stopped   int `json:"stopped"`
	// Unrecorded counts the evaluated items that were stored without a field that a changed rule tests.
	Unrecorded int `json:"unrecorded"`
}

// Changed returns the number of items whose decision changes, including those that are newly queued.
func (i *Impact) Changed() int {
	return i.Held.Count + i.Rejected.Count + i.Released.Count + i.Queued.Count
}

// harmfulPercent is the share of the published items that a change may newly stop without a question.
const harmfulPercent = 2

// Harmful reports whether the change newly stops so much published content that a page asks before saving it.
func (i *Impact) Harmful() bool { return 100*i.Stopped > harmfulPercent*i.Published }

// Settled reports whether a sample shows the change to be plainly harmful: the count of stopped items is three standard
// deviations above that of a change which is just harmful. No sample settles that a change is harmless, because rules
// that count an author's items match less in it.
func (i *Impact) Settled() bool {
	const share = harmfulPercent / 100.0
	expected := share * float64(i.Published)
	excess := float64(i.Stopped) - expected
	return excess > 0 && excess*excess > 9*expected*(1-share)
}

// An ImpactGroup counts items, and has up to [PreviewSamples] of the newest ones.
type ImpactGroup struct {
	Count int `json:"count"`
	// Contradicted counts the items that a moderator has decided the other way.
	Contradicted int            `json:"contradicted"`
	Samples      []ImpactSample `json:"samples"`
}

// An ImpactSample is an item that a change affects.
type ImpactSample struct {
	Decision ID     `json:"decisionId"`
	Space    string `json:"space,omitzero"`
	Rule     string `json:"rule,omitzero"` // the rule that stops the item, no longer stops it, or fails
	Failure  string `json:"failure,omitzero"`
	// Text, and the Error that a failed rule has logged, are set only with [DryRun.Excerpts].
	Text  string `json:"text,omitzero"`
	Error string `json:"error,omitzero"`

	// The remaining fields are for the server's pages, and are also set only with [DryRun.Excerpts].

	Detail  string    `json:"-"` // the rule's reason
	Written time.Time `json:"-"`
	Status  Status    `json:"-"` // the item's current status
}

// DeploymentService supports clients that deploy rules from files.
type DeploymentService interface {
	// Deployment returns the state of a space, or that of the server for [FirstSpace].
	Deployment(ctx context.Context, space string) (Deployment, error)
	// RecordApplied stores records. It changes no rule.
	RecordApplied(ctx context.Context, c RecordApplied) error
	// DryRun stores nothing. It is Limited if too many dry runs or previews are waiting.
	DryRun(ctx context.Context, by Principal, space string, d *DryRun) (DryRunResult, error)

	// Backtest is a dry run that a moderator may use for conditions and lists. If it is slow, its result is truncated,
	// or it fails with Unavailable. The same user's next backtest cancels it with Conflict.
	Backtest(ctx context.Context, by Principal, space string, d *DryRun) (DryRunResult, error)
	// BacktestBeforeSaving is like Backtest, but has less time, and no other backtest cancels it.
	BacktestBeforeSaving(ctx context.Context, by Principal, space string,
		d *DryRun) (DryRunResult, error)
}
