package domain

import (
	"context"
	"time"
)

// Limits of a page.
const (
	DefaultLimit = 20
	MaxLimit     = 100
	MaxSearch    = 200 // bytes of a search text
)

// Viewer is the user on whose behalf a query runs. The zero Viewer is an anonymous visitor.
type Viewer struct {
	ID        ID
	Moderates bool
}

// Sees reports whether the viewer can see an author's items in every status, with their reasons. This is true for the
// author and for moderators.
func (v Viewer) Sees(author ID) bool { return v.Moderates || (!v.ID.IsZero() && v.ID == author) }

// Page selects one page of a list. After is the Next cursor of the previous page, or empty for the first page.
type Page struct {
	Limit int // 1…MaxLimit
	After string

	// The remaining fields filter and sort the posts of a feed and the comments of a thread.
	Newest bool   // sort comments newest first, as the feed always is
	Top    bool   // sort comments by likes; overrides Newest
	Space  string // the space whose feed is listed
	Active bool   // sort posts by latest activity instead of creation; cannot be combined with Author or IDs
	Tag    string // only for topic lists: published posts with this tag, newest first. It overrides Active
	Author ID     // only this author's items; zero: all authors
	IDs    []ID   // only these items, if visible, in this order and on one page regardless of Limit

	Category string // only for topic lists: the posts of the default space in this category. Tag overrides it
	Unread   bool   // only for topic lists with Active: the topics that are new or have unread comments

	Pages PageListing // for the feed and the search of one space; it does not apply to IDs
}

// FeedPost is a post with additional data from the read model.
type FeedPost struct {
	Post     Post
	Comments uint32 // the number of approved comments
	// ActiveAt is when the post or its latest published comment appeared, whichever is later. It is zero in results
	// that do not compute it.
	ActiveAt time.Time
	// MergedInto is the thread that shows this one's comments, if a moderator has merged them.
	MergedInto ID
}

// FeedPage is a page of posts, with the newest or most recently active first. Next is empty on the last page.
type FeedPage struct {
	Posts []FeedPost
	Next  string
}

// ThreadPage is a post with a page of its comments, oldest first by default. The list is flat, and each reply names its
// parent.
type ThreadPage struct {
	Post     FeedPost
	Comments []Comment
	Gone     []GoneComment
	// MergedPosts are as in [TreePage].
	MergedPosts []Post
	Next        string
}

// GoneComment is a placeholder for a deleted or unpublished comment that has replies in the list.
type GoneComment struct {
	ID     ID `json:"id"`
	Parent ID `json:"parentId,omitzero"`
}

// SearchHit is a search result, which is either a post or a comment.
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

// SearchPage is a page of search results, in the requested [SearchOrder].
type SearchPage struct {
	Hits []SearchHit
	Next string
}

// SearchFilter selects posts and comments. Zero fields match everything, but Text or Author is required.
type SearchFilter struct {
	// Text is the search query. It consists of words, which match as prefixes in any order, and quoted phrases. It also
	// matches items whose author's name contains all the words.
	Text   string
	Author ID
	Kind   ItemKind // KindPost or KindComment
	// Status is Approved or zero to search published content. Held and Rejected search content that only its author and
	// moderators can see.
	Status Status
	Since  time.Time // the earliest creation time, inclusive
	Until  time.Time // the latest creation time, exclusive
	Space  string    // the space to search
	Order  SearchOrder
	// Language is the reader's, such as "de". It refines the word forms of the orders that match them.
	Language string
	// Category is the slug of a category. It limits the search to its topics and their comments.
	Category string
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

// TicketFilter selects tickets. Zero fields match everything.
type TicketFilter struct {
	State     TicketState
	Kind      TicketKind
	Opener    ID        // tickets that this user opened or joined, or about their own held items
	Author    ID        // tickets about this user's items
	Claimant  ID        // tickets that this user has claimed
	At        time.Time // the time at which Claimant's lease must be valid
	Escalated bool
	Expired   bool // see [Ticket.Expired]
	Undecided bool // see [Ticket.Undecided]; it has no index, so combine it with Author
	NoRules   bool // exclude rule tickets, which are for operators
	Oldest    bool // sort oldest first instead of newest first
	// From is the position at which the list starts, inclusive. Zero means the start of the selected order.
	From TicketPlace
	// Spaces restricts the list to these spaces, unless it is nil. The user Own's own tickets are listed regardless of
	// their space.
	Spaces []string
	Own    ID
	// Priority selects one band.
	Priority TicketPriority
	// Type selects the tickets about external content with this [Item.Type].
	Type string
	// Cause selects the held tickets with this cause.
	Cause HoldCause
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

// TicketPlace is a ticket's sort position. It is also valid in lists that do not contain the ticket.
type TicketPlace struct {
	At time.Time // when the ticket was opened; for queue order, see [TicketFilter.PlaceOf]
	ID ID
}

// TicketPage is a page of tickets.
type TicketPage struct {
	Tickets []Ticket
	// Items holds the current content of each ticket's subject, or an empty entry if it no longer exists. The content
	// is unredacted, so the caller must check access.
	Items []SearchHit
	Next  string
}

// Totals counts the records in the read model.
type Totals struct {
	Users     uint64            `json:"users"`
	Posts     map[string]uint64 `json:"posts"` // by status
	Comments  map[string]uint64 `json:"comments"`
	Tickets   map[string]uint64 `json:"tickets"`          // by state
	Open      map[string]uint64 `json:"openTickets"`      // by kind
	Escalated uint64            `json:"escalatedTickets"` // open tickets only
}

// QueryService reads this node's read model, a projection of all event logs. Items that the viewer may not see are
// omitted from lists, or reported as NotFound. A malformed Page.After causes an Invalid error. The caller owns the
// returned values.
type QueryService interface {
	// Feed lists published posts and the viewer's own posts. Moderators see all posts.
	Feed(ctx context.Context, v Viewer, p Page) (FeedPage, error)
	// FeedVersion returns a number that changes whenever the results of Feed change. It is valid only within this
	// process.
	FeedVersion() uint64
	Thread(ctx context.Context, v Viewer, post ID, p Page) (ThreadPage, error)
	// Search is like Find, but searches only published content by its text.
	Search(ctx context.Context, text string, p Page) (SearchPage, error)
	// Find searches posts and comments, newest first by default. It returns Forbidden if the filter selects content
	// that the viewer may not see.
	Find(ctx context.Context, v Viewer, f SearchFilter, p Page) (SearchPage, error)
	Tickets(ctx context.Context, f TicketFilter, p Page) (TicketPage, error)
	// User returns an account, or NotFound if the read model does not have it yet.
	User(ctx context.Context, id ID) (User, error)
	// People lists accounts, newest first. It scans all accounts.
	People(ctx context.Context, f PeopleFilter, p Page) (PeoplePage, error)
	// CountMembers counts the people who can sign in and are not banned at a time. Guests, imported authors and API keys
	// do not count.
	CountMembers(ctx context.Context, at time.Time) (int, error)
	// Totals counts users, posts, comments and tickets.
	Totals(ctx context.Context) (Totals, error)
	// Statistics returns daily activity, starting with the day that contains since.
	Statistics(ctx context.Context, since time.Time) (Statistics, error)
	// TotalsIn, StatisticsIn and AuthorItemsIn are like Totals, Statistics and AuthorItems, but are restricted to the
	// given spaces. For StatisticsIn and AuthorItemsIn, an empty slug means the whole server.
	TotalsIn(ctx context.Context, spaces ...string) (Totals, error)
	StatisticsIn(ctx context.Context, space string, since time.Time) (Statistics, error)
	AuthorItemsIn(ctx context.Context, space string, author ID) (AuthorItems, error)
	// SpaceOf returns the slug of a post's space. known is false if the read model does not have the post yet. No
	// method of QueryService checks access to spaces, so callers must do that.
	SpaceOf(post ID) (space string, known bool, err error)
	// Wait blocks until this node has applied the position. It returns Unavailable if ctx ends first.
	Wait(ctx context.Context, p Position) error
	// WaitShown blocks until this node has applied every change up to a resume token ([Changes.At]) from any node. It
	// returns Unavailable if ctx ends first, and BadRequest if the token is malformed.
	WaitShown(ctx context.Context, at string) error
	OwnQuery

	// PublishedPost returns a post's public view, with unresolved quotes.
	PublishedPost(id ID) (Post, bool)
}
