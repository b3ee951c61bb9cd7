package host

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/javascript"
	"ticketing/plugins/meter"
)

// An instance is an instantiated module with its own memory. It serves one call at a time.
type instance struct {
	module        api.Module
	memory        api.Memory
	backing       *linearMemory // of memory
	eval          api.Function
	meter         meterGlobals
	snapshot      *snapshot // nil unless it runs a script on the shared engine
	buffer        uint32    // address of the guest's input buffer
	bufferSize    int       // in bytes; a frame uses at most abi.MaxFrame of them
	initialMemory uint32    // memory size after initialization, in bytes
	stack         [2]uint64 // arguments and result of tk_eval, reused to avoid allocations
	host          *Host     // counts the instance; nil until it has started
}

// markStarted records the size of the memory, and counts the instance as live until it is closed.
func (in *instance) markStarted(h *Host) {
	in.initialMemory = in.memory.Size()
	in.host = h
	h.liveInstances.Add(1)
	h.instanceBytes.Add(in.initialHeapBytes())
}

// initialHeapBytes returns how much of the Go heap the guest's memory took after its start.
func (in *instance) initialHeapBytes() int64 {
	if in.backing.mapping != nil {
		return 0
	}
	return int64(in.initialMemory)
}

// memoryBytes returns the RAM that the guest's memory takes, apart from what it shares.
func (in *instance) memoryBytes() int64 {
	if m := in.backing.mapping; m != nil {
		return m.private
	}
	return int64(cap(in.backing.b))
}

func (in *instance) close() {
	in.module.Close(context.Background())
	if in.host != nil {
		in.host.liveInstances.Add(-1)
		in.host.instanceBytes.Add(-in.initialHeapBytes())
	}
	in.unmap()
}

// unmap frees a memory that is outside the Go heap.
func (in *instance) unmap() {
	if m := in.backing.mapping; m != nil {
		in.backing.b = nil
		m.close()
		in.snapshot.release()
	}
}

// newInstance creates and initializes an instance that is bound to c, which must be a call for l. It resets c, whose
// budget then holds the fuel used for the start. Errors are Invalid, even for a missed deadline, and describe the
// problem with the module or its configuration.
func (l *loadedRule) newInstance(c *call) (*instance, error) {
	c.begin(nil, nil)
	in := &instance{}
	err := in.init(c)
	c.flushLine()
	if err == nil {
		in.markStarted(c.host)
		return in, nil
	}

	if in.module != nil {
		defer in.close()
	}
	if e, ok := err.(*setupError); ok {
		return nil, &domain.Error{Kind: domain.Invalid, Msg: e.text + ".", Err: e}
	}

	failure := c.classifyFailure(err, in.memoryNearlyFull(l))
	if err = in.scriptError(c, failure); err == nil {
		err = invalid("its module failed to start (%s).%s", failure, l.version.reactorHint())
	}
	if failure == failedFuel {
		return nil, startupFuelError(err, c.limits.InitFuel, c.host.opts.Most.InitFuel)
	}
	return nil, err
}

// ErrStartupFuel is wrapped by the error of a start that has run out of fuel.
var ErrStartupFuel = errors.New("out of startup fuel")

// startupFuelError adds the limit and the next step to the error of a start that has run out of fuel.
func startupFuelError(err error, limit, most uint64) error {
	next := "Run ticketing plugin test to see how much it needs."
	if limit >= most {
		next = "An operator cannot grant more. Do less at startup, or use a library with less data."
	}
	return &domain.Error{
		Kind: domain.Invalid,
		Msg: fmt.Sprintf("%s. It used all %d units of its startup fuel (initFuel). %s",
			strings.TrimSuffix(userMessage(err), "."), limit, next),
		Err: ErrStartupFuel,
	}
}

// memoryNearlyFull reports whether the instance uses more than three quarters of its memory limit.
func (in *instance) memoryNearlyFull(l *loadedRule) bool {
	return in.module != nil && uint64(in.memory.Size()) > uint64(l.version.pages)*pageSize/4*3
}

// A setupError means that the guest ran without failing, but its input buffer or its configuration is unusable.
type setupError struct {
	text      string
	badConfig bool // the configuration is at fault, not the module
}

func (e *setupError) Error() string { return e.text }

// init creates the module and starts it. A script also gets its payload, and afterward a snapshot.
func (in *instance) init(c *call) error {
	v := c.loaded.version
	if err := in.instantiate(v, v.module.Memory.Min*pageSize); err != nil {
		return err
	}
	if v.payload == nil {
		return in.start(c)
	}

	original := bytes.Clone(in.engineData())
	in.memory.Write(javascript.PayloadAddress, v.payload) // Payload has checked that it fits
	if err := in.start(c); err != nil {
		return err
	}
	in.snapshot = in.takeSnapshot(original)
	return nil
}

// start runs the guest's code that precedes the first item, all within the startup limits on fuel and time.
func (in *instance) start(c *call) error {
	c.budget.attach(in.meter, c.limits.CallDepth)
	c.budget.reset(c.limits.InitFuel, 0, c.clock(), initTimeout(&c.limits))
	c.extension = initTimeout(&c.host.opts.Most) // for a busy machine, as in timeLimits
	if err := in.runInitializers(c.ctx); err != nil {
		return err
	}
	if err := in.locateBuffer(c.ctx); err != nil {
		return err
	}
	if err := in.configure(c); err != nil {
		return err
	}

	if c.outOfFuel() {
		c.failure = failedFuel
		return errAborted
	}
	return nil
}

// instantiate creates the module, with a memory of the given size in bytes. It runs no guest code.
func (in *instance) instantiate(v *version, memorySize uint32) error {
	in.backing = &linearMemory{
		recycled: &cmp.Or(v.engine, v).recycled,
		capacity: uint64(memorySize),
		aligned:  v.alignsMemory(),
	}
	if s := in.snapshot; s != nil && s.image != nil {
		m, err := newMapping(s.image, v)
		if err != nil {
			return err
		}
		in.backing.mapping = m
		s.retain()
	}

	ctx := experimental.WithMemoryAllocator(context.Background(), in.backing)
	config := wazero.NewModuleConfig().WithName("").WithStartFunctions()
	module, err := v.runtime.InstantiateModule(ctx, v.code, config)
	if err != nil {
		in.unmap()
		return err
	}

	in.module = module
	in.memory = module.Memory()
	in.eval = module.ExportedFunction(abi.ExportEval)
	in.meter = meterGlobalsOf(module)

	if v.embedsModel() {
		collapseFirstPage(in.backing.b)
	}
	in.memory.Grow((memorySize - in.memory.Size()) / pageSize) // only a script starts larger, and within its limit
	return nil
}

// runInitializers calls the module's start function and then WASI's _initialize. Both are optional.
func (in *instance) runInitializers(ctx context.Context) error {
	for _, name := range []string{meter.StartExport, abi.ExportInitialize} {
		if f := in.module.ExportedFunction(name); f != nil {
			if _, err := f.Call(ctx); err != nil {
				return err
			}
		}
	}
	return nil
}

// locateBuffer gets the address and size of the input buffer from the guest, and validates them.
func (in *instance) locateBuffer(ctx context.Context) error {
	result, err := in.module.ExportedFunction(abi.ExportBuffer).Call(ctx)
	if err != nil {
		return err
	}

	address := uint32(result[0] >> 32)
	size := int(uint32(result[0]))
	if uint64(address)+uint64(size) > uint64(in.memory.Size()) || size < abi.MinBuffer {
		return &setupError{text: "its module has an input buffer that is too small or outside of its memory"}
	}

	in.buffer = address
	in.bufferSize = size
	return nil
}

// configure passes the configuration to the guest's tk_init, if it exports one. It returns a setupError if the
// configuration does not fit in the input buffer, or if the guest rejects it.
func (in *instance) configure(c *call) error {
	config := c.loaded.config.guest
	f := in.module.ExportedFunction(abi.ExportInit)
	if f == nil {
		return nil
	}
	if len(config) > c.loaded.config.maxGuestConfig(in.bufferSize) || !in.memory.Write(in.buffer, config) {
		return c.loaded.config.refused("its configuration is larger than the module's input buffer")
	}

	c.lastStartupLog = ""
	result, err := f.Call(c.ctx, uint64(in.buffer), uint64(len(config)))
	if err != nil {
		return err
	}
	if code := int32(result[0]); code != 0 {
		why := "its module rejected the configuration (code " + strconv.Itoa(int(code)) + ")"
		if c.lastStartupLog != "" {
			why += ": " + c.lastStartupLog
		}
		return c.loaded.config.refused(why)
	}
	return nil
}

// refused returns the error for a configuration that a module cannot take.
func (s *compiledConfig) refused(why string) error {
	if s.isLarge() {
		why += "; a rule set of this size needs the plugin's newest version"
	}
	return &setupError{text: why, badConfig: true}
}
