package meter

// A stackEffect is the net change in the height of the operand stack for the opcodes from first to last.
type stackEffect struct {
	first, last int
	delta       int8
}

// stackEffectTable expands ranges into a table by opcode. Unlisted opcodes have the effect 0.
func stackEffectTable(spans []stackEffect) (t [256]int8) {
	for _, s := range spans {
		for op := s.first; op <= s.last; op++ {
			t[op] = s.delta
		}
	}
	return t
}

// plainStackEffects covers the one-byte opcodes, except control instructions, whose effect depends on their type.
var plainStackEffects = stackEffectTable([]stackEffect{
	{0x1a, 0x1a, -1},     // drop
	{opSelect, 0x1c, -2}, // select
	{opLocalGet, 0x20, +1},
	{0x21, 0x21, -1}, // local.set
	{opGlobalGet, 0x23, +1},
	{opGlobalSet, 0x24, -1},
	{0x26, 0x26, -2},       // table.set
	{0x36, 0x3e, -2},       // stores
	{0x3f, 0x3f, +1},       // memory.size
	{opI32Const, 0x44, +1}, // constants
	{0x46, 0x4f, -1},       // i32 comparisons
	{0x51, 0x66, -1},       // i64, f32, f64 comparisons
	{opI32Add, 0x78, -1},   // i32 arithmetic
	{0x7c, 0x8a, -1},       // i64 arithmetic
	{0x92, 0x98, -1},       // f32 arithmetic
	{0xa0, 0xa6, -1},       // f64 arithmetic
	{opRefNull, 0xd0, +1},
	{opRefFunc, 0xd2, +1},
})

// vectorStackEffects covers the opcodes with the prefix 0xfd.
var vectorStackEffects = stackEffectTable([]stackEffect{
	{11, 11, -2}, // v128.store
	{12, 12, +1}, // v128.const
	{13, 14, -1}, // shuffle, swizzle
	{23, 23, -1}, // replace_lane, here and below
	{26, 26, -1},
	{28, 28, -1},
	{30, 30, -1},
	{32, 32, -1},
	{34, 34, -1},
	{35, 76, -1},   // comparisons
	{78, 81, -1},   // and, andnot, or, xor
	{82, 82, -2},   // bitselect
	{84, 87, -1},   // load_lane
	{88, 91, -2},   // store_lane
	{101, 102, -1}, // i8x16: narrow
	{107, 115, -1}, // i8x16: shifts, add, sub
	{118, 121, -1}, // i8x16: min, max
	{123, 123, -1}, // i8x16: avgr
	{130, 130, -1}, // i16x8: q15mulr
	{133, 134, -1}, // i16x8: narrow
	{139, 147, -1}, // i16x8: shifts, add, sub
	{149, 153, -1}, // i16x8: mul, min, max
	{155, 159, -1}, // i16x8: avgr, extmul
	{171, 174, -1}, // i32x4: shifts, add
	{177, 177, -1}, // i32x4: sub
	{181, 186, -1}, // i32x4: mul, min, max, dot
	{188, 191, -1}, // i32x4: extmul
	{203, 206, -1}, // i64x2: shifts, add
	{209, 209, -1}, // i64x2: sub
	{213, 223, -1}, // i64x2: mul, comparisons, extmul
	{228, 235, -1}, // f32x4 arithmetic
	{240, 247, -1}, // f64x2 arithmetic
})

// miscStackEffects covers the opcodes with the prefix 0xfc.
var miscStackEffects = stackEffectTable([]stackEffect{
	{miscMemoryInit, miscMemoryInit, -3},
	{miscMemoryCopy, miscTableInit, -3},
	{miscTableCopy, miscTableCopy, -3},
	{miscTableSize, miscTableSize, +1},
	{miscTableFill, miscTableFill, -3},
})

// adjustStack changes the height of the operand stack. Dead code has no live values, and is ignored.
func (w *walker) adjustStack(delta int) {
	if !w.dead {
		w.height = max(w.height+delta, 0)
	}
}

// markUnreachable marks the rest of the current block as dead code.
func (w *walker) markUnreachable() {
	w.dead = true
	w.height = 0
}

// checkBlockResults sets the stack height for the end of block f, which has the given number of results. If the end is
// reachable, the height must already match. Otherwise the module is invalid, and its count of live values wrong.
func (w *walker) checkBlockResults(f frame, values int) {
	if !w.dead && w.height != f.height+values {
		w.r.fail("has %d values at the end of a block that expects %d", w.height-f.height, values)
	}
	w.height = f.height + values
}
