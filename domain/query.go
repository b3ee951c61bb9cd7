package domain

import (
	"context"
	"time"
)

// Bounds of a page.
const (
	DefaultLimit = 20
	MaxLimit     = 100
	MaxSearch    = 200 // bytes of a search text
)

// Viewer is for whom a page is made: the zero Viewer is the public.
type Viewer struct {
	ID        ID
	Moderates bool
}

// Sees reports whether the viewer sees an item as its author or a moderator does: in every status, with the reason.
func (v Viewer) Sees(author ID) bool { return v.Moderates || (!v.ID.IsZero() && v.ID == author) }

// Page asks for a part of a list. After is the Next of the page before, empty for the first.
type Page struct {
	Limit int // 1…MaxLimit
	After string

	// What follows chooses among the posts of the feed and the comments of a thread.
	Newest bool   // comments, newest first; the feed is always
	Top    bool   // comments, most liked first; it overrides Newest
	Space  string // whose feed it is
	Active bool   // posts, by their latest activity; else by when they were written. Not with Author or IDs
	Tag    string // only for topic lists: published posts with this tag, newest first. It overrides Active
	Author ID     // only what they wrote; zero: everybody
	IDs    []ID   // only these, in this order, as far as the viewer may see them: they are one page, whatever Limit says
}

// FeedPost is a post with what query knows about it.
type FeedPost struct {
	Post     Post
	Comments uint32 // approved comments
	// ActiveAt is when the post appeared or, if that was later, when the last comment that everybody sees did. Zero
	// where nobody has looked.
	ActiveAt time.Time
	// MergedInto is the thread that shows this one's comments, if a moderator has merged them.
	MergedInto ID
}

// FeedPage is a page of posts, newest or latest active first. Next is empty on the last page.
type FeedPage struct {
	Posts []FeedPost
	Next  string
}

// ThreadPage is a post and a page of its comments, oldest first; replies follow as any comment does and name their
// parent.
type ThreadPage struct {
	Post     FeedPost
	Comments []Comment
	Gone     []GoneComment
	// MergedPosts are as in [TreePage].
	MergedPosts []Post
	Next        string
}

// GoneComment stands for a comment that is answered in a list, and that the reader cannot see: it was deleted, or is
// not published.
type GoneComment struct {
	ID     ID `json:"id"`
	Parent ID `json:"parentId,omitzero"`
}

// SearchHit is a post or a comment that matches.
type SearchHit struct {
	Post    *Post
	Comment *Comment
}

// Space returns the slug of the item's space.
func (h SearchHit) Space() string {
	switch {
	case h.Post != nil:
		return h.Post.Space
	case h.Comment != nil:
		return h.Comment.Space
	}
	return FirstSpace
}

// SearchPage is a page of hits, newest first.
type SearchPage struct {
	Hits []SearchHit
	Next string
}

// SearchFilter selects posts and comments. Zero fields select all, but there has to be a text or an author.
type SearchFilter struct {
	// Text is what items have to have: words in any order, each as the beginning of one, and phrases in quotes. Who bears
	// all the words in their name is found by it, too.
	Text   string
	Author ID
	Kind   ItemKind // KindPost or KindComment
	// Status is Approved, or zero, for what everybody sees, and Held or Rejected for what only its author and moderators
	// do.
	Status Status
	Since  time.Time // written then or later,
	Until  time.Time // and before this
	Space  string    // the one that is searched
	Order  SearchOrder
	// Language is the reader's, such as "de". It refines the word forms of the orders that match them.
	Language string
}

// A SearchOrder selects the order of search results, and how words match.
type SearchOrder uint8

// The orders of a search.
const (
	SearchNewest SearchOrder = iota // newest first
	// SearchRelevance also matches other forms of a word. Posts whose title matches come first.
	SearchRelevance
	// SearchSimilar treats the text as the title of a new post, and finds the posts whose titles share its keywords.
	SearchSimilar
)

// TicketFilter selects tickets. Zero fields select all.
type TicketFilter struct {
	State     TicketState
	Kind      TicketKind
	Opener    ID        // tickets that this user opened or joined, or about their own held items
	Author    ID        // tickets about this user's items
	Claimant  ID        // tickets that this user has claimed,
	At        time.Time // with a lease alive at this time
	Escalated bool
	NoRules   bool // not those about rules, which are for operators
	Oldest    bool // oldest first; else newest first
	// From is where the list begins, the ticket at that place included; zero: at its end.
	From TicketPlace
	// Spaces are those whose tickets are listed; nil: all. The tickets that Own finds among their own are listed
	// beside them.
	Spaces []string
	Own    ID
	// Priority selects one band.
	Priority TicketPriority
	// Due, unless it is zero, selects the open tickets in queue order under these settings: urgent tickets first, and
	// then by due time. Oldest then means from the top, and From comes from [TicketFilter.PlaceOf].
	Due QueueSettings
}

// PlaceOf returns a ticket's position in the filter's order.
func (f TicketFilter) PlaceOf(t *Ticket) TicketPlace {
	if f.Due == (QueueSettings{}) {
		return t.Place()
	}
	r := t.Rank()
	return TicketPlace{f.Due.Due(r).Add(-r.Priority.Lead()), t.ID}
}

// TicketPlace is where a ticket stands in every list, whether it is in it or not.
type TicketPlace struct {
	At time.Time // when the ticket was opened
	ID ID
}

// TicketPage is a page of tickets.
type TicketPage struct {
	Tickets []Ticket
	// Items are what the tickets are about, as they are now and whole, whoever asks: one for each ticket, empty where
	// there is none any more.
	Items []SearchHit
	Next  string
}

// Totals counts what query holds.
type Totals struct {
	Users     uint64            `json:"users"`
	Posts     map[string]uint64 `json:"posts"` // by status
	Comments  map[string]uint64 `json:"comments"`
	Tickets   map[string]uint64 `json:"tickets"`          // by state
	Open      map[string]uint64 `json:"openTickets"`      // by kind
	Escalated uint64            `json:"escalatedTickets"` // of the open ones
}

// QueryService reads this node's projection of all event logs. Items that the viewer may not see are left out or
// NotFound; a malformed Page.After is Invalid. What it returns is the caller's.
type QueryService interface {
	// Feed lists posts: the public sees shown ones, viewers their own too, moderators all.
	Feed(ctx context.Context, v Viewer, p Page) (FeedPage, error)
	// FeedVersion changes whenever anything that Feed shows changes; it is valid until the process ends.
	FeedVersion() uint64
	Thread(ctx context.Context, v Viewer, post ID, p Page) (ThreadPage, error)
	// Search finds items that everybody sees by their text, as Find does.
	Search(ctx context.Context, text string, p Page) (SearchPage, error)
	// Find finds posts and comments, newest first. It is Forbidden to look for what the viewer may not see.
	Find(ctx context.Context, v Viewer, f SearchFilter, p Page) (SearchPage, error)
	Tickets(ctx context.Context, f TicketFilter, p Page) (TicketPage, error)
	// User returns an account as query knows it; NotFound if it does not yet.
	User(ctx context.Context, id ID) (User, error)
	// People lists accounts, the newest first. It looks at all of them.
	People(ctx context.Context, f PeopleFilter, p Page) (PeoplePage, error)
	// Totals counts users, posts, comments and tickets.
	Totals(ctx context.Context) (Totals, error)
	// Statistics returns what happened since the day of a time.
	Statistics(ctx context.Context, since time.Time) (Statistics, error)
	// TotalsIn, StatisticsIn and AuthorItemsIn are about some spaces, or one, where their namesakes are about the whole
	// server. To the last two an empty slug means the whole server, too.
	TotalsIn(ctx context.Context, spaces ...string) (Totals, error)
	StatisticsIn(ctx context.Context, space string, since time.Time) (Statistics, error)
	AuthorItemsIn(ctx context.Context, space string, author ID) (AuthorItems, error)
	// SpaceOf returns the slug of a post's space; known is false if query has not heard of the post yet. Who may read what
	// is in a space is for the callers of all methods to check.
	SpaceOf(post ID) (space string, known bool, err error)
	// Wait returns when this node has applied the position, or Unavailable when ctx ends before.
	Wait(ctx context.Context, p Position) error
	// WaitShown returns when this node shows all that a [Watch] on any node had told at a [Changes].At, or Unavailable
	// when ctx ends before. A text that is none is BadRequest.
	WaitShown(ctx context.Context, at string) error
	OwnQuery
}
