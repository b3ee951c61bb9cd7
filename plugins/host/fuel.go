package host

import (
	"time"

	"github.com/tetratelabs/wazero/api"

	"ticketing/plugins/meter"
)

// The fuel costs of host functions, in addition to the guest's call instruction. Decisions record their fuel, so
// changing a cost requires a new [meter.Version].
const (
	costImport  = 32  // per host call
	costState   = 256 // per access to a counter or a value
	costVector  = 16  // per WASI I/O vector or poll subscription
	costRegex   = 16  // per byte searched by regular expressions
	costNorm    = 8   // per byte normalized or hashed
	costSimilar = 32  // per byte of SimHash input
	// costScan is the cost per byte searched for words, multiplied by the number of words that can end at one position.
	// A call pays it once per field for match, and each time for match_all.
	costScan = 2

	costLanguage = 100_000 // detecting the language, once per call
)

// instructionsPerUnit is the number of regular expression instructions that add one unit to the cost of each byte. An
// instruction takes 7 ns in the worst case, and most bytes visit only a few.
const instructionsPerUnit = 2

// A budget enforces the fuel limit, the deadline and the call depth of one call. It grants fuel to the guest one slice
// at a time. The guest can only be interrupted between slices, so their size bounds how late a deadline is noticed and
// how long the garbage collector waits.
type budget struct {
	meterGlobals
	clock    func() int64 // the host's monotonic clock, in ns
	granted  uint64       // units granted so far
	reserve  uint64       // units not yet granted
	deadline int64        // a reading of clock

	extension time.Duration // granted once, from the moment when a missed deadline is noticed
}

// meterGlobals are the globals that the meter has added to a module.
type meterGlobals struct {
	fuel  api.MutableGlobal // the guest's balance, which the metered code decrements
	depth api.MutableGlobal // the guest's call depth counter
}

func meterGlobalsOf(m api.Module) meterGlobals {
	return meterGlobals{
		fuel:  m.ExportedGlobal(meter.FuelExport).(api.MutableGlobal),
		depth: m.ExportedGlobal(meter.DepthExport).(api.MutableGlobal),
	}
}

// attach connects the budget to an instance's metering globals, and limits its nested calls to depth.
//
// All modules are instrumented to trap above maxCallDepth, so a lower limit is set by starting the counter above zero.
// Setting it once is enough: a call that returns restores the counter, and any other call loses its instance.
func (b *budget) attach(globals meterGlobals, depth uint32) {
	b.meterGlobals = globals
	b.depth.Set(uint64(maxCallDepth - depth))
}

// detach disconnects the budget from its instance, whose memory the globals would keep alive.
func (b *budget) detach() { b.meterGlobals = meterGlobals{} }

// reset starts a call with a fuel limit and a timeout, and grants the first slice. spent is the fuel that the call owes
// already. If that exceeds the limit, the call fails at its first refill, or when it returns.
func (b *budget) reset(limit uint64, spent int, now int64, timeout time.Duration) {
	b.deadline = now + int64(timeout)
	b.extension = 0
	b.granted = min(limit, meter.Slice)
	b.reserve = limit - b.granted
	b.fuel.Set(uint64(int64(b.granted) - int64(spent)))
}

// balance returns the fuel left in the current slice. It is negative if the guest has overdrawn the slice.
func (b *budget) balance() int64 { return int64(b.fuel.Get()) }

// fuelUsed returns the fuel used since the last reset, which can exceed the limit. It is 0 without an instance.
func (b *budget) fuelUsed() uint64 {
	if b.fuel == nil {
		return 0
	}
	return uint64(int64(b.granted) - b.balance())
}

// outOfFuel reports whether the call has exceeded its fuel limit.
func (b *budget) outOfFuel() bool { return b.reserve == 0 && b.balance() < 0 }

// depthExceeded reports whether the call has exceeded its call depth limit.
func (b *budget) depthExceeded() bool { return uint32(b.depth.Get()) > maxCallDepth }

// checkDeadline aborts the call if its deadline has passed and it has no extension left.
func (c *call) checkDeadline() {
	if c.clock() > c.deadline {
		if c.extension == 0 {
			c.abort(failedDeadline)
		}

		c.deadline = c.clock() + int64(c.extension)
		c.extension = 0
	}
}

// refill checks the deadline. If the balance is negative, it then covers the overdraft and grants another slice, as far
// as the reserve allows. It aborts the call if the reserve does not cover the overdraft.
func (c *call) refill() {
	c.checkDeadline()
	balance := c.balance()
	if balance >= 0 {
		return
	}

	slice := min(c.reserve, uint64(-balance)+meter.Slice)
	c.reserve -= slice
	c.granted += slice
	c.fuel.Set(uint64(balance + int64(slice)))
	if c.outOfFuel() {
		c.abort(failedFuel)
	}
}

// charge deducts fuel for the work of a host function, plus the host call's fixed cost if that is still pending. It may
// abort the call, as refill does.
func (c *call) charge(units int) {
	balance := c.balance() - int64(units) - c.pendingFuel
	c.pendingFuel = 0
	c.fuel.Set(uint64(balance))
	if balance < 0 {
		c.refill()
	}
}
