package meter_test

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"ticketing/plugins/meter"
	"ticketing/test/testutil/racerun"
)

// The layout of the memory in these tests. The heap starts and ends within a card.
const (
	heapAddress  = 4_099
	heapSize     = 20_000
	savedAddress = 32 << 10
	storeOffset  = 700
)

var cardTable = meter.CardTable{Address: 64 << 10, Restorer: 0}

// writers returns a module whose functions take three i32 values. The first restores the heap, and the others write:
// with memory.copy, with memory.fill, and with each kind of store. They are exported as "0", "1" and so on.
func writers(more ...[]byte) (wasm []byte, functions int) {
	operands := []byte{localGet, 0, localGet, 1, localGet, 2}
	copies := body(0, operands, []byte{0xfc, 10, 0, 0})
	bodies := [][]byte{copies, copies, body(0, operands, []byte{0xfc, 11, 0})}

	toI64, toF32, toF64 := []byte{0xac}, []byte{0xb2}, []byte{0xb7}
	for i, convert := range [][]byte{nil, toI64, toF32, toF64, nil, nil, toI64, toI64, toI64} {
		store := append([]byte{0x36 + byte(i), 0}, u32(storeOffset)...)
		bodies = append(bodies, body(0, []byte{localGet, 0, localGet, 1}, convert, store))
	}
	bodies = append(bodies, more...)

	exports := [][]byte{export("memory", 2, 0)}
	for i := range bodies {
		exports = append(exports, export(fmt.Sprint(i), 0, i))
	}
	return slices.Concat([]byte("\x00asm\x01\x00\x00\x00"),
		section(1, vec([]byte{0x60, 3, 0x7f, 0x7f, 0x7f, 0})),
		section(3, vec(slices.Repeat([][]byte{{0}}, len(bodies))...)),
		section(5, []byte{1, 0, 4}),
		section(7, vec(exports...)),
		section(10, vec(bodies...))), len(bodies)
}

// A writerInstance is an instance of writers whose heap and saved heap have the same random bytes.
type writerInstance struct {
	api.Module
	tank   *tank
	memory []byte
}

func startWriters(t *testing.T, config wazero.RuntimeConfig, metered []byte) writerInstance {
	r := wazero.NewRuntimeWithConfig(t.Context(), config)
	t.Cleanup(func() { _ = r.Close(context.Background()) })
	k := &tank{budget: 1 << 40}
	k.install(t, r)
	m, err := r.InstantiateWithConfig(t.Context(), metered, bare())
	if err != nil {
		t.Fatal(err)
	}

	memory, _ := m.Memory().Read(0, m.Memory().Size())
	_, _ = rand.NewChaCha8([32]byte{}).Read(memory[heapAddress:][:heapSize])
	copy(memory[savedAddress:], memory[heapAddress:][:heapSize])
	return writerInstance{m, k, memory}
}

func (w writerInstance) call(t *testing.T, function int, args ...uint64) {
	if _, err := w.ExportedFunction(fmt.Sprint(function)).Call(t.Context(), args...); err != nil {
		t.Fatal(err)
	}
}

func TestCardsRestoreWhatAFullCopyRestores(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	wasm, functions := writers()
	withCards, _, err := meter.RewriteWithCards(wasm, meter.Limits{}, cardTable)
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range engines {
		t.Run(e.name, func(t *testing.T) {
			got := startWriters(t, e.config(), withCards)
			want := startWriters(t, e.config(), rewrite(t, wasm, meter.Limits{}))
			rng := rand.New(rand.NewPCG(7, 8))
			for range 5_000 {
				function := 1 + rng.IntN(functions-1)
				edge := []int{512 * (6 + rng.IntN(44)), heapAddress, heapAddress + heapSize}[rng.IntN(3)]
				args := []uint64{uint64(edge - 9 + rng.IntN(12)), uint64(rng.IntN(savedAddress)), uint64(rng.IntN(1_100))}
				if function > 2 {
					args[0] -= storeOffset
					args[1] = uint64(rng.Uint32())
				}

				got.call(t, function, args...)
				want.call(t, function, args...)
				if !bytes.Equal(got.memory[:cardTable.Address], want.memory[:cardTable.Address]) {
					t.Fatalf("function %d with %v has written something else", function, args)
				}

				got.call(t, 0, heapAddress, savedAddress, heapSize)
				want.call(t, 0, heapAddress, savedAddress, heapSize)
				restored := cardTable.Restore(got.memory)
				if !restored || !bytes.Equal(got.memory[:cardTable.Address], want.memory[:cardTable.Address]) {
					t.Fatalf("function %d with %v has left a trace", function, args)
				}
			}

			if a, b := got.tank.used(got), want.tank.used(want); a != b {
				t.Errorf("%d units of fuel with cards, and %d without", a, b)
			}
		})
	}
}

func TestCardsRestoreOnlyWhatIsMarked(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	wasm, _ := writers()
	withCards, _, _ := meter.RewriteWithCards(wasm, meter.Limits{}, cardTable)
	w := startWriters(t, engines[0].config(), withCards)
	original := bytes.Clone(w.memory[:savedAddress])

	const marked, unmarked = 5_000, 9_000
	clear(w.memory[marked:][:2_000])
	clear(w.memory[unmarked:][:2_000])
	cardTable.Mark(w.memory, marked, 2_000)
	w.call(t, 0, heapAddress, savedAddress, heapSize)
	cardTable.Restore(w.memory)

	clear(original[unmarked:][:2_000])
	if !bytes.Equal(w.memory[:savedAddress], original) {
		t.Error("the marked range must be restored, and the other one must not")
	}

	w.call(t, 0, heapAddress, uint64(len(w.memory)), heapSize)
	if cardTable.Restore(w.memory) {
		t.Error("a copy from beyond the memory has succeeded")
	}
}

func TestWritesWithoutABarrierAreRejected(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	vectorStore := body(0, []byte{localGet, 0, localGet, 1, 0xfd, 17, 0xfd, 11, 0, 0})
	wasm, _ := writers(vectorStore)
	rewrite(t, wasm, meter.Limits{})

	_, _, err := meter.RewriteWithCards(wasm, meter.Limits{}, cardTable)
	if err == nil || !strings.Contains(err.Error(), "no write barrier") {
		t.Errorf("got %v", err)
	}
}
