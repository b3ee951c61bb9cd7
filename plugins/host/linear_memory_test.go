package host

import (
	"bytes"
	"math"
	"runtime/debug"
	"slices"
	"sync"
	"testing"
	"unsafe"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"

	"ticketing/plugins/meter"
	"ticketing/plugins/rules"
)

func TestAlignedMemoryKeepsItsContentWhenItGrows(t *testing.T) {
	runtime := wazero.NewRuntime(t.Context())
	defer runtime.Close(t.Context())
	const wasm = "\x00asm\x01\x00\x00\x00\x05\x03\x01\x00\x21" // only a memory of 33 pages
	aligned := experimental.WithMemoryAllocator(t.Context(), &linearMemory{aligned: true})
	module, err := runtime.Instantiate(aligned, []byte(wasm))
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

func TestRecycledMemoryIsCleared(t *testing.T) {
	used := bytes.Repeat([]byte("secret"), pageSize)
	recycled := &sync.Pool{New: func() any { return new(used[:pageSize]) }}
	memory := (&linearMemory{recycled: recycled, capacity: 5 * pageSize}).Allocate(pageSize, 0)

	grown := memory.Reallocate(6 * pageSize)
	if &grown[0] != &used[0] || bytes.Contains(grown, []byte("secret")) {
		t.Error("the memory is not the recycled one, or has its data")
	}
}

func TestOnlyModulesWithLargeDataAreAligned(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	if names := alignedRules(t); !slices.Equal(names, []string{"toxicity"}) {
		t.Errorf("got %v", names)
	}
	debug.SetMemoryLimit(minMemoryLimit - 1)
	if names := alignedRules(t); names != nil {
		t.Errorf("with little memory, got %v", names)
	}
}

// alignedRules returns the built-in rules whose memory starts on a huge page.
func alignedRules(t *testing.T) (names []string) {
	for _, r := range rules.Builtin() {
		module, err := meter.Inspect(r.Module, meter.Limits{})
		if err != nil {
			t.Fatal(err)
		}
		if (&version{admittedModule: &admittedModule{module: module}}).alignsMemory() {
			names = append(names, r.Name)
		}
	}
	return names
}
