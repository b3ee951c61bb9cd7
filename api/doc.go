// Package api defines the JSON types of the HTTP API. The gateway encodes them and package client decodes them. They
// are separate from the types that the services store, and the gateway converts between the two.
//
// Optional fields are tagged omitempty if they are strings or lists, and omitzero otherwise, so that both of Go's JSON
// packages encode them in the same way. Times are in UTC.
package api

// Meta holds the metadata from a response's headers.
type Meta struct {
	ETag     string `json:"-"` // the resource's version, for If-Match in the next change
	Position string `json:"-"` // the position of a write; a read that passes it sees the write
}

// List is one page of results. Next is the cursor for the following page, or empty on the last page.
type List[T any] struct {
	Items []T    `json:"items"`
	Next  string `json:"next,omitempty"`
}
