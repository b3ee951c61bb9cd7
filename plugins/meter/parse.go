package meter

import (
	"bytes"
	"time"
)

// The section IDs of the binary format.
const (
	secCustom = iota
	secType
	secImport
	secFunction
	secTable
	secMemory
	secGlobal
	secExport
	secStart
	secElement
	secCode
	secData
	secDataCount
	numSections
)

var sectionNames = [numSections]string{"custom", "type", "import", "function", "table", "memory", "global",
	"export", "start", "element", "code", "data", "data count"}

// sectionOrder is the required order of sections. Custom sections may appear anywhere.
var sectionOrder = [...]int{secType, secImport, secFunction, secTable, secMemory, secGlobal, secExport,
	secStart, secElement, secDataCount, secCode, secData}

// sectionRank returns a section's 1-based position in sectionOrder, or 0 if it is not listed.
func sectionRank(id byte) int {
	for i, s := range sectionOrder {
		if s == int(id) {
			return i + 1
		}
	}
	return 0
}

// Inspect validates a module in one pass, without compiling it. It checks that the module is well formed, has only
// valid indices, uses no unsupported feature, and is within the limits. Type checking inside functions is left to the
// compiler. Time and memory are linear in the module's size. The error is a *[Fault]. The result points into wasm,
// which must not be modified.
func Inspect(wasm []byte, l Limits) (*Module, error) {
	p := parser{limits: l.withDefaults()}
	if f := p.parse(wasm); f != nil {
		return nil, f
	}
	return &p.module, nil
}

// A parser reads and validates one module. If it has a rewriter, it passes on what it reads.
type parser struct {
	limits      Limits
	module      Module
	types       []FuncType
	functions   []uint32 // the types of all functions, imported ones first
	tables      int
	elements    int // number of element segments
	dataCount   int // as declared; -1 without the section
	data        int // number of data segments
	bodies      int // number of function bodies
	walker      walker
	out         *rewriter   // nil for Inspect
	compileCost compileCost // the estimate for the functions read so far
	inFunction  int         // index of the function that is being read; -1 outside
	// declared marks the functions that appear in exports, globals or elements. ref.func may refer only to those. The
	// compiler checks this too, but would accept the start function, because the meter exports it.
	declared []bool
}

func (p *parser) numImports() int { return len(p.module.Imports) }

// parse reads the header and all sections, and then checks the module as a whole. It returns the first fault.
func (p *parser) parse(wasm []byte) *Fault {
	p.inFunction = -1
	p.dataCount = -1
	p.walker.p = p
	moduleFault := func(at int, msg string) *Fault { return &Fault{Offset: at, Function: -1, Msg: msg} }
	r := reader{b: wasm}
	switch {
	case len(wasm) > p.limits.ModuleBytes:
		r.fail("has %d bytes; at most %d are allowed", len(wasm), p.limits.ModuleBytes)
	case len(wasm) < 8 || !bytes.HasPrefix(wasm, []byte("\x00asm")):
		r.fail("is not WebAssembly")
	case !bytes.Equal(wasm[4:8], []byte{1, 0, 0, 0}):
		r.failAt(4, "is not a core module of version 1; components are not supported")
	default:
		r.pos = 8
	}

	for last := 0; r.more(); {
		at := r.pos
		id := r.byte()
		s := r.subReader(r.u32())
		if !r.ok() {
			break
		}
		if id != secCustom {
			switch n := sectionRank(id); {
			case n == 0:
				return moduleFault(at, "has a section of an unknown kind")
			case n <= last:
				return moduleFault(at, "has its "+sectionNames[id]+" section twice or out of order")
			default:
				last = n
			}
		}
		if f := p.readSection(id, &s); f != nil {
			return f
		}
	}

	if !r.ok() {
		return moduleFault(r.errPos, r.msg)
	}

	switch {
	case p.bodies != len(p.functions)-p.numImports():
		return moduleFault(len(wasm), "declares functions that have no code")
	case p.dataCount >= 0 && p.dataCount != p.data:
		return moduleFault(len(wasm), "has a data count that does not match its data segments")
	}

	if msg := p.compileCost.check(&p.limits, len(wasm)); msg != "" {
		return moduleFault(0, msg)
	}

	p.module.Compile = time.Duration(p.compileCost.time)
	return nil
}

// readSection reads one section, which must use up all of s.
func (p *parser) readSection(id byte, s *reader) *Fault {
	if p.out != nil {
		p.out.beginSection(id, s)
	}
	switch id {
	case secCustom:
		p.module.customs = append(p.module.customs, custom{name: s.name(), data: s.b[s.pos:]})
		s.pos = len(s.b)
	case secType:
		p.readTypes(s)
	case secImport:
		p.readImports(s)
	case secFunction:
		p.readFunctions(s)
	case secTable:
		p.readTables(s)
	case secMemory:
		p.readMemory(s)
	case secGlobal:
		p.readGlobals(s)
	case secExport:
		p.readExports(s)
	case secStart:
		p.readStart(s)
	case secElement:
		p.readElements(s)
	case secCode:
		p.readBodies(s)
	case secData:
		p.readData(s)
	case secDataCount:
		p.dataCount = s.count(p.limits.DataSegments, "data segments")
	}

	if s.more() {
		s.fail("has trailing bytes")
	}
	if !s.ok() {
		return &Fault{Section: sectionNames[id], Offset: s.errPos, Function: p.inFunction, Msg: s.msg}
	}
	if p.out != nil {
		p.out.endSection(id, s)
	}
	return nil
}

// readEntryCount reads the number of entries at the start of a section, and checks it against limit. It also tells the
// rewriter where the entries start, so it must not be used for other counts.
func (p *parser) readEntryCount(s *reader, limit int, what string) int {
	n := s.count(limit, what)
	if p.out != nil {
		p.out.beginEntries(n, s)
	}
	return n
}

// readFuncRef reads a function index in an export, a global or an element segment. It marks the function as declared,
// and has the rewriter renumber it.
func (p *parser) readFuncRef(s *reader) uint32 {
	at := s.pos
	i := s.index(len(p.functions), "function")
	if !s.ok() {
		return 0
	}
	if p.declared == nil { // the function section precedes all references
		p.declared = make([]bool, len(p.functions))
	}
	p.declared[i] = true
	if p.out != nil {
		p.out.replaceFuncIndex(s, at, i)
	}
	return i
}
