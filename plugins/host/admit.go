package host

import (
	"slices"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/host/schema"
	"ticketing/plugins/meter"
)

// An admittedModule is a module that has passed validation, with its parsed manifest.
type admittedModule struct {
	wasm     []byte // as uploaded
	module   *meter.Module
	manifest domain.Manifest
	golden   []domain.GoldenTest
	fields   abi.Fields
	declared abi.FieldSet // fields, and those of package rulefield
	can      abi.Capabilities
	matchIn  abi.Fields     // if not empty, the rule runs only when its words match in one of these fields
	schema   *schema.Schema // the schema for configurations; nil accepts any
}

func invalid(format string, args ...any) error {
	return domain.Errorf(domain.Invalid, format, args...)
}

// Check implements domain.RuleEngine. It validates a new module, which must also have a schema of limited size.
// Nothing is compiled or run; the time is linear in the module's size.
func (h *Host) Check(wasm []byte) (domain.Manifest, error) {
	if err := checkNewSchema(wasm); err != nil {
		return domain.Manifest{}, domain.Wrap("host.Check", err)
	}
	a, err := h.admitStored(wasm)
	if a == nil {
		return domain.Manifest{}, err
	}
	return a.manifest, err
}

// check is Check for a stored module: it ignores the size of the schema.
func (h *Host) check(wasm []byte) (domain.Manifest, error) {
	a, err := h.admitStored(wasm)
	if a == nil {
		return domain.Manifest{}, err
	}
	return a.manifest, err
}

// admitStored validates a module for [Host.check]. If only its memory limit is too high, it returns the module with
// the error.
func (h *Host) admitStored(wasm []byte) (*admittedModule, error) {
	const op = "host.Check"
	m, err := meter.Inspect(wasm, admissionLimits())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	a, err := admit(wasm, m)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	if err := a.checkGoldenKinds(); err != nil {
		return nil, domain.Wrap(op, err)
	}
	_, err = h.memoryLimit(a, 0)
	return a, domain.Wrap(op, err)
}

// admit checks a parsed module against the ABI and its own manifest. A module without a manifest gets abi.AllFields,
// the clock, and the capabilities that its imports need. Errors are Invalid.
func admit(wasm []byte, m *meter.Module) (*admittedModule, error) {
	a := &admittedModule{wasm: wasm, module: m}
	if err := checkImports(m); err != nil {
		return nil, err
	}
	if err := checkExports(m); err != nil {
		return nil, err
	}

	sections := m.Custom(abi.ManifestSection)
	switch len(sections) {
	case 0:
		a.fields = abi.AllFields
		a.can = requiredCapabilities(m) | abi.CanTellTime
		a.manifest = domain.Manifest{ABI: abi.Name, Fields: a.fields.Words(), Capabilities: a.can.Words()}
		return a, nil
	case 1:
		return a, a.loadManifest(sections[0])
	}
	return nil, invalid("The module has two manifests.")
}

// loadManifest parses the manifest section into a, checks that it declares the capabilities that the imports need, and
// compiles the configuration's schema.
func (a *admittedModule) loadManifest(section []byte) (err error) {
	if a.manifest, a.golden, err = abi.ParseManifestTests(section); err != nil {
		return err
	}
	if a.declared, err = abi.FieldSetOf(a.manifest.Fields); err != nil {
		return err
	}
	a.fields = abi.Fields(a.declared)
	if a.can, err = abi.CapabilitiesOf(a.manifest.Capabilities); err != nil {
		return err
	}
	if a.matchIn, err = abi.FieldsOf(a.manifest.MatchIn); err != nil {
		return err
	}

	for _, i := range a.module.Imports {
		if need := abi.Needs(i.Module, i.Name); !a.can.Has(need) {
			return invalid("The module imports %q, so its manifest must declare the capability %q.", i.Name,
				need.Words()[0])
		}
	}

	a.schema, err = compileSchema(a.manifest.Config)
	return err
}

// forgetBinary lets the garbage collector free the uploaded module, which a loaded version does not need. Each script
// contains the whole engine.
func (a *admittedModule) forgetBinary() {
	a.wasm = nil
	a.module = a.module.Detached()
}

// checkGoldenKinds rejects golden tests for kinds of items that rules never evaluate. It is not part of admit, so that
// stored modules with such tests still load for Open and Replay. Prove and Prepare reject them.
func (a *admittedModule) checkGoldenKinds() error {
	for i := range a.golden {
		if k := a.golden[i].Item.Kind; k != "" && k != "post" && k != "comment" {
			return invalid("The golden test %q uses a %v; rules run only on posts and comments.", a.golden[i].Name, k)
		}
	}
	return nil
}

// requiredCapabilities returns the capabilities that a module's imports need.
func requiredCapabilities(m *meter.Module) (all abi.Capabilities) {
	for _, i := range m.Imports {
		all |= abi.Needs(i.Module, i.Name)
	}
	return all
}

// checkImports checks that every import is a function of the ABI or WASI, with the right signature.
func checkImports(m *meter.Module) error {
	known := map[string][]abi.Signature{abi.Module: abi.Imports(), abi.WASIModule: abi.WASIImports()}
	for _, i := range m.Imports {
		list, ok := known[i.Module]
		if !ok {
			return invalid("The module imports %q from %q; only functions from %q and %q may be imported.",
				truncateName(i.Name), truncateName(i.Module), abi.Module, abi.WASIModule)
		}
		at := slices.IndexFunc(list, func(s abi.Signature) bool { return s.Name == i.Name })
		switch {
		case at < 0:
			return invalid("The module imports %q, which %s does not define.", truncateName(i.Name), abi.Name)
		case !matchesSignature(i.Type, list[at]):
			return invalid("The module imports %q with the wrong signature.", i.Name)
		}
	}
	return nil
}

// checkExports checks that the module exports its memory and the functions that the ABI requires.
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
		case !matchesSignature(e.Type, want.Signature):
			return invalid("The module exports %q with the wrong signature.", want.Name)
		}
	}
	return nil
}

func matchesSignature(t meter.FuncType, s abi.Signature) bool {
	same := func(got []meter.ValueType, want []abi.ValueType) bool {
		return slices.EqualFunc(got, want, func(g meter.ValueType, w abi.ValueType) bool { return g == byte(w) })
	}
	return same(t.Params, s.Params) && same(t.Results, s.Results)
}

// truncateName limits an untrusted name to 64 bytes, for error messages.
func truncateName(s string) string { return s[:min(len(s), 64)] }

// reactorHint returns advice to append to an error if the module is a WASI command, which compilers build by default.
// Otherwise it returns "".
func (a *admittedModule) reactorHint() string {
	_, isCommand := a.module.Export("_start")
	if _, isReactor := a.module.Export(abi.ExportInitialize); !isCommand || isReactor {
		return ""
	}
	return " The module is a WASI command (it exports _start), but a plugin must be a reactor. Build it with " +
		"-buildmode=c-shared in Go, or -mexec-model=reactor in clang."
}
