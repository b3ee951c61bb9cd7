package domain

import (
	"context"
	"time"
)

// Limits of learning.
const (
	MaxLearnedModels  = 5     // active in one space
	MaxLearningLabels = 2_000 // the newest decisions that a model learns from
	MaxTaughtAnswers  = 1_000 // per space and policy
	MaxLearningHint   = 300   // characters
	MaxIgnoredStaff   = 20

	// A model needs this many different violations, and this many other items.
	MinLearningViolations = 10
	MinLearningHarmless   = 20

	DefaultLearningShare = 0.02
	MinLearningShare     = 0.001
	MaxLearningShare     = 0.1
)

// A LearningKey names the model of one policy in one space.
type LearningKey struct {
	Space  string `cbor:"1,keyasint,omitempty"`
	Policy string `cbor:"2,keyasint"`
}

// LearningSettings are an operator's choices for one model. Share and Ignore apply from the next training on.
type LearningSettings struct {
	// Share is the largest part of the space's harmless content that the model should hold.
	Share float64 `cbor:"1,keyasint" json:"share"`
	// AutoUpdate lets a later candidate replace the active model without an operator.
	AutoUpdate bool `cbor:"2,keyasint,omitempty" json:"autoUpdate"`
	// Ignore lists the moderators whose decisions and answers are not labels.
	Ignore []ID `cbor:"3,keyasint,omitempty" json:"ignore,omitempty"`
}

// Validate reports every fault, as Invalid.
func (s *LearningSettings) Validate() error {
	var f Fields
	if !(s.Share >= MinLearningShare && s.Share <= MaxLearningShare) {
		f.Add("share", "The share must be between 0.1%% and 10%% (0.001 and 0.1).")
	}
	if len(s.Ignore) > MaxIgnoredStaff {
		f.Add("ignore", "At most %d moderators can be left out.", MaxIgnoredStaff)
	}
	return f.Err()
}

// Values of [LearningResult.Outcome].
const (
	LearningBetter           = "better"
	LearningTooFewViolations = "too_few_violations"
	LearningTooFewHarmless   = "too_few_harmless"
	LearningNoGain           = "no_gain"
)

// A LearningResult compares a candidate model with the built-in rule for its policy, or with no rule. Each item is
// scored by a model that was trained without it, and equal texts count once.
type LearningResult struct {
	Better    bool      `cbor:"1,keyasint,omitempty" json:"better"` // the candidate can be activated
	Outcome   string    `cbor:"2,keyasint" json:"outcome"`
	Version   string    `cbor:"3,keyasint,omitempty" json:"version,omitempty"` // identifies the candidate
	TrainedAt time.Time `cbor:"4,keyasint" json:"trainedAt"`

	// Violations were rejected for the policy or answered with yes, and Approved were approved or answered with no.
	Violations LearningChange `cbor:"5,keyasint" json:"violations"`
	Approved   LearningChange `cbor:"6,keyasint" json:"approved"`
	Unreviewed LearningChange `cbor:"7,keyasint" json:"unreviewed"` // recent content that no moderator has judged

	// Groups names the groups of people whose mere mention makes the candidate hold harmless sentences.
	Groups     []string          `cbor:"8,keyasint,omitempty" json:"groups,omitempty"`
	LocalModel bool              `cbor:"9,keyasint,omitempty" json:"localModel"` // it also uses embeddings
	Moderators []ModeratorLabels `cbor:"10,keyasint,omitempty" json:"moderators,omitempty"`

	// Fewer and More are the next settings that would hold less and more content. Each is nil if there is none whose
	// candidate could be activated.
	Fewer *LearningAlternative `cbor:"11,keyasint,omitempty" json:"fewer,omitempty"`
	More  *LearningAlternative `cbor:"12,keyasint,omitempty" json:"more,omitempty"`
}

// A LearningAlternative estimates the effect of training a candidate again with another [LearningSettings.Share].
type LearningAlternative struct {
	Share   float64        `cbor:"1,keyasint" json:"share"`
	Changed int            `cbor:"2,keyasint" json:"changed"`                   // past items with another outcome
	Items   []LearningItem `cbor:"3,keyasint,omitempty" json:"items,omitempty"` // up to five of them
}

// A LearningChange says what a candidate would change about one class of content.
type LearningChange struct {
	Total    int `cbor:"1,keyasint,omitempty" json:"total"`
	Held     int `cbor:"2,keyasint,omitempty" json:"newlyHeld"`
	Released int `cbor:"3,keyasint,omitempty" json:"newlyReleased"`
	// Each list has up to five examples, without deleted content.
	HeldItems     []LearningItem `cbor:"4,keyasint,omitempty" json:"heldItems,omitempty"`
	ReleasedItems []LearningItem `cbor:"5,keyasint,omitempty" json:"releasedItems,omitempty"`
}

// ModeratorLabels counts one moderator's decisions and answers, whether or not they are ignored.
type ModeratorLabels struct {
	ID     ID  `cbor:"1,keyasint" json:"id"`
	Labels int `cbor:"2,keyasint" json:"labels"`
}

// A LearningItem is a past revision. Only its ID is stored, so learning has no copy that an erasure could miss.
type LearningItem struct {
	Decision ID        `cbor:"1,keyasint" json:"decisionId"` // as in [InvestigationMatch]
	Text     string    `cbor:"-" json:"text"`                // the start of the title and text
	At       time.Time `cbor:"-" json:"at"`
}

// An ActiveModel is a learned model that is in force.
type ActiveModel struct {
	Version   string    `json:"version"`
	TrainedAt time.Time `json:"trainedAt"`
	Since     time.Time `json:"since"` // an operator turned it on
	// Reviewed counts its latest holds that moderators have decided, and Upheld those that they rejected.
	Reviewed int `json:"reviewed"`
	Upheld   int `json:"upheld"`
}

// Values of [Learning.Stopped].
const (
	StoppedOverturned = "overturned" // moderators approved too many of its holds
	StoppedNoData     = "no_data"    // too much of its training data was deleted
)

// Learning is the state of one model.
type Learning struct {
	Policy   string           `json:"policy"`
	Settings LearningSettings `json:"settings"`
	Active   *ActiveModel     `json:"active,omitempty"`
	// Latest is the last training. If its version is the active one, there is nothing new to activate.
	Latest  *LearningResult `json:"latest,omitempty"`
	Stopped string          `json:"stopped,omitempty"` // why the server turned the model off
	Yes     int             `json:"yes"`               // answers
	No      int             `json:"no"`
}

// Values of [Teach.Answer].
const (
	AnswerYes  = "yes" // the content violates the policy
	AnswerNo   = "no"
	AnswerSkip = "skip" // no label, and not asked again
)

// A LearningCommand is a request by a member of staff about one model.
type LearningCommand struct {
	Meta        `cbor:"1,keyasint"`
	By          Principal `cbor:"2,keyasint"`
	LearningKey `cbor:"3,keyasint"`
}

func (c *LearningCommand) auditFacts(ID) auditFacts {
	return auditFacts{noun: "learning", target: c.Policy}
}

// Teach records a moderator's answer about past content, in place of an earlier one. It changes no content.
type Teach struct {
	LearningCommand `cbor:"1,keyasint"`
	Decisions       []ID   `cbor:"2,keyasint"` // see [LearningItem]; at most [MaxInvestigationItems]
	Answer          string `cbor:"3,keyasint"`
}

// A Lesson is the next step of teaching a model.
type Lesson struct {
	Items []LearningItem `json:"items"` // empty if nothing is left to ask
	Yes   int            `json:"yes"`   // answers so far
	No    int            `json:"no"`
	// Searched counts the newest items among which the questions were chosen. It is 0 for a lesson of given items.
	Searched uint64 `json:"searched,omitzero"`
}

// LearningService trains one model per space and policy on moderators' decisions. An unknown policy is NotFound. The
// commands check their principal, and the caller checks that readers moderate the space.
type LearningService interface {
	// LearningOverview returns a state for each policy of a space, without example items and counts of reviews.
	LearningOverview(ctx context.Context, space string) ([]Learning, error)
	Learning(ctx context.Context, k LearningKey) (Learning, error)
	// TrainModel waits for a new candidate. Too little data is a result, not an error. An active model learns nothing
	// new, but loses the examples that were deleted or overturned since its training.
	TrainModel(ctx context.Context, c LearningCommand) (LearningResult, error)

	// ConfigureLearning, ActivateModel and DeactivateModel are for the space's operators.
	ConfigureLearning(ctx context.Context, c LearningCommand, s LearningSettings) error
	// ActivateModel is Conflict unless the latest candidate is better and, if a version is given, has that version.
	ActivateModel(ctx context.Context, c LearningCommand, version string) error
	DeactivateModel(ctx context.Context, c LearningCommand) error

	// Teach skips content that is deleted or in another space, and is NotFound if that leaves none.
	Teach(ctx context.Context, c Teach) error
	// NextLesson returns the few items whose answers would teach the most or, with a hint, those that are most like it.
	// It has no items if there is neither a hint nor a known violation. It can take a second.
	NextLesson(ctx context.Context, k LearningKey, hint string) (Lesson, error)
	// LessonOf is cheap, and returns those of the given items that still exist in the space, answered or not.
	LessonOf(ctx context.Context, k LearningKey, decisions []ID) (Lesson, error)
	// PastMatches returns up to [MaxInvestigationItems] published items that were answered with yes, or that are
	// unreviewed and would be held by the latest candidate.
	PastMatches(ctx context.Context, k LearningKey) ([]ID, error)

	// WouldHold scores a text with a policy's latest candidate.
	WouldHold(ctx context.Context, k LearningKey, text string) (bool, error)
}
