package domain

import (
	"context"
	"time"
	"unicode/utf8"
)

// Evidence is the input from which the rules made a decision. Together with the modules and configurations that the
// decision names, it reproduces every outcome exactly. It is stored with the decision, and deleted with the item.
type Evidence struct {
	Item  Item     `cbor:"1,keyasint"`
	Reads [][]byte `cbor:"2,keyasint,omitempty"` // see [Judgement]
}

// A Replay is the result of recomputing a decision's outcomes.
type Replay struct {
	Decision Decision     `json:"decision"`
	Same     bool         `json:"same"`     // whether every outcome matches the stored one
	SameFuel bool         `json:"sameFuel"` // whether the fuel use also matches
	Rules    []RuleReplay `json:"rules"`
	// Note explains why nothing could be recomputed. Rules is then empty, and Same is false.
	Note string `json:"note,omitzero"`
	// LogsWithheld reports that rules have logged lines which the caller may not read, because they can quote the item.
	LogsWithheld bool `json:"logsWithheld,omitzero"`
}

// A RuleReplay compares one outcome with its recomputation.
type RuleReplay struct {
	Rule string `json:"rule"`
	Same bool   `json:"same"`
	// SameFuel reports whether the fuel use also matches. If a rule keeps memory between items, such as a
	// garbage-collected heap, its fuel use depends on the instance's earlier items. Its verdict does not.
	SameFuel bool `json:"sameFuel"`
	// Outside means that the stored outcome had a cause other than the item, such as a deadline or a quarantine. Now is
	// the rule's result in the replay, and is not compared with Stored.
	Outside bool        `json:"outside,omitzero"`
	Stored  RuleOutcome `json:"stored"`
	Now     RuleOutcome `json:"now"`
	Note    string      `json:"note,omitzero"` // why it could not be recomputed, or what differs
	// Logs is what the rule logged in the replay. After a fallback, it starts with the lines of the version that
	// failed.
	Logs []RuleLog `json:"logs,omitempty"`
}

// Replayer recomputes outcomes. It is implemented by package plugins/host.
type Replayer interface {
	// Replay recomputes one stored outcome of an item. config is the rule's configuration in the decision's generation,
	// and reads holds the state that the rule read at the time. Replay returns NotFound if the module no longer exists.
	Replay(ctx context.Context, item *Item, stored RuleOutcome, config, reads []byte) (RuleReplay, error)
	// OpenProbe opens the rule of a stored outcome for variants of its item. It is Invalid or NotFound if the outcome
	// cannot be reproduced. The caller closes the probe.
	OpenProbe(ctx context.Context, stored RuleOutcome, config, reads []byte) (RuleProbe, error)
}

// Excerpt returns up to n bytes from the start of the item's title and text, without splitting a character.
func (it *Item) Excerpt(n int) string {
	s := it.Text
	if it.Title != "" {
		s = it.Title + "\n" + s
	}
	if len(s) <= n {
		return s
	}
	for n > 0 && !utf8.RuneStart(s[n]) {
		n--
	}
	return s[:n]
}

// VersionStats summarizes the verdicts of a plugin version in one role: active, canary or shadow.
type VersionStats struct {
	Rule    string    `cbor:"1,keyasint" json:"rule"`
	Digest  Digest    `cbor:"2,keyasint" json:"digest"`
	Role    string    `cbor:"3,keyasint" json:"role"` // active, canary or shadow
	Judged  uint64    `cbor:"4,keyasint" json:"judged"`
	Abstain uint64    `cbor:"5,keyasint,omitempty" json:"abstained"`
	Actions [5]uint64 `cbor:"6,keyasint" json:"-"` // by Action
	Failed  uint64    `cbor:"7,keyasint,omitempty" json:"failed"`
	// Failures counts failures by cause. Causes beyond the first 32 are counted as "other".
	Failures map[string]uint64 `cbor:"8,keyasint,omitempty" json:"failures,omitzero"`
	Fuel     uint64            `cbor:"9,keyasint,omitempty" json:"fuel"`    // the total fuel used
	Micros   uint64            `cbor:"10,keyasint,omitempty" json:"micros"` // the total wall time
	MaxFuel  uint64            `cbor:"11,keyasint,omitempty" json:"maxFuel"`
	// Matrix counts items by the rule's actual action (first index) and the shadow's action (second index). If the rule
	// has no active version, the indexes are the combined action of all rules without and with the shadow.
	Matrix [5][5]uint64 `cbor:"12,keyasint" json:"-"`
	// Samples holds up to 50 of the most recent disagreements.
	Samples []StatsSample `cbor:"13,keyasint,omitempty" json:"samples,omitzero"`
	Since   time.Time     `cbor:"14,keyasint" json:"since"`
}

// A StatsSample is an item about which a shadow and the rule disagreed.
type StatsSample struct {
	Kind    ItemKind  `cbor:"1,keyasint" json:"kind"`
	Subject ID        `cbor:"2,keyasint" json:"subject"`
	Author  ID        `cbor:"3,keyasint" json:"author"`
	Actual  Action    `cbor:"4,keyasint" json:"actual"`
	Shadow  Action    `cbor:"5,keyasint" json:"shadow"`
	Text    string    `cbor:"6,keyasint" json:"text"` // an excerpt of up to 200 bytes
	At      time.Time `cbor:"7,keyasint" json:"at"`
	Post    ID        `cbor:"8,keyasint,omitzero" json:"postId,omitzero"` // a comment's post
	// ActualWhy and ShadowWhy hold up to 200 bytes of each verdict's detail, or else of its labels. They are empty if
	// the verdict has neither.
	ActualWhy string `cbor:"9,keyasint,omitempty" json:"actualWhy,omitzero"`
	ShadowWhy string `cbor:"10,keyasint,omitempty" json:"shadowWhy,omitzero"`
}

// Agreement returns the share of items, from 0 to 1, for which the shadow and the rule chose the same action. It
// returns 1 if there are no items.
func (s *VersionStats) Agreement() float64 {
	var same, all uint64
	for i := range s.Matrix {
		for j, n := range s.Matrix[i] {
			all += n
			if i == j {
				same += n
			}
		}
	}
	if all == 0 {
		return 1
	}
	return float64(same) / float64(all)
}
