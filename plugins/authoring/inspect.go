package authoring

import (
	"context"
	"fmt"
	"slices"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
	"ticketing/plugins/meter"
)

// Inspection is the result of inspecting a module without a server.
type Inspection struct {
	Path      string             `json:"path"`
	Bytes     int                `json:"bytes"`
	Digest    domain.Digest      `json:"digest"`
	Admitted  bool               `json:"admitted"`
	Refusal   string             `json:"refusal,omitzero"` // why the module was not admitted
	Manifest  *domain.Manifest   `json:"manifest,omitzero"`
	Imports   []Import           `json:"imports"`
	Exports   []string           `json:"exports"`
	Functions int                `json:"functions"`
	Memory    uint32             `json:"memoryPages"`        // the minimum number of 64 KiB pages
	Needs     []string           `json:"needs"`              // capabilities that its imports need
	Limits    *domain.RuleLimits `json:"limits,omitzero"`    // the limits that apply if the operator sets none
	Gaps      []domain.LimitGap  `json:"limitGaps,omitzero"` // the limits that the manifest asks to exceed
	Large     string             `json:"large,omitzero"`     // advice, if the module exceeds the default size limit
	Golden    []Case             `json:"golden,omitzero"`
	Failed    int                `json:"failed"`
	Meter     int                `json:"meter"` // the version of the fuel meter
}

// Import is a host function that a module imports.
type Import struct {
	Module     string `json:"module"`
	Name       string `json:"name"`
	Capability string `json:"capability,omitzero"` // the capability that the function requires
}

// Inspect validates a module as a server does on upload, and runs its golden tests if it is admitted. If the module is
// rejected or fails to start, the result says so and the error is nil.
func Inspect(ctx context.Context, path string) (Inspection, error) {
	module, err := ReadModule(path)
	if err != nil {
		return Inspection{}, err
	}
	in := Inspection{
		Path:    path,
		Bytes:   len(module),
		Digest:  domain.DigestOf(module),
		Meter:   meter.Version,
		Imports: []Import{},
		Exports: []string{},
		Needs:   []string{},
	}
	if len(module) > domain.DefaultModuleSize {
		in.Large = TooLarge(len(module))
	}
	if m, err := meter.Inspect(module, meter.Limits{CallDepth: 4096, ModuleBytes: len(module)}); err == nil {
		in.describe(m)
	}
	b, err := open(module)
	if err != nil {
		in.Refusal = message(err)
		return in, nil
	}
	defer b.close()
	server := host.New(source(module), host.Options{}) // a server's limits, without testWallMicros
	defer server.Close()
	limits := server.Effective(domain.Rule{}, b.manifest)
	in.Admitted = true
	in.Manifest = &b.manifest
	in.Limits = &limits
	in.Gaps = b.manifest.Limits.Beyond(limits)
	if in.Golden, err = b.run(ctx); domain.KindOf(err) == domain.Invalid {
		in.Admitted = false
		in.Refusal = message(err)
	} else if err != nil {
		return in, err
	}
	for _, c := range in.Golden {
		if !c.Passed {
			in.Failed++
		}
	}
	return in, nil
}

// TooLarge returns advice for a module that exceeds the default size limit.
func TooLarge(size int) string {
	return fmt.Sprintf("the module is %.1f MiB, and a server accepts at most %d MiB by default; use fewer or smaller "+
		"dependencies, or ask the operator to set rules.module_size to at least %d", float64(size)/(1<<20),
		domain.DefaultModuleSize>>20, (size+1023)>>10)
}

func (in *Inspection) describe(m *meter.Module) {
	in.Functions = m.Functions
	if m.Memory != nil {
		in.Memory = m.Memory.Min
	}
	var all abi.Capabilities
	for _, i := range m.Imports {
		need := abi.Needs(i.Module, i.Name)
		all |= need
		one := Import{Module: i.Module, Name: i.Name}
		if words := need.Words(); len(words) > 0 {
			one.Capability = words[0]
		}
		if !slices.Contains(in.Imports, one) { // a script repeats one import in place of those it does not use
			in.Imports = append(in.Imports, one)
		}
	}
	in.Needs = append(in.Needs, all.Words()...)
	for _, e := range m.Exports {
		in.Exports = append(in.Exports, e.Name)
	}
}
