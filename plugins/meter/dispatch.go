package meter

// A dispatch is a loop that starts with a switch on a local: loop, blocks, local.get, br_table. Compilers with
// unstructured control flow, such as Go's, wrap a whole function in one, and jump by setting the local and restarting
// the loop. Most such jumps lead forward, to the end of an open block, and cannot repeat. The fuel is therefore not
// checked at the loop's start, but at each branch to it that is not known to lead forward.
type dispatch struct {
	frame    int // the loop's index in walker.frames
	local    uint32
	from, to int // the range of walker.targets with the br_table's targets; the last is the default
}

// A pattern records how far the latest instructions match the start of a dispatch, or a jump through one.
type pattern struct {
	step   step
	frame  int    // the loop's index in walker.frames
	local  uint32 // the local that was read or set
	number uint32 // the constant
}

type step byte

const (
	stepNone   step = iota
	stepLoop        // loop, then any number of blocks
	stepRead        // stepLoop, then local.get
	stepNumber      // i32.const
	stepSet         // stepNumber, then local.set
)

// advancePattern sets w.pattern if a non-control instruction starts a pattern, or continues the pattern before. number
// is the instruction's operand.
func (w *walker) advancePattern(op byte, before pattern, number uint32) {
	switch {
	case op == opLocalGet && before.step == stepLoop:
		w.pattern = pattern{step: stepRead, frame: before.frame, local: number}
	case op == opI32Const:
		w.pattern = pattern{step: stepNumber, number: number}
	case op == opLocalSet && before.step == stepNumber:
		w.pattern = pattern{step: stepSet, local: number, number: before.number}
	}
}

// readBranchTable reads the labels of a br_table, and inserts a fuel check if any of them targets a dispatch. If the
// table completes the start of a dispatch and does not target its own loop, it registers the dispatch and removes the
// loop's fuel check.
func (w *walker) readBranchTable(at int, before pattern) {
	from := len(w.targets)
	needsCheck := false
	startsDispatch := before.step == stepRead
	for n := int64(w.r.u32()); n >= 0 && w.r.ok(); n-- { // n labels and the default
		to := w.readBranchTarget()
		needsCheck = needsCheck || w.frames[to].dispatch > 0
		if startsDispatch {
			startsDispatch = to != before.frame
			w.targets = append(w.targets, int32(to))
		}
	}

	if needsCheck {
		w.insertFuelCheck(at)
	}
	if startsDispatch && w.r.ok() {
		w.dispatches = append(w.dispatches, dispatch{before.frame, before.local, from, len(w.targets)})
		w.frames[before.frame].dispatch = len(w.dispatches)
		w.segments[w.current].checksFuel = false
	}
}

// checkDispatchBranch inserts a fuel check before a branch to the frame to, if that frame is a dispatch loop and the
// jump may lead backward. Other loops check the fuel at their start.
func (w *walker) checkDispatchBranch(at, to int, before pattern) {
	if d := w.frames[to].dispatch; d > 0 && !w.jumpsForward(&w.dispatches[d-1], before) {
		w.insertFuelCheck(at)
	}
}

// jumpsForward reports whether a branch to a dispatch is known to lead forward. The preceding instructions must have
// set its local to a constant that selects a label outside the loop, or a block that is still open.
func (w *walker) jumpsForward(d *dispatch, before pattern) bool {
	if before.step != stepSet || before.local != d.local {
		return false
	}
	to := int(w.targets[min(d.from+int(before.number), d.to-1)])
	if to < d.frame {
		return true // out of the loop
	}
	// The blocks of a dispatch have consecutive serials. Another serial at that depth means that the target has been
	// closed, and so lies before the branch.
	return to < len(w.frames) && w.frames[to].serial == w.frames[d.frame].serial+to-d.frame
}

// insertFuelCheck adds a fuel check at a position in reachable code, and counts its branches.
func (w *walker) insertFuelCheck(at int) {
	if w.dead {
		return
	}
	w.insert(editCheck, at)
	w.countBranches(checkBranches)
}
