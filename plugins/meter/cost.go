package meter

// Version identifies the cost table and the instrumentation. The same call can use a different amount of fuel under
// another version, so it is recorded with each decision, and is part of the key of every cache of instrumented or
// compiled modules.
const Version = 4

// The fuel costs of instructions. A unit is about a nanosecond in a slow case. The costs need not be exact, but the
// time per unit must be bounded, so that every slice ends. The package comment gives the reasons for the values.
const (
	costNothing     = 0 // no machine code: nop, drop, block, else, end
	costSimple      = 1 // constants, locals, globals, arithmetic, branches
	costConversion  = 2 // a few machine instructions
	costLoad        = 2 // may miss the cache
	costStore       = 2
	costTable       = 3 // an indexed jump or load, with a bounds check
	costRoot        = 4 // f32 and f64 division and square root
	costDivision    = 8 // integer division: 20 to 40 cycles
	costCall        = 4 // excluding the cost of the callee
	costIndirect    = 8 // bounds, null and type are checked
	costEntry       = 2 // entering a function
	costVector      = 2 // most of SIMD
	costVectorLoad  = 4
	costVectorStore = 4
	costVectorLong  = 8
	costExit        = 64 // ref.func, which calls into the engine
	costBulk        = 32 // the fixed part of a bulk instruction
	costGrow        = 1_000

	bytesPerUnitLog2 = 4     // memory.copy, fill and init: 16 bytes per unit
	pageLog2         = 16    // 64 KiB per page
	unitsPerPageLog2 = 12    // memory.grow: 4,096 units per page, which is also 16 bytes per unit
	maxGrowPages     = 1_024 // no host grants more than 64 MiB, so a larger request costs only costGrow

	// maxMergedCost is the total cost that a segment may absorb from later segments. Merging trades precision for fewer
	// charges: a path may overpay by this much per segment, for short branches that it did not take.
	maxMergedCost = 16
)
