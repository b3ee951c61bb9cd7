package api

import (
	"encoding/json"
	"time"

	"ticketing/domain"
)

// An InvestigationFilter selects stored content. It needs When or Words; content must pass all fields that are set.
type InvestigationFilter struct {
	// When is a condition tree, as in a rule of the conditions plugin.
	When json.RawMessage `json:"when,omitempty"`
	// Words are whole words or "quoted phrases" that the content must all contain. As in a search, accents, plural
	// endings and punctuation are ignored. A word that ends with * also matches longer words.
	Words  string        `json:"words,omitempty"`
	Status domain.Status `json:"status,omitzero"`
	Rule   string        `json:"rule,omitempty"` // one of [domain.InvestigationMatch.Rules]
	// From (inclusive) and To (exclusive) limit the time at which the content was written.
	From time.Time `json:"from,omitzero"`
	To   time.Time `json:"to,omitzero"`
	// AllSpaces adds every other space that the caller moderates.
	AllSpaces   bool `json:"allSpaces,omitzero"`
	ExceptStaff bool `json:"exceptStaff,omitzero"`
	// Only limits the matches to these, and Except spares their items. Each lists up to [domain.MaxInvestigationItems]
	// values of [domain.InvestigationMatch.Decision]. An empty Only that is not nil is refused.
	Only   []domain.ID `json:"only,omitzero"`
	Except []domain.ID `json:"except,omitempty"`
}

// An InvestigationSearch is the body of a search.
type InvestigationSearch struct {
	InvestigationFilter
	Limit int `json:"limit,omitzero"` // of the items; zero means [domain.DefaultInvestigationItems]
	// Before is the Next of the previous page. The counts then describe only the remaining content.
	Before domain.ID `json:"before,omitzero"`
	// Quick returns what is found in about a tenth of a second.
	Quick bool `json:"quick,omitzero"`
	// Key names the search, so that the caller can cancel it. A newer search with the same key cancels it too.
	Key string `json:"key,omitempty"`
}

// A SearchCancellation names the search to cancel.
type SearchCancellation struct {
	Key string `json:"key"`
}

// A NewBulkAction is the body of the request that starts a bulk action.
type NewBulkAction struct {
	InvestigationFilter
	Action domain.BulkKind `json:"action"`
	// IncludeReviewed also changes content whose status a moderator has set.
	IncludeReviewed bool `json:"includeReviewed,omitzero"`
	// Policy is the ID of the policy that a removal cites, and Reason is its message to the authors.
	Policy string `json:"policy,omitempty"`
	Reason string `json:"reason,omitempty"`
	// BanAuthors also bans the authors of a removal's matches, except staff and the authors of spared results.
	BanAuthors bool `json:"banAuthors,omitzero"`
}
