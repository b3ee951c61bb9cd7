// Package api defines the JSON types of the HTTP API. The gateway encodes them and package client decodes them. They
// are separate from the types that the services store, and the gateway converts between the two.
//
// Optional fields are tagged omitempty if they are strings or lists, and omitzero otherwise, so that both of Go's JSON
// packages encode them in the same way. Times are in UTC.
package api

// Meta is what a reply says about an item beside the item, in its header.
type Meta struct {
	ETag     string `json:"-"` // of the version, for the next change
	Position string `json:"-"` // of a write: lists that are asked with it show the write
}

// List is a page of a list. Next is empty on the last one.
type List[T any] struct {
	Items []T    `json:"items"`
	Next  string `json:"next,omitempty"`
}
