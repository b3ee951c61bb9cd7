package host

import (
	"bytes"
	"math"
	"runtime/debug"
	"slices"
	"testing"
	"unsafe"

	"github.com/tetratelabs/wazero"

	"ticketing/plugins/meter"
	"ticketing/plugins/rules"
)

func TestAlignedMemoryKeepsItsContentWhenItGrows(t *testing.T) {
	runtime := wazero.NewRuntime(t.Context())
	defer runtime.Close(t.Context())
	const wasm = "\x00asm\x01\x00\x00\x00\x05\x03\x01\x00\x21" // only a memory of 33 pages
	module, err := runtime.Instantiate(withAlignedMemory(t.Context()), []byte(wasm))
	if err != nil {
		t.Fatal(err)
	}
	memory := module.Memory()
	first, _ := memory.Read(0, hugePage)
	if address := uintptr(unsafe.Pointer(&first[0])); address%hugePage != 0 {
		t.Errorf("the memory starts at %#x", address)
	}
	copy(first, "data")
	collapse(first)
	for _, pages := range []uint32{1, 64, 1} { // 64 exceeds the capacity
		before, _ := memory.Grow(pages)
		want := make([]byte, (before+pages)*pageSize)
		copy(want, "data")
		if got, _ := memory.Read(0, memory.Size()); !bytes.Equal(got, want) {
			t.Fatalf("after growing by %d pages, the memory has %d bytes or other content", pages, len(got))
		}
	}
}

func TestOnlyModulesWithLargeDataUseHugePages(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	if names := withHugePages(t); !slices.Equal(names, []string{"toxicity"}) {
		t.Errorf("got %v", names)
	}
	debug.SetMemoryLimit(minMemoryLimit - 1)
	if names := withHugePages(t); names != nil {
		t.Errorf("with little memory, got %v", names)
	}
}

// withHugePages returns the built-in rules that use a huge page.
func withHugePages(t *testing.T) (names []string) {
	for _, r := range rules.Builtin() {
		module, err := meter.Inspect(r.Module, meter.Limits{})
		if err != nil {
			t.Fatal(err)
		}
		if (&version{admittedModule: &admittedModule{module: module}}).usesHugePage() {
			names = append(names, r.Name)
		}
	}
	return names
}
