package api

import (
	"time"

	"ticketing/domain"
)

// Site is what operators say about their own site.
type Site struct {
	Name         string        `json:"name"`                   // empty: it has none of its own
	Announcement *Announcement `json:"announcement,omitempty"` // as long as it is to be shown
	Rules        string        `json:"rules,omitempty"`
	Privacy      string        `json:"privacy,omitempty"`
	Reasons      []string      `json:"reasons"` // to choose from when something is reported, rejected or removed
	Version      uint64        `json:"version"`
	// SignUps says who may create an account.
	SignUps domain.SignUpMode `json:"signups"`
	// Only operators get the settings for linked authors.
	MailboxLinks *bool `json:"mailboxLinks,omitempty"`
	NetworkLinks *bool `json:"networkLinks,omitempty"`
	HoldLinked   *bool `json:"holdLinked,omitempty"`
	// Description is shown in search results, link previews and the site's feed.
	Description string `json:"description,omitempty"`
	// Queue has the review queue's settings. Only moderators get them.
	Queue domain.QueueSettings `json:"queue,omitzero"`
	// AutoLockDays is the age at which threads lock, unless their space has its own setting. 0 means never.
	AutoLockDays int `json:"autoLockDays,omitzero"`
	// Purpose and StaffThreads are those of the default space.
	Purpose      domain.Purpose `json:"purpose,omitempty"`
	StaffThreads bool           `json:"staffThreads,omitzero"`
	// ImageUploads allows images in the default space, and profile pictures.
	ImageUploads bool `json:"imageUploads,omitzero"`
	// RefusedDomains are those of addresses that nobody signs up with. Only in the answer to a change.
	RefusedDomains []string `json:"refusedDomains,omitempty"`
}

// Announcement is what all pages show for a while.
type Announcement struct {
	Text  string    `json:"text"`
	Until time.Time `json:"until,omitzero"` // zero: until an operator takes it away
	Since time.Time `json:"since,omitzero"` // ignored in requests
}
