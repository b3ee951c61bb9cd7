package host

import (
	"encoding/binary"
	"math/rand/v2"

	"ticketing/domain"
)

// A random generates the random numbers of one call. It is seeded from the item and the rule's name, so an item gets
// the same numbers on every machine.
type random struct {
	pcg    rand.PCG
	seeded bool
}

// next returns the next number. Its arguments are used only for the first number of a call, to seed the generator.
func (r *random) next(seed uint64, rule string) uint64 {
	if !r.seeded {
		var b [8]byte
		binary.LittleEndian.PutUint64(b[:], seed)
		r.pcg.Seed(seed, domain.Hash64(b[:], []byte(rule)))
		r.seeded = true
	}
	return r.pcg.Uint64()
}
