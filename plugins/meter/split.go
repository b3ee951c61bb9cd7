package meter

// chunkBytes is the most that memory.copy or memory.fill processes without interruption, which takes about 0.1 ms.
// Longer operations go through added helper functions, which call refill between chunks. memory.init and the table
// instructions need no helpers: the module's size and [Limits].TableElements bound them to about a millisecond.
const chunkBytes = 256 << 10

// helperType is the type of memory.copy, memory.fill and their helpers: (destination, source or value, length).
var helperType = FuncType{Params: []ValueType{I32, I32, I32}}

// The local indices of a helper's parameters.
const (
	paramDst = iota
	paramSrc
	paramLen
)

// A chunkHelper is an added function that performs a bulk instruction in chunks.
type chunkHelper struct {
	index uint32 // its function index, or 0 if the module does not need it
	body  []byte
}

// emitChunked emits code that runs a bulk instruction directly if its length is at most chunkBytes, and otherwise calls
// its helper. It must follow emitLengthCharge, which sets lengthLocal and leaves the operands on the stack. The helper
// charges nothing, but the fuel is spilled because refill reads it.
func (o *rewriter) emitChunked(kind editKind, instruction []byte) {
	o.emit(opLocalGet, o.layout.lengthLocal)
	o.fn = append(appendS64(append(o.fn, opI32Const), chunkBytes), opI32LeU, opIf)
	o.fn = appendS64(o.fn, int64(o.typeIndex(helperType)))
	o.fn = append(append(o.fn, instruction...), opElse)
	o.emitSpill()
	o.emit(opCall, o.helperIndex(kind, instruction))
	o.emitReload()
	o.fn = append(o.fn, opEnd)
}

// helperIndex returns the function index of the helper for editCopy or editFill. On first use, it adds the helper after
// the module's own functions.
func (o *rewriter) helperIndex(kind editKind, instruction []byte) uint32 {
	s := &o.copyHelper
	if kind == editFill {
		s = &o.fillHelper
	}
	if s.index == 0 {
		s.index = o.newFuncIndex(uint32(len(o.p.functions)) + o.numHelpers)
		o.numHelpers++
		s.body = o.helperBody(kind, instruction)
	}
	return s.index
}

// helperBody returns the code of a helper. The helper loops over whole chunks, and then runs the instruction on the
// remainder. An out-of-bounds operation skips the loop, so that it traps before it writes, as the specification
// requires. The helper must be called with more than chunkBytes, because its loop tests the length only after a chunk.
func (o *rewriter) helperBody(kind editKind, instruction []byte) []byte {
	b := append(appendU32(nil, 0), opBlock, blockEmpty) // no locals

	// Leave the block if the range ends beyond the memory.
	b = append(b, opLocalGet, paramDst)
	if kind == editCopy { // max(dst, src)
		b = append(b, opLocalGet, paramSrc, opLocalGet, paramDst, opLocalGet, paramSrc, opI32GtU, opSelect)
	}
	b = append(b, opI64ExtendU, opLocalGet, paramLen, opI64ExtendU, opI64Add)
	b = append(b, opMemorySize, 0, opI64ExtendU, opI64Const, pageLog2, opI64Shl, opI64GtU, opBrIf, 0)

	if kind == editCopy { // copy forward if dst <= src, so that overlapping bytes are read first
		b = append(b, opLocalGet, paramDst, opLocalGet, paramSrc, opI32LeU, opIf, blockEmpty)
		b = o.appendForwardLoop(b, kind, instruction)
		b = append(b, opElse)
		b = o.appendBackwardLoop(b, instruction)
		b = append(b, opEnd)
	} else {
		b = o.appendForwardLoop(b, kind, instruction)
	}

	b = append(b, opEnd, opLocalGet, paramDst, opLocalGet, paramSrc, opLocalGet, paramLen)
	return append(append(b, instruction...), opEnd)
}

// appendForwardLoop appends a loop that processes chunks from the start of the range, until at most one remains.
func (o *rewriter) appendForwardLoop(b []byte, kind editKind, instruction []byte) []byte {
	b = append(b, opLoop, blockEmpty, opLocalGet, paramDst, opLocalGet, paramSrc)
	b = append(appendChunkSize(b), instruction...)
	b = append(appendChunkSize(append(b, opLocalGet, paramDst)), opI32Add, opLocalSet, paramDst)
	if kind == editCopy {
		b = append(appendChunkSize(append(b, opLocalGet, paramSrc)), opI32Add, opLocalSet, paramSrc)
	}
	b = append(appendChunkSize(append(b, opLocalGet, paramLen)), opI32Sub, opLocalSet, paramLen)
	return o.appendLoopEnd(b)
}

// appendBackwardLoop appends a loop that copies chunks from the end of the range, until at most one remains.
func (o *rewriter) appendBackwardLoop(b []byte, instruction []byte) []byte {
	b = append(b, opLoop, blockEmpty, opLocalGet, paramLen)
	b = append(appendChunkSize(b), opI32Sub, opLocalSet, paramLen)
	b = append(b, opLocalGet, paramDst, opLocalGet, paramLen, opI32Add, opLocalGet, paramSrc, opLocalGet,
		paramLen, opI32Add)
	return o.appendLoopEnd(append(appendChunkSize(b), instruction...))
}

// appendLoopEnd appends the end of a chunk loop, which calls refill and repeats while more than one chunk remains.
func (o *rewriter) appendLoopEnd(b []byte) []byte {
	b = appendU32(append(b, opCall), o.refillFunc())
	b = appendChunkSize(append(b, opLocalGet, paramLen))
	return append(b, opI32GtU, opBrIf, 0, opEnd)
}

// appendChunkSize appends the instruction i32.const chunkBytes.
func appendChunkSize(b []byte) []byte { return appendS64(append(b, opI32Const), chunkBytes) }

// encodeHelpers returns the helpers' entries for the function section and the code section, in index order.
func (o *rewriter) encodeHelpers() (types, code []byte) {
	first := &o.copyHelper
	second := &o.fillHelper
	if first.index == 0 || (second.index != 0 && second.index < first.index) {
		first, second = second, first
	}
	for _, s := range []*chunkHelper{first, second} {
		if s.index != 0 {
			types = appendU32(types, o.typeIndex(helperType))
			code = append(appendU32(code, uint32(len(s.body))), s.body...)
		}
	}
	return types, code
}
