package meter

import (
	"bytes"
	"encoding/binary"
)

const (
	cardLog2  = 9
	cardBytes = 1 << cardLog2

	// numCards covers the largest memory that a host grants, and the empty range at its end.
	numCards = maxGrowPages<<pageLog2>>cardLog2 + 1

	// maxStoreBytes is the size of the widest store. A store marks only the card of its first byte.
	maxStoreBytes = 8

	// operandBytes is the size of a memory.copy's destination, source and length, which precede the cards.
	operandBytes = 3 * 4
)

// CardTableBytes is the amount of a module's memory that a [CardTable] takes.
const CardTableBytes = operandBytes + numCards

// A CardTable records which parts of its memory a module has written, with one byte for each card of 512 bytes.
//
// It is for a module that starts each call by copying a saved heap over its working heap. [RewriteWithCards] removes
// that copy, and the host calls [CardTable.Restore] after each call instead, which copies only the written cards. The
// module sees the same heap and uses the same fuel either way.
//
// The module must be trusted to leave the table alone, and its memory must be limited to 64 MiB.
type CardTable struct {
	Address  uint32 // of CardTableBytes of memory that the module does not use
	Restorer int    // the index of the function whose first memory.copy restores the heap
}

// cardsAddress returns the address of the first card's byte.
func (t CardTable) cardsAddress() uint32 { return t.Address + operandBytes }

// cards returns the table's bytes for the range from address to end, which must be within the memory.
func (t CardTable) cards(memory []byte, address, end uint64) []byte {
	return memory[t.cardsAddress():][address>>cardLog2 : end>>cardLog2+1]
}

// Mark records that the host may write n bytes at an address. They must be within the memory.
func (t CardTable) Mark(memory []byte, address, n uint32) {
	cards := t.cards(memory, uint64(address), uint64(address)+uint64(n))
	for i := range cards {
		cards[i] = 1
	}
}

// Restore performs the copy that the last call skipped, for the cards that were written since the previous Restore. It
// reports false if the copy is out of bounds, which only a module with a corrupted memory can cause.
func (t CardTable) Restore(memory []byte) bool {
	saved := uint64(binary.LittleEndian.Uint32(memory[t.Address+4:]))
	return saved <= uint64(len(memory)) && t.restore(memory, memory[saved:], func(int) {})
}

// RestoreFrom is like Restore, but copies from an earlier state of the memory, and never reads the module's saved heap.
// It calls restored with an address in each written card.
func (t CardTable) RestoreFrom(memory, earlier []byte, restored func(address int)) bool {
	heap := uint64(binary.LittleEndian.Uint32(memory[t.Address:]))
	return heap <= uint64(len(earlier)) && t.restore(memory, earlier[heap:], restored)
}

// Clear marks all cards as unwritten.
func (t CardTable) Clear(memory []byte) { clear(memory[t.cardsAddress():][:numCards]) }

// restore copies the written cards of the heap from saved, which begins with the heap's first byte.
func (t CardTable) restore(memory, saved []byte, restored func(address int)) bool {
	operands := memory[t.Address:]
	heap := uint64(binary.LittleEndian.Uint32(operands))
	size := uint64(binary.LittleEndian.Uint32(operands[8:]))
	if heap+size > uint64(len(memory)) || size > uint64(len(saved)) {
		return false
	}

	first := heap - min(heap, maxStoreBytes) // a store can begin before the heap
	cards := t.cards(memory, first, heap+size)
	for i := 0; ; i++ {
		clean := bytes.IndexByte(cards[i:], 1)
		if clean < 0 {
			return true
		}

		i += clean
		cards[i] = 0
		card := (first>>cardLog2 + uint64(i)) << cardLog2
		from := max(card, heap)
		to := min(card+cardBytes+maxStoreBytes, heap+size)
		if from < to {
			copy(memory[from:to], saved[from-heap:])
			restored(int(from))
		}
	}
}
