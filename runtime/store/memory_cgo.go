//go:build cgo

package store

// UsesGoHeap reports whether Pebble allocates its block cache and memtables in the Go heap. With cgo it uses malloc.
const UsesGoHeap = false
