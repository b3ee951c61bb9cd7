package imaging

import (
	"image"
	"image/color"
)

// A raster reads the rows of a decoded image as they appear after its EXIF orientation is applied. It never copies the
// whole image. The image's bounds must start at (0, 0).
type raster struct {
	image         image.Image
	orientation   int
	width, height int // upright
	opaque        bool
	palette       [256][4]uint8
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
			r.palette[i] = channelsOf(c)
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
	r.channels(row, out)
	if _, premultiplied := r.image.(*image.RGBA); !premultiplied && !r.opaque {
		premultiply(out)
	}
}

// channels writes an upright row as RGBA, which is premultiplied only if the image is an [image.RGBA].
func (r *raster) channels(row int, out [][4]uint8) {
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
	case *image.RGBA:
		read32(m.Pix, m.Stride, p, out)
	case *image.NRGBA:
		read32(m.Pix, m.Stride, p, out)
	case *image.RGBA64:
		read64(m.Pix, m.Stride, p, out)
	case *image.NRGBA64:
		read64(m.Pix, m.Stride, p, out)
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
			out[x] = channelsOf(m.At(p.x+x*p.dx, p.y+x*p.dy))
		}
	}
}

func readYCbCr(m *image.YCbCr, p path, out [][4]uint8) {
	// The chroma planes are smaller by powers of two, which the offset of one pixel reveals.
	shiftX := 0
	shiftY := 0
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

func channelsOf(c color.Color) [4]uint8 {
	n := color.NRGBAModel.Convert(c).(color.NRGBA)
	return [4]uint8{n.R, n.G, n.B, n.A}
}
