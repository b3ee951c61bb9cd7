package domain

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"time"
)

// Limits of quality sampling.
const (
	// QualityFullRate is the rate that samples every decision. Rates are in parts per million.
	QualityFullRate = 1_000_000
	// MaxQualityBacklog limits a space's open samples, and those of each group of a trial separately. Each moderation
	// shard has an equal part of it.
	MaxQualityBacklog = 1_000
	// QualityOpenDays is how long a sample waits for a review.
	QualityOpenDays = 14
	// QualityKeptDays is how long a sample counts toward the statistics.
	QualityKeptDays = 90
)

// QualityRates are the shares of decisions that get a second review, in parts per million.
type QualityRates struct {
	Allowed   uint32 `cbor:"1,keyasint,omitempty"` // content that the rules published
	Stopped   uint32 `cbor:"2,keyasint,omitempty"` // content that the rules held or rejected
	Moderator uint32 `cbor:"3,keyasint,omitempty"` // moderators' decisions
}

// QualitySampling is the configuration of quality sampling. Its methods accept nil, which samples nothing.
type QualitySampling struct {
	// Key keys the hash that selects decisions, so that an author cannot compute which content is sampled.
	Key [16]byte `cbor:"1,keyasint"`
	// Spaces has the rates by slug. Those of [FirstSpace] are the default for the others.
	Spaces map[string]QualityRates `cbor:"2,keyasint,omitempty"`
}

// Rates returns the rates that apply in a space, and whether they are the space's own.
func (q *QualitySampling) Rates(space string) (r QualityRates, own bool) {
	if q != nil {
		if r, own = q.Spaces[space]; !own {
			r = q.Spaces[FirstSpace]
		}
	}
	return r, own
}

// Selects reports whether a decision is sampled at a rate. The result is the same on every node.
func (q *QualitySampling) Selects(decision ID, rate uint32) bool {
	if q == nil || rate == 0 {
		return false
	}
	var input [len(q.Key) + len(decision)]byte
	copy(input[copy(input[:], q.Key[:]):], decision[:])
	sum := sha256.Sum256(input[:])
	return binary.BigEndian.Uint64(sum[:])%QualityFullRate < uint64(rate)
}

// A QualityChange sets the rates of a space, or the server's if Space is [FirstSpace].
type QualityChange struct {
	Space   string       `cbor:"1,keyasint,omitempty"`
	Rates   QualityRates `cbor:"2,keyasint"`
	Inherit bool         `cbor:"3,keyasint,omitempty"` // deletes the rates instead
	Key     [16]byte     `cbor:"4,keyasint"`           // random; only the first change uses it
}

// Apply returns a changed copy of the configuration. A nil change returns the configuration itself.
func (c *QualityChange) Apply(q *QualitySampling) *QualitySampling {
	if c == nil || (q == nil && c.Inherit) {
		return q
	}
	next := &QualitySampling{Key: c.Key, Spaces: map[string]QualityRates{}}
	if q != nil {
		next.Key = q.Key
		maps.Copy(next.Spaces, q.Spaces)
	}
	next.Spaces[c.Space] = c.Rates
	if c.Inherit {
		delete(next.Spaces, c.Space)
	}
	return next
}

// QualityJudgments are the judgments of one revision that the statistics compare. A zero status means that there is no
// such judgment, or that it was not sampled.
type QualityJudgments struct {
	Automatic Status   `cbor:"1,keyasint,omitempty"` // the first decision of the rules
	Rate      uint32   `cbor:"2,keyasint,omitempty"` // at which Automatic was sampled
	StoppedBy []string `cbor:"3,keyasint,omitempty"` // the rules that held or rejected the revision
	PassedBy  []string `cbor:"4,keyasint,omitempty"` // the other rules that evaluated it without a failure
	// Named has the deciding named rule of each plugin in StoppedBy that has one, by plugin.
	Named map[string]string `cbor:"5,keyasint,omitempty"`

	Human     Status `cbor:"6,keyasint,omitempty"` // a moderator's decision
	Moderator ID     `cbor:"7,keyasint,omitzero"`

	Review Status `cbor:"8,keyasint,omitempty"` // the second review: Approved or Rejected
}

// Agrees reports whether the review confirms the moderator's decision or, without one, that of the rules.
func (j *QualityJudgments) Agrees() bool {
	return (cmp.Or(j.Human, j.Automatic) == Approved) == (j.Review == Approved)
}

// A QualitySample is a revision for a blind second review. Its ID reveals neither a time nor a decision.
type QualitySample struct {
	ID      ID           `cbor:"1,keyasint"`
	Kind    ItemKind     `cbor:"2,keyasint"`
	Item    Item         `cbor:"3,keyasint"`           // as the rules saw it
	Outside *OutsideText `cbor:"4,keyasint,omitempty"` // of external content
	// Result is nil until the sample is reviewed.
	Result *QualityResult `cbor:"5,keyasint,omitempty"`
}

// A QualityResult is what a reviewer learns after answering.
type QualityResult struct {
	Judgments QualityJudgments `cbor:"1,keyasint"`
	Current   Status           `cbor:"2,keyasint,omitempty"` // of the revision; zero if a newer one replaced it
	// Trial is set for the sample of a trial. Current is then zero, because the review must not lead to a correction.
	Trial TrialActions `cbor:"210,keyasint,omitzero"`
}

// Correctable reports whether the content is published or rejected, and the reviewer has answered the opposite.
func (r *QualityResult) Correctable() bool {
	return r != nil && (r.Current == Approved || r.Current == Rejected) && r.Current != r.Judgments.Review
}

// A QualityQuery names a reviewer's view of a space's samples. The caller checks that the reviewer moderates the space.
type QualityQuery struct {
	Space    string    `cbor:"1,keyasint,omitempty"`
	Reviewer ID        `cbor:"2,keyasint"`
	At       time.Time `cbor:"3,keyasint"`
}

// A QualityPage is a page of the open samples that a reviewer may review.
type QualityPage struct {
	Samples []QualitySample `cbor:"1,keyasint,omitempty"`
	Open    int             `cbor:"2,keyasint,omitempty"` // on all pages
	Next    string          `cbor:"3,keyasint,omitempty"`
}

// ReviewQualitySample records a second review.
type ReviewQualitySample struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	Space  string    `cbor:"3,keyasint,omitempty"`
	ID     ID        `cbor:"4,keyasint"`
	Review Status    `cbor:"5,keyasint"` // Approved or Rejected
}

// A QualityGroup counts the samples that have the same judgments.
type QualityGroup struct {
	Judgments QualityJudgments `cbor:"1,keyasint"`
	Count     int              `cbor:"2,keyasint"`
}

// QualityCounts are the input of a space's quality statistics.
type QualityCounts struct {
	Groups []QualityGroup `cbor:"1,keyasint,omitempty"` // including samples without a review
	Open   int            `cbor:"2,keyasint,omitempty"`
	Full   bool           `cbor:"3,keyasint,omitempty"` // a shard has reached its part of MaxQualityBacklog
}

// QualityService stores samples and their reviews. A sample is NotFound for the content's author, for the moderators
// who decided or edited it, and once someone else has reviewed it.
type QualityService interface {
	// QualitySamples lists open samples in a pseudorandom order that differs between reviewers. Those that a trial
	// needs for its conclusion come first.
	QualitySamples(ctx context.Context, q QualityQuery, p Page) (QualityPage, error)
	// QualitySample returns an open sample, or one that the reviewer has reviewed.
	QualitySample(ctx context.Context, q QualityQuery, id ID) (QualitySample, error)
	// ReviewQualitySample has no effect on the content. Changing an answer is a Conflict.
	ReviewQualitySample(ctx context.Context, c ReviewQualitySample) error
	// DiscardQualitySample deletes a sample, if it exists.
	DiscardQualitySample(ctx context.Context, space string, id ID) error
	// CountQuality counts the samples that were drawn from since to now.
	CountQuality(ctx context.Context, space string, since, now time.Time) (QualityCounts, error)
}
