package imaging

import (
	"encoding/binary"
	"image"
	"math"
)

// An inkTable is the lookup table of a CMYK profile. It maps inks to CIELAB through a curve for each ink, a grid of
// four dimensions, and a curve for each result.
type inkTable struct {
	data                  []byte
	wide                  bool // the values have 16 bits
	points                int  // of the grid, along each ink
	grid                  int  // the index of its first value
	outputs               int  // the same for the curves of the results
	inputSize, outputSize int  // values of each curve
}

// newInkTable returns nil unless a profile has a perceptual table of the type lut8 or lut16, as press profiles do.
func newInkTable(profile []byte) *inkTable {
	tag := profileTag(completeProfile(profile, "CMYK"), "A2B0")
	if len(tag) < 52 || !hasAt(profile, 20, "Lab ") || !hasAt(tag, 0, "mft1", "mft2") || !hasAt(tag, 8, "\x04\x03") {
		return nil
	}
	t := &inkTable{data: tag[48:], wide: tag[3] == '2', points: int(tag[10]), inputSize: 256, outputSize: 256}
	values := len(t.data)
	if t.wide {
		t.inputSize, t.outputSize = int(binary.BigEndian.Uint16(tag[48:])), int(binary.BigEndian.Uint16(tag[50:]))
		t.data = tag[52:]
		values = len(tag[52:]) / 2
	}
	if min(t.points, t.inputSize, t.outputSize) < 2 || t.points > 64 {
		return nil
	}
	t.grid = 4 * t.inputSize
	t.outputs = t.grid + 3*t.points*t.points*t.points*t.points
	if t.outputs+3*t.outputSize > values {
		return nil
	}
	return t
}

// value returns a value from 0 to 1.
func (t *inkTable) value(i int) float64 {
	if t.wide {
		return float64(binary.BigEndian.Uint16(t.data[2*i:])) * (1.0 / 0xffff)
	}
	return float64(t.data[i]) * (1.0 / 0xff)
}

// locate returns the interval between some points that contains x, and the position within it.
func locate(x float64, points int) (int, float64) {
	x *= float64(points - 1)
	i := min(int(x), points-2)
	return i, x - float64(i)
}

func (t *inkTable) curve(start, size int, x float64) float64 {
	i, f := locate(x, size)
	return t.value(start+i)*(1-f) + t.value(start+i+1)*f
}

// lab interpolates between the five corners of the simplex that contains the inks.
func (t *inkTable) lab(inks [4]uint8) vector {
	var steps [5]struct { // by falling fraction
		fraction float64
		stride   int
	}
	at := t.grid
	stride := 3
	for n := range 4 {
		ink := 3 - n
		i, fraction := locate(t.curve(ink*t.inputSize, t.inputSize, float64(inks[ink])*(1.0/255)), t.points)
		for ; n > 0 && steps[n-1].fraction < fraction; n-- {
			steps[n] = steps[n-1]
		}
		steps[n].fraction, steps[n].stride = fraction, stride
		at += i * stride
		stride = stride * t.points
	}
	var v vector
	previous := 1.0
	for _, step := range steps {
		for i := range v {
			v[i] += (previous - step.fraction) * t.value(at+i)
		}
		at += step.stride
		previous = step.fraction
	}
	for i := range v {
		v[i] = t.curve(t.outputs+i*t.outputSize, t.outputSize, v[i])
		if t.wide {
			v[i] *= float64(0xffff) / 0xff00 // lut16 has the encoding of ICC version 2
		}
	}
	return vector{100 * v[0], 255*v[1] - 128, 255*v[2] - 128}
}

// convert replaces the inks in an image's four channels with opaque sRGB.
func (t *inkTable) convert(m *image.RGBA) {
	var encoded [4096]uint8
	for i := range encoded {
		v := float64(i) / float64(len(encoded)-1)
		encoded[i] = uint8(255*12.92*min(v, 0.0031308) + 0.5)
		if v > 0.0031308 {
			encoded[i] = uint8(255*(1.055*math.Pow(v, 1/2.4)-0.055) + 0.5)
		}
	}
	toRGB := sRGBPrimaries().toXYZ().inverse()
	for pixel := m.Pix; len(pixel) > 0; pixel = pixel[4:] {
		for i, v := range toRGB.apply(labToXYZ(t.lab([4]uint8(pixel)))) {
			pixel[i] = encoded[int(min(max(v, 0), 1)*float64(len(encoded)-1)+0.5)]
		}
		pixel[3] = 255
	}
}

func labToXYZ(lab vector) vector {
	const knee = 6.0 / 29
	y := (lab[0] + 16) / 116
	xyz := d50()
	for i, v := range [...]float64{y + lab[1]/500, y, y - lab[2]/200} {
		if v > knee {
			xyz[i] *= v * v * v
		} else {
			xyz[i] *= 3 * knee * knee * (v - 4.0/29)
		}
	}
	return xyz
}

// inksAsColors returns an image with the same bytes, whose channels can be scaled and hashed like colors.
func inksAsColors(m *image.CMYK) *image.RGBA {
	return &image.RGBA{Pix: m.Pix, Stride: m.Stride, Rect: m.Rect}
}
