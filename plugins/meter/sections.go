package meter

import "strings"

func (p *parser) readTypes(s *reader) {
	for range p.list(s, p.limits.Types, "types") {
		if form := s.byte(); form != 0x60 && s.ok() {
			s.fail("has a type that is not a function")
		}
		p.types = append(p.types, FuncType{p.values(s), p.values(s)})
		if !s.ok() {
			return
		}
	}
}

// values reads a list of value types.
func (p *parser) values(s *reader) []ValueType {
	n := s.count(p.limits.Params, "parameters or results in a type")
	list := s.take(uint32(n))
	for _, t := range list {
		checkValue(s, t)
	}
	return list
}

func checkValue(s *reader, t ValueType) {
	switch t {
	case I32, I64, F32, F64, V128, FuncRef, ExternRef:
	default:
		if s.ok() {
			s.fail("has a value of the unknown type %#x", t)
		}
	}
}

func checkRef(s *reader, t ValueType) {
	if t != FuncRef && t != ExternRef && s.ok() {
		s.fail("has a reference of the unknown type %#x", t)
	}
}

// Namespace is the module that a rewritten module imports from, and the beginning of the names that it exports. No
// guest may use it by itself.
const Namespace = "ticketing_meter"

func (p *parser) readImports(s *reader) {
	for range p.list(s, p.limits.Imports, "imports") {
		at := s.pos
		i := Import{Module: s.name(), Name: s.name()}
		kind := s.byte()
		switch {
		case !s.ok():
			return
		case kind != byte(KindFunction):
			s.failAt(at, "imports the %v %q from %q; only functions may be imported", Kind(kind), shown(i.Name), shown(i.Module))
			return
		case i.Module == Namespace:
			s.failAt(at, "imports %q from %q, which is reserved", shown(i.Name), Namespace)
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

func (p *parser) readFunctions(s *reader) {
	n := p.list(s, p.limits.Functions, "functions")
	p.module.Functions = n
	for range n {
		t := s.index(len(p.types), "type")
		if !s.ok() {
			return
		}
		p.functions = append(p.functions, t)
	}
}

// bounds reads the limits of a table or memory.
func bounds(s *reader, what string) (m Memory) {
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

func (p *parser) readTables(s *reader) {
	p.tables = p.list(s, p.limits.Tables, "tables")
	total := uint64(0)
	for range p.tables {
		at := s.pos
		checkRef(s, s.byte())
		total += uint64(bounds(s, "table").Min)
		if limit := p.limits.TableElements; total > uint64(limit) {
			s.failAt(at, "declares tables of %d elements; at most %d are allowed", total, limit)
		}
		if !s.ok() {
			return
		}
	}
}

func (p *parser) readMemory(s *reader) {
	if p.list(s, 1, "memories") == 0 {
		return
	}
	at := s.pos
	m := bounds(s, "memory")
	if limit := p.limits.MemoryPages; uint64(m.Min) > uint64(limit) {
		s.failAt(at, "declares %d KiB; at most %d are allowed", uint64(m.Min)*64, uint64(limit)*64)
	}
	p.module.Memory = &m
}

func (p *parser) readGlobals(s *reader) {
	n := p.list(s, p.limits.Globals, "globals")
	for range n {
		checkValue(s, s.byte())
		if mutable := s.byte(); mutable > 1 {
			s.fail("has a global with an invalid mutability flag")
		}
		p.constant(s)
		if !s.ok() {
			return
		}
	}
	p.module.Globals = n
}

// constant reads a constant expression: one instruction and the end.
func (p *parser) constant(s *reader) {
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
		checkRef(s, s.byte())
	case opRefFunc:
		p.function(s)
	case opVector:
		if s.u32() != 12 && s.ok() {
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

func (p *parser) readExports(s *reader) {
	kinds := [...]int{len(p.functions), p.tables, 0, p.module.Globals}
	if p.module.Memory != nil {
		kinds[KindMemory] = 1
	}
	for range p.list(s, p.limits.Exports, "exports") {
		at := s.pos
		e := Export{Name: s.name()}
		kind := s.byte()
		switch {
		case !s.ok():
			return
		case strings.HasPrefix(e.Name, Namespace):
			s.failAt(at, "exports %q; names that begin with %q are reserved", shown(e.Name), Namespace)
			return
		case int(kind) >= len(kinds):
			s.failAt(at, "exports %q, which is not a function, table, memory or global", shown(e.Name))
			return
		}
		if e.Kind = Kind(kind); e.Kind == KindFunction {
			e.Index = p.function(s)
		} else {
			e.Index = s.index(kinds[kind], e.Kind.String())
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

// readStart reads the start function. It loses its place in the rewritten module, so that its
// type must be checked here.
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

func (p *parser) readElements(s *reader) {
	p.elements = p.list(s, p.limits.ElementSegments, "element segments")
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
			p.constant(s)
		}
		if flags&3 != 0 {
			t := s.byte()
			if flags&4 != 0 {
				checkRef(s, t)
			} else if t != 0 {
				s.fail("has a segment whose elements are not functions")
			}
		}
		for n := s.u32(); n > 0 && s.ok(); n-- {
			if flags&4 != 0 {
				p.constant(s)
			} else {
				p.function(s)
			}
		}
		if !s.ok() {
			return
		}
	}
}

func (p *parser) readData(s *reader) {
	p.data = p.list(s, p.limits.DataSegments, "data segments")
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
			p.constant(s)
		}
		p.module.DataBytes += len(s.bytes())
		if !s.ok() {
			return
		}
	}
}

// readBodies reads the code of all functions.
func (p *parser) readBodies(s *reader) {
	declared := len(p.functions) - p.imported()
	p.codes = p.list(s, p.limits.Functions, "functions")
	if p.codes != declared && s.ok() {
		s.fail("has %d function bodies, but %d functions are declared", p.codes, declared)
	}
	for i := 0; i < p.codes && s.ok(); i++ {
		at := s.pos
		size := s.u32()
		p.inFunction = p.imported() + i
		if limit := p.limits.BodyBytes; uint64(size) > uint64(limit) {
			s.failAt(at, "has %d bytes; at most %d are allowed", size, limit)
			return
		}
		body := s.part(size)
		if !s.ok() {
			return
		}
		p.walker.walk(body, p.types[p.functions[p.inFunction]])
		if !p.walker.r.ok() {
			s.failAt(p.walker.r.at, "%s", p.walker.r.msg)
			return
		}
		p.effort.add(p.inFunction, &p.walker)
		if p.out != nil {
			p.out.function(&p.walker)
		}
	}

	p.inFunction = -1
}
