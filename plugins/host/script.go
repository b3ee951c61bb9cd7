package host

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"sync"

	"ticketing/domain"
	"ticketing/plugins/javascript"
	"ticketing/plugins/meter"
)

// The default fuel limits of a script without large limits, which an earlier release has built.
const (
	scriptFuel     = 100_000_000
	scriptInitFuel = 400_000_000
)

// scriptEngines is shared by all hosts of the process, because the editor and the plugin commands create a host for
// each trial. Sharing is safe: compiled code is immutable, and imports find their host through the call's context.
var scriptEngines = engineCache{byPages: map[uint32]*version{}}

// scriptCards records what a call writes in an instance of the shared engine. A short script writes a few kilobytes of a
// heap that has 290 KB. No rule gets more memory than the table covers; see maxLimits.
var scriptCards = meter.CardTable{Address: javascript.UnusedAddress, Restorer: javascript.RestoreFunction}

// An engineCache holds the compiled JavaScript engine for each memory limit in use, and for the one that was used last.
type engineCache struct {
	compiling sync.Mutex // held while an engine is looked up or compiled, so that it is compiled only once
	mu        sync.Mutex
	byPages   map[uint32]*version // held: mu, which also guards their refs
	last      *version            // held: mu; has a reference of its own
}

// acquire returns a new reference to the engine for a memory limit. If there is none, h compiles it.
func (c *engineCache) acquire(ctx context.Context, h *Host, pages uint32) (*version, error) {
	c.compiling.Lock()
	defer c.compiling.Unlock()
	if engine := c.ref(pages, nil); engine != nil {
		return engine, nil
	}
	metered, m, err := meter.RewriteWithCards(javascript.Engine(), admissionLimits(), scriptCards)
	if err != nil {
		return nil, err
	}
	engine := &version{admittedModule: &admittedModule{module: m.Detached()}, pages: pages}
	if err := h.compile(ctx, engine, metered); err != nil {
		return nil, err
	}
	return c.ref(pages, engine), nil
}

// ref returns a new reference to the cached engine, and makes it the last used one. If none is cached, it caches and
// uses compiled, or returns nil if that is nil too.
func (c *engineCache) ref(pages uint32, compiled *version) *version {
	c.mu.Lock()
	engine := c.byPages[pages]
	previous := c.last
	if engine == nil {
		engine = compiled
	}
	if engine == nil {
		c.mu.Unlock()
		return nil
	}

	engine.refs += 2 // one for the caller, and one for c.last
	c.byPages[pages] = engine
	c.last = engine
	c.mu.Unlock()
	if previous != nil {
		c.release(previous)
	}
	return engine
}

// release drops a reference, and closes the engine after the last one.
func (c *engineCache) release(engine *version) {
	c.mu.Lock()
	defer c.mu.Unlock()
	engine.refs--
	if engine.refs == 0 {
		delete(c.byPages, engine.pages)
		engine.close()
	}
}

// buildScript returns a version that runs on the shared JavaScript engine. It returns nil and no error if the module is
// not a script, or does not contain exactly this release's engine, and so must be compiled by itself.
func (h *Host) buildScript(ctx context.Context, key versionKey, wasm []byte) (*version, error) {
	if _, ok := javascript.Project(wasm); !ok {
		return nil, nil
	}

	m, err := meter.Inspect(wasm, admissionLimits())
	if err != nil {
		return nil, err
	}

	a, err := admit(wasm, m)
	if err != nil {
		return nil, err
	}

	payload, ok := javascript.Payload(wasm, a.can)
	if !ok {
		return nil, nil
	}

	v := &version{admittedModule: a, key: key, payload: bytes.Clone(payload)}
	if v.pages, err = h.memoryLimit(a, key.pages); err != nil {
		return nil, err
	}
	if v.engine, err = scriptEngines.acquire(ctx, h, v.pages); err != nil {
		return nil, err
	}

	v.runtime = v.engine.runtime
	v.code = v.engine.code
	return v, nil
}

const (
	locateFuel = 2_000_000 // ample for the engine to read its stack
	levelError = 3         // in levelNames
)

// failedException is the failure of a script that throws: the engine logs the exception and traps.
const failedException = "trap: unreachable"

// stopCauses describes the failures of a script that the engine cannot report, because the host ends the call.
var stopCauses = map[string]string{
	failedFuel:     "the script ran out of fuel",
	failedDeadline: "the script ran out of time",
	failedDepth:    "the call depth limit was exceeded",
	failedCalls:    "the script made too many host calls",
}

// logScriptStop logs where a script was when the host ended its call, and reports whether it found the line. During
// startup, [instance.scriptError] then returns that message as the error. The instance is unusable afterward. It does
// nothing if in is not a script, or if failure is not in stopCauses.
func (in *instance) logScriptStop(c *call, failure string) bool {
	cause := stopCauses[failure]
	if cause == "" || in.module == nil || c.loaded.version.payload == nil {
		return false
	}
	defer c.fuel.Set(c.fuel.Get()) // the search for the line is not part of the call's fuel

	// A script can replace functions that the engine calls. With zero limits, they cannot use any import.
	probe := newCall(c.host, c.rule, c.version, c.loaded, domain.RuleLimits{})
	probe.budget.attach(in.meter, defaultLimits().CallDepth)
	probe.budget.reset(locateFuel, 0, probe.clock(), callTimeout(&c.host.opts.Most))
	result, err := in.module.ExportedFunction(javascript.ExportLocate).Call(probe.ctx)
	if err != nil {
		return false
	}

	place, _ := in.memory.Read(uint32(result[0]>>32), min(uint32(result[0]), maxLineBytes))
	if len(place) == 0 {
		return false
	}

	c.logBytes = 0 // a loop may have used up the limit for logs
	c.logLine(levelError, fmt.Appendf(nil, "%s: %s near this line", place, cause))
	return true
}

// scriptError returns the error of a script that did not start, or nil if the engine has not reported one. The engine
// logs the error, with its line, just before it traps. If the host ended the start instead, scriptError first calls
// logScriptStop, which runs guest code.
func (in *instance) scriptError(c *call, failure string) error {
	logged := failure == failedException || failure == failedMemory || in.logScriptStop(c, failure)
	if !logged || c.lastStartupLog == "" || !javascript.IsScript(c.loaded.version.manifest) {
		return nil
	}
	return invalid("%s", c.lastStartupLog)
}

// explainScriptFailure adds the error that a script has logged to the result of a failed golden test.
func explainScriptFailure(m domain.Manifest, t *Trial) {
	if t.Fault == nil || t.Outcome.Failure == "" || len(t.Log) == 0 || !javascript.IsScript(m) {
		return
	}
	if last := t.Log[len(t.Log)-1]; last.Level == "error" && strings.Contains(last.Text, ": ") {
		t.Fault.Got += " (" + last.Text + ")"
	}
}
