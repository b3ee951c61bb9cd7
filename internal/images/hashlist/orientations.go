package hashlist

import "ticketing/domain"

// Orientations returns the PDQ hashes with which an image is looked up, the upright one first. It returns none for an
// image of low quality. If the image has no variants, because a caller sent only its hash, they are estimated.
func Orientations(img *domain.Image) []domain.PDQ {
	if img.PDQ.IsZero() || img.Quality < domain.PDQMinQuality {
		return nil
	}
	all := append(make([]domain.PDQ, 0, 9), img.PDQ)
	if len(img.Variants) > 0 {
		return append(all, img.Variants...)
	}
	all = append(all, transposed(&img.PDQ))
	for _, h := range all[:2] {
		all = append(all, inverted(h, 0x5555, 0x5555), inverted(h, 0xffff, 0), inverted(h, 0xaaaa, 0x5555))
	}
	return all
}

// Bit 16 × row + column of a hash says whether the DCT coefficient of the frequencies row + 1 and column + 1 exceeds
// the median. Swapping an image's axes transposes the coefficients, and mirroring it negates those with an odd
// frequency along that axis. The median is close to zero, so negating a coefficient nearly always inverts its bit.

// rowOffset returns where a row's 16 bits start in a hash, in big-endian order.
func rowOffset(row int) int { return 30 - 2*row }

// inverted inverts the bits of one mask in the even rows, and those of another in the odd rows.
func inverted(h domain.PDQ, even, odd uint16) domain.PDQ {
	for row := range 16 {
		mask := [...]uint16{even, odd}[row%2]
		h[rowOffset(row)] ^= byte(mask >> 8)
		h[rowOffset(row)+1] ^= byte(mask)
	}
	return h
}

func transposed(h *domain.PDQ) (out domain.PDQ) {
	for row := range 16 {
		for column := range 16 {
			bit := h[rowOffset(row)+1-column/8] >> (column % 8) & 1
			out[rowOffset(column)+1-row/8] |= bit << (row % 8)
		}
	}
	return out
}
