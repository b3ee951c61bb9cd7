package meter

import (
	"fmt"
	"time"
)

// Compile times in nanoseconds on one core, measured with wazero on the worst known code of each kind
// (BenchmarkEffort). Typical code takes a third as long.
const (
	effortFunction = 10_000 // a function's prologue, epilogue and table entries
	effortLocal    = 20     // zeroing a local
	effortSimple   = 500    // an instruction that compiles to one or two machine instructions, and its result
	effortNothing  = 20     // nop, drop, block, else, end
	effortLong     = 4_000  // division, conversions, min, max and vectors, which need a sequence or a trap path
	effortAccess   = 8_000  // a memory or table access, with its bounds check and trap path
	effortCall     = 2_500  // a call, excluding its parameters and results
	effortValue    = 300    // a parameter or result of a call
	effortIndirect = 3 * effortAccess
	effortAcross   = 1     // a stack value that is live across a call
	effortBlock    = 5_000 // a basic block
	effortPair     = 17    // a pair of basic blocks in one function, because ordering them is quadratic
	effortLive     = 500   // a value that is live at the start of a basic block
)

// A compileCost accumulates the estimated compile time of a module, and statistics for the error message.
type compileCost struct {
	time          int64 // ns
	branches      int
	accesses      int
	worstTime     int64 // ns for the most expensive function
	worstFunction int   // the index of that function
	functions     int
}

// operationEffort returns the estimated compile time of an instruction, in ns.
func operationEffort(i instruction) int64 {
	switch i.operand {
	case memoryAccess, accessLane, tableIndex:
		return effortAccess
	case control, prefixed: // counted by the functions that read them
		return 0
	}
	switch {
	case i.cost == costNothing:
		return effortNothing
	case i.cost >= costConversion:
		return effortLong
	}
	return effortSimple
}

// addFunction adds the estimate for the function that w has just read.
func (e *compileCost) addFunction(index int, w *walker) {
	b := int64(w.branches)
	t := w.compileNanos + effortFunction + effortLocal*int64(w.params+w.declared) + b*(effortBlock+effortPair*b) +
		effortLive*int64(w.live)
	e.functions++
	if t > e.worstTime {
		e.worstTime = t
		e.worstFunction = index
	}
	e.time += t
	e.branches += w.branches
	e.accesses += w.accesses
}

// check returns an error message if the estimate exceeds the allowance for a module of size bytes, and otherwise "".
func (e *compileCost) check(l *Limits, size int) string {
	allowed := l.Compile + l.CompileMiB*time.Duration(size)/(1<<20)
	if e.time <= int64(allowed) {
		return ""
	}
	return fmt.Sprintf("would take about %.1f s to compile, with %d functions, %d branches and %d memory accesses; "+
		"the limit for its size is %.1f s. Function %d alone takes %d ms",
		time.Duration(e.time).Seconds(), e.functions, e.branches, e.accesses, allowed.Seconds(), e.worstFunction,
		e.worstTime/int64(time.Millisecond))
}
