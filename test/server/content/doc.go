// Package content tests forum pages, embedded threads, images, imports, exports and backups against an in-process
// server.
package content
