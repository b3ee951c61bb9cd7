package api

import "ticketing/domain"

// MaxHashesPerRequest is how many hashes fit into one request that changes a hash list.
const MaxHashesPerRequest = 100_000

// HashListSettings create a hash list, or replace its settings.
type HashListSettings struct {
	Description string                `json:"description,omitzero"`
	Action      domain.HashListAction `json:"action"`              // what a match does without any rule
	Restricted  bool                  `json:"restricted,omitzero"` // it cannot be changed later
}

// HashList is a list of image hashes, without the hashes.
type HashList struct {
	Name  string `json:"name"`
	Space string `json:"space,omitzero"` // empty for a server-wide list
	ETag  string `json:"etag"`
	HashListSettings
	HashListVersion
	Versions []HashListVersion `json:"versions,omitzero"` // newest first; set only when a single list is read
	// Capacity is how many hashes the list can have, given the other lists and the server's memory. It is set only when
	// a single list is read.
	Capacity *int `json:"capacity,omitzero"`
}

// HashListVersion is one version of a hash list.
type HashListVersion struct {
	ListVersion
	Added   int `json:"added"`
	Removed int `json:"removed"`
}

// Hashes are lines of a list file, such as "pdq f8f8…".
type Hashes struct {
	Hashes []string `json:"hashes"`
}

// HashListRestore selects the version whose hashes a list returns to.
type HashListRestore struct {
	Version uint64 `json:"version"`
}

// ChangedHashes is the result of a change to the hashes of a list.
type ChangedHashes struct {
	List    HashList   `json:"list"`
	Added   int        `json:"added"`
	Removed int        `json:"removed"`
	Ignored int        `json:"ignored"` // valid lines that describe nothing to match
	Invalid int        `json:"invalid"` // lines that were skipped
	Refused []ListNote `json:"refused,omitempty"`
	// Unconfirmed counts the ignored lines that have ThreatExchange's category INVESTIGATION_SEED or DISPUTED.
	Unconfirmed int `json:"unconfirmed,omitzero"`
}

// RecordHashes are the settings and some hashes of a list in an export. A long list has several records.
type RecordHashes struct {
	Description string                `json:"description,omitempty"`
	Action      domain.HashListAction `json:"action"`
	Hashes      []string              `json:"hashes,omitempty"`
}
