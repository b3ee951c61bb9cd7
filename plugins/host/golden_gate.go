package host

import (
	"context"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/golden"
)

// goldenRetryDelay is how long a failure of golden tests is cached. A node that cannot prepare a rule set retries every
// few seconds, but the result rarely depends on more than the module and the binary.
const goldenRetryDelay = 15 * time.Second

// goldenResults caches the results of golden tests, for each module that was uploaded to this node or is in a rule set.
// They are neither stored nor shared, because another release or machine may get different results.
type goldenResults struct {
	running sync.Mutex // held while golden tests run, so that a module is not tested twice concurrently
	mu      sync.Mutex
	done    map[domain.Digest]goldenResult // held: mu
}

// A goldenResult is the result of all golden tests of a module.
type goldenResult struct {
	at  time.Time
	err error // nil if they passed
}

// lookup returns the last result for a module. ok is false if the tests must run, because there is no result or because
// err is a failure older than goldenRetryDelay.
func (g *goldenResults) lookup(d domain.Digest, now time.Time) (err error, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	last, ok := g.done[d]
	return last.err, ok && (last.err == nil || now.Sub(last.at) < goldenRetryDelay)
}

func (g *goldenResults) store(d domain.Digest, now time.Time, err error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.done[d] = goldenResult{now, err}
}

// Prove implements domain.RuleEngine. It tests active versions first, then canaries, shadows and fallbacks. A failing
// fallback is not an error. Quarantined rules are skipped.
func (h *Host) Prove(ctx context.Context, set domain.RuleSet) error {
	for _, digestOf := range [...]func(*domain.Rule) domain.Digest{
		func(r *domain.Rule) domain.Digest { return r.Active },
		func(r *domain.Rule) domain.Digest { return candidateDigest(r.Canary) },
		func(r *domain.Rule) domain.Digest { return candidateDigest(r.Shadow) },
	} {
		for i := range set.Rules {
			rule := &set.Rules[i]
			if d := digestOf(rule); !d.IsZero() && rule.SuspendedUntil.IsZero() {
				if err := h.ensureTested(ctx, d); err != nil {
					return domain.Wrap("host.Prove", ruleError(rule, err))
				}
			}
		}
	}

	for i := range set.Rules {
		if rule := &set.Rules[i]; hasFallback(rule) {
			_ = h.ensureTested(ctx, rule.Previous) // acquireFallback logs a failure and omits the version
		}
	}
	return nil
}

// candidateDigest returns the digest of a canary or shadow, or zero if c is nil.
func candidateDigest(c *domain.Candidate) (d domain.Digest) {
	if c != nil {
		d = c.Digest
	}
	return d
}

// ensureTested validates a module and runs its golden tests, unless the result is cached. A pass is cached for the life
// of the host, an Invalid error for goldenRetryDelay, and other errors not at all. Without a cached result, it waits
// while another call tests any module.
func (h *Host) ensureTested(ctx context.Context, d domain.Digest) error {
	if err, ok := h.goldenResults.lookup(d, h.opts.Now()); ok {
		return err
	}

	h.goldenResults.running.Lock()
	defer h.goldenResults.running.Unlock()
	if err, ok := h.goldenResults.lookup(d, h.opts.Now()); ok {
		return err
	}

	wasm, err := h.fetch(ctx, d)
	if err != nil {
		return err
	}

	m, err := h.check(wasm)
	if err == nil && m.Golden > 0 { // otherwise, Prepare still checks that the module starts
		err = h.checkGolden(ctx, d, wasm)
	}
	if err == nil || domain.KindOf(err) == domain.Invalid {
		h.goldenResults.store(d, h.opts.Now(), err)
	}
	return err
}

// checkGolden returns nil if a module's golden tests pass with the current version of text matching, or with any other
// since V2. A module from before a cluster upgrade may expect a result that a later version corrects. That must not
// stop it, because a node that cannot prepare a rule moderates nothing.
func (h *Host) checkGolden(ctx context.Context, d domain.Digest, wasm []byte) error {
	faults, err := h.goldenFaults(ctx, d, wasm, words.Newest)
	if err != nil || len(faults) == 0 {
		return err
	}

	for other := words.V2; other < words.Newest; other++ {
		if otherFaults, err := h.goldenFaults(ctx, d, wasm, other); err == nil && len(otherFaults) == 0 {
			h.opts.Log.Warn("a plugin's golden tests expect a different version of text matching; update them before "+
				"the next upload", "digest", d, "test", faults[0].Case)
			return nil
		}
	}
	return golden.Err(faults)
}
