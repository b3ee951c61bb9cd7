// Package domain defines the types, service interfaces, commands, events and errors that all other packages share. It
// imports only the standard library.
//
// The services in actors implement the interfaces, such as [CommentService] and [QueryService], and the gateway calls
// them. Failures are reported as [*Error] values.
//
// Only the types that appear in the signatures of package client are public. Structs may gain fields, so use keyed
// literals. CBOR keys and event numbers are stored, and never change.
package domain
