package host

import (
	"slices"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/meter"
)

// An admitted is what is known of a module that may be compiled.
type admitted struct {
	wasm     []byte // as uploaded
	module   *meter.Module
	manifest domain.Manifest
	golden   []domain.GoldenCase
	fields   abi.Fields
	can      abi.Capabilities
	wakes    abi.Fields // a hit in one of them is needed for the rule to be asked; none: it always is
	schema   *schema    // of configurations; nil: any
}

func invalid(format string, args ...any) error {
	return domain.Errorf(domain.Invalid, format, args...)
}

// Check implements domain.RuleEngine. Nothing is compiled or run; the time is linear in the module's size.
func (h *Host) Check(wasm []byte) (domain.Manifest, error) {
	if err := checkNewSchema(wasm); err != nil {
		return domain.Manifest{}, domain.Wrap("host.Check", err)
	}
	m, err := h.check(wasm)
	if err == nil && h.opts.Format != nil {
		err = domain.NeedsFormat(h.opts.Format(), formatOf(&m))
	}
	return m, err
}

// formatOf returns the cluster format from which every node can provide what a valid manifest declares, or 0.
func formatOf(m *domain.Manifest) int {
	fields, _ := abi.FieldsOf(m.Fields)
	can, _ := abi.CapabilitiesOf(m.Capabilities)
	switch {
	case fields&abi.EmbeddingFields != 0:
		return domain.Format8
	case fields&(abi.IdentityFields|abi.ImageFields) != 0:
		return domain.Format7
	case fields&abi.ExtendedFields != 0 || can&abi.ExtendedCapabilities != 0:
		return domain.Format6
	}
	return 0
}

// check is Check for a stored module, in any cluster format.
func (h *Host) check(wasm []byte) (domain.Manifest, error) {
	const op = "host.Check"
	m, err := meter.Inspect(wasm, admission())
	if err != nil {
		return domain.Manifest{}, domain.Wrap(op, err)
	}
	a, err := admit(wasm, m)
	if err != nil {
		return domain.Manifest{}, domain.Wrap(op, err)
	}
	if err := a.judged(); err != nil {
		return domain.Manifest{}, domain.Wrap(op, err)
	}
	_, err = h.memory(a, 0)
	return a.manifest, domain.Wrap(op, err)
}

// admit checks a module that was inspected against the contract and its own manifest. Faults are
// Invalid and say what is wrong.
func admit(wasm []byte, m *meter.Module) (*admitted, error) {
	a := &admitted{wasm: wasm, module: m}
	if err := checkImports(m); err != nil {
		return nil, err
	}
	if err := checkExports(m); err != nil {
		return nil, err
	}

	sections := m.Custom(abi.ManifestSection)
	switch len(sections) {
	case 0:
		a.fields, a.can = abi.AllFields, needs(m)|abi.CanTellTime
		a.manifest = domain.Manifest{ABI: abi.Name, Fields: a.fields.Words(), Capabilities: a.can.Words()}
		return a, nil
	case 1:
		return a, a.read(sections[0])
	}
	return nil, invalid("The module has two manifests.")
}

// read reads the manifest.
func (a *admitted) read(section []byte) (err error) {
	if a.manifest, a.golden, err = abi.ParseManifest(section); err != nil {
		return err
	}
	if a.fields, err = abi.FieldsOf(a.manifest.Fields); err != nil {
		return err
	}
	if a.can, err = abi.CapabilitiesOf(a.manifest.Capabilities); err != nil {
		return err
	}
	if a.wakes, err = abi.FieldsOf(a.manifest.MatchIn); err != nil {
		return err
	}

	for _, i := range a.module.Imports {
		if need := abi.Needs(i.Module, i.Name); !a.can.Has(need) {
			return invalid("The module imports %q, so its manifest must declare the capability %q.", i.Name, need.Words()[0])
		}
	}

	a.schema, err = compileSchema(a.manifest.Config)
	return err
}

// judged refuses golden tests about what rules never judge. Modules that were admitted with such
// tests are used as before.
func (a *admitted) judged() error {
	for i := range a.golden {
		if k := a.golden[i].Item.Kind; k != 0 && !k.Judged() {
			return invalid("The golden test %q uses a %v; rules run only on posts and comments.", a.golden[i].Name, k)
		}
	}
	return nil
}

func needs(m *meter.Module) (all abi.Capabilities) {
	for _, i := range m.Imports {
		all |= abi.Needs(i.Module, i.Name)
	}
	return all
}

func checkImports(m *meter.Module) error {
	known := map[string][]abi.Signature{abi.Module: abi.Imports(), abi.WASIModule: abi.WASIImports()}
	for _, i := range m.Imports {
		list, ok := known[i.Module]
		if !ok {
			return invalid("The module imports %q from %q; only functions from %q and %q may be imported.", short(i.Name),
				short(i.Module), abi.Module, abi.WASIModule)
		}
		at := slices.IndexFunc(list, func(s abi.Signature) bool { return s.Name == i.Name })
		switch {
		case at < 0:
			return invalid("The module imports %q, which %s does not define.", short(i.Name), abi.Name)
		case !is(i.Type, list[at]):
			return invalid("The module imports %q with the wrong signature.", i.Name)
		}
	}
	return nil
}

func checkExports(m *meter.Module) error {
	if m.Memory == nil {
		return invalid("The module defines no memory.")
	}
	if e, ok := m.Export(abi.ExportMemory); !ok || e.Kind != meter.KindMemory {
		return invalid("The module does not export its memory as %q.", abi.ExportMemory)
	}

	for _, want := range abi.Exports() {
		e, ok := m.Export(want.Name)
		switch {
		case !ok && want.Optional:
		case !ok || e.Kind != meter.KindFunction:
			return invalid("The module does not export the function %q.", want.Name)
		case !is(e.Type, want.Signature):
			return invalid("The module exports %q with the wrong signature.", want.Name)
		}
	}
	return nil
}

func is(t meter.FuncType, s abi.Signature) bool {
	same := func(got []meter.ValueType, want []abi.ValueType) bool {
		return slices.EqualFunc(got, want, func(g meter.ValueType, w abi.ValueType) bool { return g == byte(w) })
	}
	return same(t.Params, s.Params) && same(t.Results, s.Results)
}

// short cuts a name that a module chose, for messages.
func short(s string) string { return s[:min(len(s), 64)] }

// command says what to do about a module that is a program with a beginning and an end, as compilers make them
// that are not told otherwise.
func (a *admitted) command() string {
	_, starts := a.module.Export("_start")
	if _, lasts := a.module.Export(abi.ExportInitialize); !starts || lasts {
		return ""
	}
	return " The module is a WASI command (it exports _start), but a plugin must be a reactor. Build it with " +
		"-buildmode=c-shared in Go, or -mexec-model=reactor in clang."
}
