package meter

// A segment is code that runs to its end once it has started, unless it traps, so it needs only one charge. It can span
// block boundaries: it continues after a block that no branch leaves.
type segment struct {
	cost   int
	merged int // the part of cost that was absorbed from other segments
	// parent is an earlier segment that always runs before this one, in the same iteration of the same loop, and so can
	// pay for it. It is noParent at the start of a function or a loop.
	parent     int32
	checksFuel bool // a fuel check follows the segment's charge
}

// noParent marks a segment that must pay for itself.
const noParent = -1

// A frame is an open block, loop or if on the control stack.
type frame struct {
	op        byte
	segment   int32 // the segment in which it was opened
	branched  bool  // a branch targets it
	dead      bool  // it was opened in dead code
	height    int   // the stack height below its parameters
	serial    int   // numbers the frames in the order of their opening
	dispatch  int   // for a dispatch loop, its index in walker.dispatches plus one; otherwise 0
	signature FuncType
}

// An edit replaces a range of a function body, which is empty for an insertion. Edits are ordered and do not overlap.
type edit struct {
	kind     editKind
	from, to int // positions in the module
	arg      uint32
}

type editKind byte

const (
	editCharge   editKind = iota // insert the charge for the segment arg
	editFunction                 // renumber the function index arg
	editReturn                   // replace a return with a branch to the label arg, if there is an epilogue
	editSpill                    // store the fuel in its global before a call
	editReload                   // load the fuel from its global after a call
	editCheck                    // insert a fuel check
	editBulk                     // insert a charge for the byte count on top of the stack
	editCopy                     // like editBulk, and perform the memory.copy in chunks
	editFill                     // like editBulk, and perform the memory.fill in chunks
	editEntries                  // insert a charge for the count of table entries on top of the stack
	editGrow                     // insert a charge for the page count on top of the stack
	editStore                    // add a write barrier to a store with the offset arg
)

// A walker validates a function body, divides it into segments, and lists the edits that instrument it. Its results are
// valid until it reads the next function.
type walker struct {
	p *parser
	r reader

	params, declared int    // numbers of locals
	groups           uint32 // number of local declarations, each a count and a type
	groupsAt, codeAt int    // positions of the first group of locals, and of the first instruction
	branches         int    // see countBranches
	live             int    // locals and values on the stack, added up over the branches
	height           int    // values on the operand stack, in reachable code
	compileNanos     int64  // estimated compile time of the instructions; see compileCost
	accesses         int    // memory and table accesses
	hasCalls         bool   // the function must count its call depth
	hasLoops         bool   // the function keeps its fuel in a local
	hasBulk          bool   // the function needs a local for lengths

	frames   []frame
	segments []segment
	edits    []edit
	current  int32 // the index of the segment being read
	dead     bool  // the code being read is unreachable
	results  []ValueType

	pattern    pattern
	dispatches []dispatch
	targets    []int32 // the br_table targets of all dispatches, as indices in frames
	opened     int     // number of frames opened so far
}

// walk analyzes the body of a function of type t. Any error is left in w.r.
func (w *walker) walk(body reader, t FuncType) {
	*w = walker{
		p:          w.p,
		r:          body,
		frames:     w.frames[:0],
		segments:   w.segments[:0],
		edits:      w.edits[:0],
		dispatches: w.dispatches[:0],
		targets:    w.targets[:0],
		params:     len(t.Params),
		results:    t.Results,
	}
	w.readLocals()
	w.codeAt = w.r.pos
	w.pushFrame(opBlock, FuncType{Results: t.Results})
	w.beginSegment(noParent)
	w.addCost(costEntry)
	for len(w.frames) > 0 && w.r.ok() {
		w.readInstruction()
	}

	if w.r.more() {
		w.r.fail("has trailing bytes")
	}
	if limit := w.p.limits.LocalsTimesBranches; w.live > limit && w.r.ok() {
		w.r.failAt(w.codeAt,
			"has %d locals and values live across its %d branches; at most %d are allowed in total"+inliningHint,
			w.live, w.branches, limit)
	}

	w.mergeSegments()
}

// readLocals reads the function's local declarations, and enforces the limit on locals.
func (w *walker) readLocals() {
	at := w.r.pos
	w.groups = w.r.u32()
	w.groupsAt = w.r.pos
	for n := w.groups; n > 0 && w.r.ok(); n-- {
		count := w.r.u32()
		checkValueType(&w.r, w.r.byte())
		if limit := w.p.limits.Locals; uint64(count)+uint64(w.params)+uint64(w.declared) > uint64(limit) {
			w.r.failAt(at, "has more than %d locals"+inliningHint, limit)
			return
		}
		w.declared += int(count)
	}
}

// addCost adds fuel to the cost of the current segment. Dead code is free.
func (w *walker) addCost(units uint8) {
	if !w.dead {
		w.segments[w.current].cost += int(units)
	}
}

// beginSegment starts a segment at the current position, and adds the edit that charges for it. A segment without a
// parent also checks the fuel.
func (w *walker) beginSegment(parent int32) {
	w.current = int32(len(w.segments))
	w.segments = append(w.segments, segment{parent: parent, checksFuel: parent == noParent})
	w.replace(editCharge, w.r.pos, uint32(w.current))
}

// replace adds an edit that replaces the bytes between from and the current position.
func (w *walker) replace(kind editKind, from int, arg uint32) {
	w.edits = append(w.edits, edit{kind, from, w.r.pos, arg})
}

// mergeSegments moves the cost of cheap segments into their parents, to save charges. It goes backward, so that a cost
// can move up several levels. A parent absorbs at most maxMergedCost, which the guest pays even if it skips those
// segments.
func (w *walker) mergeSegments() {
	for i := len(w.segments) - 1; i > 0; i-- {
		s := &w.segments[i]
		if s.parent == noParent || s.cost > maxMergedCost {
			continue
		}
		if p := &w.segments[s.parent]; p.merged+s.cost <= maxMergedCost {
			p.cost += s.cost
			p.merged += s.cost
			s.cost = 0
		}
	}
}

// readInstruction reads one instruction, and accounts for its fuel, its compile time and its stack effect.
func (w *walker) readInstruction() {
	at := w.r.pos
	op := w.r.byte()
	i := plainOpcodes[op]
	before := w.pattern
	w.pattern = pattern{}
	if op != opLoop { // openBlock charges a loop to its own segment, so that each iteration pays
		w.addCost(i.cost)
	}
	if i.operand == control {
		w.readControl(op, at, before)
		return
	}

	w.addCompileCost(i)
	number := w.readOperand(i.operand, at, int(op))
	w.advancePattern(op, before, number)
	w.adjustStack(int(plainStackEffects[op]))
}

// addCompileCost adds an instruction's estimated compile time, and counts memory and table accesses.
func (w *walker) addCompileCost(i instruction) {
	e := operationEffort(i)
	w.compileNanos += e
	if e == effortAccess {
		w.accesses++
	}
}

// readOperand reads and validates the immediates of a non-control instruction. It returns the index of a local or the
// value of an i32.const, and otherwise 0. It also adds the edits for ref.func and memory.grow, reads the rest of a
// prefixed instruction, and rejects unsupported opcodes. at is the position of the opcode.
func (w *walker) readOperand(o operand, at, op int) (number uint32) {
	r := &w.r
	switch o {
	case none:
	case localIndex:
		return r.index(w.params+w.declared, "local")
	case globalIndex:
		r.index(w.p.module.Globals, "global")
	case tableIndex:
		r.index(w.p.tables, "table")
	case functionIndex:
		if i := int(w.readFuncIndex()); r.ok() && (i >= len(w.p.declared) || !w.p.declared[i]) {
			r.failAt(at, "refers to function %d, which is not declared", i)
		}
	case memoryAccess:
		w.addStoreBarrier(op, at, w.readMemArg())
	case memoryZero:
		w.readMemoryIndex()
		if op == opMemoryGrow {
			w.meterByLength(editGrow, at, costGrow)
		}
	case leb32:
		return r.s32()
	case leb64:
		r.skipLEB(10)
	case bytes4:
		r.take(4)
	case bytes8:
		r.take(8)
	case refType:
		checkRefType(r, r.byte())
	case typeList:
		for _, t := range r.bytes() {
			checkValueType(r, t)
		}
	case lane:
		r.byte()
	case accessLane:
		w.readMemArg()
		r.byte()
	case bytes16:
		r.take(16)
	case prefixed:
		w.readPrefixed(op, at)
	default:
		w.rejectOpcode(o, at, op)
	}
	return 0
}

// rejectOpcode fails with the name of the unsupported feature, or else with the unknown opcode.
func (w *walker) rejectOpcode(o operand, at, op int) {
	if feature, ok := unsupportedFeatures[o]; ok {
		w.r.failAt(at, "uses %s, which are not supported", feature)
		return
	}
	w.r.failAt(at, "has the unknown instruction %#x", op)
}

// readPrefixed reads the rest of an instruction with the prefix 0xfc (miscellaneous) or 0xfd (vector).
func (w *walker) readPrefixed(op, at int) {
	sub := w.r.u32()
	if !w.r.ok() {
		return
	}
	if w.needsBarriers() && (op == opVector || sub == miscMemoryInit) {
		w.r.failAt(at, "has the instruction %#x %d, which has no write barrier", op, sub)
		return
	}
	if op == opMisc {
		w.readMisc(sub, at)
		return
	}
	if sub > 0xff {
		w.r.failAt(at, "has the unknown instruction %#x %d; relaxed SIMD is not supported", op, sub)
		return
	}

	i := vectorOpcodes[sub]
	w.addCost(i.cost)
	w.addCompileCost(i)
	w.readOperand(i.operand, at, op<<8|int(sub))
	w.adjustStack(int(vectorStackEffects[sub]))
}

// readMisc reads the immediates of the instruction 0xfc sub: a saturating conversion, or a memory or table operation.
// It accounts for the instruction's fuel, compile time and stack effect, and rejects table.grow.
func (w *walker) readMisc(sub uint32, at int) {
	r := &w.r
	w.compileNanos += effortLong
	switch sub {
	case 0, 1, 2, 3, 4, 5, 6, 7: // conversions that saturate
		w.addCost(costConversion)
	case miscMemoryInit:
		w.readDataIndex()
		w.readMemoryIndex()
		w.meterByLength(editBulk, at, costBulk)
	case miscDataDrop:
		w.readDataIndex()
		w.addCost(costSimple)
	case miscMemoryCopy:
		w.readMemoryIndex()
		w.readMemoryIndex()
		w.meterChunked(editCopy, at)
	case miscMemoryFill:
		w.readMemoryIndex()
		w.meterChunked(editFill, at)
	case miscTableInit:
		r.index(w.p.elements, "element segment")
		r.index(w.p.tables, "table")
		w.meterByLength(editEntries, at, costBulk)
	case miscElemDrop:
		r.index(w.p.elements, "element segment")
		w.addCost(costSimple)
	case miscTableCopy:
		r.index(w.p.tables, "table")
		r.index(w.p.tables, "table")
		w.meterByLength(editEntries, at, costBulk)
	case miscTableFill:
		r.index(w.p.tables, "table")
		w.meterByLength(editEntries, at, costBulk)
	case miscTableSize:
		r.index(w.p.tables, "table")
		w.addCost(costSimple)
	case miscTableGrow:
		r.failAt(at, "uses table.grow, which is not supported")
	default:
		r.failAt(at, "has the unknown instruction %#x %d", opMisc, sub)
	}

	if sub < 256 {
		w.adjustStack(int(miscStackEffects[sub]))
	}
}

// meterChunked is meterByLength for a memory.copy or memory.fill that has just been read. Its edit also covers the
// instruction itself, which the rewriter replaces with a chunked form.
func (w *walker) meterChunked(kind editKind, at int) {
	if w.dead {
		return
	}
	w.meterByLength(kind, at, costBulk)
	w.edits[len(w.edits)-1].to = w.r.pos
	w.countBranches(chunkBranches)
}

// meterByLength adds a fixed cost to the current segment, and inserts a run-time charge before the instruction at the
// position at, for the length on top of the stack. The added fuel check counts toward the limit on branches. Dead code
// is ignored.
func (w *walker) meterByLength(kind editKind, at int, fixed uint16) {
	if w.dead {
		return
	}
	w.segments[w.current].cost += int(fixed)
	w.hasBulk = true
	w.countBranches(checkBranches)
	w.insert(kind, at)
}

// insert adds an edit that inserts code at a position.
func (w *walker) insert(kind editKind, at int) {
	w.edits = append(w.edits, edit{kind: kind, from: at, to: at})
}

// readMemArg reads the alignment and offset of a load or store, and returns the offset.
func (w *walker) readMemArg() (offset uint32) {
	at := w.r.pos
	if align := w.r.u32(); align >= 32 {
		w.r.failAt(at, "uses several memories or 64-bit addresses, which are not supported")
	}
	offset = w.r.u32()
	w.requireMemory(at)
	return offset
}

// readMemoryIndex reads a memory index, which must be a single zero byte.
func (w *walker) readMemoryIndex() {
	at := w.r.pos
	if i := w.r.byte(); i != 0 {
		w.r.failAt(at, "uses several memories, which are not supported")
	}
	w.requireMemory(at)
}

// requireMemory fails if the module defines no memory.
func (w *walker) requireMemory(at int) {
	if w.p.module.Memory == nil && w.r.ok() {
		w.r.failAt(at, "accesses memory, but the module defines none")
	}
}

// readDataIndex reads the index of a data segment.
func (w *walker) readDataIndex() {
	if w.p.dataCount < 0 {
		w.r.fail("uses data segments without a data count section")
	}
	w.r.index(w.p.dataCount, "data segment")
}

// readFuncIndex reads a function index, and adds the edit that renumbers it.
func (w *walker) readFuncIndex() uint32 {
	at := w.r.pos
	i := w.r.index(len(w.p.functions), "function")
	w.replace(editFunction, at, i)
	return i
}
