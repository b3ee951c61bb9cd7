package moderation

import (
	"encoding/binary"

	"ticketing/domain"
)

// An authorFilter is a Bloom filter of authors. A filter is read far more often than an author's own record, so it is
// usually in the read cache. With 100 authors, it lets about 3% of the others through.
type authorFilter [128]byte

// filterBits returns an author's two bits. The end of an ID is random or a hash, whose lowest ten bits may be the slot.
func filterBits(author domain.ID) [2]uint16 {
	const size = uint16(8 * len(authorFilter{}))
	return [2]uint16{binary.BigEndian.Uint16(author[10:]) % size, binary.BigEndian.Uint16(author[12:]) % size}
}

func (f *authorFilter) add(author domain.ID) {
	for _, bit := range filterBits(author) {
		f[bit/8] |= 1 << (bit % 8)
	}
}

func (f *authorFilter) mayHave(author domain.ID) bool {
	bits := filterBits(author)
	return (f[bits[0]/8]>>(bits[0]%8))&(f[bits[1]/8]>>(bits[1]%8))&1 != 0
}
