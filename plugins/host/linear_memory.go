package host

import (
	"sync"

	"github.com/tetratelabs/wazero/experimental"
)

// A linearMemory is a guest's memory. It is in the Go heap like wazero's own, but the host chooses and knows its
// capacity. The exception is a script with an image, whose memory is a mapping.
type linearMemory struct {
	b       []byte
	mapping *mapping // may be nil

	// recycled holds the buffers of evicted instances of the same module, each as a *[]byte. A full pool replaces
	// instances constantly, and would otherwise keep the garbage collector running. It may be nil.
	recycled *sync.Pool

	// runner is the one whose call uses the memory. It is nil between calls, and while the instance starts.
	runner *versionRunner

	// These apply to the first allocation.
	capacity uint64 // at least this many bytes
	aligned  bool   // to a hugePage; the alignment is lost if the memory outgrows its capacity
}

// Allocate implements experimental.MemoryAllocator, for a single instance.
func (m *linearMemory) Allocate(size, _ uint64) experimental.LinearMemory {
	if m.mapping != nil {
		m.b = m.mapping.Bytes()[:0]
		return m
	}

	size = max(size, m.capacity)
	if !m.aligned {
		m.b = m.emptyBuffer(int(size))
		return m
	}

	b := make([]byte, size+hugePage)
	skip := paddingOf(b)
	discardZeroPages(b) // the runtime may have touched the padding in order to clear it
	m.b = b[skip:skip]
	return m
}

// emptyBuffer returns a buffer with at least the given capacity, all of which is zero.
func (m *linearMemory) emptyBuffer(size int) []byte {
	if m.recycled != nil {
		if b, ok := m.recycled.Get().(*[]byte); ok && size <= cap(*b) && cap(*b) <= size+size/4 {
			clear((*b)[:cap(*b)]) // it has the data of another rule
			return (*b)[:0]
		}
	}
	return make([]byte, 0, size)
}

// recycle offers the buffer to the module's next instance. The instance that has used it must be closed.
func (m *linearMemory) recycle() {
	if m.mapping == nil {
		m.recycled.Put(new(m.b))
	}
	m.b = nil
}

// Reallocate resizes the memory for wazero, and preserves its content.
func (m *linearMemory) Reallocate(size uint64) []byte {
	if int(size) > cap(m.b) {
		m.enlarge(int(size))
	} else if m.mapping != nil && m.runner != nil {
		m.runner.beforeGrowth(int(size))
		m.mapping.grow(int64(int(size) - len(m.b)))
	}
	m.b = m.b[:size]
	return m.b
}

// enlarge moves the content to a buffer with a capacity of at least size.
func (m *linearMemory) enlarge(size int) {
	if m.runner != nil {
		if capacity := m.runner.beforeGrowth(size); capacity > size {
			m.b = append(m.emptyBuffer(capacity), m.b...)
			return
		}
	}
	m.b = append(m.b, make([]byte, size-len(m.b))...)
}

// Free leaves the memory to the garbage collector, or to [instance.close]. wazero also calls it when a guest exits.
func (*linearMemory) Free() {}
