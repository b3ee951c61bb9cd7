package api

import "ticketing/domain"

// A Draft is a post, a comment or an edit that has not been sent. It has one of Title, Post, Edit and a page.
type Draft struct {
	Text   string            `json:"text"`
	Format domain.TextFormat `json:"format,omitzero"` // an edit keeps its item's format and locale
	Locale string            `json:"locale,omitempty"`
	Images *AttachmentRefs   `json:"images,omitzero"`

	// These describe a post. In an edit, those that are nil keep their values.
	Title    *string   `json:"title,omitzero"`
	Category *string   `json:"category,omitzero"`
	Tags     *[]string `json:"tags,omitzero"`
	Space    string    `json:"space,omitempty"`

	Post     domain.ID `json:"post,omitzero"` // that a comment is for
	ParentID domain.ID `json:"parentId,omitzero"`
	Edit     domain.ID `json:"edit,omitzero"` // the caller's own post or comment

	// EmbedPage is the page that a comment in the widget is for.
	EmbedPage
	// GuestName is the name under which a visitor who is not signed in would comment.
	GuestName string `json:"guestName,omitempty"`
}

// DraftNotes is the result of checking a draft.
type DraftNotes struct {
	Notes []DraftNote `json:"notes"`
}

// A DraftNote is a rule's message to the author of a draft.
type DraftNote struct {
	Message string `json:"message"`
	Action  string `json:"action"` // see [domain.NoteReject]
	HTML    string `json:"html"`   // the message as a page shows it
}
