package meter

import (
	"slices"
	"time"
)

// A ValueType is a WebAssembly value type in its binary encoding.
type ValueType = byte

// The value types of core WebAssembly 2.0.
const (
	I32       ValueType = 0x7f
	I64       ValueType = 0x7e
	F32       ValueType = 0x7d
	F64       ValueType = 0x7c
	V128      ValueType = 0x7b
	FuncRef   ValueType = 0x70
	ExternRef ValueType = 0x6f
)

// A FuncType is a function signature. Its slices point into the module, and must not be modified.
type FuncType struct{ Params, Results []ValueType }

// An Import is a function that the module imports from its host.
type Import struct {
	Module, Name string
	Type         FuncType
}

// A Kind is the kind of an export.
type Kind byte

// The kinds of exports.
const (
	KindFunction Kind = iota
	KindTable
	KindMemory
	KindGlobal
)

func (k Kind) String() string {
	if names := [...]string{"function", "table", "memory", "global"}; int(k) < len(names) {
		return names[k]
	}
	return "unknown kind"
}

// An Export is a function, table, memory or global that the module exports.
type Export struct {
	Name  string
	Kind  Kind
	Index uint32
	Type  FuncType // set only for functions
}

// A Memory holds the size limits of a module's memory, in 64 KiB pages.
type Memory struct {
	Min    uint32
	Max    uint32 // if HasMax
	HasMax bool
}

// Module describes a validated module. Indices are those of the original, before instrumentation. Byte slices point
// into the original binary.
type Module struct {
	Imports   []Import
	Exports   []Export
	Memory    *Memory // nil if it has none
	Functions int     // excluding imports
	Globals   int
	DataBytes int // total size of the data segments
	// Compile is the estimated worst-case compile time on one core. Typical code takes a third of it.
	Compile time.Duration
	Start   bool // whether it had a start function, which a rewritten module exports as [StartExport]
	customs []custom
}

type custom struct {
	name string
	data []byte
}

// Detached returns a copy without the custom sections, which keeps neither the binary nor the parser in memory.
func (m *Module) Detached() *Module {
	detached := *m
	detached.customs = nil
	detached.Imports = slices.Clone(m.Imports)
	detached.Exports = slices.Clone(m.Exports)
	if m.Memory != nil {
		detached.Memory = new(*m.Memory)
	}

	for i := range detached.Imports {
		detached.Imports[i].Type.detach()
	}
	for i := range detached.Exports {
		detached.Exports[i].Type.detach()
	}
	return &detached
}

func (t *FuncType) detach() {
	t.Params = slices.Clone(t.Params)
	t.Results = slices.Clone(t.Results)
}

// Custom returns the contents of the custom sections with the given name, in order.
func (m *Module) Custom(name string) [][]byte {
	var found [][]byte
	for _, c := range m.customs {
		if c.name == name {
			found = append(found, c.data)
		}
	}
	return found
}

// Export finds an export by name.
func (m *Module) Export(name string) (Export, bool) {
	for _, e := range m.Exports {
		if e.Name == name {
			return e, true
		}
	}
	return Export{}, false
}
