package meter

import "time"

// Limits bounds the modules that validation accepts. The time and memory for decoding, compiling and instantiating grow
// with these quantities, in some cases faster than linearly. Zero fields take their defaults.
type Limits struct {
	ModuleBytes int // size of the whole module
	BodyBytes   int // size of one function's code
	Locals      int // per function, including parameters
	// Branches limits the blocks, ifs, br, br_if and br_table targets per function. Loops and bulk instructions count
	// as 4.
	Branches int
	// LocalsTimesBranches limits a function's locals and stack values, summed over its branches. This sum determines
	// the cost of register allocation.
	LocalsTimesBranches int
	Compile             time.Duration // base allowance for the estimated compile time ([Module].Compile)
	CompileMiB          time.Duration // additional allowance per MiB of the module
	Nesting             int           // depth of nested blocks
	Functions           int           // excluding imports
	Types               int
	Params              int // parameters per type; results have the same limit
	Imports             int
	Exports             int
	Globals             int
	Tables              int
	TableElements       int // total initial size of all tables, which cannot grow
	MemoryPages         int // initial size of the memory, in 64 KiB pages
	DataSegments        int
	ElementSegments     int
	CallDepth           int // nested calls at run time, not counting leaf functions
}

// DefaultLimits returns the values that zero fields of [Limits] take.
func DefaultLimits() Limits {
	return Limits{
		ModuleBytes:         4 << 20,
		BodyBytes:           64 << 10,
		Locals:              512,
		Branches:            4_096,
		LocalsTimesBranches: 200_000,
		Compile:             time.Second,
		CompileMiB:          1_250 * time.Millisecond,
		Nesting:             1_000,
		Functions:           20_000,
		Types:               2_000,
		Params:              64,
		Imports:             128,
		Exports:             1_000,
		Globals:             1_000,
		Tables:              16,
		TableElements:       65_536,
		MemoryPages:         1_024, // 64 MiB; the host sets each rule's own limit
		DataSegments:        100_000,
		ElementSegments:     4_000,
		CallDepth:           512,
	}
}

// withDefaults returns l with its zero fields set to their defaults.
func (l Limits) withDefaults() Limits {
	d := DefaultLimits()
	for _, f := range []struct{ field, standard *int }{
		{&l.ModuleBytes, &d.ModuleBytes},
		{&l.BodyBytes, &d.BodyBytes},
		{&l.Locals, &d.Locals},
		{&l.Branches, &d.Branches},
		{&l.LocalsTimesBranches, &d.LocalsTimesBranches},
		{&l.Nesting, &d.Nesting},
		{&l.Functions, &d.Functions},
		{&l.Types, &d.Types},
		{&l.Params, &d.Params},
		{&l.Imports, &d.Imports},
		{&l.Exports, &d.Exports},
		{&l.Globals, &d.Globals},
		{&l.Tables, &d.Tables},
		{&l.TableElements, &d.TableElements},
		{&l.MemoryPages, &d.MemoryPages},
		{&l.DataSegments, &d.DataSegments},
		{&l.ElementSegments, &d.ElementSegments},
		{&l.CallDepth, &d.CallDepth},
	} {
		if *f.field == 0 {
			*f.field = *f.standard
		}
	}

	for _, f := range []struct{ field, standard *time.Duration }{{&l.Compile, &d.Compile},
		{&l.CompileMiB, &d.CompileMiB}} {
		if *f.field == 0 {
			*f.field = *f.standard
		}
	}
	return l
}
