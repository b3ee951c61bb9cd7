package meter

// A funcLayout describes the locals and the epilogue that the rewriter adds to a function.
type funcLayout struct {
	fuelLocal uint32 // valid if fuelInLocal is set
	// fuelInLocal is set if the function caches the fuel in a local. In a loop, a global costs a dependent store and
	// load, whereas a local stays in a register.
	fuelInLocal   bool
	lengthLocal   uint32 // holds the length of a bulk instruction
	barrierLocals uint32 // the first of the locals that a write barrier uses
	hasEpilogue   bool   // the code is wrapped in a block, so that every exit reaches the epilogue
}

// emitFunction appends the instrumented form of the function that w has read to the code section. Only a function that
// makes calls counts toward the call depth.
func (o *rewriter) emitFunction(w *walker) {
	locals := uint32(w.params + w.declared)
	o.layout = funcLayout{
		lengthLocal:   locals,
		fuelLocal:     locals + boolToU32(w.hasBulk),
		barrierLocals: locals + boolToU32(w.hasBulk) + boolToU32(w.hasLoops),
		fuelInLocal:   w.hasLoops,
		hasEpilogue:   w.hasCalls || w.hasLoops,
	}

	// The added locals follow the original ones, whose indices therefore stay valid.
	barrierTypes := o.barrierLocalTypes()
	o.fn = appendU32(o.fn[:0], w.groups+boolToU32(w.hasBulk)+boolToU32(w.hasLoops)+uint32(len(barrierTypes)))
	o.fn = append(o.fn, w.r.b[w.groupsAt:w.codeAt]...)
	if w.hasBulk {
		o.fn = append(o.fn, 1, I32)
	}
	if w.hasLoops {
		o.fn = append(o.fn, 1, I64)
	}
	for _, t := range barrierTypes {
		o.fn = append(o.fn, 1, t)
	}

	if w.hasCalls {
		o.emitDepthIncrement()
	}
	o.emitReload()
	if o.layout.hasEpilogue { // the original body's final end closes this block
		o.fn = append(o.fn, opBlock)
		o.emitBlockType(w.results)
	}

	o.emitInstructions(w)

	if o.layout.hasEpilogue {
		o.emitSpill()
		if w.hasCalls {
			o.emitDepthDecrement()
		}
		o.fn = append(o.fn, opEnd)
	}

	o.code = append(appendU32(o.code, uint32(len(o.fn))), o.fn...)
}

// emitInstructions copies the function's instructions, and applies the walker's edits.
func (o *rewriter) emitInstructions(w *walker) {
	from := w.codeAt
	for _, e := range w.edits {
		o.fn = append(o.fn, w.r.b[from:e.from]...)
		from = e.to
		switch e.kind {
		case editCharge:
			o.emitCharge(&w.segments[e.arg])
		case editFunction:
			o.fn = appendU32(o.fn, o.newFuncIndex(e.arg))
		case editReturn:
			if o.layout.hasEpilogue {
				o.emit(opBr, e.arg)
			} else {
				o.fn = append(o.fn, opReturn)
			}
		case editSpill:
			o.emitSpill()
		case editReload:
			o.emitReload()
		case editCheck:
			o.emitFuelCheck()
		case editCopy, editFill:
			o.emitLengthCharge(editBulk)
			o.emitBulk(e.kind, w.r.b[e.from:e.to])
		case editStore:
			o.emitStore(w.r.b[e.from:e.to], e.arg)
		default:
			o.emitLengthCharge(e.kind)
		}
	}

	o.fn = append(o.fn, w.r.b[from:]...)
}

func boolToU32(b bool) uint32 {
	if b {
		return 1
	}
	return 0
}

// emitBlockType emits the type of a block with the given results and no parameters.
func (o *rewriter) emitBlockType(results []ValueType) {
	switch len(results) {
	case 0:
		o.fn = append(o.fn, blockEmpty)
	case 1:
		o.fn = append(o.fn, results[0])
	default:
		o.fn = appendS64(o.fn, int64(o.typeIndex(FuncType{Results: results})))
	}
}

// emit appends an instruction with one index operand to the current function.
func (o *rewriter) emit(op byte, index uint32) { o.fn = appendU32(append(o.fn, op), index) }

// emitLoadFuel emits code that pushes the fuel from wherever the function keeps it.
func (o *rewriter) emitLoadFuel() {
	if o.layout.fuelInLocal {
		o.emit(opLocalGet, o.layout.fuelLocal)
	} else {
		o.emit(opGlobalGet, o.fuelGlobal())
	}
}

// emitStoreFuel emits code that pops the fuel into wherever the function keeps it.
func (o *rewriter) emitStoreFuel() {
	if o.layout.fuelInLocal {
		o.emit(opLocalSet, o.layout.fuelLocal)
	} else {
		o.emit(opGlobalSet, o.fuelGlobal())
	}
}

// emitSpill emits code that copies the fuel local, if any, to the global, where the host and other functions read it.
func (o *rewriter) emitSpill() {
	if o.layout.fuelInLocal {
		o.emit(opLocalGet, o.layout.fuelLocal)
		o.emit(opGlobalSet, o.fuelGlobal())
	}
}

// emitReload emits code that copies the global to the fuel local, if the function has one.
func (o *rewriter) emitReload() {
	if o.layout.fuelInLocal {
		o.emit(opGlobalGet, o.fuelGlobal())
		o.emit(opLocalSet, o.layout.fuelLocal)
	}
}

// emitCharge emits code that subtracts a segment's cost from the fuel. A fuel check follows only at the start of a
// function, or of a loop that is not a dispatch. Between checks, execution only moves forward, so the overdraft is
// bounded.
func (o *rewriter) emitCharge(s *segment) {
	if s.cost == 0 {
		return
	}
	o.emitLoadFuel()
	o.fn = append(appendS64(append(o.fn, opI64Const), int64(s.cost)), opI64Sub)
	o.emitStoreFuel()
	if s.checksFuel {
		o.emitFuelCheck()
	}
}

// emitFuelCheck emits "if fuel < 0 { refill() }".
func (o *rewriter) emitFuelCheck() {
	o.emitLoadFuel()
	o.fn = append(o.fn, opI64Const, 0, opI64LtS, opIf, blockEmpty)
	o.emitSpill()
	o.emit(opCall, o.refillFunc())
	o.emitReload()
	o.fn = append(o.fn, opEnd)
}

// emitLengthCharge emits code that charges for the length on top of the stack, and leaves the length there. A fuel
// check follows, because the charge can be large. It also stores the length in lengthLocal, where emitChunked reads it.
func (o *rewriter) emitLengthCharge(kind editKind) {
	o.emit(opLocalTee, o.layout.lengthLocal)
	o.emitLoadFuel()
	o.emit(opLocalGet, o.layout.lengthLocal)
	switch kind {
	case editBulk:
		o.fn = append(o.fn, opI64ExtendU, opI64Const, bytesPerUnitLog2, opI64ShrU)
	case editEntries:
		o.fn = append(o.fn, opI64ExtendU)
	case editGrow: // pages <= maxGrowPages ? pages : 0
		o.fn = append(o.fn, opI32Const, 0)
		o.emit(opLocalGet, o.layout.lengthLocal)
		o.fn = append(appendS64(append(o.fn, opI32Const), maxGrowPages), opI32LeU, opSelect)
		o.fn = append(o.fn, opI64ExtendU, opI64Const, unitsPerPageLog2, opI64Shl)
	}

	o.fn = append(o.fn, opI64Sub)
	o.emitStoreFuel()
	o.emitFuelCheck()
}

// emitDepthIncrement emits "depth++; if depth > limit { trap }". The trap leaves the depth above the limit, which tells
// the host its cause.
func (o *rewriter) emitDepthIncrement() {
	o.emit(opGlobalGet, o.depthGlobal())
	o.fn = append(o.fn, opI32Const, 1, opI32Add)
	o.emit(opGlobalSet, o.depthGlobal())
	o.emit(opGlobalGet, o.depthGlobal())
	o.fn = append(appendS64(append(o.fn, opI32Const), int64(o.p.limits.CallDepth)), opI32GtU, opIf, blockEmpty,
		opUnreachable, opEnd)
}

// emitDepthDecrement emits "depth--".
func (o *rewriter) emitDepthDecrement() {
	o.emit(opGlobalGet, o.depthGlobal())
	o.fn = append(o.fn, opI32Const, 1, opI32Sub)
	o.emit(opGlobalSet, o.depthGlobal())
}
