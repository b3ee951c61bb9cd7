package host

import "runtime/debug"

// hugePage is the size of a transparent huge page on amd64, and on arm64 with pages of 4 KiB.
const hugePage = 2 << 20

// Alignment wastes a hugePage of the heap for each instance, which a server with less memory than this cannot spare.
const minMemoryLimit = 1 << 30

// usesHugePage reports whether an instance's memory starts on a huge page. A module with that much data usually embeds
// a model, whose random lookups mostly miss the TLB.
func (v *version) usesHugePage() bool {
	return v.module.DataBytes >= hugePage && debug.SetMemoryLimit(-1) >= minMemoryLimit
}
