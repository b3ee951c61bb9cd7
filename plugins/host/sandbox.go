package host

import (
	"context"

	"ticketing/domain"
)

// Sandbox returns a host for one module that is not stored. It has the limits, the compiler and the memory budget of h,
// but loads modules by itself, and has no logs or statistics. The module therefore cannot delay a rule change or trip a
// circuit breaker. The caller closes the sandbox.
func (h *Host) Sandbox(module []byte) *Host {
	return h.SandboxFor(overlay{h.source, domain.DigestOf(module), module})
}

// SandboxFor is like [Host.Sandbox], but reads all modules and lists from the given source.
func (h *Host) SandboxFor(source domain.ModuleSource) *Host {
	opts := h.opts
	opts.Log = nil
	opts.Tripped = nil
	sandbox := New(source, opts)
	sandbox.pool = h.pool
	sandbox.growthTurns = h.growthTurns
	sandbox.largeTests = h.largeTests
	return sandbox
}

// overlay adds one module to a source, which still provides the lists that a config refers to.
type overlay struct {
	domain.ModuleSource
	digest domain.Digest
	module []byte
}

func (o overlay) Module(ctx context.Context, d domain.Digest) ([]byte, error) {
	if d == o.digest {
		return o.module, nil
	}
	return o.ModuleSource.Module(ctx, d)
}
