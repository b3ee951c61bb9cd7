package host

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/meter"
)

// NewUntimed is New, except that the time limits that opts leaves unset last as long as a whole test run may. Deadlines
// use wall-clock time, so the server's defaults would fail tests on a busy machine. Fuel still ends every call.
func NewUntimed(source domain.ModuleSource, opts Options) *Host {
	const ample = uint32(10 * time.Minute / time.Microsecond)
	for _, l := range []*domain.RuleLimits{&opts.Usual, &opts.Most} {
		l.WallMicros = cmp.Or(l.WallMicros, ample)
		l.InitMicros = cmp.Or(l.InitMicros, ample)
	}
	return New(source, opts)
}

// OpenWithWords is Open with a version of text matching, as an earlier release used it.
func (h *Host) OpenWithWords(ctx context.Context, set domain.RuleSet, v words.Version) (domain.Judge, error) {
	return h.open(ctx, set, judgeOptions{words: v})
}

// Loaded returns how many versions are loaded.
func (h *Host) Loaded() int {
	versions, _ := h.Holds()
	return versions
}

func newTestItem(text string) *domain.Item {
	return &domain.Item{Kind: domain.KindPost, ID: domain.ID{1}, Rev: 1, Text: text, At: time.Unix(1, 0)}
}

// Place substitutes code for the module wasm in every rule, until free is called. code must have the module's imports
// and exports, and the exports that the meter adds.
func (h *Host) Place(ctx context.Context, wasm, code []byte) (free func(), err error) {
	m, err := meter.Inspect(wasm, admissionLimits())
	if err != nil {
		return nil, err
	}
	a, err := admit(wasm, m)
	if err != nil {
		return nil, err
	}
	v := &version{admittedModule: a, key: versionKey{digest: domain.DigestOf(wasm)}, refs: 1}
	if v.pages, err = h.memoryLimit(a, 0); err != nil {
		return nil, err
	}
	if err := h.compile(ctx, v, code); err != nil {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.versions[v.key] = v
	return func() {
		h.mu.Lock()
		unused := h.unrefVersion(v)
		h.mu.Unlock()
		closeVersions(unused)
	}, nil
}

// Metered returns a module with the host's fuel instrumentation.
func Metered(wasm []byte) ([]byte, *meter.Module, error) {
	return meter.Rewrite(wasm, admissionLimits())
}

// SharedLists returns how many long lists are in memory.
func SharedLists() (n int) {
	sharedLists.mu.Lock()
	defer sharedLists.mu.Unlock()
	for _, p := range sharedLists.byContent {
		if p.Value() != nil {
			n++
		}
	}
	return n
}

// IdleMemory returns the memory of the pooled instance that was used last.
func (h *Host) IdleMemory() []byte {
	h.pool.mu.Lock()
	defer h.pool.mu.Unlock()
	for _, e := range h.pool.entries {
		if e.usedAt == h.pool.clock {
			return e.idle[len(e.idle)-1].backing.b
		}
	}
	return nil
}

// PoolBytes returns the memory of the idle instances and the snapshots.
func (h *Host) PoolBytes() int64 {
	h.pool.mu.Lock()
	defer h.pool.mu.Unlock()
	return h.pool.bytes
}
