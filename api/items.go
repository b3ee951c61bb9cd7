package api

import (
	"time"

	"ticketing/domain"
)

// Post is the opening of a discussion.
type Post struct {
	Meta
	ID     domain.ID     `json:"id"`
	Space  string        `json:"space,omitempty"` // its slug; empty: the first
	Author domain.Author `json:"author"`
	Title  string        `json:"title"`
	Body   string        `json:"body"`
	Images *Attachments  `json:"images,omitzero"`
	Tags   domain.Tags   `json:"tags,omitzero"`
	// Format is how the body is to be read; the title is always plain.
	Format    domain.TextFormat `json:"format,omitzero"`
	Status    domain.Status     `json:"status"`
	Reason    string            `json:"reason,omitempty"` // why it was rejected or held
	Locale    string            `json:"locale,omitempty"` // the author's, a BCP 47 tag; for the author and for moderators
	CreatedAt time.Time         `json:"createdAt"`
	EditedAt  time.Time         `json:"editedAt,omitzero"`
	Version   uint64            `json:"version,omitzero"` // the number in the ETag
	// EditedByModerator says that the text is not the author's own any more.
	EditedByModerator bool `json:"editedByModerator,omitzero"`
	Likes             int  `json:"likes"`
	// Liked reports whether the caller likes the post. It is set in threads and for a single post.
	Liked bool `json:"liked,omitzero"`
	// Inaccessible marks the caller's own post in a space that they cannot read. Space is then empty.
	Inaccessible bool `json:"inaccessible,omitzero"`
	Pinned       bool `json:"pinned,omitzero"`
	Locked       bool `json:"locked,omitzero"` // by a moderator or by age
	CommentCount int  `json:"commentCount"`
	// ActiveAt is when the post or its last visible comment appeared; in lists and threads.
	ActiveAt time.Time `json:"activeAt,omitzero"`
	// MergedInto is the post whose thread shows this post and its comments.
	MergedInto domain.ID `json:"mergedInto,omitzero"`
}

// PostMove names the space that a thread moves to: its slug, or "-" for the default space.
type PostMove struct {
	Space string `json:"space"`
}

// Comment is a reply to a post, or to another comment of it.
type Comment struct {
	Meta
	ID        domain.ID         `json:"id"`
	Space     string            `json:"space,omitempty"` // its post's
	PostID    domain.ID         `json:"postId"`
	ParentID  domain.ID         `json:"parentId,omitzero"`
	Author    domain.Author     `json:"author"`
	Text      string            `json:"text"`
	Images    *Attachments      `json:"images,omitzero"`
	Format    domain.TextFormat `json:"format,omitzero"`
	Status    domain.Status     `json:"status"`
	Reason    string            `json:"reason,omitempty"`
	Locale    string            `json:"locale,omitempty"`
	CreatedAt time.Time         `json:"createdAt"`
	EditedAt  time.Time         `json:"editedAt,omitzero"`
	Version   uint64            `json:"version,omitzero"`
	// EditedByModerator is as in [Post].
	EditedByModerator bool `json:"editedByModerator,omitzero"`
	Likes             int  `json:"likes"`
	Liked             bool `json:"liked,omitzero"`        // as in [Post]
	Inaccessible      bool `json:"inaccessible,omitzero"` // as in [Post]
	// ThreadStatus is set in the caller's own comments and in tickets.
	ThreadStatus ThreadStatus `json:"threadStatus,omitempty"`
}

// ThreadStatus says why the public cannot see a thread, whatever the status of its comments. It is empty if they can.
type ThreadStatus string

// The values of [ThreadStatus].
const (
	ThreadDeleted     ThreadStatus = "deleted"
	ThreadRemoved     ThreadStatus = "removed"     // by a moderator
	ThreadUnpublished ThreadStatus = "unpublished" // its post is pending, held or rejected
)

// Thread is a post with a page of its comments, oldest first.
type Thread struct {
	Post        Post                 `json:"post"`
	MergedPosts []Post               `json:"mergedPosts,omitempty"` // see [CommentTree]
	Comments    []Comment            `json:"comments"`
	Gone        []domain.GoneComment `json:"gone,omitempty"`
	Next        string               `json:"next,omitempty"`
}

// CommentList is a page of comments.
type CommentList struct {
	Items []Comment            `json:"items"`
	Gone  []domain.GoneComment `json:"gone,omitempty"` // in a thread
	Next  string               `json:"next,omitempty"`
}

// Hit is a post or a comment. The server does not count the comments of such a post.
type Hit struct {
	Post    *Post    `json:"post,omitzero"`
	Comment *Comment `json:"comment,omitzero"`
}

// Notice says what happened to something of the user's.
type Notice struct {
	// Kind is held, rejected, approved, edited, reply, mention, thread, merged, moved, answered, decided, sanction or
	// profile.
	Kind        string         `json:"kind"`
	At          time.Time      `json:"at"`
	Read        bool           `json:"read"`
	SubjectKind string         `json:"subjectKind"`
	Subject     domain.ID      `json:"subject"`         // the post, comment or ticket; of a reply it is the reply
	PostID      domain.ID      `json:"postId,omitzero"` // of a comment
	Excerpt     string         `json:"excerpt,omitempty"`
	Reason      string         `json:"reason,omitempty"`
	By          *domain.Author `json:"by,omitzero"`       // the author of another user's post or comment
	Outcome     string         `json:"outcome,omitempty"` // of a ticket
	Before      *Words         `json:"before,omitzero"`   // what you had written, if a moderator has changed it
	Title       string         `json:"title,omitempty"`   // of the thread of another user's comment, or of a merge
	// Space is the slug of a moved topic's space, or "-" for the default space. It is empty if Inaccessible is set.
	Space string `json:"space,omitempty"`
	// Inaccessible means that the subject is in a space that the caller cannot read.
	Inaccessible bool `json:"inaccessible,omitzero"`
	// ThreadStatus is that of a comment's thread.
	ThreadStatus ThreadStatus `json:"threadStatus,omitempty"`
	// Likes is, for the kind like, the number of other users who like the subject. By is the latest of them.
	Likes int `json:"likes,omitzero"`
}

// Words are the texts of a post or a comment, which has no title.
type Words struct {
	Title string `json:"title,omitempty"`
	Text  string `json:"text"`
}

// Notices is a page of notices, newest first.
type Notices struct {
	List[Notice]
	Unread int `json:"unread"`
}

// Event says that something changed; read it again.
type Event struct {
	Type   string    `json:"type"`           // feed, comment, like, item, ticket, notice, reset, ready, end
	ID     domain.ID `json:"id,omitzero"`    // zero when several of the type changed
	Kind   string    `json:"kind,omitempty"` // post or comment, of an item
	PostID domain.ID `json:"postId,omitzero"`
	Status string    `json:"status,omitempty"`
	State  string    `json:"state,omitempty"`
	Reason string    `json:"reason,omitempty"` // why a stream ends
	Likes  int       `json:"likes,omitzero"`   // the new count, in a like event
}

// Row is a line of an import. References are keys of rows in the same request, or ids.
type Row struct {
	Type      string    `json:"type"` // user, post, comment
	Key       string    `json:"key"`  // the importer's own name of it
	Name      string    `json:"name,omitempty"`
	Email     string    `json:"email,omitempty"` // of a user, who gets the account by proving it
	Author    string    `json:"author,omitempty"`
	AuthorID  domain.ID `json:"authorId,omitzero"`
	Title     string    `json:"title,omitempty"`
	Body      string    `json:"body,omitempty"`
	Link      string    `json:"link,omitempty"` // of the page that a post is about
	Post      string    `json:"post,omitempty"`
	PostID    domain.ID `json:"postId,omitzero"`
	Parent    string    `json:"parent,omitempty"`
	ParentID  domain.ID `json:"parentId,omitzero"`
	Text      string    `json:"text,omitempty"`
	Format    string    `json:"format,omitempty"` // text, which is the default, html or markdown
	Status    string    `json:"status,omitempty"` // approved, rejected, held or deleted; empty: the rules judge
	Locale    string    `json:"locale,omitempty"`
	CreatedAt time.Time `json:"createdAt,omitzero"`

	// PageKey is the key by which a post's page asks for its thread, such as a Disqus identifier.
	PageKey string `json:"pageKey,omitempty"`
	// Locked locks a post's thread, unless a moderator has unlocked it.
	Locked bool `json:"locked,omitzero"`
	// Separate keeps a post without a body from being merged into the thread that its page already has.
	Separate bool `json:"separate,omitzero"`
	// Empty marks a post whose page has no comments. It is created only if the space can show it on that page.
	Empty bool `json:"empty,omitzero"`
	// Guest marks a user whose name and email were never verified. A guest does not get an account with another name.
	Guest bool `json:"guest,omitzero"`
	// OffsetMs is added to a comment's time, or to its post's if it has none, to order comments with equal times.
	OffsetMs int64 `json:"offsetMs,omitzero"`
	// Truncate imports the beginning of a comment or body that is too long, instead of refusing the row.
	Truncate bool `json:"truncate,omitzero"`
	// FormerKey and FormerPost are the keys that the item and a comment's post may have had in an earlier import.
	FormerKey  string `json:"formerKey,omitempty"`
	FormerPost string `json:"formerPost,omitempty"`
}

// RowResult answers a row. Line counts from 1 within the request. A row that was there before has an ID and is not Created.
type RowResult struct {
	Line    int       `json:"line"`
	ID      domain.ID `json:"id,omitzero"`
	Created bool      `json:"created"`
	Changed bool      `json:"changed,omitempty"` // it was there, and has a newer text or status
	Error   string    `json:"error,omitempty"`
	// Truncated reports that only the beginning of the text was imported.
	Truncated bool `json:"truncated,omitzero"`
	// PageTaken reports that the post's link shows another thread, which an import or a moderator has linked to it.
	PageTaken bool `json:"pageTaken,omitzero"`
	// Page is the URL of a post's page, after its link was mapped and completed.
	Page string `json:"page,omitempty"`
	// Merged reports that the request merged the post into the thread that its page already had.
	Merged bool `json:"merged,omitzero"`
	// Locked reports that the request locked the post's thread.
	Locked bool `json:"locked,omitzero"`
	// Unshown says why no page will show the post by its URL, such as [UnshownOtherSite].
	Unshown string `json:"unshown,omitempty"`
}
