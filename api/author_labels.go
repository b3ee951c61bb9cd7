package api

import (
	"time"

	"ticketing/domain"
)

// NewAuthorLabel gives a label to an external author or an account.
type NewAuthorLabel struct {
	Author SanctionedAuthor `json:"author,omitzero"`
	User   domain.ID        `json:"user,omitzero"`
	Name   string           `json:"name"`
	Days   int              `json:"days,omitzero"` // zero: the label has no end
}

// AuthorLabel marks an author in one space. Rules can test it, and only moderators see it.
type AuthorLabel struct {
	Author SanctionedAuthor `json:"author,omitzero"`
	User   domain.ID        `json:"user,omitzero"`
	Space  string           `json:"space,omitempty"`
	Name   string           `json:"name"`
	// By is the moderator who set the label.
	By     domain.ID `json:"by,omitzero"`
	ByName string    `json:"byName,omitempty"`
	// Rule is the plugin that set the label, and Match its named rule, if it has any.
	Rule  string `json:"rule,omitempty"`
	Match string `json:"match,omitempty"`
	// Decision is the stored decision that set the label, if there is one.
	Decision  domain.ID `json:"decision,omitzero"`
	CreatedAt time.Time `json:"createdAt"`
	ExpiresAt time.Time `json:"expiresAt,omitzero"`
}
