package imaging

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"io"
	"math"
)

// pngColors holds the bodies of the chunks that describe a PNG's color space.
type pngColors struct{ codes, compressedProfile, standard, gamma, chromaticities []byte }

func (p *pngColors) read(c pngChunk) {
	var body *[]byte
	switch string(c.kind()) {
	case "cICP":
		body = &p.codes
	case "iCCP":
		body = &p.compressedProfile
	case "sRGB":
		body = &p.standard
	case "gAMA":
		body = &p.gamma
	default:
		body = &p.chromaticities
	}
	if *body == nil {
		*body = c.body()
	}
}

// profile returns the color space as an ICC profile, which a JPEG copy can carry too, or nil for sRGB. The chunks take
// precedence in the order that the PNG specification defines.
func (p *pngColors) profile() []byte {
	if len(p.codes) == 4 {
		primaries, knownPrimaries := codedPrimaries(p.codes[0])
		if curve := codedCurve(p.codes[1]); knownPrimaries && curve != nil {
			return newProfile(primaries, curve)
		}
	}
	if _, compressed, ok := bytes.Cut(p.compressedProfile, []byte{0, 0}); ok { // after the name and the method
		if profile := profileForCopies(inflate(compressed)); profile != nil {
			return profile
		}
	}
	if p.standard != nil || len(p.gamma) != 4 || fraction(p.gamma) < 0.01 {
		return nil
	}
	primaries := sRGBPrimaries()
	gamma := 1 / fraction(p.gamma)
	custom := math.Abs(gamma/2.2-1) > 0.05 // many encoders write the values of sRGB
	for i := 0; len(p.chromaticities) == 32 && i < len(primaries); i++ {
		value := fraction(p.chromaticities[4*i:])
		custom, primaries[i] = custom || math.Abs(value-primaries[i]) > 0.001, value
	}
	if !custom {
		return nil
	}
	return newProfile(primaries, parametricCurve(gamma, 1, 0, 0, 0))
}

func fraction(data []byte) float64 { return float64(binary.BigEndian.Uint32(data)) / 100_000 }

// codedPrimaries looks up a code point of ITU-T H.273.
func codedPrimaries(code byte) (chromaticities, bool) {
	switch code {
	case 1:
		return sRGBPrimaries(), true
	case 5: // PAL
		return chromaticities{0.3127, 0.329, 0.64, 0.33, 0.29, 0.6, 0.15, 0.06}, true
	case 6, 7: // NTSC
		return chromaticities{0.3127, 0.329, 0.63, 0.34, 0.31, 0.595, 0.155, 0.07}, true
	case 9: // BT.2020
		return chromaticities{0.3127, 0.329, 0.708, 0.292, 0.17, 0.797, 0.131, 0.046}, true
	case 11: // DCI-P3
		return chromaticities{0.314, 0.351, 0.68, 0.32, 0.265, 0.69, 0.15, 0.06}, true
	case 12: // Display P3
		return chromaticities{0.3127, 0.329, 0.68, 0.32, 0.265, 0.69, 0.15, 0.06}, true
	}
	return chromaticities{}, false
}

// codedCurve looks up a transfer function of ITU-T H.273. It returns nil for others, including those of HDR.
func codedCurve(code byte) []byte {
	switch code {
	case 1, 6, 14, 15: // video, as BT.1886 displays it
		return parametricCurve(2.4, 1, 0, 0, 0)
	case 4:
		return parametricCurve(2.2, 1, 0, 0, 0)
	case 5:
		return parametricCurve(2.8, 1, 0, 0, 0)
	case 8:
		return parametricCurve(1, 1, 0, 0, 0)
	case 13: // sRGB
		return parametricCurve(2.4, 1/1.055, 0.055/1.055, 1/12.92, 0.04045)
	}
	return nil
}

// inflate returns at most maxProfile bytes, and nil for damaged data.
func inflate(compressed []byte) []byte {
	z, err := zlib.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil
	}
	data, err := io.ReadAll(io.LimitReader(z, maxProfile))
	if err != nil {
		return nil
	}
	return data
}
