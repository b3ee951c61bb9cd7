package host

import (
	"context"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/golden"
)

// probeAgain is for how long golden tests that did not pass are not run again. A node that cannot prepare a rule set
// tries every few seconds, and what they find seldom depends on more than the module and this program.
const probeAgain = 15 * time.Second

// proofs are the modules whose golden tests have run on this node since it was started, and how they ended: a
// newer program, or another machine, may answer otherwise. There is an entry for each module that was uploaded
// here or is in a rule set.
type proofs struct {
	running sync.Mutex // held while golden tests run, so that no module's run twice at a time
	mu      sync.Mutex
	done    map[domain.Digest]proof // held: mu
}

// A proof is how the golden tests of a module ended.
type proof struct {
	at  time.Time
	err error // nil: they passed
}

// of returns how a module's golden tests ended; ok is false if they have to run.
func (p *proofs) of(d domain.Digest, now time.Time) (err error, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	last, ok := p.done[d]
	return last.err, ok && (last.err == nil || now.Sub(last.at) < probeAgain)
}

func (p *proofs) note(d domain.Digest, now time.Time, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.done[d] = proof{now, err}
}

// Prove implements domain.RuleEngine. Versions that judge come first, then candidates.
func (h *Host) Prove(ctx context.Context, set domain.RuleSet) error {
	for _, used := range [...]func(*domain.Rule) domain.Digest{
		func(r *domain.Rule) domain.Digest { return r.Active },
		func(r *domain.Rule) domain.Digest { return digestOf(r.Canary) },
		func(r *domain.Rule) domain.Digest { return digestOf(r.Shadow) },
	} {
		for i := range set.Rules {
			rule := &set.Rules[i]
			if d := used(rule); !d.IsZero() && rule.SuspendedUntil.IsZero() {
				if err := h.prove(ctx, d); err != nil {
					return domain.Wrap("host.Prove", named(rule, err))
				}
			}
		}
	}

	for i := range set.Rules {
		if rule := &set.Rules[i]; fallsBack(rule) {
			_ = h.prove(ctx, rule.Previous) // fillCast leaves one that fails out, and says so
		}
	}
	return nil
}

func digestOf(c *domain.Candidate) (d domain.Digest) {
	if c != nil {
		d = c.Digest
	}
	return d
}

// prove runs the golden tests of a module, unless it is known how they end.
func (h *Host) prove(ctx context.Context, d domain.Digest) error {
	if err, ok := h.proofs.of(d, h.opts.Now()); ok {
		return err
	}

	h.proofs.running.Lock()
	defer h.proofs.running.Unlock()
	if err, ok := h.proofs.of(d, h.opts.Now()); ok {
		return err
	}

	wasm, err := h.fetch(ctx, d)
	if err != nil {
		return err
	}

	m, err := h.check(wasm)
	if err == nil && m.Golden > 0 { // that it starts, with its configuration, is seen when it is prepared
		err = h.passes(ctx, d, wasm)
	}
	if err == nil || domain.KindOf(err) == domain.Invalid {
		h.proofs.note(d, h.opts.Now(), err)
	}
	return err
}

// passes runs the golden tests of an uploaded module. A module from before a cluster upgrade may expect a result that a
// later version of text matching corrects. That must not stop it, because a node that cannot prepare a rule moderates
// nothing.
func (h *Host) passes(ctx context.Context, d domain.Digest, wasm []byte) error {
	by := h.wordsVersion()
	faults, err := h.probe(ctx, d, wasm, by)
	if err != nil || len(faults) == 0 {
		return err
	}

	for other := words.V2; other <= words.Newest; other++ { // this node may not have heard of an upgrade yet
		if other == by {
			continue
		}
		if again, err := h.probe(ctx, d, wasm, other); err == nil && len(again) == 0 {
			h.opts.Log.Warn("a plugin's golden tests expect a different version of text matching; update them before "+
				"the next upload", "digest", d, "test", faults[0].Case)
			return nil
		}
	}
	return golden.Err(faults)
}
