package imaging

import (
	"encoding/binary"
	"math"
	"slices"
)

const (
	iccHeaderSize = 128
	maxProfile    = 60 << 10 // fits into one JPEG segment
)

// completeProfile returns an ICC profile for a color space without any bytes that follow it, or nil.
func completeProfile(data []byte, colorSpace string) []byte {
	if !hasAt(data, 16, colorSpace) || !hasAt(data, 36, "acsp") {
		return nil
	}
	if size := int64(binary.BigEndian.Uint32(data)); size >= iccHeaderSize && size <= int64(len(data)) {
		return data[:size]
	}
	return nil
}

// profileForCopies returns an RGB profile of at most maxProfile bytes, or nil. The copy of a gray image is in RGB too.
func profileForCopies(data []byte) []byte {
	data = data[:min(len(data), maxProfile)]
	curve := profileTag(completeProfile(data, "GRAY"), "kTRC")
	if hasAt(curve, 0, "curv", "para") && len(curve) < maxProfile/2 {
		return newProfile(sRGBPrimaries(), curve)
	}
	return completeProfile(data, "RGB ")
}

// profileTag returns the data of a tag, or nil.
func profileTag(profile []byte, name string) []byte {
	if len(profile) < iccHeaderSize+4 {
		return nil
	}
	entries := profile[iccHeaderSize+4:]
	for n := binary.BigEndian.Uint32(profile[iccHeaderSize:]); n > 0 && len(entries) >= 12; n-- {
		start := int64(binary.BigEndian.Uint32(entries[4:]))
		size := int64(binary.BigEndian.Uint32(entries[8:]))
		if hasAt(entries, 0, name) && start+size <= int64(len(profile)) {
			return profile[start : start+size]
		}
		entries = entries[12:]
	}
	return nil
}

// chromaticities are the x and y of white, red, green and blue.
type chromaticities [8]float64

func sRGBPrimaries() chromaticities {
	return chromaticities{0.3127, 0.329, 0.64, 0.33, 0.3, 0.6, 0.15, 0.06}
}

// d50 is the white of ICC profiles, in XYZ.
func d50() vector { return vector{0.9642, 1, 0.8249} }

// toXYZ returns the matrix that turns linear RGB into XYZ, adapted to D50 with the Bradford transform.
func (c chromaticities) toXYZ() matrix {
	xyz := func(i int) vector { return vector{c[2*i] / c[2*i+1], 1, (1 - c[2*i] - c[2*i+1]) / c[2*i+1]} }
	white := xyz(0)
	primaries := matrix{xyz(1), xyz(2), xyz(3)}
	bradford := matrix{{0.8951, -0.7502, 0.0389}, {0.2664, 1.7135, -0.0685}, {-0.1614, 0.0367, 1.0296}}
	weights := primaries.inverse().apply(white)
	from := bradford.apply(white)
	to := bradford.apply(d50())
	for i := range primaries {
		cones := bradford.apply(primaries[i])
		for j := range cones {
			cones[j] *= weights[i] * to[j] / from[j]
		}
		primaries[i] = bradford.inverse().apply(cones)
	}
	return primaries
}

// parametricCurve returns the tag of the function (a·x + b)^gamma, which is c·x below d.
func parametricCurve(gamma, a, b, c, d float64) []byte {
	return appendFixed([]byte("para\x00\x00\x00\x00\x00\x03\x00\x00"), gamma, a, b, c, d)
}

func appendFixed(data []byte, values ...float64) []byte {
	for _, v := range values {
		data = binary.BigEndian.AppendUint32(data, uint32(int32(math.Round(v*65536))))
	}
	return data
}

// newProfile returns a display profile of ICC version 4, or nil if the primaries span no color space.
func newProfile(primaries chromaticities, curve []byte) []byte {
	const description = "mluc\x00\x00\x00\x00\x00\x00\x00\x01\x00\x00\x00\x0cenUS\x00\x00\x00\x06\x00\x00\x00\x1c" +
		"\x00R\x00G\x00B"
	m := primaries.toXYZ()
	if slices.ContainsFunc(slices.Concat(m[0][:], m[1][:], m[2][:]), func(v float64) bool { return !(math.Abs(v) < 8) }) {
		return nil
	}
	xyz := func(v vector) []byte { return appendFixed([]byte("XYZ \x00\x00\x00\x00"), v[:]...) }
	const tagCount = 9
	profile := make([]byte, iccHeaderSize+4+12*tagCount)
	copy(profile[8:], "\x04\x00\x00\x00mntrRGB XYZ ")
	copy(profile[36:], "acsp")
	copy(profile[68:], appendFixed(nil, d50()[0], 1, d50()[2]))
	entry := binary.BigEndian.AppendUint32(nil, tagCount)
	add := func(data []byte, names ...string) {
		for _, name := range names {
			entry = binary.BigEndian.AppendUint32(append(entry, name...), uint32(len(profile)))
			entry = binary.BigEndian.AppendUint32(entry, uint32(len(data)))
		}
		profile = append(append(profile, data...), make([]byte, -len(data)&3)...)
	}
	add([]byte(description), "desc", "cprt")
	add(xyz(d50()), "wtpt")
	add(xyz(m[0]), "rXYZ")
	add(xyz(m[1]), "gXYZ")
	add(xyz(m[2]), "bXYZ")
	add(curve, "rTRC", "gTRC", "bTRC")
	copy(profile[iccHeaderSize:], entry)
	binary.BigEndian.PutUint32(profile, uint32(len(profile)))
	return profile
}

type (
	vector [3]float64
	matrix [3]vector // columns
)

func (m matrix) apply(v vector) (out vector) {
	for i := range out {
		out[i] = m[0][i]*v[0] + m[1][i]*v[1] + m[2][i]*v[2]
	}
	return out
}

func (m matrix) inverse() (out matrix) {
	cofactor := func(i, j int) float64 {
		return m[(i+1)%3][(j+1)%3]*m[(i+2)%3][(j+2)%3] - m[(i+1)%3][(j+2)%3]*m[(i+2)%3][(j+1)%3]
	}
	determinant := m[0][0]*cofactor(0, 0) + m[0][1]*cofactor(0, 1) + m[0][2]*cofactor(0, 2)
	for i := range out {
		for j := range out[i] {
			out[i][j] = cofactor(j, i) / determinant
		}
	}
	return out
}
