package domain

import (
	"context"
	"time"
)

// Limits of comment trees and topic lists.
const (
	// MaxTreeDepth is the deepest level of replies on one page. Deeper replies continue on a page of their own.
	MaxTreeDepth = 8
	// MinTreeReplies is the reply budget of a page. A page with a larger limit has two replies per top-level comment.
	MinTreeReplies  = 50
	MaxParticipants = 5 // listed for each topic
	// MaxPinnedAcrossSpaces limits the pinned topics that lead a list of several spaces.
	MaxPinnedAcrossSpaces = 10
)

// CommentOrder is a sort order for comments.
type CommentOrder uint8

// The sort orders for comments.
const (
	OldestFirst CommentOrder = iota
	NewestFirst
	TopFirst // most likes first, and oldest first among equals
)

var commentOrderNames = [...]string{"oldest", "newest", "top"}

// String returns the order's name in the API.
func (o CommentOrder) String() string { return commentOrderNames[o] }

// ParseCommentOrder parses a sort parameter. The empty string means OldestFirst.
func ParseCommentOrder(name string) (CommentOrder, error) {
	for order, known := range commentOrderNames {
		if name == known || name == "" {
			return CommentOrder(order), nil
		}
	}
	return 0, InvalidField("sort", "Sort by newest, oldest or top.")
}

// TreeRequest selects a page of a comment tree. The zero value selects the first page.
type TreeRequest struct {
	Order CommentOrder // of the top-level comments; replies are always oldest first
	Limit int          // top-level comments, or direct replies in a branch: 1…MaxLimit, or 0 for DefaultLimit
	// After is a cursor from a TreePage or a TreeRow. It overrides Order, Branch and Focus.
	After string
	// Branch selects one comment and its replies instead of the whole thread.
	Branch ID
	// Focus selects the page that shows this comment: a page of the thread if possible, and otherwise a page of the
	// branch of its parent. It overrides Branch, and is ignored if the viewer cannot see the comment.
	Focus ID
	// View is set for the forum's own pages.
	View *TreeView
}

// TreeRow is one row of a comment tree: a comment, a placeholder, or a link to collapsed replies.
type TreeRow struct {
	Comment Comment
	Depth   int // 0 for a top-level comment, and for the root of a branch
	// Placeholder stands for a deleted or unpublished comment with replies. Comment has only ID, Post and Parent.
	Placeholder bool
	Unread      bool
	Replies     int // direct and indirect replies that the viewer can see, on this page or not
	// More is positive in a row that stands for this many collapsed replies below Comment.Parent. Comment has only Post
	// and Parent. Cursor selects the branch page that continues with these replies.
	More   int
	Cursor string
	Gap    TreeGap // of a row with More

	// Unseen is set in a view. It is like Unread, but is also set where a highlight would not help, as on a first visit.
	Unseen bool
	// Kept stands for one of [TreeView.Kept]. Comment has only ID, Post and Parent.
	Kept bool
	// ParentAuthor is set where [NamesParent] is true, if the viewer can see the parent.
	ParentAuthor Author
}

// NamesParent reports whether the row at an index is a reply whose position does not show its parent: other rows stand
// between them, or it is too deep to be indented.
func NamesParent(rows []TreeRow, i int) bool {
	row := &rows[i]
	if row.Depth == 0 {
		return false
	}
	return row.Depth >= NamedParentDepth || i == 0 || rows[i-1].Depth != row.Depth-1
}

// TreePage is a post with a page of its comment tree.
type TreePage struct {
	Post FeedPost
	// MergedPosts are the opening posts of the topics that were merged into this one, oldest first, as far as the
	// viewer may see them.
	MergedPosts []Post
	Rows        []TreeRow // in display order: every reply follows its parent
	Order       CommentOrder
	// Branch is set on a branch page. Rows[0] is then that comment, and the other rows are its replies.
	Branch ID
	// Focused reports whether the page shows the requested Focus.
	Focused bool
	// Previous and Next are the cursors of the adjacent pages, and empty at either end.
	Previous, Next string
	Unread         UnreadState
	// ReadUpTo is the time for a MarkRead command that marks the whole thread as read. It is zero if nothing is new.
	ReadUpTo time.Time
	// PageReadUpTo stops before the first unread comment that the page does not show. It is zero if the page has
	// nothing new.
	PageReadUpTo time.Time
	// Seen lists the page's unread comments that were published after PageReadUpTo.
	Seen []SeenComment
	// UnreadPosts lists the posts of the thread that have unread comments. Each has a read marker of its own.
	UnreadPosts []ID

	// The remaining fields are for a request with a view.
	Rest         TreeGap  // the comments from Next on
	NextUnread   ID       // the first unread comment that is not on the page
	Participants []Author // as in [Topic]
}

// SpaceAccess names a space that a viewer can read.
type SpaceAccess struct {
	Slug      string
	Moderates bool // the viewer is a moderator there
	Pages     PageListing
}

// A PageListing says whether lists include the posts that stand for another site's pages, and their comments. A page's
// address is often its only protection, so the zero value leaves them out.
type PageListing uint8

// The values of a PageListing. Moderators get all pages with any of them.
const (
	PagesUnlisted PageListing = iota
	// ImportedPagesUnlisted also leaves out the imported pages that no link leads to. Outside a site for comments,
	// those cannot be told from topics that end with a link.
	ImportedPagesUnlisted
	PagesListed
)

// ListsPages reports whether the viewer's lists include pages.
func (a SpaceAccess) ListsPages() bool { return a.Moderates || a.Pages == PagesListed }

// Purpose returns the argument for [PageLinkQuery.IsPage] that selects the pages to leave out.
func (l PageListing) Purpose() Purpose {
	if l == ImportedPagesUnlisted {
		return PurposeComments
	}
	return ""
}

// A SpaceReader returns a viewer's access to a space, and false if they cannot read it.
type SpaceReader func(space string) (SpaceAccess, bool)

// CanRead reports whether the viewer can read a space.
func (r SpaceReader) CanRead(space string) bool {
	_, reads := r(space)
	return reads
}

// Scope is a viewer with the spaces that a query covers. The caller checks that the viewer can read them.
type Scope struct {
	Viewer ID // zero for an anonymous visitor
	Spaces []SpaceAccess
}

// Topic is a post in a topic list.
type Topic struct {
	FeedPost
	// Participants are the post's author, followed by the authors of the latest published comments, newest first.
	Participants []Author
	Unread       UnreadState
}

// TopicPage is a page of a topic list. Next is empty on the last page.
type TopicPage struct {
	Topics []Topic
	Next   string
}

// ForumQuery reads comment trees, topic lists and read markers from this node's read model. Visibility and errors are
// those of [QueryService].
type ForumQuery interface {
	// Tree returns a page of a thread, paged by top-level comment. An unknown or invisible Branch is NotFound.
	Tree(ctx context.Context, v Viewer, post ID, r TreeRequest) (TreePage, error)
	// Topics lists the posts of several spaces, pinned posts first. It uses the page's Limit, After, Active, Tag,
	// Category and Unread.
	Topics(ctx context.Context, s Scope, p Page) (TopicPage, error)
	// FindAcross is [QueryService.Find] for several spaces. It ignores the filter's Space.
	FindAcross(ctx context.Context, s Scope, f SearchFilter, p Page) (SearchPage, error)
	// HasTopics reports whether a space has a published post. A space that only serves the Moderation API has none.
	HasTopics(space string) bool
	// HasOnlyPages reports whether the viewer's lists leave out every post of a space, because all are pages.
	HasOnlyPages(space SpaceAccess) bool
	// ReadMarkers lists all of a user's read markers.
	ReadMarkers(ctx context.Context, user ID) ([]ThreadRead, error)

	// CountTopics counts the topics that the readers of a space see, and the published comments in them.
	CountTopics(space string) (topics, comments uint64)

	// Sitemap returns the posts ordered by ID. It reads only the posts in the part's slots.
	Sitemap(ctx context.Context, r SitemapRequest) ([]SitemapEntry, error)
}
