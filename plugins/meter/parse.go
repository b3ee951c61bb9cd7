package meter

import (
	"bytes"
	"time"
)

// Sections of a module, by their numbers in the binary form.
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
	sections
)

var sectionNames = [sections]string{"custom", "type", "import", "function", "table", "memory", "global",
	"export", "start", "element", "code", "data", "data count"}

// sectionOrder lists the sections in the order in which a module has them; custom ones may stand anywhere.
var sectionOrder = [...]int{secType, secImport, secFunction, secTable, secMemory, secGlobal, secExport,
	secStart, secElement, secDataCount, secCode, secData}

// place returns where a section stands among the others, from 1; 0 if there is no such section.
func place(id byte) int {
	for i, s := range sectionOrder {
		if s == int(id) {
			return i + 1
		}
	}
	return 0
}

// Inspect reads a module once, from its first byte to its last, and checks what can be known without compiling it: that
// it is well formed, that every index names something, that it uses no refused feature, and that it stays within the
// limits. Types inside of functions are left to the compiler. Time and memory are linear in the size of the module. The
// error is a *[Fault]. The result points into wasm, which must not change.
func Inspect(wasm []byte, l Limits) (*Module, error) {
	p := parser{limits: l.filled()}
	if f := p.parse(wasm); f != nil {
		return nil, f
	}
	return &p.module, nil
}

// A parser reads one module. With a rewriter it writes what it reads into it.
type parser struct {
	limits     Limits
	module     Module
	types      []FuncType
	functions  []uint32 // the types of all functions, imported ones first
	tables     int
	elements   int // segments
	dataCount  int // as declared; -1 without the section
	data       int // segments read
	codes      int // bodies read
	walker     walker
	out        *rewriter // nil if nothing is to be rewritten
	effort     effort    // of compiling what was read
	inFunction int       // index of the function that is being read; -1 outside
	// declared holds the functions that exports, globals or elements name: code may refer to no others. The compiler would
	// check it, but it sees a start function that we have exported.
	declared []bool
}

func (p *parser) imported() int { return len(p.module.Imports) }

func (p *parser) parse(wasm []byte) *Fault {
	p.inFunction = -1
	p.dataCount = -1
	p.walker.p = p
	whole := func(at int, msg string) *Fault { return &Fault{Offset: at, Function: -1, Msg: msg} }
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
		s := r.part(r.u32())
		if !r.ok() {
			break
		}
		if id != secCustom {
			switch n := place(id); {
			case n == 0:
				return whole(at, "has a section of an unknown kind")
			case n <= last:
				return whole(at, "has its "+sectionNames[id]+" section twice or out of order")
			default:
				last = n
			}
		}
		if f := p.section(id, &s); f != nil {
			return f
		}
	}

	if !r.ok() {
		return whole(r.at, r.msg)
	}

	switch {
	case p.codes != len(p.functions)-p.imported():
		return whole(len(wasm), "declares functions that have no code")
	case p.dataCount >= 0 && p.dataCount != p.data:
		return whole(len(wasm), "has a data count that does not match its data segments")
	}

	if msg := p.effort.check(&p.limits, len(wasm)); msg != "" {
		return whole(0, msg)
	}

	p.module.Compile = time.Duration(p.effort.time)
	return nil
}

// section reads one section to its end.
func (p *parser) section(id byte, s *reader) *Fault {
	if p.out != nil {
		p.out.begin(id, s)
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
		return &Fault{Section: sectionNames[id], Offset: s.at, Function: p.inFunction, Msg: s.msg}
	}
	if p.out != nil {
		p.out.finish(id, s)
	}
	return nil
}

// list reads the length of a section's list; what follows is the list itself.
func (p *parser) list(s *reader, limit int, what string) int {
	n := s.count(limit, what)
	if p.out != nil {
		p.out.list(n, s)
	}
	return n
}

// function reads the index of a function, outside of code. The rewritten module has another one in its place.
func (p *parser) function(s *reader) uint32 {
	at := s.pos
	i := s.index(len(p.functions), "function")
	if !s.ok() {
		return 0
	}
	if p.declared == nil { // all functions are known before the first is named
		p.declared = make([]bool, len(p.functions))
	}
	p.declared[i] = true
	if p.out != nil {
		p.out.replace(s, at, i)
	}
	return i
}
