package api

import (
	"time"

	"ticketing/domain"
)

// Delivery modes of [EmailSettings].
const (
	EmailImmediate = "immediate"
	EmailDaily     = "daily"
	EmailOff       = "off"
)

// EmailSettings says how each kind of notification is emailed. In a request, empty fields stay as they are.
type EmailSettings struct {
	Replies   string `json:"replies,omitempty"`
	Mentions  string `json:"mentions,omitempty"`
	Threads   string `json:"threads,omitempty"`   // comments in followed threads
	Decisions string `json:"decisions,omitempty"` // moderation decisions, and answers to the user's tickets
	Tickets   string `json:"tickets,omitempty"`   // urgent tickets, for moderators
	Spaces    string `json:"spaces,omitempty"`    // posts and comments in followed spaces
	Held      string `json:"held,omitempty"`      // content that is held for review, for moderators
	Language  string `json:"language,omitempty"`  // empty: the site's language
}

// Follow is a thread that the user follows.
type Follow struct {
	PostID domain.ID `json:"postId"`
	Title  string    `json:"title"`
	Since  time.Time `json:"since"`
}

// Follows lists all threads that the user follows and can read, newest follow first.
type Follows struct {
	Items []Follow `json:"items"`
}

// FollowState says whether the user follows a thread.
type FollowState struct {
	Following bool `json:"following"`
}

// MentionSuggestions lists the people whom the user may want to mention, best match first.
type MentionSuggestions struct {
	Items []domain.Author `json:"items"`
}
