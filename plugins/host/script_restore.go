package host

import (
	"context"
	"strings"
)

// restoreBytesPerFuel is the number of bytes that one unit of fuel pays for when a script's instance is restored.
const restoreBytesPerFuel = 4

// restoreScript returns a new instance in the state that in had after its start, without running guest code. It returns
// nil if in does not run this release's JavaScript engine, or if the failure of its last call suggests a bug in the
// engine or the host.
//
// The engine keeps a snapshot of its heap within the memory that it had after its start, and begins each call by
// restoring it. A copy of that memory is therefore valid wherever the last call stopped. The new instance resets the
// rest: the stack pointer, the call depth and the size of the memory.
func (in *instance) restoreScript(c *call, failure string) *instance {
	v := c.loaded.version
	crashed := strings.HasPrefix(failure, "trap: ") && failure != failedException
	if v.payload == nil || crashed || failure == failedHost {
		return nil
	}

	next := &instance{ctx: &callContext{context.Background(), c}, buffer: in.buffer, bufferSize: in.bufferSize}
	if err := next.instantiate(v); err != nil {
		return nil // the next call starts an instance, and reports the error
	}

	started, _ := in.memory.Read(0, in.initialMemory)                    // a memory never shrinks
	next.memory.Grow((in.initialMemory - next.memory.Size()) / pageSize) // both have the same limit
	next.memory.Write(0, started)
	next.markStarted(c.host)
	return next
}
