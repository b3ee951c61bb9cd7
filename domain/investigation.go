package domain

import (
	"context"
	"encoding/json"
	"slices"
	"time"
)

// Limits of a search.
const (
	DefaultInvestigationItems = 100
	MaxInvestigationItems     = 500
	InvestigationFacets       = 8 // entries in each list of frequent values
)

// An Investigation selects stored content: posts, comments and external content, in any status.
type Investigation struct {
	// Space is searched, and provides the named lists. OtherSpaces and AllSpaces widen the search.
	Space       string   `cbor:"1,keyasint,omitempty" json:"space,omitempty"`
	OtherSpaces []string `cbor:"2,keyasint,omitempty" json:"-"`
	AllSpaces   bool     `cbor:"3,keyasint,omitempty" json:"allSpaces,omitzero"`
	// When is a valid condition tree of the conditions plugin. It may be empty if there are Words.
	When   json.RawMessage `cbor:"4,keyasint,omitempty" json:"when,omitempty"`
	Status Status          `cbor:"5,keyasint,omitempty" json:"status,omitzero"` // zero means any
	Rule   string          `cbor:"6,keyasint,omitempty" json:"rule,omitempty"`  // one of [InvestigationMatch.Rules]
	// From (inclusive) and To (exclusive) limit the time at which the content was written.
	From time.Time `cbor:"7,keyasint,omitzero" json:"from,omitzero"`
	To   time.Time `cbor:"8,keyasint,omitzero" json:"to,omitzero"`
	// ExceptStaff leaves out content by moderators and operators, as rules do by default.
	ExceptStaff bool `cbor:"9,keyasint,omitempty" json:"exceptStaff,omitzero"`
	// Image replaces When. A bulk action with an image also adds it to the space's [BlockList] or, with AllSpaces, to
	// the [ServerBlockList].
	Image *ImageSearch `cbor:"260,keyasint,omitempty" json:"-"`
	// Words is a search query that the content must match too. An action from before format 8 has its words as
	// conditions in When.
	Words string `cbor:"240,keyasint,omitempty" json:"words,omitempty"`

	// Only and Except select among the matches by [InvestigationMatch.Decision].
	Only   []ID `cbor:"241,keyasint,omitempty" json:"only,omitempty"`
	Except []ID `cbor:"242,keyasint,omitempty" json:"except,omitempty"`
	// The service resolves Except to its items and authors, so that an edit or a deletion cannot end their protection.
	SparedItems   []ID `cbor:"243,keyasint,omitempty" json:"-"`
	SparedAuthors []ID `cbor:"244,keyasint,omitempty" json:"-"`

	// ExceptPages leaves out the posts that stand for pages of other sites.
	ExceptPages bool `cbor:"245,keyasint,omitempty" json:"-"`
}

// Covers reports whether a space is searched.
func (q *Investigation) Covers(space string) bool {
	return q.AllSpaces || space == q.Space || slices.Contains(q.OtherSpaces, space)
}

// Admits reports whether a match is selected, and passes the filters that depend on its decisions.
func (q *Investigation) Admits(m *InvestigationMatch) bool {
	return (q.Status == 0 || q.Status == m.Status) && (q.Rule == "" || slices.Contains(m.Rules, q.Rule)) &&
		(len(q.Only) == 0 || slices.Contains(q.Only, m.Decision)) && !slices.Contains(q.SparedItems, m.Subject)
}

// Changes reports whether a bulk action on the results would change a match, if it includes human decisions. Rejected
// content goes back to review only if the search asks for rejected content.
func (q *Investigation) Changes(action BulkKind, m *InvestigationMatch) bool {
	switch {
	case m.Trial || m.Quoted || !q.Admits(m):
		return false
	case action == BulkRemove:
		return m.Status != Rejected
	}
	return m.Status == Approved || (q.Status == Rejected && !m.Sanctioned)
}

// An InvestigationMatch is the newest revision of an item, or the earlier one that was published last.
type InvestigationMatch struct {
	Decision ID       `cbor:"1,keyasint" json:"decisionId"` // the revision's first decision
	Kind     ItemKind `cbor:"2,keyasint" json:"kind"`
	// ID and AuthorID are the caller's own IDs for external content.
	ID         string    `cbor:"3,keyasint" json:"id"`
	AuthorID   string    `cbor:"4,keyasint" json:"authorId"`
	AuthorName string    `cbor:"5,keyasint" json:"authorName"`
	Subject    ID        `cbor:"6,keyasint" json:"subject"`
	Rev        uint32    `cbor:"7,keyasint" json:"revision"`
	Post       ID        `cbor:"8,keyasint,omitzero" json:"postId,omitzero"`
	Link       string    `cbor:"9,keyasint,omitempty" json:"link,omitempty"` // of external content
	Space      string    `cbor:"10,keyasint,omitempty" json:"space,omitempty"`
	At         time.Time `cbor:"11,keyasint" json:"at"`
	Text       string    `cbor:"12,keyasint" json:"text"` // the start of the title and text
	Status     Status    `cbor:"13,keyasint" json:"status"`
	// Rules names the plugins, or their named rules, that flagged, held or rejected the revision.
	Rules      []string `cbor:"14,keyasint,omitempty" json:"rules,omitempty"`
	Reviewed   bool     `cbor:"15,keyasint,omitempty" json:"reviewed"`            // a moderator set the status
	Trial      bool     `cbor:"16,keyasint,omitempty" json:"trial,omitzero"`      // another system decides about it
	Sanctioned bool     `cbor:"17,keyasint,omitempty" json:"sanctioned,omitzero"` // a mute or ban set the status
	Images     []Image  `cbor:"260,keyasint,omitempty" json:"-"`
	// Quoted means that it matches only with its verified quotes. Bulk actions spare it and its author.
	Quoted bool `cbor:"491,keyasint,omitempty" json:"quoted,omitzero"`
	// Type is the [Item.Type] of external content.
	Type string `cbor:"740,keyasint,omitempty" json:"type,omitempty"`
}

// An InvestigationSearch asks for a page of results and for their summary.
type InvestigationSearch struct {
	Investigation
	Limit  int
	Before ID // the Next of the previous page; the result then describes only the remaining content
	// Quick returns what is found in about a tenth of a second.
	Quick bool
	// Patient searches for longer than the API promises, because a person is watching who can stop it.
	Patient bool
	// CountHidden fills in the previews' counts of hidden comments.
	CountHidden bool
	// Key, if set, identifies the search on this node. A newer search with the same key cancels it.
	Key string
}

// An InvestigationResult describes the matches among the content that a search has examined.
type InvestigationResult struct {
	Matched uint64               `json:"matched"`
	Items   []InvestigationMatch `json:"items"` // newest first
	Next    ID                   `json:"next,omitzero"`

	Coverage InvestigationCoverage `json:"coverage"`
	// Timeline counts the matches in consecutive periods of equal length.
	Timeline []InvestigationPeriod `json:"timeline"`
	Authors  []InvestigationFacet  `json:"authors"`
	Domains  []InvestigationFacet  `json:"domains"`
	Rules    []InvestigationFacet  `json:"rules"`
	Spaces   []InvestigationFacet  `json:"spaces"`
	Statuses []InvestigationFacet  `json:"statuses"`
	// Review and Remove preview the two bulk actions.
	Review BulkPreview `json:"review"`
	Remove BulkPreview `json:"remove"`

	// Copies groups the matches of an [ImageSearch] that a removal would change, closest first. MoreCopies reports that
	// there were more than [MaxImageCopies] groups.
	Copies     []ImageCopies `json:"-"`
	MoreCopies bool          `json:"-"`
}

// InvestigationCoverage says how much of the history a search has examined.
type InvestigationCoverage struct {
	Complete bool   `json:"complete"` // false if the search reached its time limit
	Examined uint64 `json:"examined"` // revisions in the searched spaces and time range
	// Since is the time from which all content was examined. For a complete search, it is that of the oldest revision.
	Since time.Time `json:"since,omitzero"`
	// Failed counts the revisions on which the conditions failed, for example by running out of fuel.
	Failed uint64 `json:"failed"`
}

// An InvestigationPeriod counts the matches that were written in a time range.
type InvestigationPeriod struct {
	From  time.Time `json:"from"`
	To    time.Time `json:"to"`
	Count uint64    `json:"count"`
}

// An InvestigationFacet is a value that occurs often among the matches. With more than 10,000 distinct values, Count is
// a lower bound.
type InvestigationFacet struct {
	Value string `json:"value"`
	Name  string `json:"name,omitempty"` // of an author
	Count uint64 `json:"count"`
}

// A BulkPreview counts the matches that a bulk action would change.
type BulkPreview struct {
	Changes  uint64 `json:"changes"`
	Reviewed uint64 `json:"reviewed"` // change as well if the action includes human decisions
	// Hidden and HiddenReviewed count other people's comments that are hidden with the posts among these two groups.
	Hidden         uint64 `json:"-"`
	HiddenReviewed uint64 `json:"-"`
}

// BulkKind is what a bulk action does.
type BulkKind string

// The bulk actions.
const (
	BulkReview BulkKind = "review" // holds the content for human review
	BulkRemove BulkKind = "remove"
)

// BulkCounts counts the revisions that a bulk action has changed.
type BulkCounts struct {
	Changed  uint64 `cbor:"1,keyasint,omitempty" json:"changed"`
	Reverted uint64 `cbor:"2,keyasint,omitempty" json:"reverted"` // by the undo
	// Skipped counts those that the undo has left, because they are now in a space that its caller does not moderate.
	Skipped uint64 `cbor:"3,keyasint,omitempty" json:"skipped,omitzero"`
	// Banned counts the action's bans, and Unbanned those that the undo has lifted.
	Banned   uint64 `cbor:"4,keyasint,omitempty" json:"banned,omitzero"`
	Unbanned uint64 `cbor:"5,keyasint,omitempty" json:"unbanned,omitzero"`
}

// A BulkAction holds or removes all results of an investigation that were stored before it started. Its decisions
// have [DecisionBasis.Bulk] set, and its ID as their Ticket.
type BulkAction struct {
	ID     ID            `cbor:"1,keyasint" json:"id"`
	Action BulkKind      `cbor:"2,keyasint" json:"action"`
	Search Investigation `cbor:"3,keyasint" json:"search"`
	// IncludeReviewed also changes content whose status a moderator has set.
	IncludeReviewed bool      `cbor:"4,keyasint,omitempty" json:"includeReviewed"`
	Policy          PolicyRef `cbor:"5,keyasint,omitzero" json:"policy,omitzero"`
	Reason          string    `cbor:"6,keyasint,omitempty" json:"reason,omitempty"` // for the authors
	// BanAuthors also bans the authors of a removal's matches, except staff and Search.SparedAuthors. Accounts are
	// banned from the action's space or, if that is the default space, from the server.
	BanAuthors bool `cbor:"14,keyasint,omitempty" json:"banAuthors,omitzero"`

	State    RecallState `cbor:"7,keyasint" json:"state"`              // the phases are those of a recall
	Progress int         `cbor:"8,keyasint,omitempty" json:"progress"` // of the current phase, in percent
	Counts   BulkCounts  `cbor:"9,keyasint" json:"counts"`
	By       ID          `cbor:"10,keyasint" json:"by"`
	At       time.Time   `cbor:"11,keyasint" json:"at"`
	UndoneBy ID          `cbor:"12,keyasint,omitzero" json:"undoneBy,omitzero"`
	UndoneAt time.Time   `cbor:"13,keyasint,omitzero" json:"undoneAt,omitzero"`

	// BlocksImage reports that Search has an Image. ListFailure says why its hashes could not be listed.
	BlocksImage bool   `cbor:"260,keyasint,omitempty" json:"blocksImage,omitzero"`
	ListFailure string `cbor:"261,keyasint,omitempty" json:"listFailure,omitempty"`

	// NoticeTickets is about the content that an undo would restore. It is set in API responses, and never stored.
	NoticeTickets *NoticeTickets `cbor:"-" json:"noticeTickets,omitempty"`
}

// Authorize returns Forbidden unless a user may start or undo the action. An action in several spaces needs a
// moderator of the whole server.
func (a *BulkAction) Authorize(p Principal) error {
	switch q := &a.Search; {
	case !p.Moderates(q.Space):
		return Errorf(Forbidden, "Only a moderator can act on search results.")
	case len(q.OtherSpaces) > 0 || (q.AllSpaces && q.Space != FirstSpace):
		return Errorf(Forbidden, "Choose one space before you act on the results.")
	}
	return nil
}

// The conditions are left out, because they may quote content.
func (a BulkAction) auditFacts(ID) auditFacts {
	return auditFacts{
		noun:   "bulk",
		target: a.ID.String(),
		details: []string{"action", string(a.Action),
			"policy", a.Policy.ID, "includeReviewed", auditValue(a.IncludeReviewed),
			"allSpaces", auditValue(a.Search.AllSpaces), "banAuthors", auditValue(a.BanAuthors)},
	}
}

// StartBulkAction starts a bulk action. The caller sets the fields before State. The ID must be in slot 0.
type StartBulkAction struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal  `cbor:"2,keyasint"`
	Action BulkAction `cbor:"3,keyasint"`
	// Rule is set by the service. It evaluates the conditions, with the named lists as they were at the start.
	Rule Rule `cbor:"4,keyasint"`
}

// CanUndo reports whether an undo has anything to do: none has begun, or the last one has skipped content.
func (a *BulkAction) CanUndo() bool {
	return a.UndoneAt.IsZero() || (a.State == RecallUndone && a.Counts.Skipped > 0)
}

// UndoBulkAction stops a bulk action and takes its decisions back, except where a moderator has decided since. It
// lifts the action's own bans, and no other sanction.
type UndoBulkAction struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
	// Spaces lists the spaces that the caller moderates, and is nil for a moderator of the server. Content that has
	// moved to any other space is skipped.
	Spaces *[]string `cbor:"4,keyasint,omitempty"`
}

// InvestigationService searches stored content and acts on the results. The commands check [BulkAction.Authorize]; for
// the queries, the caller checks permissions.
type InvestigationService interface {
	// Investigate returns Invalid if the plugin rejects the conditions, Limited if too many searches are running, and
	// Conflict if the search was canceled.
	Investigate(ctx context.Context, s InvestigationSearch) (InvestigationResult, error)
	// CancelInvestigation cancels the search with a key, on whichever node it runs.
	CancelInvestigation(key string)
	// StartBulkAction returns when the action is done or after about two seconds, and so does UndoBulkAction, which
	// changes only skipped content when it is repeated.
	StartBulkAction(ctx context.Context, c StartBulkAction) (BulkAction, error)
	UndoBulkAction(ctx context.Context, c UndoBulkAction) (BulkAction, error)
	// BulkAction returns an action, or NotFound.
	BulkAction(ctx context.Context, id ID) (BulkAction, error)
	// BulkActions lists the latest 100 actions of a space, newest first and without their conditions.
	BulkActions(ctx context.Context, space string) ([]BulkAction, error)
}
