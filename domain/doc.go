// Package domain defines the types, service interfaces, commands, events and errors that all other packages share. It
// imports only the standard library.
//
// The services in actors implement the interfaces, such as [CommentService] and [QueryService], and the gateway calls
// them. Failures are reported as [*Error] values.
//
// This is a public package: exported names keep their meaning, and comparable structs stay comparable. Structs may gain
// fields, so use keyed literals, and interfaces that the server implements may gain methods.
package domain
