package domain

import (
	"context"
	"path"
	"slices"
	"strings"
	"time"
)

// ItemKind is what a rule judges.
type ItemKind uint8

const (
	KindPost ItemKind = iota + 1
	KindComment
	KindTicket
	KindText   // a text of another system, see [OutsideText]
	KindBio    // only as the Item of a held ticket; see [BioReview]
	KindSignUp // likewise; see [SignUpReview]
)

var itemKindNames = [...]string{"", "post", "comment", "ticket", "text", "bio", "signup"}

func (k ItemKind) String() string {
	if int(k) < len(itemKindNames) {
		return itemKindNames[k]
	}
	return ""
}

// OfAccount reports whether a ticket about such an item is about an account, and therefore has no subject.
func (k ItemKind) OfAccount() bool { return k == KindBio || k == KindSignUp }

// Judged reports whether rules judge items of the kind. They do not judge tickets, which go to people and are published nowhere.
func (k ItemKind) Judged() bool { return k == KindPost || k == KindComment }

// MarshalText returns the kind's name.
func (k ItemKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText reads a kind's name; anything else is Invalid.
func (k *ItemKind) UnmarshalText(text []byte) error {
	for i, n := range itemKindNames {
		if i > 0 && n == string(text) {
			*k = ItemKind(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown kind %q. Valid kinds are post, comment, ticket and text.", text)
}

// Action is what a rule wants to happen to an item, mildest first.
type Action uint8

const (
	ActionNone   Action = iota // nothing to say against it
	ActionAllow                // explicitly fine
	ActionFlag                 // published, but labelled
	ActionHold                 // a human decides
	ActionReject               // not published
)

var actionNames = [...]string{"none", "allow", "flag", "hold", "reject"}

func (a Action) String() string {
	if int(a) < len(actionNames) {
		return actionNames[a]
	}
	return ""
}

// Status returns the status that an action gives to content.
func (a Action) Status() Status {
	switch a {
	case ActionReject:
		return Rejected
	case ActionHold:
		return Held
	}
	return Approved
}

// MarshalText returns the action's name.
func (a Action) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalText reads an action's name; anything else is Invalid.
func (a *Action) UnmarshalText(text []byte) error {
	for i, n := range actionNames {
		if n == string(text) {
			*a = Action(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown action %q. Valid actions are %s.", text, strings.Join(actionNames[:], ", "))
}

// Counts is how often an author's items ended in each way, and how often they were reported.
type Counts struct {
	Approved uint32 `cbor:"1,keyasint,omitempty" json:"approved"`
	Rejected uint32 `cbor:"2,keyasint,omitempty" json:"rejected"`
	Held     uint32 `cbor:"3,keyasint,omitempty" json:"held"`
	Reports  uint32 `cbor:"4,keyasint,omitempty" json:"reports"`
}

// Item is one revision as rules see it.
type Item struct {
	Kind      ItemKind  `cbor:"1,keyasint"`
	ID        ID        `cbor:"2,keyasint"`
	Rev       uint32    `cbor:"3,keyasint"`
	Post      ID        `cbor:"4,keyasint,omitzero"` // a comment's post
	Parent    ID        `cbor:"5,keyasint,omitzero"`
	Title     string    `cbor:"6,keyasint,omitempty"`
	Text      string    `cbor:"7,keyasint"`
	Author    Author    `cbor:"8,keyasint"`
	AuthorAge int64     `cbor:"9,keyasint,omitempty"` // ms between the account's creation and At
	Counts    Counts    `cbor:"10,keyasint"`
	At        time.Time `cbor:"11,keyasint"` // the revision's own time: rules know no other
	Locale    string    `cbor:"12,keyasint,omitempty"`
	Roles     Roles     `cbor:"13,keyasint,omitempty"` // of whoever wrote the revision, at that time
	Space     string    `cbor:"14,keyasint,omitempty"` // says which rules judge it, and with which memory
	// FromZero marks external content whose first revision is 0.
	FromZero bool `cbor:"19,keyasint,omitempty"`
	// Signals is nil if none were gathered.
	Signals *Signals `cbor:"20,keyasint,omitempty"`
	// Markdown is the source of Text, if it is Markdown, so that raid detection finds the quotes. It is never stored.
	Markdown string `cbor:"-"`
	// ExternalAuthor is the author's ID in the system that sent external content. It is empty for an account.
	ExternalAuthor string `cbor:"60,keyasint,omitempty"`
	// Tags are a post's tags. They are also the last line of Text, so that every rule reads them.
	Tags Tags `cbor:"200,keyasint,omitempty"`
}

// AuthorID returns the ID by which staff know the author: that of the account, or the one in the external system.
func (it *Item) AuthorID() string {
	if it.ExternalAuthor != "" || it.Author.ID.IsZero() {
		return it.ExternalAuthor
	}
	return it.Author.ID.String()
}

// RuleRevision is the revision number that rules see: 1 for new content, and above 1 for an edit.
func (it *Item) RuleRevision() uint64 {
	if it.FromZero {
		return uint64(it.Rev) + 1
	}
	return uint64(it.Rev)
}

// FullScore is the highest score of an outcome and of a label.
const FullScore = 10_000

// RuleOutcome is what one rule answered about one revision, or how it failed to.
type RuleOutcome struct {
	Rule    string   `cbor:"1,keyasint,omitempty" json:"rule"`
	Version string   `cbor:"2,keyasint,omitempty" json:"version,omitempty"`
	Digest  Digest   `cbor:"3,keyasint,omitzero" json:"digest"`
	Abstain bool     `cbor:"4,keyasint,omitempty" json:"abstain,omitempty"`
	Action  Action   `cbor:"5,keyasint,omitempty" json:"action"`
	Score   uint16   `cbor:"6,keyasint,omitempty" json:"score"` // 0…10000
	Severe  uint8    `cbor:"7,keyasint,omitempty" json:"severity"`
	Code    uint32   `cbor:"8,keyasint,omitempty" json:"code,omitempty"`
	Labels  []string `cbor:"9,keyasint,omitempty" json:"labels,omitempty"`
	Detail  string   `cbor:"10,keyasint,omitempty" json:"detail,omitempty"`  // one sentence for the author
	Failure string   `cbor:"11,keyasint,omitempty" json:"failure,omitempty"` // trap, deadline, bad output…: Action is then the rule's failure policy

	Config Digest `cbor:"12,keyasint,omitzero" json:"config,omitzero"`  // of the configuration's bytes
	Fuel   uint64 `cbor:"13,keyasint,omitempty" json:"fuel,omitzero"`   // units that the verdict took; the same on every machine
	Micros uint32 `cbor:"14,keyasint,omitempty" json:"micros,omitzero"` // wall time of the call on the node that judged
	Canary bool   `cbor:"15,keyasint,omitempty" json:"canary,omitzero"` // the version is the rule's canary
	Meter  uint8  `cbor:"16,keyasint,omitempty" json:"meter,omitzero"`  // the meter's version by which Fuel was counted; 0: not metered
	// FellBack is why the version that should have judged did not; Version is then the last good one, which judged the same
	// item, or failed as well.
	FellBack string `cbor:"17,keyasint,omitempty" json:"fellBack,omitzero"`
	// Limits are those that the rule's operator had set, nil if none. They may have changed since; what else bounds a rule follows from its module
	// and the server's program.
	Limits *RuleLimits `cbor:"18,keyasint,omitempty" json:"limits,omitzero"`
	// LabelScores say how sure the rule was of each label, 0…10000; nil if it was sure of them all.
	LabelScores []uint16 `cbor:"19,keyasint,omitempty" json:"labelScores,omitempty"`
	// Words is the version of folding texts and finding words in them that the rule was served by; 0 is the first.
	Words uint8 `cbor:"20,keyasint,omitempty" json:"words,omitzero"`
	// Review asks for a moderator's review even if the content is published.
	Review bool `cbor:"21,keyasint,omitempty" json:"review,omitzero"`
	// Matches lists the plugin's named rules that matched, the deciding one first.
	Matches []RuleMatch `cbor:"22,keyasint,omitempty" json:"matches,omitempty"`
	// Exempts names the other rules whose verdicts do not count for this item.
	Exempts []string `cbor:"23,keyasint,omitempty" json:"exempts,omitempty"`
	// Exempt reports that this verdict did not count, because another rule exempted the item from it.
	Exempt bool `cbor:"24,keyasint,omitempty" json:"exempt,omitzero"`
	// Downgraded reports that a rejection counted as a hold, because the rule suddenly rejected far more than usual.
	Downgraded bool `cbor:"30,keyasint,omitempty" json:"downgraded,omitzero"`
}

// FailedQuarantined is the failure of a rule of which no version may judge: it was not asked.
const FailedQuarantined = "quarantined"

// Failures of a space's rule that did not run. They are stored and compared as codes, so they must not be reworded.
const (
	FailedShare   = "the space has used up its share of fuel"
	FailedLoading = "it cannot be loaded"
)

// Effect is the action that counts toward the decision. Action remains what the rule returned, for replays.
func (o *RuleOutcome) Effect() Action {
	switch {
	case o.Abstain || o.Exempt:
		return ActionNone
	case o.Downgraded:
		return ActionHold
	}
	return o.Action
}

// Catches reports whether the rule keeps the item from being published at once.
func (o *RuleOutcome) Catches() bool { return o.Effect() >= ActionHold }

// Sure returns the labels of which the rule was sure enough, 70 per cent, for people to see them.
func (o *RuleOutcome) Sure() (labels []string) {
	if len(o.LabelScores) != len(o.Labels) {
		return o.Labels
	}
	for i, l := range o.Labels {
		if o.LabelScores[i] >= 7_000 {
			labels = append(labels, l)
		}
	}
	return labels
}

// Decision is what moderation concluded about one revision. A rule set makes exactly one for every revision; humans may
// make more, and take theirs back. The last one counts.
type Decision struct {
	ID         ID            `cbor:"1,keyasint" json:"id"`
	Kind       ItemKind      `cbor:"2,keyasint" json:"kind"`
	Subject    ID            `cbor:"3,keyasint" json:"subject"`
	Rev        uint32        `cbor:"4,keyasint" json:"revision"`
	Author     ID            `cbor:"5,keyasint" json:"author"`
	Status     Status        `cbor:"6,keyasint" json:"status"`
	Reason     string        `cbor:"7,keyasint,omitempty" json:"reason,omitempty"`
	Generation uint64        `cbor:"8,keyasint,omitempty" json:"generation"`
	Rules      []RuleOutcome `cbor:"9,keyasint,omitempty" json:"rules,omitempty"`
	By         ID            `cbor:"10,keyasint,omitzero" json:"by,omitzero"`     // the human, if one decided
	Ticket     ID            `cbor:"11,keyasint,omitzero" json:"ticket,omitzero"` // by which they did, or took it back; ID if Late
	At         time.Time     `cbor:"12,keyasint" json:"at"`
	Post       ID            `cbor:"13,keyasint,omitzero" json:"postId,omitzero"` // of a comment that was held or rejected: people will look for it
	// Told is when moderation told of what a person had decided or taken back, by its own clock, which never goes back: one that is delivered again
	// after a newer one is known by it. Zero for rules, and from programs before it.
	Told time.Time `cbor:"14,keyasint,omitzero" json:"-"`
	// Editor is the moderator who wrote the revision, if that was not the author.
	Editor *Author `cbor:"15,keyasint,omitempty" json:"editor,omitzero"`
	Space  string  `cbor:"16,keyasint,omitempty" json:"space,omitempty"` // of the item
	// Recall is the recall that made this decision.
	Recall ID `cbor:"22,keyasint,omitzero" json:"recall,omitzero"`
	// Sanction is the mute or ban that rejected the revision in place of the rules or, if By is set, the ban that
	// removed it. Such a decision says nothing about the text: it earns no strike and is no label for any rule.
	Sanction ID `cbor:"150,keyasint,omitzero" json:"sanction,omitzero"`
	// Reports is the number of reporters, if a report triggered this decision.
	Reports uint32 `cbor:"23,keyasint,omitempty" json:"reports,omitzero"`
	// Review reports that the content was published and also queued for review.
	Review bool `cbor:"24,keyasint,omitempty" json:"review,omitzero"`
	// Versions is set only in storage, where it refers to the names, versions and digests that Rules leaves out.
	Versions [16]byte `cbor:"17,keyasint,omitzero" json:"-"`
	// Raid reports that the revision is held as part of a raid. It is reviewed in the raid's ticket, and has no other.
	Raid bool `cbor:"28,keyasint,omitempty" json:"raid,omitzero"`
	// Model is the external model's answer that led to this decision. Its rationale is stored only with the evidence;
	// [ModerationService.Decisions] and [ModerationService.Replay] fill it in until the content is deleted.
	Model *ModelAnswer `cbor:"31,keyasint,omitempty" json:"model,omitzero"`
	// Policy is the policy that a hold, a rejection or a removal cites.
	Policy PolicyRef     `cbor:"160,keyasint,omitzero" json:"policy,omitzero"`
	Basis  DecisionBasis `cbor:"161,keyasint,omitzero" json:"-"`
	// Trial is set if [Decision.InTrial]. It exists from [Format7] on, as does Caller.
	Trial TrialActions `cbor:"210,keyasint,omitzero" json:"trial,omitzero"`
	// Caller reports that a moderator of the caller's own system decided. By is the account that reported it.
	Caller bool `cbor:"211,keyasint,omitempty" json:"caller,omitzero"`
	// StoredCode exists from [Format8] on. Use [Decision.ReasonCode] and [Decision.SetReason].
	StoredCode ReasonCode `cbor:"240,keyasint,omitempty" json:"-"`
	// What Author and By are called, in answers of the API. Nothing stores it.
	AuthorName string `cbor:"-" json:"authorName,omitempty"`
	ByName     string `cbor:"-" json:"byName,omitempty"`
}

// ForAuthor returns the decision as the item's author reads it, who does not learn which moderator acted,
// which conditions matched, what an external model wrote, or that an image is close to a listed one.
func (d Decision) ForAuthor() Decision {
	d.By = ID{}
	d.Editor = nil
	d.Model = nil
	d.Rules = slices.DeleteFunc(slices.Clone(d.Rules), func(o RuleOutcome) bool { return o.HiddenFromAuthor() })
	for i := range d.Rules {
		d.Rules[i].Matches, d.Rules[i].Exempts = nil, nil
	}
	return d
}

// Deciding returns the first of the strictest outcomes, or nil if every rule abstained. A learned hold goes before one
// of the spam rule, because the space's own policy is the more specific reason.
func (d *Decision) Deciding() (strictest *RuleOutcome) {
	for i := range d.Rules {
		switch o := &d.Rules[i]; {
		case o.Abstain:
		case strictest == nil, o.Effect() > strictest.Effect(), o.Catches() && o.Failure == "" && o.Learned() &&
			path.Base(strictest.Rule) == "spam" && strictest.Releasable():
			strictest = o
		}
	}
	return strictest
}

// Late reports whether this is a re-evaluation by the rules: after a quarantine, because of reports, in a recall, or
// with an external model's answer.
func (d *Decision) Late() bool { return !d.ID.IsZero() && d.Ticket == d.ID }

// TakenDown returns the last decision by which a person has taken something away from an item before a revision, and
// that still stands; nil if there is none. A rejection stands until a person approves the very text; the edit of a
// moderator until one approves a later text. all are the item's decisions, by revision and the oldest first.
func TakenDown(all []Decision, before uint32) *Decision {
	var stand []*Decision
	for i := range all {
		switch d := &all[i]; {
		case d.Rev >= before:
		case d.Editor != nil, d.ByPerson() && d.Status == Rejected:
			stand = append(stand, d)
		case d.ByPerson() && d.Status == Approved:
			stand = slices.DeleteFunc(stand, func(s *Decision) bool {
				if s.Editor != nil {
					return s.Rev < d.Rev
				}
				// One report may have rejected several revisions, of which only the last can be appealed.
				return slices.ContainsFunc(all[:i], func(o Decision) bool {
					return o.Rev == d.Rev && o.By == s.By && o.Ticket == s.Ticket
				})
			})
		}
	}

	if len(stand) == 0 {
		return nil
	}
	return stand[len(stand)-1]
}

func (d *Decision) toldBefore(newer time.Time) bool { return !d.Told.IsZero() && d.Told.Before(newer) }

// DecisionFilter selects decisions. Zero fields select all.
type DecisionFilter struct {
	Status Status
	Rule   string    // that held or rejected the item
	Before time.Time // of the first page; others begin where the one before ends
	Space  string
}

// DecisionPage is a page of decisions. Next is empty on the last page.
type DecisionPage struct {
	Decisions []Decision
	Next      string
}

// ModerationService owns decisions. They live in the slot of the author of the item judged.
type ModerationService interface {
	RecallService
	// Decisions returns all decisions about an item of an author, oldest first.
	Decisions(ctx context.Context, author, subject ID) ([]Decision, error)
	// DecisionLog lists the decisions about all items, newest first. Where few pass the filter a page may have less than its limit, or nothing,
	// and a next one all the same.
	DecisionLog(ctx context.Context, f DecisionFilter, p Page) (DecisionPage, error)
	// Record returns what is known of an author, with the last decision about each of the author's subjects (100 at most).
	Record(ctx context.Context, author ID, subjects []ID) (AuthorRecord, error)
	// RecordIn is Record with the counts of one space other than the first; Record has those of all together.
	RecordIn(ctx context.Context, space string, author ID, subjects []ID) (AuthorRecord, error)
	// Replay recomputes an automatic decision from its evidence. One that is not there is NotFound; one whose evidence
	// is gone, as it goes with its item, comes back with a note that says so.
	Replay(ctx context.Context, id ID) (Replay, error)
	// Seen returns the revision that an automatic decision is about, as the rules saw it. It is NotFound once the item is deleted.
	Seen(ctx context.Context, id ID) (Item, error)
	// Stats sums what the versions of a rule have answered, over all shards.
	Stats(ctx context.Context, rule string) ([]VersionStats, error)
	// Judge asks the rules about texts of another system, those of one author in order, and returns a verdict for each.
	// After an error some may have been judged.
	Judge(ctx context.Context, m Meta, texts []JudgeText) ([]Verdict, error)
	// Kept returns the text of another system that a decision is about; NotFound if it is about none.
	Kept(ctx context.Context, decision ID) (KeptText, error)
}
