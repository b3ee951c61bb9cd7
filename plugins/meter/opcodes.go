package meter

// The opcodes that the meter refers to by name.
const (
	opUnreachable  = 0x00
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opElse         = 0x05
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opLocalTee     = 0x22
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opI32Store     = 0x36
	opF32Store     = 0x38
	opF64Store     = 0x39
	opI32Store8    = 0x3a
	opI32Store16   = 0x3b
	opI64Store32   = 0x3e
	opMemorySize   = 0x3f
	opMemoryGrow   = 0x40
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opI32GtU       = 0x4b
	opI32LeU       = 0x4d
	opI64LtS       = 0x53
	opI64GtU       = 0x56
	opI32Add       = 0x6a
	opI32Sub       = 0x6b
	opI32And       = 0x71
	opI32ShrU      = 0x76
	opI64Add       = 0x7c
	opI64Sub       = 0x7d
	opI64Shl       = 0x86
	opI64ShrU      = 0x88
	opI64ExtendU   = 0xad // i64.extend_i32_u
	opRefNull      = 0xd0
	opRefFunc      = 0xd2
	opMisc         = 0xfc // prefix
	opVector       = 0xfd // prefix

	miscMemoryInit = 8
	miscDataDrop   = 9
	miscMemoryCopy = 10
	miscMemoryFill = 11
	miscTableInit  = 12
	miscElemDrop   = 13
	miscTableCopy  = 14
	miscTableGrow  = 15
	miscTableSize  = 16
	miscTableFill  = 17

	blockEmpty = 0x40 // the type of a block without parameters and results
)

// An operand describes the immediates that follow an opcode, or the reason to reject the opcode.
type operand byte

// The kinds of operands.
const (
	unknown    operand = iota // no such instruction
	none                      // nothing
	control                   // a block, branch or call; see walker.readControl
	localIndex                // a local
	globalIndex
	tableIndex
	functionIndex
	memoryAccess // alignment and offset
	memoryZero   // a memory index, which must be 0
	leb32        // a LEB128 integer of at most 5 bytes
	leb64        // a LEB128 integer of at most 10 bytes
	bytes4
	bytes8
	refType
	typeList   // the types of a typed select
	lane       // one byte
	accessLane // memoryAccess, lane
	bytes16    // a vector, or the lanes of a shuffle
	prefixed   // a second opcode follows
	tailCall   // unsupported
	exceptions // unsupported
	typedRefs  // unsupported
	threads    // unsupported
	gcTypes    // unsupported: structs, arrays and garbage collection
)

// unsupportedFeatures names the unsupported features for error messages.
var unsupportedFeatures = map[operand]string{
	tailCall:   "tail calls",
	exceptions: "exceptions",
	typedRefs:  "typed function references",
	threads:    "threads",
	gcTypes:    "garbage collection instructions",
}

// An instruction holds an opcode's kind of operand and its fuel cost.
type instruction struct {
	operand operand
	cost    uint8
}

// An opcodeRange describes all opcodes from first to last, inclusive.
type opcodeRange struct {
	first, last int
	instruction
}

// opcodeTable expands ranges into a table by opcode. Later ranges override earlier ones.
func opcodeTable(spans []opcodeRange) (t [256]instruction) {
	for _, s := range spans {
		for op := s.first; op <= s.last; op++ {
			t[op] = s.instruction
		}
	}
	return t
}

// plainOpcodes describes the one-byte opcodes.
var plainOpcodes = opcodeTable([]opcodeRange{
	{0x00, 0x01, instruction{none, costNothing}}, // unreachable, nop
	{opUnreachable, opUnreachable, instruction{control, costNothing}},
	{opBlock, opBlock, instruction{control, costNothing}},
	{opLoop, opLoop, instruction{control, costSimple}},
	{opIf, opIf, instruction{control, costSimple}},
	{opElse, opElse, instruction{control, costNothing}},
	{0x06, 0x0a, instruction{exceptions, 0}},
	{opEnd, opEnd, instruction{control, costNothing}},
	{opBr, opBrIf, instruction{control, costSimple}},
	{opBrTable, opBrTable, instruction{control, costTable}},
	{opReturn, opReturn, instruction{control, costSimple}},
	{opCall, opCall, instruction{control, costCall}},
	{opCallIndirect, opCallIndirect, instruction{control, costIndirect}},
	{0x12, 0x13, instruction{tailCall, 0}},
	{0x14, 0x15, instruction{typedRefs, 0}},
	{0x18, 0x19, instruction{exceptions, 0}},
	{0x1a, 0x1a, instruction{none, costNothing}}, // drop
	{opSelect, opSelect, instruction{none, costSimple}},
	{0x1c, 0x1c, instruction{typeList, costSimple}},
	{0x1f, 0x1f, instruction{exceptions, 0}},
	{opLocalGet, opLocalTee, instruction{localIndex, costSimple}},
	{opGlobalGet, opGlobalSet, instruction{globalIndex, costSimple}},
	{0x25, 0x26, instruction{tableIndex, costTable}},   // table.get, table.set
	{0x28, 0x35, instruction{memoryAccess, costLoad}},  // loads
	{0x36, 0x3e, instruction{memoryAccess, costStore}}, // stores
	{0x3f, 0x3f, instruction{memoryZero, costSimple}},  // memory.size
	{opMemoryGrow, opMemoryGrow, instruction{memoryZero, 0}},
	{opI32Const, opI32Const, instruction{leb32, costSimple}},
	{opI64Const, opI64Const, instruction{leb64, costSimple}},
	{opF32Const, opF32Const, instruction{bytes4, costSimple}},
	{opF64Const, opF64Const, instruction{bytes8, costSimple}},
	{0x45, 0xc4, instruction{none, costSimple}},     // comparisons, arithmetic, conversions
	{0x6d, 0x70, instruction{none, costDivision}},   // i32 div, rem
	{0x7f, 0x82, instruction{none, costDivision}},   // i64 div, rem
	{0x91, 0x91, instruction{none, costRoot}},       // f32.sqrt
	{0x95, 0x95, instruction{none, costRoot}},       // f32.div
	{0x96, 0x98, instruction{none, costConversion}}, // f32 min, max, copysign
	{0x9f, 0x9f, instruction{none, costRoot}},       // f64.sqrt
	{0xa3, 0xa3, instruction{none, costRoot}},       // f64.div
	{0xa4, 0xa6, instruction{none, costConversion}}, // f64 min, max, copysign
	{0xa8, 0xab, instruction{none, costConversion}}, // i32.trunc
	{0xae, 0xb1, instruction{none, costConversion}}, // i64.trunc
	{0xb2, 0xbb, instruction{none, costConversion}}, // f32 and f64 convert, demote, promote
	{opRefNull, opRefNull, instruction{refType, costSimple}},
	{0xd1, 0xd1, instruction{none, costSimple}}, // ref.is_null
	{opRefFunc, opRefFunc, instruction{functionIndex, costExit}},
	{0xd3, 0xd3, instruction{gcTypes, 0}}, // ref.eq
	{0xd4, 0xd6, instruction{typedRefs, 0}},
	{0xfb, 0xfb, instruction{gcTypes, 0}},
	{opMisc, opVector, instruction{prefixed, 0}},
	{0xfe, 0xfe, instruction{threads, 0}},
})

// vectorOpcodes describes the opcodes with the prefix 0xfd.
var vectorOpcodes = opcodeTable([]opcodeRange{
	{0, 10, instruction{memoryAccess, costVectorLoad}},
	{11, 11, instruction{memoryAccess, costVectorStore}},
	{12, 12, instruction{bytes16, costVector}}, // v128.const
	{13, 13, instruction{bytes16, costVector}}, // i8x16.shuffle
	{14, 20, instruction{none, costVector}},    // swizzle, splats
	{21, 34, instruction{lane, costVector}},
	{35, 83, instruction{none, costVector}},
	{84, 87, instruction{accessLane, costVectorLoad}},
	{88, 91, instruction{accessLane, costVectorStore}},
	{92, 93, instruction{memoryAccess, costVectorLoad}},
	{94, 255, instruction{none, costVector}},
	// Unassigned opcodes.
	{0x9a, 0x9a, instruction{unknown, 0}},
	{0xa2, 0xa2, instruction{unknown, 0}},
	{0xa5, 0xa6, instruction{unknown, 0}},
	{0xaf, 0xb0, instruction{unknown, 0}},
	{0xb2, 0xb4, instruction{unknown, 0}},
	{0xbb, 0xbb, instruction{unknown, 0}},
	{0xc2, 0xc2, instruction{unknown, 0}},
	{0xc5, 0xc6, instruction{unknown, 0}},
	{0xcf, 0xd0, instruction{unknown, 0}},
	{0xd2, 0xd4, instruction{unknown, 0}},
	{0xe2, 0xe2, instruction{unknown, 0}},
	{0xee, 0xee, instruction{unknown, 0}},
	// Instructions that are slow, or compile to long sequences.
	{0x62, 0x62, instruction{none, costVectorLong}}, // i8x16.popcnt
	{0x6b, 0x6d, instruction{none, costVectorLong}}, // i8x16 shifts
	{0xcb, 0xcd, instruction{none, costVectorLong}}, // i64x2 shifts
	{0xd5, 0xd5, instruction{none, costVectorLong}}, // i64x2.mul
	{0xe3, 0xe3, instruction{none, costVectorLong}}, // f32x4.sqrt
	{0xe7, 0xe9, instruction{none, costVectorLong}}, // f32x4 div, min, max
	{0xef, 0xef, instruction{none, costVectorLong}}, // f64x2.sqrt
	{0xf3, 0xf5, instruction{none, costVectorLong}}, // f64x2 div, min, max
	{0xf8, 0xff, instruction{none, costVectorLong}}, // conversions
})
