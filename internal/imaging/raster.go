package imaging

import (
	"image"
	"image/color"
	"slices"

	"ticketing/internal/pdq"
)

// A raster reads the rows of a decoded image as they appear after its EXIF orientation is applied. It never copies the
// whole image. The image's bounds must start at (0, 0).
type raster struct {
	image         image.Image
	orientation   int
	width, height int // upright
	opaque        bool
	palette       [256][4]uint8 // premultiplied
}

func newRaster(m image.Image, orientation int) *raster {
	r := &raster{image: m, orientation: orientation, width: m.Bounds().Dx(), height: m.Bounds().Dy()}
	if orientation >= 5 {
		r.width, r.height = r.height, r.width
	}
	if o, ok := m.(interface{ Opaque() bool }); ok {
		r.opaque = o.Opaque()
	}
	if p, ok := m.(*image.Paletted); ok {
		for i, c := range p.Palette {
			r.palette[i] = premultiplied(c)
		}
	}
	return r
}

// A path is the line of stored pixels that forms an upright row.
type path struct{ x, y, dx, dy int }

func (r *raster) path(row int) path {
	right, bottom := r.image.Bounds().Dx()-1, r.image.Bounds().Dy()-1
	switch r.orientation {
	case 2:
		return path{right, row, -1, 0}
	case 3:
		return path{right, bottom - row, -1, 0}
	case 4:
		return path{0, bottom - row, 1, 0}
	case 5:
		return path{row, 0, 0, 1}
	case 6:
		return path{row, bottom, 0, -1}
	case 7:
		return path{right - row, bottom, 0, -1}
	case 8:
		return path{right - row, 0, 0, 1}
	}
	return path{0, row, 1, 0}
}

// offsets returns the offset of the path's first pixel in a buffer, and the distance to each next one.
func (p path) offsets(stride, pixelSize int) (at, step int) {
	return p.y*stride + p.x*pixelSize, p.dy*stride + p.dx*pixelSize
}

// colors writes an upright row as premultiplied RGBA.
func (r *raster) colors(row int, out [][4]uint8) {
	p := r.path(row)
	switch m := r.image.(type) {
	case *image.YCbCr:
		readYCbCr(m, p, out)
	case *image.NYCbCrA:
		readYCbCr(&m.YCbCr, p, out)
		at, step := p.offsets(m.AStride, 1)
		for x := range out {
			out[x][3] = m.A[at+x*step]
		}
		premultiply(out)
	case *image.RGBA:
		read32(m.Pix, m.Stride, p, out)
	case *image.NRGBA:
		if read32(m.Pix, m.Stride, p, out); !r.opaque {
			premultiply(out)
		}
	case *image.RGBA64:
		read64(m.Pix, m.Stride, p, out)
	case *image.NRGBA64:
		read64(m.Pix, m.Stride, p, out)
		premultiply(out)
	case *image.CMYK:
		read32(m.Pix, m.Stride, p, out)
		for x, c := range out {
			red, green, blue := color.CMYKToRGB(c[0], c[1], c[2], c[3])
			out[x] = [4]uint8{red, green, blue, 255}
		}
	case *image.Paletted:
		at, step := p.offsets(m.Stride, 1)
		for x := range out {
			out[x] = r.palette[m.Pix[at+x*step]]
		}
	case *image.Gray:
		readGray(m.Pix, m.Stride, 1, p, out)
	case *image.Gray16:
		readGray(m.Pix, m.Stride, 2, p, out)
	default:
		for x := range out {
			out[x] = premultiplied(m.At(p.x+x*p.dx, p.y+x*p.dy))
		}
	}
}

func readYCbCr(m *image.YCbCr, p path, out [][4]uint8) {
	// The chroma planes are smaller by powers of two, which the offset of one pixel reveals.
	shiftX, shiftY := 0, 0
	for m.COffset(1<<shiftX, 0) == 0 {
		shiftX++
	}
	for m.COffset(0, 1<<shiftY) == 0 {
		shiftY++
	}
	for i := range out {
		c := p.y>>(shiftY&3)*m.CStride + p.x>>(shiftX&3)
		red, green, blue := color.YCbCrToRGB(m.Y[p.y*m.YStride+p.x], m.Cb[c], m.Cr[c])
		o := &out[i]
		o[0], o[1], o[2], o[3] = red, green, blue, 255
		p.x, p.y = p.x+p.dx, p.y+p.dy
	}
}

func read32(pix []uint8, stride int, p path, out [][4]uint8) {
	at, step := p.offsets(stride, 4)
	for x := range out {
		out[x] = [4]uint8(pix[at : at+4])
		at += step
	}
}

// read64 keeps the high byte of each channel.
func read64(pix []uint8, stride int, p path, out [][4]uint8) {
	at, step := p.offsets(stride, 8)
	for x := range out {
		out[x] = [4]uint8{pix[at], pix[at+2], pix[at+4], pix[at+6]}
		at += step
	}
}

func readGray(pix []uint8, stride, pixelSize int, p path, out [][4]uint8) {
	at, step := p.offsets(stride, pixelSize)
	for x := range out {
		v := pix[at+x*step]
		out[x] = [4]uint8{v, v, v, 255}
	}
}

func premultiply(row [][4]uint8) {
	for x := range row {
		if c := &row[x]; c[3] != 255 {
			for i := range 3 {
				c[i] = uint8((uint32(c[i])*uint32(c[3]) + 127) / 255)
			}
		}
	}
}

func premultiplied(c color.Color) [4]uint8 {
	r, g, b, a := c.RGBA()
	return [4]uint8{uint8(r >> 8), uint8(g >> 8), uint8(b >> 8), uint8(a >> 8)}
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
	colors := make([][4]uint8, r.width)
	return pdq.Hash(r.width, r.height, func(row int, luma []float32) {
		r.colors(row, colors)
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
		p, from, fromStride := r.path(row), plane, stride
		if p.dy != 0 {
			strip.load(plane, stride, r.width, p.x)
			p.x, from, fromStride = p.x-strip.left, strip.pix, stripWidth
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
