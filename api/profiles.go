package api

import (
	"time"

	"ticketing/domain"
)

// Profile is a user's public page. Its counts and content cover only what is published in spaces that the caller may
// read.
type Profile struct {
	ID        domain.ID `json:"id"`
	Name      string    `json:"name"`
	Handle    string    `json:"handle"`
	Bio       string    `json:"bio,omitempty"`
	Avatar    string    `json:"avatar"`           // the path of an SVG image
	Picture   domain.ID `json:"picture,omitzero"` // the profile picture; see [ImagePath]
	CreatedAt time.Time `json:"createdAt"`
	Moderator bool      `json:"moderator,omitzero"` // of the whole server
	// ModeratedSpaces lists slugs.
	ModeratedSpaces []string `json:"moderatedSpaces,omitempty"`
	Muted           bool     `json:"muted,omitzero"` // by the caller
	PostCount       int      `json:"postCount"`
	CommentCount    int      `json:"commentCount"`
	// Truncated says that there is older content that the counts leave out.
	Truncated bool  `json:"truncated,omitzero"`
	Recent    []Hit `json:"recent"` // newest first
}

// HandleChange is the request that changes the caller's handle.
type HandleChange struct {
	Handle string `json:"handle"`
}

// BioChange is the body of PUT /api/users/me/bio. An empty bio removes it.
type BioChange struct {
	Bio string `json:"bio"`
}

// Bookmark is a post or comment that the caller has saved. It has neither if they can no longer see the item.
type Bookmark struct {
	ID        domain.ID `json:"id"` // of the post or comment
	CreatedAt time.Time `json:"createdAt"`
	Post      *Post     `json:"post,omitzero"`
	Comment   *Comment  `json:"comment,omitzero"`
}
