package domain

import (
	"context"
	"time"
)

// A RecallFilter selects the content that a rule held or rejected.
type RecallFilter struct {
	// Space is the space whose own rule is meant. Empty means a server-wide rule, in all spaces.
	Space  string `cbor:"1,keyasint,omitempty" json:"space,omitempty"`
	Rule   string `cbor:"2,keyasint" json:"rule"`
	Digest Digest `cbor:"3,keyasint,omitzero" json:"digest,omitzero"` // of the module; zero means any
	Config Digest `cbor:"4,keyasint,omitzero" json:"config,omitzero"` // of the configuration; zero means any
	// Name limits the filter to content on which this named rule of the plugin decided.
	Name string    `cbor:"5,keyasint,omitempty" json:"name,omitempty"`
	From time.Time `cbor:"6,keyasint,omitzero" json:"from,omitzero"` // the earliest decision time, inclusive
	To   time.Time `cbor:"7,keyasint,omitzero" json:"to,omitzero"`   // exclusive
}

// maxRecallName bounds [RecallFilter.Name], in characters.
const maxRecallName = 200

// Validate reports every fault of the filter as Invalid.
func (f *RecallFilter) Validate() error {
	var faults Fields
	if !ValidPluginName(f.Rule) {
		faults.Add("rule", "Provide the name of a rule, such as conditions.")
	}
	if f.Name != "" {
		checkText(&faults, "name", f.Name, maxRecallName, false)
	}
	if !f.To.IsZero() && !f.From.Before(f.To) {
		faults.Add("to", "The end of the time range must be after its start.")
	}
	return faults.Err()
}

// Authorize returns Forbidden unless a user may recall the rule. Operators may recall any rule, and moderators the one
// that they can edit.
func (f *RecallFilter) Authorize(p Principal) error {
	if p.Operates(f.Space) || (f.Rule == ConditionsRule && p.Moderates(f.Space)) {
		return nil
	}
	return Errorf(Forbidden, "Only an operator can restore what this rule stopped.")
}

// A RecallCandidate is a version and configuration of a rule that held or rejected content.
type RecallCandidate struct {
	Rule    string `json:"rule"`
	Version string `json:"version"`
	Digest  Digest `json:"digest"`
	Config  Digest `json:"config"`
	// Held and Rejected count the content that a recall would evaluate again.
	Held     int       `json:"held"`
	Rejected int       `json:"rejected"`
	First    time.Time `json:"first"` // of those decisions
	Last     time.Time `json:"last"`
	// Names counts that content by the named rule that decided.
	Names map[string]int `json:"names,omitempty"`
}

// RecallCandidates lists candidates, the most recently used first.
type RecallCandidates struct {
	Items    []RecallCandidate `json:"items"`
	Coverage int               `json:"coverage"` // see [RecallPreview.Coverage]
}

// A RecallPreview says what a recall would do.
type RecallPreview struct {
	Matched  int `json:"matched"`  // the sum of the next five counts
	Publish  int `json:"publish"`  // would be published
	Queue    int `json:"queue"`    // was rejected, and would be held for review
	Stopped  int `json:"stopped"`  // the current rules stop it too
	Reviewed int `json:"reviewed"` // a moderator has decided since
	Edited   int `json:"edited"`   // there is a newer revision
	// Coverage is the percentage of authors whose content was examined before the preview ran out of time.
	Coverage int            `json:"coverage"`
	Samples  []RecallSample `json:"samples"`
	// Estimate describes the content of all authors if Coverage is below 100. It is nil until the server has indexed the
	// data of earlier releases.
	Estimate *RecallEstimate `json:"estimate,omitempty"`
	// NoticeTickets is about the content that the rule has stopped. It is set in API responses.
	NoticeTickets *NoticeTickets `cbor:"-" json:"noticeTickets,omitempty"`
}

// A RecallEstimate says what a recall would do if there is too much content to evaluate all of it in a preview.
type RecallEstimate struct {
	// Items, Reviewed and Edited are exact. Items counts the content that a recall would evaluate again.
	Items    int `json:"items"`
	Reviewed int `json:"reviewed"`
	Edited   int `json:"edited"`
	// Publish, Queue and Stopped are extrapolated from Sampled of the items, which were chosen at random.
	Sampled int `json:"sampled"`
	Publish int `json:"publish"`
	Queue   int `json:"queue"`
	Stopped int `json:"stopped"`
}

// A RecallSample is an item in a preview.
type RecallSample struct {
	Decision ID        `cbor:"1,keyasint" json:"decision"`
	Kind     ItemKind  `cbor:"2,keyasint" json:"kind"`
	Subject  ID        `cbor:"3,keyasint" json:"subject"`
	Post     ID        `cbor:"4,keyasint,omitzero" json:"postId,omitzero"`
	Author   Author    `cbor:"5,keyasint" json:"author"`
	Text     string    `cbor:"6,keyasint" json:"text"` // its beginning
	At       time.Time `cbor:"7,keyasint" json:"at"`
	Was      Status    `cbor:"8,keyasint" json:"was"`
	Now      Status    `cbor:"9,keyasint" json:"now"`
	Reason   string    `cbor:"10,keyasint,omitempty" json:"reason,omitempty"` // why it would not be published
}

// RecallState is the phase of a recall.
type RecallState string

// The phases of a recall, in order.
const (
	RecallRunning RecallState = "running"
	RecallDone    RecallState = "done"
	RecallUndoing RecallState = "undoing"
	RecallUndone  RecallState = "undone"
)

// Active reports whether the server is still working on the recall.
func (s RecallState) Active() bool { return s == RecallRunning || s == RecallUndoing }

// RecallCounts counts the items that a recall changed.
type RecallCounts struct {
	Published int `cbor:"1,keyasint,omitempty" json:"published"`
	Queued    int `cbor:"2,keyasint,omitempty" json:"queued"`
	Reverted  int `cbor:"3,keyasint,omitempty" json:"reverted"` // by the undo
	// Skipped counts those that the undo has left, because they are now in a space that its caller does not moderate.
	Skipped int `cbor:"4,keyasint,omitempty" json:"skipped,omitzero"`
}

// A Recall evaluates the content that a rule stopped under the current rules, and releases what they allow.
type Recall struct {
	ID       ID           `cbor:"1,keyasint" json:"id"`
	Filter   RecallFilter `cbor:"2,keyasint" json:"filter"`
	State    RecallState  `cbor:"3,keyasint" json:"state"`
	Progress int          `cbor:"4,keyasint,omitempty" json:"progress"` // of the current phase, in percent
	Counts   RecallCounts `cbor:"5,keyasint" json:"counts"`
	By       ID           `cbor:"6,keyasint" json:"by"`
	At       time.Time    `cbor:"7,keyasint" json:"at"`
	UndoneBy ID           `cbor:"8,keyasint,omitzero" json:"undoneBy,omitzero"`
	UndoneAt time.Time    `cbor:"9,keyasint,omitzero" json:"undoneAt,omitzero"`
}

// CanUndo reports whether an undo has anything to do: none has begun, or the last one has skipped content.
func (r *Recall) CanUndo() bool {
	return r.UndoneAt.IsZero() || (r.State == RecallUndone && r.Counts.Skipped > 0)
}

// StartRecall starts a recall. ID must be in slot 0. A filter without To ends at the command's time.
type StartRecall struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal    `cbor:"2,keyasint"`
	ID     ID           `cbor:"3,keyasint"`
	Filter RecallFilter `cbor:"4,keyasint"`
}

// UndoRecall stops a recall and restores the earlier decisions, except where something newer has happened to an item.
type UndoRecall struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
	// Spaces limits the undo in the same way as [UndoBulkAction.Spaces].
	Spaces *[]string `cbor:"4,keyasint,omitempty"`
}

// RecallService recalls rules. The commands check [RecallFilter.Authorize]; for the queries, the caller does.
type RecallService interface {
	// RecallCandidates lists what can be recalled in the filter's space and time range.
	RecallCandidates(ctx context.Context, f RecallFilter) (RecallCandidates, error)
	// PreviewRecall changes nothing.
	PreviewRecall(ctx context.Context, f RecallFilter) (RecallPreview, error)
	// StartRecall returns at once. It is Conflict while another recall of the same space is active.
	StartRecall(ctx context.Context, c StartRecall) (Recall, error)
	// UndoRecall returns at once. Repeating it changes only skipped content.
	UndoRecall(ctx context.Context, c UndoRecall) (Recall, error)
	// Recall returns a recall, or NotFound.
	Recall(ctx context.Context, id ID) (Recall, error)
	// Recalls lists the latest 100 recalls of a space, newest first.
	Recalls(ctx context.Context, space string) ([]Recall, error)
}

// EvRuleSurge is the type of [RuleSurge].
const EvRuleSurge EventType = 69

// RuleSurge says that a rule suddenly rejects far more than usual, and holds content instead from now on.
type RuleSurge struct {
	Rule      string `cbor:"1,keyasint"` // as decisions name it
	Space     string `cbor:"2,keyasint,omitempty"`
	Rejected  uint64 `cbor:"3,keyasint"`
	Evaluated uint64 `cbor:"4,keyasint"`
}

// Header routes the event to slot 0, where tickets about rules are stored.
func (RuleSurge) Header() (EventType, ID, ID, uint32) { return EvRuleSurge, ID{}, ID{}, 0 }
