package meter

import "strings"

func (p *parser) readTypes(s *reader) {
	for range p.readEntryCount(s, p.limits.Types, "types") {
		if form := s.byte(); form != 0x60 && s.ok() {
			s.fail("has a type that is not a function")
		}
		p.types = append(p.types, FuncType{p.readValueTypes(s), p.readValueTypes(s)})
		if !s.ok() {
			return
		}
	}
}

// readValueTypes reads a list of value types.
func (p *parser) readValueTypes(s *reader) []ValueType {
	n := s.count(p.limits.Params, "parameters or results in a type")
	list := s.take(uint32(n))
	for _, t := range list {
		checkValueType(s, t)
	}
	return list
}

func checkValueType(s *reader, t ValueType) {
	switch t {
	case I32, I64, F32, F64, V128, FuncRef, ExternRef:
	default:
		if s.ok() {
			s.fail("has a value of the unknown type %#x", t)
		}
	}
}

func checkRefType(s *reader, t ValueType) {
	if t != FuncRef && t != ExternRef && s.ok() {
		s.fail("has a reference of the unknown type %#x", t)
	}
}

// Namespace is the module name of the meter's import, and the prefix of its exports. Guests may not use it.
const Namespace = "ticketing_meter"

// readImports reads the import section. Only functions may be imported, and none from Namespace.
func (p *parser) readImports(s *reader) {
	for range p.readEntryCount(s, p.limits.Imports, "imports") {
		at := s.pos
		i := Import{Module: s.name(), Name: s.name()}
		kind := s.byte()
		switch {
		case !s.ok():
			return
		case kind != byte(KindFunction):
			s.failAt(at, "imports the %v %q from %q; only functions may be imported",
				Kind(kind), truncateName(i.Name), truncateName(i.Module))
			return
		case i.Module == Namespace:
			s.failAt(at, "imports %q from %q, which is reserved", truncateName(i.Name), Namespace)
			return
		}
		t := s.index(len(p.types), "type")
		if !s.ok() {
			return
		}
		i.Type = p.types[t]
		p.module.Imports = append(p.module.Imports, i)
		p.functions = append(p.functions, t)
	}
}

// readFunctions reads the function section, which holds the type index of each defined function.
func (p *parser) readFunctions(s *reader) {
	n := p.readEntryCount(s, p.limits.Functions, "functions")
	p.module.Functions = n
	for range n {
		t := s.index(len(p.types), "type")
		if !s.ok() {
			return
		}
		p.functions = append(p.functions, t)
	}
}

// readSizeLimits reads the limits of a table or memory.
func readSizeLimits(s *reader, what string) (m Memory) {
	at := s.pos
	flags := s.byte()
	if flags > 1 {
		s.failAt(at, "has a %s that is shared or has 64-bit addresses", what)
	}
	m.Min = s.u32()
	if flags == 1 {
		m.HasMax = true
		m.Max = s.u32()
	}
	return m
}

// readTables reads the table section, and limits the total initial size of the tables.
func (p *parser) readTables(s *reader) {
	p.tables = p.readEntryCount(s, p.limits.Tables, "tables")
	total := uint64(0)
	for range p.tables {
		at := s.pos
		checkRefType(s, s.byte())
		total += uint64(readSizeLimits(s, "table").Min)
		if limit := p.limits.TableElements; total > uint64(limit) {
			s.failAt(at, "declares tables of %d elements; at most %d are allowed", total, limit)
		}
		if !s.ok() {
			return
		}
	}
}

func (p *parser) readMemory(s *reader) {
	if p.readEntryCount(s, 1, "memories") == 0 {
		return
	}
	at := s.pos
	m := readSizeLimits(s, "memory")
	if limit := p.limits.MemoryPages; uint64(m.Min) > uint64(limit) {
		s.failAt(at, "declares %d KiB; at most %d are allowed", uint64(m.Min)*64, uint64(limit)*64)
	}
	p.module.Memory = &m
}

func (p *parser) readGlobals(s *reader) {
	n := p.readEntryCount(s, p.limits.Globals, "globals")
	for range n {
		checkValueType(s, s.byte())
		if mutable := s.byte(); mutable > 1 {
			s.fail("has a global with an invalid mutability flag")
		}
		p.readConstExpr(s)
		if !s.ok() {
			return
		}
	}
	p.module.Globals = n
}

// readConstExpr reads a constant expression, which must be one instruction followed by end.
func (p *parser) readConstExpr(s *reader) {
	at := s.pos
	switch op := s.byte(); op {
	case opI32Const:
		s.skipLEB(5)
	case opI64Const:
		s.skipLEB(10)
	case opF32Const:
		s.take(4)
	case opF64Const:
		s.take(8)
	case opRefNull:
		checkRefType(s, s.byte())
	case opRefFunc:
		p.readFuncRef(s)
	case opVector:
		if s.u32() != 12 && s.ok() { // v128.const
			s.failAt(at, "has an expression that is not constant")
		}
		s.take(16)
	default:
		s.failAt(at, "has an expression that is not constant, or that reads an imported global")
	}

	if end := s.byte(); end != opEnd && s.ok() {
		s.fail("has a constant expression with more than one instruction")
	}
}

// readExports reads the export section. It checks each index, and rejects names that start with Namespace.
func (p *parser) readExports(s *reader) {
	counts := [...]int{len(p.functions), p.tables, 0, p.module.Globals}
	if p.module.Memory != nil {
		counts[KindMemory] = 1
	}
	for range p.readEntryCount(s, p.limits.Exports, "exports") {
		at := s.pos
		e := Export{Name: s.name()}
		kind := s.byte()
		switch {
		case !s.ok():
			return
		case strings.HasPrefix(e.Name, Namespace):
			s.failAt(at, "exports %q; names that begin with %q are reserved", truncateName(e.Name), Namespace)
			return
		case int(kind) >= len(counts):
			s.failAt(at, "exports %q, which is not a function, table, memory or global", truncateName(e.Name))
			return
		}

		e.Kind = Kind(kind)
		if e.Kind == KindFunction {
			e.Index = p.readFuncRef(s)
		} else {
			e.Index = s.index(counts[kind], e.Kind.String())
		}
		if !s.ok() {
			return
		}
		if e.Kind == KindFunction {
			e.Type = p.types[p.functions[e.Index]]
		}
		p.module.Exports = append(p.module.Exports, e)
	}
}

// readStart reads the start section. It checks the function's type, because the engine sees only an ordinary export.
func (p *parser) readStart(s *reader) {
	at := s.pos
	i := s.index(len(p.functions), "function")
	if !s.ok() {
		return
	}
	if t := p.types[p.functions[i]]; len(t.Params)+len(t.Results) > 0 {
		s.failAt(at, "refers to a function that has parameters or results")
	}
	p.module.Start = true
	if p.out != nil {
		p.out.start = i
	}
}

// readElements reads the element section. In a segment's flags, bit 0 means passive or declarative, bit 1 gives an
// active segment a table index, and bit 2 means that the elements are expressions instead of function indices.
func (p *parser) readElements(s *reader) {
	p.elements = p.readEntryCount(s, p.limits.ElementSegments, "element segments")
	for range p.elements {
		at := s.pos
		flags := s.u32()
		if flags > 7 {
			s.failAt(at, "has a segment of an unknown kind")
		}
		if flags&1 == 0 { // active
			if flags&2 != 0 {
				s.index(p.tables, "table")
			}
			p.readConstExpr(s)
		}
		if flags&3 != 0 {
			t := s.byte()
			if flags&4 != 0 {
				checkRefType(s, t)
			} else if t != 0 {
				s.fail("has a segment whose elements are not functions")
			}
		}
		for n := s.u32(); n > 0 && s.ok(); n-- {
			if flags&4 != 0 {
				p.readConstExpr(s)
			} else {
				p.readFuncRef(s)
			}
		}
		if !s.ok() {
			return
		}
	}
}

// readData reads the data section. A segment's flags are 0 (active), 1 (passive) or 2 (active, with a memory index).
func (p *parser) readData(s *reader) {
	p.data = p.readEntryCount(s, p.limits.DataSegments, "data segments")
	for range p.data {
		at := s.pos
		flags := s.u32()
		if flags > 2 {
			s.failAt(at, "has a segment of an unknown kind")
		}
		if flags == 2 && s.u32() != 0 {
			s.failAt(at, "refers to a memory that does not exist")
		}
		if flags != 1 {
			p.readConstExpr(s)
		}
		p.module.DataBytes += len(s.bytes())
		if !s.ok() {
			return
		}
	}
}

// readBodies reads the code section. It analyzes each function, estimates its compile time, and has the rewriter
// instrument it.
func (p *parser) readBodies(s *reader) {
	declared := len(p.functions) - p.numImports()
	p.bodies = p.readEntryCount(s, p.limits.Functions, "functions")
	if p.bodies != declared && s.ok() {
		s.fail("has %d function bodies, but %d functions are declared", p.bodies, declared)
	}
	for i := 0; i < p.bodies && s.ok(); i++ {
		at := s.pos
		size := s.u32()
		p.inFunction = p.numImports() + i
		if limit := p.limits.BodyBytes; uint64(size) > uint64(limit) {
			s.failAt(at, "has %d bytes; at most %d are allowed"+inliningHint, size, limit)
			return
		}
		body := s.subReader(size)
		if !s.ok() {
			return
		}
		p.walker.walk(body, p.types[p.functions[p.inFunction]])
		if !p.walker.r.ok() {
			s.failAt(p.walker.r.errPos, "%s", p.walker.r.msg)
			return
		}
		p.compileCost.addFunction(p.inFunction, &p.walker)
		if p.out != nil {
			p.out.emitFunction(&p.walker)
		}
	}

	p.inFunction = -1
}
