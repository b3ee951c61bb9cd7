package meter

// The names through which the host and an instrumented module interact.
const (
	Refill      = "refill"             // the function () -> () that the host provides in [Namespace]
	FuelExport  = Namespace + ".fuel"  // a mutable i64: the fuel left in the current slice
	DepthExport = Namespace + ".depth" // a mutable i32: the number of nested calls
	StartExport = Namespace + ".start" // the module's start function () -> (), if it had one
)

// Slice is the amount of fuel that a host should grant at a time. The garbage collector can stop a guest, and the host
// can check its deadline, only between slices. A slice must therefore be short even for memory-bound code: it lasts 3
// ms for such code, and 6 to 100 µs for most other code.
const Slice = 100_000

// Rewrite returns a copy of the module with fuel metering, as the package comment describes. It performs the checks of
// [Inspect] in the same pass, and its error is a *[Fault]. The same module and call depth always give the same bytes.
func Rewrite(wasm []byte, l Limits) ([]byte, *Module, error) {
	return rewrite(wasm, l, nil)
}

// rewrite instruments a module, with write barriers unless cards is nil.
func rewrite(wasm []byte, l Limits, cards *CardTable) ([]byte, *Module, error) {
	p := parser{limits: l.withDefaults()}
	p.out = &rewriter{p: &p, typeIndexes: map[string]uint32{}, cards: cards}
	if f := p.parse(wasm); f != nil {
		return nil, nil, f
	}
	return p.out.assemble(len(wasm)), &p.module, nil
}

// A rewriter builds the sections of the instrumented module while the parser reads the original.
type rewriter struct {
	p           *parser
	sections    [numSections]sectionData
	section     []byte      // the current section up to its last replacement; nil if there was none
	copied      int         // the input position up to which section is complete
	count       int         // the number of entries in the current section
	code        []byte      // the finished function bodies
	fn          []byte      // the function body being written
	layout      funcLayout  // the layout of fn
	start       uint32      // the start function, if there is one
	copyHelper  chunkHelper // performs memory.copy in chunks
	fillHelper  chunkHelper // performs memory.fill in chunks
	numHelpers  uint32      // the number of helpers in use
	addedTypes  []FuncType
	typeIndexes map[string]uint32 // by signature; filled on first use

	cards          *CardTable // nil unless the module gets write barriers
	skippedRestore bool       // the copy that restores the heap has been removed
}

// sectionData holds a section's entries apart from their count, so that more can be appended.
type sectionData struct {
	count   int
	entries []byte
}

// beginSection resets the rewriter for the section that s is about to read.
func (o *rewriter) beginSection(id byte, s *reader) {
	o.section = nil
	o.copied = s.pos
	o.count = 0
	size := len(s.b) - s.pos
	if id == secCode {
		o.code = make([]byte, 0, size+size/2)
	}
}

// beginEntries records that the section has n entries, which start at the position of s.
func (o *rewriter) beginEntries(n int, s *reader) {
	o.count = n
	o.copied = s.pos
}

// endSection stores the entries of the section that s has read, for assemble. For the code section, those are the
// instrumented bodies. An unchanged section still points into the original module.
func (o *rewriter) endSection(id byte, s *reader) {
	rest := s.b[o.copied:]
	if o.section != nil {
		rest = append(o.section, rest...)
	}
	if id == secCode {
		rest = o.code
	}
	o.sections[id] = sectionData{o.count, rest}
}

// replaceFuncIndex copies the section up to the position at, and writes the new value of the function index that s has
// just read from there.
func (o *rewriter) replaceFuncIndex(s *reader, at int, index uint32) {
	o.section = append(o.section, s.b[o.copied:at]...)
	o.section = appendU32(o.section, o.newFuncIndex(index))
	o.copied = s.pos
}

// newFuncIndex returns a function's index in the instrumented module. Imports come first, so appending refill to them
// moves every defined function up by one.
func (o *rewriter) newFuncIndex(index uint32) uint32 {
	if int(index) >= o.p.numImports() {
		return index + 1
	}
	return index
}

// The indices of the import and the two globals that the meter adds.
func (o *rewriter) refillFunc() uint32  { return uint32(o.p.numImports()) }
func (o *rewriter) fuelGlobal() uint32  { return uint32(o.p.module.Globals) }
func (o *rewriter) depthGlobal() uint32 { return uint32(o.p.module.Globals) + 1 }

// typeIndex returns the index of a function type, and adds the type if the module lacks it.
func (o *rewriter) typeIndex(t FuncType) uint32 {
	key := func(t FuncType) string { return string(t.Params) + ">" + string(t.Results) }
	if len(o.typeIndexes) == 0 {
		for i, t := range o.p.types {
			if _, ok := o.typeIndexes[key(t)]; !ok {
				o.typeIndexes[key(t)] = uint32(i)
			}
		}
	}

	i, ok := o.typeIndexes[key(t)]
	if !ok {
		i = uint32(len(o.p.types) + len(o.addedTypes))
		o.addedTypes = append(o.addedTypes, t)
		o.typeIndexes[key(t)] = i
	}
	return i
}

// assemble encodes the instrumented module: each section's original entries, followed by the meter's. size is that of
// the original module, as a capacity hint. It omits the start section and the custom sections.
func (o *rewriter) assemble(size int) []byte {
	refillType := o.typeIndex(FuncType{})
	splitTypes, splitCode := o.encodeHelpers()
	out := append(make([]byte, 0, size+size/2), "\x00asm\x01\x00\x00\x00"...)
	for _, id := range sectionOrder {
		original := o.sections[id]
		added := 0
		extra := []byte(nil)
		switch id {
		case secType:
			added = len(o.addedTypes)
			for _, t := range o.addedTypes {
				extra = append(extra, 0x60)
				extra = append(appendU32(extra, uint32(len(t.Params))), t.Params...)
				extra = append(appendU32(extra, uint32(len(t.Results))), t.Results...)
			}
		case secImport:
			added = 1
			extra = appendName(appendName(extra, Namespace), Refill)
			extra = appendU32(append(extra, byte(KindFunction)), refillType)
		case secFunction:
			added = int(o.numHelpers)
			extra = splitTypes
		case secCode:
			added = int(o.numHelpers)
			extra = splitCode
		case secGlobal:
			added = 2
			extra = append(extra, I64, 1, opI64Const, 0, opEnd, I32, 1, opI32Const, 0, opEnd)
		case secExport:
			added, extra = o.meterExports()
		case secStart:
			continue
		case secDataCount:
			if o.p.dataCount >= 0 {
				out = appendSection(out, id, appendU32(nil, uint32(o.p.dataCount)), nil, nil)
			}
			continue
		}
		if n := original.count + added; n > 0 || original.entries != nil {
			out = appendSection(out, id, appendU32(nil, uint32(n)), original.entries, extra)
		}
	}
	return out
}

// meterExports returns the number and the encoding of the exports that the meter adds.
func (o *rewriter) meterExports() (added int, extra []byte) {
	add := func(name string, kind Kind, index uint32) {
		added++
		extra = appendU32(append(appendName(extra, name), byte(kind)), index)
	}
	add(FuelExport, KindGlobal, o.fuelGlobal())
	add(DepthExport, KindGlobal, o.depthGlobal())
	if o.p.module.Start {
		add(StartExport, KindFunction, o.newFuncIndex(o.start))
	}
	return added, extra
}

// appendSection appends a section's ID and size, followed by head, rest and extra as its content.
func appendSection(out []byte, id int, head, rest, extra []byte) []byte {
	out = appendU32(append(out, byte(id)), uint32(len(head)+len(rest)+len(extra)))
	return append(append(append(out, head...), rest...), extra...)
}
