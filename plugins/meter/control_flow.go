package meter

// readControl reads the rest of a control instruction whose opcode op was at the position at. Blocks and branches can
// delimit segments, and count toward the limits on nesting and branches; calls do neither. before is the pattern that
// the preceding instructions matched.
func (w *walker) readControl(op byte, at int, before pattern) {
	switch op {
	case opUnreachable:
		w.markUnreachable()
	case opBlock, opLoop, opIf:
		w.openBlock(op, before)
	case opElse:
		w.beginElse(at)
	case opEnd:
		w.closeBlock()
	case opBr:
		target := w.readBranchTarget()
		w.checkDispatchBranch(at, target, before)
		w.markUnreachable()
	case opBrIf:
		w.adjustStack(-1)
		target := w.readBranchTarget()
		w.checkDispatchBranch(at, target, before)
		w.beginSegmentIfReachable(w.current)
	case opBrTable:
		w.readBranchTable(at, before)
		w.markUnreachable()
	case opReturn:
		w.replace(editReturn, at, uint32(len(w.frames)-1))
		w.markUnreachable()
	case opCall, opCallIndirect:
		w.readCall(op, at)
	}
}

// readCall reads a call or call_indirect. It adds edits that store the fuel in its global before the call and reload it
// afterward, because the callee uses fuel too.
func (w *walker) readCall(op byte, at int) {
	w.hasCalls = true
	w.compileNanos += effortCall + effortAcross*int64(w.height)
	if op == opCallIndirect {
		w.compileNanos += effortIndirect
	}
	w.insert(editSpill, at)
	var calleeType uint32
	if op == opCall {
		i := w.readFuncIndex()
		if w.r.ok() {
			calleeType = w.p.functions[i]
		}
	} else {
		calleeType = w.r.index(len(w.p.types), "type")
		w.r.index(w.p.tables, "table")
		w.adjustStack(-1)
	}
	if w.r.ok() {
		t := w.p.types[calleeType]
		w.compileNanos += effortValue * int64(len(t.Params)+len(t.Results))
		w.adjustStack(len(t.Results) - len(t.Params))
	}

	w.insert(editReload, w.r.pos)
}

// pushFrame opens a block of type t, and enforces the nesting limit.
func (w *walker) pushFrame(op byte, t FuncType) {
	if limit := w.p.limits.Nesting; len(w.frames) >= limit {
		w.r.fail("nests more than %d blocks", limit)
	}
	w.opened++
	w.frames = append(w.frames, frame{
		op:        op,
		serial:    w.opened,
		segment:   w.current,
		dead:      w.dead,
		height:    max(w.height-len(t.Params), 0),
		signature: t,
	})
}

// beginSegmentIfReachable calls beginSegment, except in dead code, which needs no charge.
func (w *walker) beginSegmentIfReachable(parent int32) {
	if !w.dead {
		w.beginSegment(parent)
	}
}

// openBlock reads the type of a block, loop or if, and opens it. A loop and an if also start a new segment.
func (w *walker) openBlock(op byte, before pattern) {
	t := w.readBlockType()
	if op == opIf {
		w.adjustStack(-1)
	}
	w.pushFrame(op, t)
	switch op {
	case opLoop:
		w.hasLoops = true
		w.countBranches(checkBranches)
		w.beginSegmentIfReachable(noParent)
		w.addCost(plainOpcodes[opLoop].cost)
		if !w.dead {
			w.pattern = pattern{step: stepLoop, frame: len(w.frames) - 1}
		}
	case opIf:
		w.countBranches(1)
		w.beginSegmentIfReachable(w.current)
	default:
		w.countBranches(1)
		if before.step == stepLoop { // this may still be the start of a dispatch
			w.pattern = before
		}
	}
}

// readBlockType reads a block type: empty, one result type, or a type index encoded as a signed 33-bit integer.
func (w *walker) readBlockType() (t FuncType) {
	at := w.r.pos
	switch first := w.r.byte(); {
	case first == blockEmpty || !w.r.ok():
	case first&0xc0 == 0x40: // a one-byte negative number is a value type
		checkValueType(&w.r, first)
		t.Results = w.r.b[at : at+1]
	default:
		w.r.pos = at
		index := w.r.index(len(w.p.types), "type")
		if w.r.ok() && index >= 64 && w.r.b[w.r.pos-1]&0x40 != 0 { // the sign bit is set
			w.r.failAt(at, "has a block of an unknown type")
		}
		if w.r.ok() {
			t = w.p.types[index]
		}
	}
	return t
}

// beginElse ends the first arm of an if, and starts the second with the stack and reachability of the if.
func (w *walker) beginElse(at int) {
	f := &w.frames[len(w.frames)-1]
	if f.op != opIf {
		w.r.failAt(at, "has an else without an if")
		return
	}
	f.op = opElse
	w.checkBlockResults(*f, len(f.signature.Results))
	w.dead = f.dead
	w.height = f.height + len(f.signature.Params)
	w.beginSegmentIfReachable(f.segment)
}

// closeBlock handles an end, and checks the block's number of results. Reachable code after it starts a new segment,
// except after a plain block that no branch targets. The function's final end leaves w.frames empty.
func (w *walker) closeBlock() {
	f := w.frames[len(w.frames)-1]
	w.frames = w.frames[:len(w.frames)-1]
	w.checkBlockResults(f, len(f.signature.Results))
	if len(w.frames) == 0 {
		return
	}

	switch f.op {
	case opLoop: // the following code runs at most once per entry, not per iteration
		w.beginSegmentIfReachable(f.segment)
	case opBlock:
		if f.branched {
			w.dead = f.dead
			w.beginSegmentIfReachable(f.segment)
		}
	default: // an if, whose arms meet here
		w.dead = f.dead
		w.beginSegmentIfReachable(f.segment)
	}
}

// readBranchTarget reads a label, counts the branch, marks the target as branched to, and returns its index in
// w.frames. An invalid label fails the reader and returns 0.
func (w *walker) readBranchTarget() (to int) {
	at := w.r.pos
	label := w.r.u32()
	if uint64(label) >= uint64(len(w.frames)) {
		w.r.failAt(at, "has a branch to a label that does not exist")
		return 0
	}
	to = len(w.frames) - 1 - int(label)
	w.frames[to].branched = true
	w.countBranches(1)
	return to
}

// checkBranches is the number of branches that a loop or a bulk instruction counts as: its own, plus the two arms and
// the merge point of the added fuel check. Engines compile bulk instructions to loops.
const checkBranches = 4

// chunkBranches is the additional count for a chunked instruction: the two arms and the merge point of its length test.
const chunkBranches = 3

// countBranches counts n basic blocks that start here, and the locals and stack values that are live across them. The
// compiler's time and memory grow with both. It enforces the limit on branches.
func (w *walker) countBranches(n int) {
	w.branches += n
	w.live += n * (w.params + w.declared + w.height)
	if limit := w.p.limits.Branches; w.branches > limit {
		w.r.fail("has more than %d branches"+inliningHint, limit)
	}
}
