package host

import (
	"context"
	"errors"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// Probe implements domain.RuleEngine. It is like Golden, but returns only the failures. A pass is cached for Prove.
func (h *Host) Probe(ctx context.Context, d domain.Digest) ([]domain.GoldenFault, error) {
	const op = "host.Probe"
	wasm, err := h.fetch(ctx, d)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	faults, err := h.goldenFaults(ctx, d, wasm, words.Newest)
	if err == nil && len(faults) == 0 {
		h.goldenResults.store(d, h.opts.Now(), nil)
	}
	return faults, domain.Wrap(op, err)
}

// goldenFaults runs a module's golden tests and returns the failures. It skips a module that Options.GoldenCache lists.
func (h *Host) goldenFaults(ctx context.Context, d domain.Digest, wasm []byte,
	matching words.Version) (faults []domain.GoldenFault, err error) {
	key := goldenKey{d, matching, h.opts.Usual, h.opts.Most}
	if h.opts.GoldenCache.has(key) {
		return nil, nil
	}

	trials, err := h.runGolden(ctx, d, wasm, matching)
	if err != nil {
		return nil, err
	}

	for i := range trials {
		if f := trials[i].Fault; f != nil {
			faults = append(faults, *f)
		}
	}

	if len(faults) == 0 {
		h.opts.GoldenCache.add(key)
	}
	return faults, nil
}

// checkStarts starts and closes an instance with an empty configuration. It returns Invalid if that fails for any
// reason other than a rejected configuration.
func (h *Host) checkStarts(v *version) error {
	l := &loadedRule{key: ruleKey{versionKey: v.key}, version: v, config: &compiledConfig{guest: []byte("{}")}}
	limits := h.Effective(domain.Rule{Limits: TestLimits(v.manifest)}, v.manifest)
	c := newCall(h, v.manifest.Name, v.manifest.Version, l, limits)
	in, err := l.newInstance(c)
	if err == nil {
		in.close()
		return nil
	}
	var r *setupError
	if errors.As(err, &r) && r.badConfig {
		return nil
	}
	return invalid("The module cannot be used: %s", c.withNextStep(userMessage(err)))
}
