package domain

import (
	"context"
	"path"
	"slices"
	"strings"
	"time"
)

// ItemKind is the type of item that a decision or a ticket refers to.
type ItemKind uint8

const (
	KindPost ItemKind = iota + 1
	KindComment
	KindTicket
	KindText   // external content; see [OutsideText]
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

// Judged reports whether the kind is post or comment, the two kinds that rules evaluate. Rules do not run on tickets,
// which are never published.
func (k ItemKind) Judged() bool { return k == KindPost || k == KindComment }

// MarshalText returns the kind's name.
func (k ItemKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText parses a kind name. It returns an Invalid error for an unknown name.
func (k *ItemKind) UnmarshalText(text []byte) error {
	for i, n := range itemKindNames {
		if i > 0 && n == string(text) {
			*k = ItemKind(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown kind %q. Valid kinds are post, comment, ticket and text.", text)
}

// Action is a rule's verdict about an item. The values are ordered from mildest to strictest.
type Action uint8

const (
	ActionNone   Action = iota // no objection
	ActionAllow                // explicitly allow the item
	ActionFlag                 // publish the item, but label it
	ActionHold                 // hold the item for human review
	ActionReject               // do not publish the item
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

// UnmarshalText parses an action name. It returns an Invalid error for an unknown name.
func (a *Action) UnmarshalText(text []byte) error {
	for i, n := range actionNames {
		if n == string(text) {
			*a = Action(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown action %q. Valid actions are %s.", text, strings.Join(actionNames[:], ", "))
}

// Counts holds the numbers of an author's approved, rejected and held items, and of reports about their items.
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
	AuthorAge int64     `cbor:"9,keyasint,omitempty"` // the account's age at At, in milliseconds
	Counts    Counts    `cbor:"10,keyasint"`
	At        time.Time `cbor:"11,keyasint"` // the revision's time, which is the only clock that rules have
	Locale    string    `cbor:"12,keyasint,omitempty"`
	Roles     Roles     `cbor:"13,keyasint,omitempty"` // the roles that the revision's writer had at the time
	Space     string    `cbor:"14,keyasint,omitempty"` // selects the rules and their state
	// FromZero marks external content whose first revision is 0.
	FromZero bool `cbor:"19,keyasint,omitempty"`
	// Signals is nil if none were gathered.
	Signals *Signals `cbor:"20,keyasint,omitempty"`
	// Markdown is the source of Text, if it is Markdown, so that raid detection finds the quotes. It is never stored.
	Markdown string `cbor:"-"`
	// Draft marks an item that has not been sent, whose evaluation must leave no trace. It is never stored.
	Draft bool `cbor:"-" json:"-"`
	// Scenario is set only for an item that was built from a [TestItem]. It is never stored.
	Scenario *Scenario `cbor:"-"`
	// ExternalAuthor is the author's ID in the system that sent external content. It is empty for an account.
	ExternalAuthor string `cbor:"60,keyasint,omitempty"`
	// Tags are a post's tags. They are also the last line of Text, so that every rule reads them.
	Tags Tags `cbor:"200,keyasint,omitempty"`

	// Appended is one more than the number of bytes that follow the body in Text. Source is the body as it was typed,
	// if that differs. Use [Item.SetBody], [Item.Body] and [Item.TypedSource].
	Appended uint32 `cbor:"21,keyasint,omitempty"`
	Source   string `cbor:"22,keyasint,omitempty"`
	// Type is the caller's name for this kind of external content, or the part of a profile that is being checked.
	Type string `cbor:"700,keyasint,omitempty"`
	// Event marks external content that has a Type, but no title, text or image. Only rules that read Type see it.
	Event bool `cbor:"701,keyasint,omitempty"`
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

// An AuthoredItem names a post, a comment or external content together with its author, whose slot has its decisions.
type AuthoredItem struct {
	Author ID
	ID     ID
}

// FullScore is the highest score of an outcome and of a label.
const FullScore = 10_000

// RuleOutcome is one rule's verdict about one revision, or its failure.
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
	Detail  string   `cbor:"10,keyasint,omitempty" json:"detail,omitempty"` // one sentence for the author
	// Failure is the cause of a failure, such as a trap, a deadline or bad output. Action then comes from the rule's
	// failure policy.
	Failure string `cbor:"11,keyasint,omitempty" json:"failure,omitempty"`

	Config Digest `cbor:"12,keyasint,omitzero" json:"config,omitzero"` // the digest of the configuration
	// Fuel is the fuel used, which is the same on every machine.
	Fuel   uint64 `cbor:"13,keyasint,omitempty" json:"fuel,omitzero"`
	Micros uint32 `cbor:"14,keyasint,omitempty" json:"micros,omitzero"` // the call's wall time on the evaluating node
	Canary bool   `cbor:"15,keyasint,omitempty" json:"canary,omitzero"` // set if the version is the rule's canary
	// Meter is the version of the fuel meter, or 0 if the call was not metered.
	Meter uint8 `cbor:"16,keyasint,omitempty" json:"meter,omitzero"`
	// FellBack is the reason why the intended version gave no verdict. Version is then the last good version, which
	// evaluated the item instead and may also have failed.
	FellBack string `cbor:"17,keyasint,omitempty" json:"fellBack,omitzero"`
	// Limits are the limits that the operator had set for the rule at the time, or nil. The rule's other limits follow
	// from its module and the server's release.
	Limits *RuleLimits `cbor:"18,keyasint,omitempty" json:"limits,omitzero"`
	// LabelScores holds the confidence of each label, from 0 to [FullScore]. If it is nil, every label has the full
	// score.
	LabelScores []uint16 `cbor:"19,keyasint,omitempty" json:"labelScores,omitempty"`
	// Words is the version of text folding and word matching that the host used. Zero means the first version.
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
	// Effects is nil unless the rule asks for any.
	Effects *RuleEffects `cbor:"700,keyasint,omitempty" json:"effects,omitzero"`
}

// FailedQuarantined is the failure of a rule that did not run because a quarantine left it no usable version.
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

// Catches reports whether the outcome holds or rejects the item.
func (o *RuleOutcome) Catches() bool { return o.Effect() >= ActionHold }

// Sure returns the labels with a confidence of at least 70%, which is the threshold for displaying them.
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

// Decision is the outcome that the moderation service records for one revision. The rules make one initial decision per
// revision. Moderators can add further decisions and undo their own, and the rules can re-evaluate (see
// [Decision.Late]). The latest decision applies.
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
	By         ID            `cbor:"10,keyasint,omitzero" json:"by,omitzero"` // the responsible user, if any
	// Ticket is the ticket in which a moderator made or undid the decision. It equals ID for a re-evaluation.
	Ticket ID        `cbor:"11,keyasint,omitzero" json:"ticket,omitzero"`
	At     time.Time `cbor:"12,keyasint" json:"at"`
	// Post is the post of a held or rejected comment, so that pages can link to the comment.
	Post ID `cbor:"13,keyasint,omitzero" json:"postId,omitzero"`
	// Told is when the moderation service emitted a human decision or its undo, by the service's monotonic clock.
	// Consumers use it to ignore an old decision that is redelivered after a newer one. It is zero for the rules'
	// initial decision, and in data from older releases.
	Told time.Time `cbor:"14,keyasint,omitzero" json:"-"`
	// Editor is the moderator who wrote the revision, if that was not the author.
	Editor *Author `cbor:"15,keyasint,omitempty" json:"editor,omitzero"`
	Space  string  `cbor:"16,keyasint,omitempty" json:"space,omitempty"` // the item's space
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
	// Trial is set if [Decision.InTrial].
	Trial TrialActions `cbor:"210,keyasint,omitzero" json:"trial,omitzero"`
	// Caller reports that a moderator of the caller's own system decided. By is the account that reported it.
	Caller bool `cbor:"211,keyasint,omitempty" json:"caller,omitzero"`
	// Use [Decision.ReasonCode] and [Decision.SetReason].
	StoredCode ReasonCode `cbor:"240,keyasint,omitempty" json:"-"`
	// Applied is nil unless the decision's rules have told or labeled the author.
	Applied *AppliedEffects `cbor:"710,keyasint,omitempty" json:"applied,omitzero"`
	// Event is [Item.Event]. Such a decision is in no count of its author, and is no sample.
	Event bool `cbor:"740,keyasint,omitempty" json:"-"`
	// AuthorName and ByName are the display names of Author and By. They are set in API responses, and never stored.
	AuthorName string `cbor:"-" json:"authorName,omitempty"`
	ByName     string `cbor:"-" json:"byName,omitempty"`
}

// ForAuthor returns the decision as the item's author reads it, who does not learn which moderator acted,
// which conditions matched, which labels they were given, what an external model wrote, or that an image is close to a
// listed one.
func (d Decision) ForAuthor() Decision {
	d.By = ID{}
	d.Editor = nil
	d.Model = nil
	d.Applied = nil
	d.Rules = slices.DeleteFunc(slices.Clone(d.Rules), func(o RuleOutcome) bool { return o.HiddenFromAuthor() })
	for i := range d.Rules {
		d.Rules[i].Matches = nil
		d.Rules[i].Exempts = nil
		d.Rules[i].Effects = nil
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

// TakenDown returns the latest human rejection or moderator's edit that is still in effect among the revisions below
// before, or nil. A rejection stays in effect until a moderator approves the same revision, and an edit until a
// moderator approves a later one. all must hold the item's decisions, sorted by revision and then oldest first.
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

func (d *Decision) emittedBefore(newer time.Time) bool {
	return !d.Told.IsZero() && d.Told.Before(newer)
}

// DecisionFilter selects decisions. Zero fields match everything.
type DecisionFilter struct {
	Status Status
	Rule   string    // a rule that held or rejected the item
	Before time.Time // the upper time bound of the first page; later pages continue from the cursor
	Space  string
}

// DecisionPage is a page of decisions. Next is empty on the last page.
type DecisionPage struct {
	Decisions []Decision
	Next      string
}

// ModerationService owns decisions. Each decision is stored in the slot of the item's author.
type ModerationService interface {
	RecallService
	// Decisions returns all decisions about an item of an author, oldest first.
	Decisions(ctx context.Context, author, subject ID) ([]Decision, error)
	// EachDecisions calls visit once for each item, with its index and all decisions about it, oldest first. They may
	// lack a model's rationale. The calls are in no particular order, and may be concurrent. all is valid only during
	// the call, which must not use the service.
	EachDecisions(ctx context.Context, items []AuthoredItem, visit func(i int, all []Decision)) error
	// DecisionLog lists the decisions about all items, newest first. With a selective filter, a page may be short or
	// empty even though more pages follow.
	DecisionLog(ctx context.Context, f DecisionFilter, p Page) (DecisionPage, error)
	// Record returns an author's counts across all spaces, and the latest decision about each of up to 100 subjects.
	Record(ctx context.Context, author ID, subjects []ID) (AuthorRecord, error)
	// RecordIn is like Record, but returns the counts of one space other than the default space.
	RecordIn(ctx context.Context, space string, author ID, subjects []ID) (AuthorRecord, error)
	// Replay recomputes an automatic decision from its evidence. It returns NotFound for an unknown decision. If the
	// evidence was deleted with the item, the result has a Note that says so.
	Replay(ctx context.Context, id ID) (Replay, error)
	// Seen returns the item as the rules saw it for an automatic decision. It returns NotFound once the item is
	// deleted.
	Seen(ctx context.Context, id ID) (Item, error)
	// Stats returns the statistics of a rule's versions, summed over all shards.
	Stats(ctx context.Context, rule string) ([]VersionStats, error)
	// Judge runs the rules on external content, and returns a verdict for each item. Items by the same author are
	// evaluated in order. After an error, some items may already have been evaluated.
	Judge(ctx context.Context, m Meta, texts []JudgeText) ([]Verdict, error)
	// Kept returns the stored external content that a decision refers to, or NotFound.
	Kept(ctx context.Context, decision ID) (KeptText, error)

	// RecordCallerDecision returns the verdict that counts afterward. It changes nothing if a moderator has already
	// decided the same. An item without stored text is NotFound, and a key that several authors use is a Conflict.
	RecordCallerDecision(ctx context.Context, c RecordCallerDecision) (Verdict, error)

	// TrialResults returns the results of the trial that began at the space's TrialStartedAt. They outlast later
	// trials.
	TrialResults(ctx context.Context, space *Space, now time.Time) (TrialResults, error)
}
