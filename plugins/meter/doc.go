// Package meter validates WebAssembly modules and instruments them with fuel metering. It works on the binary format
// and needs no engine.
//
// # Validation
//
// [Inspect] reads a module in one pass. It rejects modules that are malformed, exceed a limit, or use a feature that
// rules do not need: threads, exceptions, tail calls, garbage collection and typed references, relaxed SIMD, multiple
// memories, 64-bit addresses, imports other than functions, and table.grow. The rest of WebAssembly 2.0, including
// SIMD, is allowed. The limits bound the cost of compilation and instantiation, so they are checked before both. Type
// checking within functions is left to the engine. Every index is checked here, however, so that guest code can never
// refer to something that the meter added.
//
// The cost of compiling a function grows with its number of basic blocks and with the values that are live across them.
// Everything that starts a basic block therefore counts as a branch. Blocks, ifs, branches and br_table targets count
// once. Loops and bulk instructions count four times, because [Rewrite] adds a check to them. Locals and stack values
// are summed over these branches.
//
// These limits bound each function, but a module has many functions, so the total cost is estimated too
// (compile_cost.go). The estimate sums the worst-case cost of each instruction, of each function's blocks and pairs of
// blocks, and of the values that are live across them. A module may take 1 CPU-second plus 1.25 per MiB. A module from
// the Go toolchain is estimated at 1.2 to 1.3 s per MiB and takes a third of that. The worst known code takes as long
// as its estimate.
//
// # Instrumentation
//
// [Rewrite] changes the module as follows:
//
//   - It appends the import ticketing_meter.refill, of type () -> (). The indices of the module's own functions
//     increase by one in code, exports, globals and elements.
//   - It appends two mutable globals that start at 0, exported as ticketing_meter.fuel (i64) and ticketing_meter.depth
//     (i32).
//   - It removes the start section and exports the start function as ticketing_meter.start. Instantiation runs no code,
//     so the host can set the fuel first.
//   - It removes custom sections, because names and debug information would be out of date and use memory.
//     [Module.Custom] returns the originals.
//   - If the module uses memory.copy or memory.fill, it appends helper functions that perform operations larger than
//     256 KiB in chunks of that size, and call refill between chunks.
//   - It appends the function types that these additions need.
//
// [RewriteWithCards] also adds a write barrier to each store, memory.copy and memory.fill. See [CardTable].
//
// A guest may not import from ticketing_meter or export a name with that prefix.
//
// Before a call, the host sets the fuel to at most [Slice]. Code subtracts its cost before it runs. When the fuel is
// negative, the guest calls refill. The host then records the usage, checks the deadline and the budget, and either
// adds another slice to the negative balance or panics to end the call. This is also the only point at which the Go
// scheduler and garbage collector can preempt the goroutine. The fuel used is the total given minus the remainder.
//
// A function that calls other functions increments depth. If depth exceeds [Limits].CallDepth, the function traps
// (unreachable) and leaves depth above the limit, which tells the host the cause. A trap resets neither global, and the
// fuel keeps its value from the last call, refill or function exit. An instance that has trapped must be discarded.
//
// A long copy is charged in full before it starts, so its chunks call refill with fuel remaining. The host then checks
// the deadline and need not add fuel. The result in memory is the same as that of the original instruction, however the
// source and destination overlap. An out-of-bounds copy traps before it writes anything, as the specification requires.
//
// # Charges and checks
//
// Code is divided into segments, which run to their end once they have started. A segment starts at a function, a loop,
// an arm of an if, after a br_if, and where branches merge. It is charged at its start. Only functions and loops also
// check the remaining fuel. Between two checks, execution only moves forward through at most one function body, so the
// overdraft is at most the cost of one body. Bulk instructions are charged for their length before they start, and
// check the fuel too.
//
// The exception is a dispatch loop, which starts with a br_table on a local, as in all code from the Go toolchain. Here
// the branches to the loop do the check instead. A branch skips the check if it sets the local to a constant whose
// target is the end of a block that is still open. Such a branch leads forward, so a body still terminates, after at
// most one iteration of the dispatch loop per branch.
//
// A segment that costs at most 16 units is charged to a segment that is certain to run before it, as long as that
// segment has absorbed no more than 16 units in total. A call therefore never pays less than the instructions that it
// ran, and at most 16 units more per segment.
//
// The costs, in units:
//
//	0          nop, drop, block, else, end, and dead code after a branch, return or unreachable
//	1          constants, locals, globals, comparisons, arithmetic, branches, select, loop (per iteration)
//	2          loads and stores; conversions, min and max; most vector instructions; function entry
//	3          br_table, table.get, table.set
//	4          float division and square root; call; vector loads and stores
//	8          integer division (20 to 40 cycles); call_indirect (three checks); vector instructions that compile to
//	           long sequences
//	64         ref.func, which calls into the engine
//	32 + n/16  memory.copy, memory.fill, memory.init of n bytes
//	32 + n     table.copy, table.fill, table.init of n entries
//	1,000 + 4,096 n   memory.grow by n pages, each of which clears 64 KiB; just 1,000 for more than 1,024 pages,
//	                  which no host grants
//
// Most code runs at 2 to 15 units per nanosecond. The slowest known code, pointer chasing through 16 MiB, takes 30 ns
// per unit, which determines the size of a slice.
//
// # Determinism
//
// The same module, call depth limit and [Version] produce the same instrumented module. The charges are part of the
// code, so the same calls use exactly the same fuel on every machine and engine. Version changes whenever the costs or
// the instrumentation change. It is part of cache keys, and is recorded with each decision.
package meter
