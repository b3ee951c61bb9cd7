package api

import (
	"encoding/json"
	"time"

	"ticketing/domain"
)

// Conditions is the built-in conditions rule, as moderators see it.
type Conditions struct {
	Enabled bool            `json:"enabled"`
	Config  json.RawMessage `json:"config"`
	Shadow  json.RawMessage `json:"shadow,omitzero"` // the shadow's configuration, if there is a shadow
	ETag    string          `json:"etag"`
}

// ConditionsChange replaces the configuration of the conditions rule.
type ConditionsChange struct {
	Config json.RawMessage `json:"config"`
	Shadow bool            `json:"shadow,omitzero"` // save it as the shadow, and keep the active configuration
	Why    string          `json:"why,omitzero"`
}

// RuleRevision is the state of a rule after one change.
type RuleRevision struct {
	Generation uint64          `json:"generation"`
	At         time.Time       `json:"at,omitzero"` // zero if the change is older than the history
	By         domain.ID       `json:"by,omitzero"`
	ByName     string          `json:"byName,omitzero"`
	Why        string          `json:"why,omitzero"`
	Active     domain.Digest   `json:"active,omitzero"` // zero if the rule was off
	Version    string          `json:"version,omitzero"`
	Config     json.RawMessage `json:"config"`
	OnFailure  string          `json:"onFailure"`
	Scope      []string        `json:"scope"`
	Shadow     *Candidate      `json:"shadow,omitzero"`
	Canary     *Candidate      `json:"canary,omitzero"`

	BeforeSending bool `json:"beforeSending,omitzero"`
}

// RuleRestore selects the revision that a rule returns to.
type RuleRestore struct {
	Generation uint64 `json:"generation"`
	Why        string `json:"why,omitzero"`
}

// NamedList is a list of words or domains that conditions refer to by name.
type NamedList struct {
	Name        string `json:"name"`
	Space       string `json:"space,omitzero"` // empty for a server-wide list
	Kind        string `json:"kind"`           // words or domains
	Description string `json:"description,omitzero"`
	ETag        string `json:"etag"`
	ListVersion

	// The following are set only when a single list is read.
	Entries  []string         `json:"entries,omitzero"`
	Versions []ListVersion    `json:"versions,omitzero"` // newest first
	UsedBy   []domain.ListUse `json:"usedBy,omitzero"`
	// The following are set only when a list is saved.
	Refused  []ListNote `json:"refused,omitempty"`
	Warnings []ListNote `json:"warnings,omitempty"`
}

// ListVersion is one version of a named list.
type ListVersion struct {
	Version uint64    `json:"version"`
	Count   int       `json:"count"`
	At      time.Time `json:"at"`
	By      domain.ID `json:"by,omitzero"`
	ByName  string    `json:"byName,omitzero"`
}

// NamedListChange creates a named list or replaces its entries.
type NamedListChange struct {
	Kind        string   `json:"kind"`
	Description string   `json:"description,omitzero"`
	Entries     []string `json:"entries"`
	Skip        bool     `json:"skip,omitzero"` // skip invalid entries instead of failing
}
