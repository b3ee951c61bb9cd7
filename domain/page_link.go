package domain

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"time"
)

// MaxPageKey limits an explicit page key, in bytes.
const MaxPageKey = 500

// PageName identifies a page of another site within a space. Exactly one of Key and Address is set.
type PageName struct {
	Space   string `cbor:"1,keyasint,omitempty"`
	Key     string `cbor:"2,keyasint,omitempty"` // chosen by the site, such as a Disqus identifier
	Address string `cbor:"3,keyasint,omitempty"` // the normalized URL; see package pageurl
}

// ID returns the ID under which the page's link is stored. The mapping is part of the storage format.
func (n PageName) ID() ID {
	sum := sha256.Sum256([]byte(n.Space + "\x00" + n.Key + "\x00" + n.Address))
	binary.BigEndian.PutUint16(sum[:], binary.BigEndian.Uint16(sum[:])%Slots)
	return ID(sum[:len(ID{})])
}

// CheckPageKey reports what is wrong with an explicit page key, as Invalid.
func CheckPageKey(key string) error {
	if len(key) > MaxPageKey || !printable(key, false) {
		return InvalidField("key", "A page key must be at most %d bytes of text without control characters.",
			MaxPageKey)
	}
	return nil
}

// A PageLink makes a thread the one that a page shows. A thread can have many links. A link to a deleted thread counts
// as no link.
type PageLink struct {
	Name   PageName `cbor:"1,keyasint"`
	Thread ID       `cbor:"2,keyasint,omitzero"`
	URL    string   `cbor:"3,keyasint,omitempty"` // where readers find the page, if that is known
	// Trusted is set if a moderator or an import made the link, and not a visitor's first comment.
	Trusted   bool      `cbor:"4,keyasint,omitempty"`
	CreatedAt time.Time `cbor:"5,keyasint,omitzero"`
}

// LinkPage sets a page's link, unless the page is linked to a thread other than Replaces. A link without a thread
// removes the page's link. The caller checks permissions, and that the thread is in the page's space.
type LinkPage struct {
	Meta     `cbor:"1,keyasint"`
	Link     PageLink `cbor:"2,keyasint"`
	Replaces ID       `cbor:"3,keyasint,omitzero"`
	// Create, if set, creates the thread in the same transaction as the link. Its ID must be Link.Thread, and be in the
	// slot of the page's ID.
	Create *CreatePost `cbor:"4,keyasint,omitempty"`
}

// MergeThread shows a thread's comments in the thread Into. The comments keep their IDs and their post, so a zero Into
// undoes the merge. The caller checks permissions, and that both threads are in one space.
type MergeThread struct {
	Meta   `cbor:"1,keyasint"`
	Thread ID `cbor:"2,keyasint"`
	Into   ID `cbor:"3,keyasint,omitzero"`
	// Notify tells the author of Thread about the merge.
	Notify bool `cbor:"4,keyasint,omitempty"`
}

// A ReportedPage is a page's title and URL as a commenter's browser has sent them. The commenter can choose both, so
// they are shown only to staff until a moderator approves the comment.
type ReportedPage struct {
	Title string `cbor:"1,keyasint" json:"title"`
	URL   string `cbor:"2,keyasint" json:"url"`
}

// TitleThread replaces the provisional title and body of a thread that a first comment has created. It does nothing if
// the thread was edited, titled or removed since. The caller moderates the title.
type TitleThread struct {
	Meta   `cbor:"1,keyasint"`
	Thread ID     `cbor:"2,keyasint"`
	Title  string `cbor:"3,keyasint"`
	Body   string `cbor:"4,keyasint"`
	// Rev is the revision to replace, if that is not the first. TitledBy is as in [Post].
	Rev      uint32 `cbor:"5,keyasint,omitempty"`
	TitledBy ID     `cbor:"6,keyasint,omitzero"`
	// ByStaff extends the command to imported pages, and to removed pages, which it publishes again.
	ByStaff bool `cbor:"7,keyasint,omitempty"`
}

// The events of embedded threads, which the posts service emits.
const (
	EvPageLinked   EventType = 129
	EvThreadMerged EventType = 130
)

// PageLinked says that a page's link was set, or removed if Link is zero.
type PageLinked struct {
	Page ID       `cbor:"1,keyasint"`
	Link PageLink `cbor:"2,keyasint"`
}

// Header implements [EventData].
func (e PageLinked) Header() (EventType, ID, ID, uint32) { return EvPageLinked, e.Page, ID{}, 0 }

// ThreadMerged says that a thread was merged into another, or separated again if Into is zero.
type ThreadMerged struct {
	Thread ID `cbor:"1,keyasint"`
	Into   ID `cbor:"2,keyasint,omitzero"`
	// NotifiedAt is the time of the merge, if the author of Thread is notified of it.
	NotifiedAt time.Time `cbor:"3,keyasint,omitzero"`
}

// Header implements [EventData].
func (e ThreadMerged) Header() (EventType, ID, ID, uint32) { return EvThreadMerged, e.Thread, ID{}, 0 }

// PageLinkService owns page links and merges.
type PageLinkService interface {
	// LinkPage returns the link that the page has afterwards, whether the command changed it or not.
	LinkPage(ctx context.Context, c LinkPage) (PageLink, Position, error)
	MergeThread(ctx context.Context, c MergeThread) (Position, error)
	// PageLink reads from the shard's leader. It returns the zero link if the page has none.
	PageLink(ctx context.Context, name PageName) (PageLink, error)
	// StoredMerge reads a post's merge from the shard's leader, whether it is in effect or not. The result is zero if
	// the post was never merged, and has only Thread if the merge was undone.
	StoredMerge(ctx context.Context, post ID) (ThreadMerged, error)
	TitleThread(ctx context.Context, c TitleThread) (Position, error)
}

// PageLinkQuery reads page links and merges from this node's read model. It does not check access.
type PageLinkQuery interface {
	// PageLink returns the zero link if the page has none.
	PageLink(ctx context.Context, name PageName) (PageLink, error)
	// PageLinksTo lists the links to a thread, oldest first.
	PageLinksTo(ctx context.Context, thread ID) ([]PageLink, error)
	// PageLinksIn lists all links of a space, including those to deleted threads. It scans the links of all spaces.
	PageLinksIn(ctx context.Context, space string) ([]PageLink, error)
	// ThreadOf returns the thread that a post is part of. A post that is unknown, or whose merge is not in effect, is a
	// thread of its own.
	ThreadOf(post ID) Thread
	// MergedInto returns the root of a post's thread.
	MergedInto(thread ID) ID
	// MergedFrom lists the other threads whose comments a thread shows.
	MergedFrom(thread ID) []ID
	// IsPage reports whether a post only holds the comments of a page. On a server for comments, that includes the
	// imported pages that no link leads to.
	IsPage(post ID, server Purpose) bool
	// EachPage calls visit with each such post, in any status and in no particular order.
	EachPage(ctx context.Context, server Purpose, visit func(*FeedPost)) error
	// HasForumTopics reports whether any published post has a text of its own. See [Post.StandsForPage].
	HasForumTopics() bool
	// CommentsByOthers counts the published comments that hiding a post would hide, apart from its author's.
	CommentsByOthers(post ID) (int, error)
	// HidesPlaceholder reports whether a post is a [Post.Placeholder] whose thread has nothing by other people that the
	// viewer can see. To that viewer, the post is deleted.
	HidesPlaceholder(v Viewer, post *Post) (bool, error)
}

// Unlisted reports whether lists leave the post out: it was merged into another thread, or it belongs to a page that
// has no published comment.
func (p *FeedPost) Unlisted() bool {
	return !p.MergedInto.IsZero() || (p.Post.Embedded && p.Comments == 0)
}
