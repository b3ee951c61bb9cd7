package imaging

import (
	"image"
	"slices"

	"ticketing/domain"
	"ticketing/internal/images/pdq"
)

// addHashes adds the hashes under which a list may have an image.
//
// A transparent image is hashed on white and on black, because a picture can be invisible on either, and without its
// alpha channel, as other hashers read it. The file's first hash that has enough quality is the main hash.
func addHashes(facts *domain.Image, r *raster) {
	results := []pdq.Result{r.hash(white)}
	hasMain := facts.Quality >= domain.PDQMinQuality
	if !hasMain {
		facts.PDQ = results[0].Hashes[0]
		facts.Quality = results[0].Quality
	}
	if !r.opaque {
		results = append(results, r.hash(black))
		if colors := r.hashWithoutAlpha(); !slices.Contains(results, colors) {
			results = append(results, colors)
		}
	}
	results = slices.DeleteFunc(results, func(h pdq.Result) bool { return h.Quality < domain.PDQMinQuality })
	if len(results) == 0 {
		return
	}
	var all []domain.PDQ
	for i := range results {
		all = append(all, results[i].Hashes[:]...)
	}
	if raw := r.hashSamples(); raw.Quality >= domain.PDQMinQuality && !slices.Contains(all, raw.Hashes[0]) {
		all = append(all, raw.Hashes[0]) // it identifies this file, so other orientations are of no use
	}
	if !hasMain {
		facts.PDQ = all[0]
		facts.Quality = results[0].Quality
		all = all[1:]
	}
	facts.Variants = append(facts.Variants, all...)
}

// hashSamples hashes an image as ThreatExchange's Python hasher does. That takes palette indexes for gray levels, and
// cyan, magenta and yellow for red, green and blue. It also ignores the EXIF orientation, and the hashes of other
// orientations are only estimates. The result is zero if none of this makes a difference.
func (r *raster) hashSamples() pdq.Result {
	switch m := r.image.(type) {
	case *image.Paletted:
		return newRaster(&image.Gray{Pix: m.Pix, Stride: m.Stride, Rect: m.Rect}, 1).hash(white)
	case *image.CMYK:
		return newRaster(inksAsColors(m), 1).hashWithoutAlpha()
	}
	switch {
	case r.orientation <= 1:
		return pdq.Result{}
	case r.opaque:
		return newRaster(r.image, 1).hash(white)
	}
	return newRaster(r.image, 1).hashWithoutAlpha()
}

// The backgrounds on which a transparent image is hashed.
const (
	black = 0
	white = 255
)

// hash computes the PDQ hashes of the upright image on a background.
func (r *raster) hash(background uint8) pdq.Result {
	switch m := r.image.(type) {
	case *image.YCbCr: // JPEG defines Y with the same coefficients as PDQ
		return r.hashPlane(m.Y, m.YStride)
	case *image.Gray:
		return r.hashPlane(m.Pix, m.Stride)
	}
	return r.hashColors(r.colors, background)
}

// hashWithoutAlpha uses the colors that the file has under its transparent pixels.
func (r *raster) hashWithoutAlpha() pdq.Result { return r.hashColors(r.channels, black) }

func (r *raster) hashColors(read func(row int, out [][4]uint8), background uint8) pdq.Result {
	colors := make([][4]uint8, r.width)
	return pdq.Hash(r.width, r.height, func(row int, luma []float32) {
		read(row, colors)
		for x := range colors[:len(luma)] {
			c := &colors[x]
			behind := ^c[3] & background
			luma[x] = pdq.Luma(c[0]+behind, c[1]+behind, c[2]+behind)
		}
	})
}

func (r *raster) hashPlane(plane []uint8, stride int) pdq.Result {
	var levels [256]float32 // a lookup is faster than a conversion
	for i := range levels {
		levels[i] = float32(i)
	}
	strip := columnStrip{left: -1}
	return pdq.Hash(r.width, r.height, func(row int, luma []float32) {
		p := r.path(row)
		from := plane
		fromStride := stride
		if p.dy != 0 {
			strip.load(plane, stride, r.width, p.x)
			p.x -= strip.left
			from = strip.pix
			fromStride = stripWidth
		}
		at, step := p.offsets(fromStride, 1)
		for x := range luma {
			luma[x] = levels[from[at]]
			at += step
		}
	})
}

const stripWidth = 32

// A columnStrip is a compact copy of neighboring columns. The rows of a sideways photo are stored as columns, and
// reading those in place would touch another memory page for each pixel.
type columnStrip struct {
	pix  []uint8
	left int
}

// load copies the strip that contains a column, unless it is the current one.
func (s *columnStrip) load(plane []uint8, stride, height, column int) {
	left := column / stripWidth * stripWidth
	if left == s.left {
		return
	}
	s.left, s.pix = left, slices.Grow(s.pix[:0], height*stripWidth)[:height*stripWidth]
	for y := range height {
		copy(s.pix[y*stripWidth:][:stripWidth], plane[y*stride+left:])
	}
}
