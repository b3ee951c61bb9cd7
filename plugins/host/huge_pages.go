package host

import (
	"runtime/debug"
	"unsafe"
)

// hugePage is the size of a transparent huge page on amd64, and on arm64 with pages of 4 KiB.
const hugePage = 2 << 20

// Alignment wastes a hugePage of the heap for each instance, which a server with less memory than this cannot spare.
const minMemoryLimit = 1 << 30

// embedsModel reports whether a module has enough data for a huge page. That is usually a model, whose random lookups
// mostly miss the TLB.
func (v *version) embedsModel() bool { return v.module.DataBytes >= hugePage }

// alignsMemory reports whether an instance's memory starts on a huge page.
func (v *version) alignsMemory() bool {
	return v.embedsModel() && debug.SetMemoryLimit(-1) >= minMemoryLimit
}

// collapseFirstPage asks for one huge page, at the first aligned address of a memory. It does nothing unless the page
// lies wholly within the memory, so an unaligned memory gets it without any padding, or not at all.
func collapseFirstPage(memory []byte) {
	if start := paddingOf(memory); start+hugePage <= len(memory) {
		collapse(memory[start : start+hugePage])
	}
}

// paddingOf returns the offset in b of the first address that is a multiple of hugePage. It may exceed len(b).
func paddingOf(b []byte) int { return int(-uintptr(unsafe.Pointer(unsafe.SliceData(b))) % hugePage) }
