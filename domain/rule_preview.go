package domain

import (
	"context"
	"time"
)

// Limits of a preview.
const (
	PreviewDecisions = 10_000 // the most recent decisions that are evaluated
	PreviewSamples   = 20
	PreviewNames     = 1_000 // the distinct display names that are evaluated
)

// PreviewRequest asks what a config of the conditions plugin would have done to recent content.
type PreviewRequest struct {
	// Space is the space whose rules the config is for. The server's rules ([FirstSpace]) also run in the other spaces,
	// so their preview covers every space that has not turned the plugin off.
	Space  string
	Config []byte
	// Key, if set, identifies the editor that sent the request. A newer request with the same key cancels this one.
	Key string
	// Tests are evaluated as well, but not counted. With TestsOnly, nothing else is evaluated.
	Tests     []PreviewTest
	TestsOnly bool
}

// A PreviewTest is the content of a decision, however old, or else a made-up item with the outcomes of other rules.
type PreviewTest struct {
	Decision ID
	Item     *Item
	Outcomes []RuleOutcome
}

// MatchCounts counts the content that a config or one of its rules matched.
type MatchCounts struct {
	Matched uint64 `json:"matched"`
	// Approved and Rejected count the matches that a moderator approved or rejected.
	Approved uint64 `json:"approved"`
	Rejected uint64 `json:"rejected"`
	// Published counts the matches whose current status is approved, with or without human review.
	Published uint64 `json:"published"`
}

// Add counts a match.
func (m *MatchCounts) Add(s *PreviewSample) {
	m.Matched++
	switch {
	case s.Status == Approved:
		m.Published++
		if s.Reviewed {
			m.Approved++
		}
	case s.Status == Rejected && s.Reviewed:
		m.Rejected++
	}
}

// RuleMatchCounts counts the matches of one named rule.
type RuleMatchCounts struct {
	Name string `json:"name"`
	MatchCounts
}

// A PreviewSample is a revision of a post, a comment or external content, with the config's result for it.
type PreviewSample struct {
	Decision   ID        `json:"decisionId"`
	Kind       ItemKind  `json:"kind"`
	Subject    ID        `json:"subject"`
	Post       ID        `json:"postId,omitzero"`
	Space      string    `json:"space,omitempty"`
	AuthorName string    `json:"authorName"`
	AuthorAge  int64     `json:"authorAge"` // in milliseconds, when the content was written
	At         time.Time `json:"at"`
	Text       string    `json:"text"`     // the start of the title and text
	Status     Status    `json:"status"`   // the current status
	Reviewed   bool      `json:"reviewed"` // a moderator set the status
	Action     Action    `json:"action"`   // what the config would have done
	Rules      []string  `json:"rules"`    // the names of the matching rules, the deciding one first
}

// RulePreview is the result of a [PreviewRequest].
type RulePreview struct {
	Evaluated uint64 `json:"evaluated"`
	MatchCounts
	// Failed counts the evaluated content on which the plugin failed, for example by running out of fuel.
	Failed uint64 `json:"failed"`
	// Unrecorded counts the evaluated content from before format 9, if a rule reads a field that it lacks.
	Unrecorded uint64 `json:"unrecorded,omitzero"`
	// Truncated reports that the preview reached its time limit before it had evaluated all recent content.
	Truncated bool              `json:"truncated"`
	Since     time.Time         `json:"since,omitzero"` // the time of the oldest evaluated decision
	Rules     []RuleMatchCounts `json:"rules"`          // the rules that matched at least once, by name
	// Samples are matches, newest first. Up to half of them are matches that moderators approved, which come first.
	Samples []PreviewSample `json:"samples"`
	// Names is nil unless the config has a rule that can hold or reject a display name. A space's rules cannot.
	Names *NamePreview `json:"names,omitempty"`
	// Tests has one result for each of the request's Tests. It is nil if the content was deleted or is in another space.
	Tests []*PreviewSample `json:"-"`
}

// A NamePreview says which display names of recent authors a config would hold or refuse if they were chosen today.
type NamePreview struct {
	Evaluated uint64   `json:"evaluated"`
	Matched   uint64   `json:"matched"`
	Samples   []string `json:"samples"` // up to [PreviewSamples] of the matches
}

// RulePreviewService evaluates draft rules on stored content, without side effects.
type RulePreviewService interface {
	// PreviewRules returns Invalid if the plugin rejects the config, Limited if too many previews are waiting, and
	// Conflict if a newer request with the same key replaced this one. The caller checks permissions.
	PreviewRules(ctx context.Context, r PreviewRequest) (RulePreview, error)

	// TryComment returns the decision about a new member's comment. space is nil for the main forum. It returns Limited
	// if too many previews are waiting. It has no side effects, and the caller checks permissions.
	// conditions has unsaved configurations of the conditions rule, by the space that owns them.
	TryComment(ctx context.Context, space *Space, conditions map[string][]byte, text string,
		at time.Time) (*Decision, error)
}
