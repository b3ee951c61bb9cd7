package host

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/javascript"
	"ticketing/plugins/meter"
)

const (
	pageSize     = 64 << 10 // bytes in a WebAssembly memory page
	maxCallDepth = 4_096    // the depth that modules are instrumented for; see budget.attach
)

// defaultLimits returns the defaults for Options.Usual.
func defaultLimits() domain.RuleLimits {
	return domain.RuleLimits{
		Fuel:        10_000_000,
		MemoryPages: 16 << 20 / pageSize,
		WallMicros:  20_000,
		HostCalls:   abi.MaxHostCalls,
		CallDepth:   512,
		KVBytes:     abi.MaxKey + abi.MaxValue,
		InitFuel:    100_000_000,
		InitMicros:  2_000_000,
		LogBytes:    abi.MaxLog,
		OutputBytes: 64 << 10,
	}
}

// maxLimits returns the defaults for Options.Most.
func maxLimits() domain.RuleLimits {
	return domain.RuleLimits{
		Fuel:        5_000_000_000,
		MemoryPages: 64 << 20 / pageSize,
		WallMicros:  500_000,
		HostCalls:   10 * abi.MaxHostCalls,
		CallDepth:   maxCallDepth,
		KVBytes:     abi.MaxKey + abi.MaxValue,
		InitFuel:    5_000_000_000,
		InitMicros:  10_000_000,
		LogBytes:    64 << 10,
		OutputBytes: 1 << 20,
	}
}

// fillLimits returns a, with its zero fields taken from b.
func fillLimits(a, b domain.RuleLimits) domain.RuleLimits {
	setIfZero(&a.Fuel, b.Fuel)
	setIfZero(&a.MemoryPages, b.MemoryPages)
	setIfZero(&a.WallMicros, b.WallMicros)
	setIfZero(&a.HostCalls, b.HostCalls)
	setIfZero(&a.CallDepth, b.CallDepth)
	setIfZero(&a.KVBytes, b.KVBytes)
	setIfZero(&a.InitFuel, b.InitFuel)
	setIfZero(&a.InitMicros, b.InitMicros)
	setIfZero(&a.LogBytes, b.LogBytes)
	setIfZero(&a.OutputBytes, b.OutputBytes)
	return a
}

func setIfZero[N uint32 | uint64](n *N, with N) {
	if *n == 0 {
		*n = with
	}
}

// Limits implements domain.RuleConsole.
func (h *Host) Limits() (usual, most domain.RuleLimits) { return h.opts.Usual, h.opts.Most }

// Effective implements domain.RuleConsole. Each limit is the lowest of the operator's setting (or the server's
// default), the manifest's request and the server's maximum. Without the operator, a manifest can exceed the defaults
// in only two ways: in memory, which some language runtimes need to start, and by its kind (see defaultsFor).
func (h *Host) Effective(rule domain.Rule, m domain.Manifest) domain.RuleLimits {
	allowed := fillLimits(rule.Limits, h.defaultsFor(m))
	if rule.Limits.MemoryPages == 0 && m.Limits.MemoryPages > 0 {
		allowed.MemoryPages = h.opts.Most.MemoryPages
	}
	l := allowed.Least(m.Limits).Least(h.opts.Most)
	l.CallDepth = min(l.CallDepth, maxCallDepth)
	return l
}

// defaultsFor returns the limits of a module for which the operator has set none.
func (h *Host) defaultsFor(m domain.Manifest) domain.RuleLimits {
	l := h.opts.Usual
	if slices.Contains(m.Capabilities, abi.CanUseConditions.Words()[0]) {
		l.Fuel = max(l.Fuel, ruleSetFuel)
	}

	switch {
	case HasLargeLimits(m):
		return raiseLimits(l, LargeLimits())
	case javascript.IsScript(m):
		return raiseLimits(l, domain.RuleLimits{Fuel: scriptFuel, InitFuel: scriptInitFuel})
	}
	return l
}

// limitsOrNil returns the operator's limits as an outcome records them: nil if none is set.
func limitsOrNil(l domain.RuleLimits) *domain.RuleLimits {
	if l == (domain.RuleLimits{}) {
		return nil
	}
	return &l
}

func callTimeout(l *domain.RuleLimits) time.Duration {
	return time.Duration(l.WallMicros) * time.Microsecond
}

func initTimeout(l *domain.RuleLimits) time.Duration {
	return time.Duration(l.InitMicros) * time.Microsecond
}

// admissionLimits returns the static limits for modules. They are not configurable, so that all nodes of a release can
// load the same modules, even if one of them has a lower limit for uploads.
func admissionLimits() meter.Limits {
	l := meter.DefaultLimits()
	l.ModuleBytes = domain.MaxModule
	l.CallDepth = maxCallDepth
	l.MemoryPages = int(maxLimits().MemoryPages)
	return l
}
