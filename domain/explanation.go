package domain

import (
	"context"
	"time"
)

// Limits of explanations.
const (
	MaxExplanationReplays = 400 // of all rules together, for one explanation
	MaxOverturned         = 200 // the newest overturned decisions that one report explains
)

// A ChangeKind says what a [Change] does to an item.
type ChangeKind string

// Changes to the content. Each removes [Change.Text], except for ChangeDomain.
const (
	ChangeWords  ChangeKind = "words"
	ChangeLink   ChangeKind = "link"
	ChangeDomain ChangeKind = "domain" // makes the links lead to the domain in Text
)

// Changes to the facts about the author and the item.
const (
	ChangeAge           ChangeKind = "accountAge"    // makes the account older than Value minutes
	ChangeApproved      ChangeKind = "approvedCount" // gives the author Value approved items
	ChangeRecord        ChangeKind = "record"        // clears the author's rejected, held and reported items
	ChangeEmailVerified ChangeKind = "emailVerified"
	ChangeEmailDomain   ChangeKind = "emailDomain"
	ChangeName          ChangeKind = "name" // replaces the display name and the handle
	ChangeAuthor        ChangeKind = "authorId"
	ChangeAttribute     ChangeKind = "attribute"   // removes the author's attribute named Text
	ChangeLabel         ChangeKind = "authorLabel" // removes the author's label named Text
	ChangeEdit          ChangeKind = "edit"        // makes an edit new content
	ChangeReports       ChangeKind = "reports"
	ChangeRaid          ChangeKind = "raid"          // no other new authors have posted the same text or domain
	ChangeLinked        ChangeKind = "linkedAuthors" // the author is linked to nobody
	ChangeChallenge     ChangeKind = "challenge"     // the sign-up solved the challenge
	ChangeHistory       ChangeKind = "history"       // the rules' counters and stored values are empty
	ChangeModel         ChangeKind = "model"         // no external model has answered
)

// A Change is one difference between an item and a variant of it that was replayed.
type Change struct {
	Kind   ChangeKind `json:"kind"`
	Text   string     `json:"text,omitempty"`
	Domain string     `json:"domain,omitempty"` // of a link
	Value  int64      `json:"value,omitzero"`
	// Rules are the rules that stop the item without this change, or all stopping rules if that was not replayed.
	Rules []string `json:"rules"`
	// Contexts are removed words together with the word before them, and with the word after them.
	Contexts []string `json:"-"`
}

// InContent reports whether the change removes a part of the title or the text.
func (c *Change) InContent() bool { return c.Kind == ChangeWords || c.Kind == ChangeLink }

// A StoppingRule is a rule that held or rejected an item, or queued it for review.
type StoppingRule struct {
	Rule    string      `json:"rule"`
	Action  Action      `json:"action"`
	Matches []RuleMatch `json:"matches,omitempty"`
	Failure string      `json:"failure,omitempty"`
	// Unexplained reports that the rule stopped every variant, so that the changes concern only the other rules.
	Unexplained bool `json:"unexplained,omitzero"`
}

// An Explanation says why rules stopped an item. It is for staff only, because it shows how to evade the rules.
type Explanation struct {
	Decision ID     `json:"decisionId"`
	Space    string `json:"space,omitempty"`
	// Status is that of the decision. It is Approved with Rules if they published the item and queued it for review.
	Status Status `json:"status"`
	// Sentences describe the other fields. The gateway adds them.
	Sentences []string       `json:"sentences"`
	Rules     []StoppingRule `json:"rules"`
	// Causes are the changes with which the item passes if they are all made.
	Causes []Change `json:"causes"`
	// Alternatives are changes with which the item passes if just one of them is made.
	Alternatives []Change `json:"alternatives"`
	// NotReplayed names the rules that kept their stored verdict in every variant, because it could not be reproduced.
	NotReplayed []string `json:"notReplayed,omitempty"`
	// StoredModel reports that the variants had the answer that an external model gave about the original.
	StoredModel bool `json:"storedModel,omitzero"`
	Replays     int  `json:"replays"`
	// Truncated reports that the search reached its limit. Fewer changes may then be enough.
	Truncated bool   `json:"truncated"`
	Note      string `json:"note,omitempty"` // why there is nothing to explain
	// Reason is the decision's reason, if something other than a rule stopped the item.
	Reason string `json:"reason,omitempty"`
	// Applied is that of the decision.
	Applied *AppliedEffects `json:"applied,omitzero"`
}

// StoppedByRules reports whether this is an automatic decision for which a rule held, rejected or queued the item.
func (d *Decision) StoppedByRules() bool {
	if d.ByPerson() || d.InTrial() {
		return false
	}
	o := d.Deciding()
	return (d.Status == Approved && d.Review) || (d.Status != Approved && o != nil && o.Catches())
}

// LastStoppedByRules returns the last of an item's decisions in which a rule stopped a revision, or nil.
func LastStoppedByRules(all []Decision, rev uint32) *Decision {
	for i := len(all) - 1; i >= 0; i-- {
		if d := &all[i]; d.Rev == rev && d.StoppedByRules() {
			return d
		}
	}
	return nil
}

// ExplainRequest asks for the explanation of a decision.
type ExplainRequest struct {
	Decision ID
	Spaces   []string // a decision in another space is NotFound; nil allows all
	Key      string   // if set, CancelExplanation cancels the request
}

// An OverturnedCause is a phrase, a link domain or a condition with which one rule stopped content that moderators then
// approved.
type OverturnedCause struct {
	Rule  string `json:"rule"`
	Match string `json:"match,omitempty"` // the name of the plugin's own rule that decided, as in the rule builder
	// Kind and Text are those of a [Change], with the domain as a link's Text. Without a Kind, the cause is a
	// Condition of Match, or else unknown.
	Kind      ChangeKind `json:"kind,omitempty"`
	Text      string     `json:"text,omitempty"`
	Condition string     `json:"condition,omitempty"`
	// Context is a longer phrase in which most of these mistakes had the words, if there is one.
	Context  string          `json:"context,omitempty"`
	Count    int             `json:"count"`
	Examples []OverturnedHit `json:"examples"` // the newest few
	// Older counts a rule's mistakes that precede those which the report explains. It has no Kind and no Condition.
	Older bool `json:"older,omitzero"`
}

// An OverturnedHit is one overturned decision.
type OverturnedHit struct {
	Decision ID     `json:"decisionId"`
	Author   string `json:"authorId"` // see [Item.AuthorID]
	Text     string `json:"text"`     // the start of the title and text
}

// OverturnedReport ranks the causes of the automatic decisions that moderators overturned.
type OverturnedReport struct {
	Examined   uint64    `json:"examined"`       // decisions, overturned or not
	Since      time.Time `json:"since,omitzero"` // the time of the oldest one
	Overturned int       `json:"overturned"`
	// Truncated reports that the report reached its time limit, and leaves out the oldest overturned decisions.
	Truncated bool              `json:"truncated"`
	Causes    []OverturnedCause `json:"causes"` // the most frequent first
}

// ExplanationService explains decisions by replaying variants of their items. It has no side effects and calls no
// external model. Its methods return Limited if too many requests are waiting, and end with their context.
type ExplanationService interface {
	Explain(ctx context.Context, r ExplainRequest) (Explanation, error)
	// CancelExplanation cancels the requests with a key, on whichever nodes they run. They fail with Conflict.
	CancelExplanation(key string)
	// Overturned covers one space. [FirstSpace] covers all spaces, because the server's rules run in all of them.
	Overturned(ctx context.Context, space string) (OverturnedReport, error)
}

// A Variant is an item as it might have been.
type Variant struct {
	Item
	NoHistory bool // the rules' counters and stored values are empty
}

// A RuleProbe runs one rule of a past decision on variants of its item. It is for one goroutine.
type RuleProbe interface {
	// ReadsOutcomes reports whether the rule can read the outcomes of other rules.
	ReadsOutcomes() bool
	// Run evaluates a variant. The first call must get the original item, from which the probe learns the rule's state.
	Run(v *Variant, earlier []RuleOutcome) RuleOutcome
	Close()
}
