// Package pdq computes PDQ, Meta's 256-bit perceptual image hash.
//
// The image's luma is blurred, sampled on a 64 × 64 grid and transformed with a DCT. Each bit says whether one of the
// 16 × 16 lowest frequencies is above their median.
//
// The arithmetic is float32, in the same order as in Meta's implementation, because rounding decides the bits near the
// median. Explicit conversions keep the compiler from fusing multiplications and additions on some CPUs.
package pdq

import (
	"math"
	"slices"

	"ticketing/domain"
)

const (
	gridSize    = 64
	frequencies = 16
	minSide     = 5 // smaller images have no hash
)

type (
	grid     [gridSize][gridSize]float32
	spectrum [frequencies][frequencies]float32
)

// A Result holds the hashes of one image.
type Result struct {
	// Hashes starts with the hash of the image as it is. The others are those of its rotations and mirror images.
	Hashes  [8]domain.PDQ
	Quality uint8 // from 0 to 100
}

// Luma returns the brightness of a color, from 0 to 255.
func Luma(r, g, b uint8) float32 {
	return float32(299*int32(r)+587*int32(g)+114*int32(b)) / 1000
}

// Hash hashes an image at its full size. It calls read once for each row, from the top, to fill in the pixels' [Luma].
// It buffers about one row in 128.
func Hash(width, height int, read func(y int, luma []float32)) Result {
	if width < minSide || height < minSide {
		return Result{}
	}
	samples := downsample(width, height, read)
	s := samples.transform()
	result := Result{Quality: samples.quality()}
	for i := range result.Hashes {
		result.Hashes[i] = s.oriented(i).hash()
	}
	return result
}

// quality measures the gradients between neighboring samples.
func (g *grid) quality() uint8 {
	gradient := func(a, b float32) int {
		d := int(float32((a-b)*100) / 255)
		return max(d, -d)
	}
	sum := 0
	for i := range gridSize {
		for j := range gridSize - 1 {
			sum += gradient(g[j][i], g[j+1][i]) + gradient(g[i][j], g[i][j+1])
		}
	}
	return uint8(min(sum/90, 100))
}

// basis holds the DCT-II basis functions of the frequencies 1 to 16.
var basis = func() (b [frequencies][gridSize]float32) {
	scale := float64(float32(math.Sqrt(2.0 / gridSize)))
	for i := range b {
		for j := range b[i] {
			b[i][j] = float32(scale * math.Cos(math.Pi/2/gridSize*float64(i+1)*float64(2*j+1)))
		}
	}
	return b
}()

// transform applies the DCT along both axes.
func (g *grid) transform() *spectrum {
	var s spectrum
	for i := range s {
		var partial [gridSize]float32
		for k, weight := range &basis[i] {
			for j, sample := range &g[k] {
				partial[j] += float32(weight * sample)
			}
		}
		for k, value := range &partial {
			for j := range s[i] {
				s[i][j] += float32(value * basis[j][k])
			}
		}
	}
	return &s
}

// oriented returns the spectrum of one of the image's eight orientations. Bit 0 mirrors it horizontally, bit 1 mirrors
// it vertically, and bit 2 transposes it. Mirroring negates the odd frequencies, which have the even indexes.
func (s *spectrum) oriented(orientation int) *spectrum {
	var out spectrum
	for i := range s {
		for j, value := range &s[i] {
			if (orientation&1 != 0 && j%2 == 0) != (orientation&2 != 0 && i%2 == 0) {
				value = -value
			}
			if orientation&4 != 0 {
				out[j][i] = value
			} else {
				out[i][j] = value
			}
		}
	}
	return &out
}

func (s *spectrum) hash() (h domain.PDQ) {
	var sorted [frequencies * frequencies]float32
	for i := range s {
		copy(sorted[i*frequencies:], s[i][:])
	}
	slices.Sort(sorted[:])
	median := sorted[len(sorted)/2-1]
	for bit := range len(sorted) {
		if s[bit/frequencies][bit%frequencies] > median {
			h[len(h)-1-bit/8] |= 1 << (bit % 8)
		}
	}
	return h
}
