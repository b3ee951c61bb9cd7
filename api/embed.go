package api

import (
	"time"

	"ticketing/domain"
)

// EmbedPage identifies a page of a site that embeds comments. A key takes precedence over the URLs, and the canonical
// URL over the page's own, provided that it is on one of the space's sites.
type EmbedPage struct {
	URL       string `json:"url,omitempty"`
	Canonical string `json:"canonical,omitempty"`
	Key       string `json:"key,omitempty"`
}

// EmbedThread is everything that the widget needs to show a page of comments.
type EmbedThread struct {
	// Thread is nil until the page has its first comment.
	Thread *EmbedThreadInfo `json:"thread,omitzero"`
	// MergedPosts are the published opening posts of the forum topics that were merged into the thread.
	MergedPosts []EmbedPost `json:"mergedPosts,omitempty"`
	Rows        []EmbedRow  `json:"rows"`
	Sort        string      `json:"sort"`
	// BranchID, Previous and Next are as in [CommentTree].
	BranchID domain.ID `json:"branchId,omitzero"`
	Previous string    `json:"previous,omitempty"`
	Next     string    `json:"next,omitempty"`
	// Closed explains why members cannot comment. It is empty if they can.
	Closed string `json:"closed,omitempty"`

	Viewer   *EmbedViewer       `json:"viewer,omitzero"` // nil for a visitor who is not signed in
	SiteName string             `json:"siteName"`
	Guests   domain.GuestPolicy `json:"guests,omitempty"`
	Palette  *Palette           `json:"palette,omitzero"` // nil: the default colors
	Language string             `json:"language"`
	// AskEmail says that the form should offer [NewEmbedComment].Email.
	AskEmail bool `json:"askEmail,omitzero"`
	// CheckDrafts says that a rule speaks before sending, so the form should check its [Draft].
	CheckDrafts bool `json:"checkDrafts,omitzero"`
	// Strings are the widget's texts by name, and ReportReasons the site's suggestions for a report.
	Strings       map[string]string `json:"strings,omitempty"`
	ReportReasons []string          `json:"reportReasons,omitempty"`
}

// EmbedPost is a post with its body as sanitized HTML.
type EmbedPost struct {
	Post Post   `json:"post"`
	HTML string `json:"html"`
}

// EmbedThreadInfo describes a page's thread.
type EmbedThreadInfo struct {
	ID           domain.ID `json:"id"`
	URL          string    `json:"url"` // of the thread on this server
	CommentCount int       `json:"commentCount"`
	Locked       bool      `json:"locked,omitzero"`
}

// EmbedViewer is the user for whom an [EmbedThread] was made.
type EmbedViewer struct {
	Author    domain.Author `json:"author"`
	Avatar    string        `json:"avatar"`
	Suspended bool          `json:"suspended,omitzero"`
	// CanUpload reports whether the user can attach images.
	CanUpload bool `json:"canUpload,omitzero"`
	// CanLike reports whether the user can like comments. A guest can after a moderator has approved a comment of theirs.
	CanLike bool `json:"canLike,omitzero"`
	// SanctionURL is the page on which the user can appeal the mute or ban that stops them from commenting.
	SanctionURL string `json:"sanctionUrl,omitempty"`
	// ConfirmURL is set if the user gets no emails about replies until they confirm their address on that page.
	ConfirmURL string `json:"confirmUrl,omitempty"`
	// Waiting is the number of comments in the space that are held for review, and QueueURL is the page on which to
	// decide them. Both are set only if there are any, and the user's account moderates the space.
	Waiting  int    `json:"waiting,omitzero"`
	QueueURL string `json:"queueUrl,omitempty"`
}

// EmbedRow is a row of a comment tree. The additional fields are set only in rows with a comment.
type EmbedRow struct {
	TreeRow
	HTML   string `json:"html,omitempty"`   // the sanitized text, with absolute links
	Avatar string `json:"avatar,omitempty"` // an absolute URL
	Muted  bool   `json:"muted,omitzero"`   // the viewer has muted the author
	// ByOwner is set on a server for comments if one of its operators wrote the comment.
	ByOwner bool `json:"byOwner,omitzero"`
	// Appeal is set on the viewer's own rejected comments: available, open or closed.
	Appeal string `json:"appeal,omitempty"`
	// Helpline is a URL for the viewer, who wrote in this comment that they may harm themselves.
	Helpline string `json:"helpline,omitempty"`
	// Message is what rules have told the viewer about this comment of theirs, with a blank line between messages.
	Message string `json:"message,omitempty"`
	// MessageHTML and ReasonHTML are set if Message or the reason of the viewer's own comment has markup from the rule
	// builder. They are sanitized, with absolute links and without block elements.
	MessageHTML string `json:"messageHtml,omitempty"`
	ReasonHTML  string `json:"reasonHtml,omitempty"`
	// ReadUpTo is set if the viewer may not have read the comment. A [ThreadReadMarker] with this time marks only the
	// comments that it lists.
	ReadUpTo time.Time `json:"readUpTo,omitzero"`
}

// NewEmbedComment is a comment on a page. The first one creates the page's thread.
type NewEmbedComment struct {
	EmbedPage
	Title    string            `json:"title,omitempty"` // of the page, for a new thread
	Text     string            `json:"text"`
	ParentID domain.ID         `json:"parentId,omitzero"`
	Locale   string            `json:"locale,omitempty"`
	Format   domain.TextFormat `json:"format,omitzero"`
	Images   *AttachmentRefs   `json:"images,omitzero"`
	// Email is where a guest wants to hear of replies.
	Email string `json:"email,omitempty"`
}

// HostPage is the page of another site on which a comment was written, as staff see it.
type HostPage struct {
	Title string `json:"title,omitempty"` // empty if it is unknown
	Path  string `json:"path"`            // without percent-encoding
	URL   string `json:"url"`             // leads to the comment
	// Unapproved says that only staff may see the path.
	Unapproved bool `json:"unapproved,omitzero"`
	// Proposed says that the commenter has supplied the title and the path, and that an approval publishes them.
	Proposed bool `json:"proposed,omitzero"`
}

// EmbedCounts has the number of published comments for each requested page, in the order of the request.
type EmbedCounts struct {
	Counts []int `json:"counts"`
}

// PageLink is a page that shows a thread. It is identified by its key or, without one, by its URL.
type PageLink struct {
	ID  domain.ID `json:"id"`
	Key string    `json:"key,omitempty"`
	URL string    `json:"url,omitempty"`
}

// ThreadPages lists the pages that show a thread, and the threads that were merged into it.
type ThreadPages struct {
	Pages      []PageLink  `json:"pages"`
	Merged     []domain.ID `json:"merged"`
	MergedInto domain.ID   `json:"mergedInto,omitzero"`
}

// ThreadMerge names the thread into which another is merged.
type ThreadMerge struct {
	Into domain.ID `json:"into"`
}

// AttachedThreads is the number of imported threads that have a page.
type AttachedThreads struct {
	Attached int `json:"attached"`
}

// EmbedPreview is the rendering of a comment that is being written.
type EmbedPreview struct {
	HTML string `json:"html"`
}
