package host

import (
	"context"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/memstate"
)

// A Gauge measures how much fuel a module needs, even if that is more than its manifest allows. It is for the author's
// tools, and for one goroutine.
type Gauge struct {
	StartFuel uint64 // used to start an instance
	Size      InstanceSize

	version *version
	runner  *standaloneRunner
}

// OpenGauge starts a module with the highest startup fuel that an operator can grant. It returns Invalid if the module
// does not start with the configuration. The caller must close the gauge.
func (h *Host) OpenGauge(ctx context.Context, wasm, config []byte) (*Gauge, error) {
	v, err := h.buildVersion(ctx, versionKey{digest: domain.DigestOf(wasm)}, wasm)
	if err != nil {
		return nil, err
	}

	s, err := h.newGoldenRunner(&testedVersion{version: v, words: words.Newest}, &domain.GoldenTest{Config: config})
	if err == nil {
		s.runner.call.limits.InitFuel = h.opts.Most.InitFuel
		err = s.runner.startInstance(&s.view)
	}
	if err != nil {
		v.close()
		return nil, &domain.Error{Kind: domain.Invalid, Msg: userMessage(err), Err: err}
	}
	return &Gauge{StartFuel: s.runner.call.fuelUsed(), Size: s.runner.instance.size(v), version: v, runner: s}, nil
}

// Run evaluates an item with empty state and the given fuel. It also returns the last error that the rule logged. The
// outcome's time excludes the start of an instance.
func (g *Gauge) Run(item *domain.Item, fuel uint64) (o domain.RuleOutcome, logged string) {
	s := g.runner
	s.runner.call.limits.Fuel = fuel
	s.runner.call.log = func(l domain.RuleLog) {
		if l.Level == levelNames[levelError] {
			logged = l.Text
		}
	}

	_ = s.runner.startInstance(&s.view) // evaluate tries again, and reports the failure
	o = *s.evaluate(item, nil, memstate.New())
	return o, logged
}

// Close frees the instance and the compiled module.
func (g *Gauge) Close() {
	g.runner.close()
	g.version.close()
}
