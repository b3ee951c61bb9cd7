package meter

// RewriteWithCards is [Rewrite] for a module whose writes are recorded in a card table. The write barriers use no fuel.
// It rejects vector instructions and memory.init, which have no barriers.
func RewriteWithCards(wasm []byte, l Limits, table CardTable) ([]byte, *Module, error) {
	return rewrite(wasm, l, &table)
}

// The locals that write barriers add to a function, relative to funcLayout.barrierLocals.
const (
	localAddress = iota
	localI32
	localI64
	localF32
	localF64
)

// barrierLocalTypes returns the types of the locals that each function needs for its write barriers.
func (o *rewriter) barrierLocalTypes() []ValueType {
	if o.cards == nil {
		return nil
	}
	return []ValueType{localAddress: I32, localI32: I32, localI64: I64, localF32: F32, localF64: F64}
}

func (w *walker) needsBarriers() bool { return w.p.out != nil && w.p.out.cards != nil }

// addStoreBarrier adds the edit for a memory access that has just been read, if it is a store that needs a barrier.
func (w *walker) addStoreBarrier(op, at int, offset uint32) {
	if opI32Store <= op && op <= opI64Store32 && !w.dead && w.needsBarriers() {
		w.replace(editStore, at, offset)
	}
}

// emitStore emits a store, and then marks its card. An address that is out of bounds traps first, so the mark is always
// within the table.
func (o *rewriter) emitStore(instruction []byte, offset uint32) {
	address := o.layout.barrierLocals + localAddress
	value := o.layout.barrierLocals + valueLocal(instruction[0])
	o.emit(opLocalSet, value)
	o.emit(opLocalTee, address)
	o.emit(opLocalGet, value)
	o.fn = append(o.fn, instruction...)

	o.emit(opLocalGet, address)
	if offset != 0 {
		o.emitConst(offset)
		o.fn = append(o.fn, opI32Add)
	}
	o.fn = append(o.fn, opI32Const, cardLog2, opI32ShrU, opI32Const, 1)
	o.fn = appendU32(append(o.fn, opI32Store8, 0), o.cards.cardsAddress())
}

// valueLocal returns the barrier's local that has the type of a store's value.
func valueLocal(store byte) uint32 {
	switch store {
	case opI32Store, opI32Store8, opI32Store16:
		return localI32
	case opF32Store:
		return localF32
	case opF64Store:
		return localF64
	}
	return localI64
}

// emitBulk emits a memory.copy or memory.fill, with its barrier if it needs one. It must follow emitLengthCharge.
func (o *rewriter) emitBulk(kind editKind, instruction []byte) {
	if o.cards == nil {
		o.emitChunked(kind, instruction)
		return
	}

	dst := o.layout.barrierLocals + localAddress
	src := o.layout.barrierLocals + localI32
	operands := []uint32{dst, src, o.layout.lengthLocal}
	o.fn = append(o.fn, opDrop) // the length is in its local already
	o.emit(opLocalSet, src)
	o.emit(opLocalSet, dst)

	if kind == editCopy && o.p.inFunction == o.cards.Restorer && !o.skippedRestore {
		o.skippedRestore = true
		o.emitRecordOperands(operands)
		return
	}

	for _, local := range operands {
		o.emit(opLocalGet, local)
	}
	o.emitChunked(kind, instruction)
	o.emitMarkRange(dst, o.layout.lengthLocal)
}

// emitRecordOperands emits code that stores the operands of the skipped copy, for [CardTable.Restore].
func (o *rewriter) emitRecordOperands(locals []uint32) {
	for i, local := range locals {
		o.emitConst(o.cards.Address + 4*uint32(i))
		o.emit(opLocalGet, local)
		o.fn = append(o.fn, opI32Store, 0, 0)
	}
}

// emitMarkRange emits "memory.fill(cards + address/512, 1, (address%512 + length)/512 + 1)" for two locals.
func (o *rewriter) emitMarkRange(address, length uint32) {
	o.emitConst(o.cards.cardsAddress())
	o.emit(opLocalGet, address)
	o.fn = append(o.fn, opI32Const, cardLog2, opI32ShrU, opI32Add, opI32Const, 1)

	o.emit(opLocalGet, address)
	o.emitConst(cardBytes - 1)
	o.fn = append(o.fn, opI32And)
	o.emit(opLocalGet, length)
	o.fn = append(o.fn, opI32Add, opI32Const, cardLog2, opI32ShrU, opI32Const, 1, opI32Add)
	o.fn = append(o.fn, opMisc, miscMemoryFill, 0)
}

func (o *rewriter) emitConst(n uint32) { o.fn = appendS64(append(o.fn, opI32Const), int64(int32(n))) }
