// Package memimage shares the contents of a memory through a file, which any number of memories map copy-on-write. Each
// of them takes RAM only for the pages that it writes, and the kernel can drop the pages that none of them reads.
//
// The file has no name, so it is deleted when its last mapping is closed, or when the process ends.
//
// A page that the kernel cannot read back raises SIGBUS, from which Go cannot recover in a guest's machine code. This
// package therefore installs a handler in front of Go's. It replaces the affected mapping with zeros and marks it as
// damaged, so that the guest runs to its end. The caller must then discard the result.
//
// The package works on Linux on amd64 and arm64. Elsewhere, [Write] returns [errors.ErrUnsupported].
package memimage
