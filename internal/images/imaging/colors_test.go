package imaging

import (
	"bytes"
	"encoding/binary"
	"image"
	"math"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

// profileWith returns a profile with one tag.
func profileWith(colorSpace, name string, tag []byte) []byte {
	entry := binary.BigEndian.AppendUint32([]byte("\x00\x00\x00\x01"+name+"\x00\x00\x00\x90"), uint32(len(tag)))
	return replaced(iccProfile(colorSpace, append(entry, tag...)), 20, []byte("Lab ")...)
}

func TestColorSpaceOfPNGIsKept(t *testing.T) {
	number := func(n uint32) []byte { return binary.BigEndian.AppendUint32(nil, n) }
	linear := []byte("curv\x00\x00\x00\x00\x00\x00\x00\x00")
	plain := testimage.PNG(fixturePhoto())
	withGamma := testimage.WithChunk(plain, "gAMA", number(100_000))
	gray := append([]byte("a\x00\x00"), deflated(profileWith("GRAY", "kTRC", linear))...)
	const sRGBRed, displayP3Red = 0.4361, 0.5151 // X, in the profiles that the ICC and Apple publish
	for name, tc := range map[string]struct {
		file  []byte
		curve string // its start; empty without a profile
		red   float64
	}{
		"usual gamma":   {testimage.WithChunk(plain, "gAMA", number(45_455)), "", 0},
		"zero gamma":    {testimage.WithChunk(plain, "gAMA", number(0)), "", 0},
		"overridden":    {testimage.WithChunk(withGamma, "sRGB", []byte{0}), "", 0},
		"no primaries":  {testimage.WithChunk(withGamma, "cHRM", make([]byte, 32)), "", 0},
		"linear":        {withGamma, "para\x00\x00\x00\x00\x00\x03\x00\x00\x00\x01\x00\x00", sRGBRed},
		"Display P3":    {testimage.WithChunk(withGamma, "cICP", []byte{12, 13, 0, 1}), "para", displayP3Red},
		"gray and flat": {testimage.WithChunk(plain, "iCCP", gray), string(linear), sRGBRed},
	} {
		_, files := convert(t, tc.file)
		for _, f := range files[:domain.ImageBlurred] {
			profile, red := metadataOf(t, f.Data).profile, 0.0
			if i := bytes.Index(profile, []byte("rXYZ")); i >= 0 {
				red = float64(binary.BigEndian.Uint32(profile[binary.BigEndian.Uint32(profile[i+4:])+8:])) / 65536
			}
			if !bytes.Contains(profile, []byte(tc.curve)) || math.Abs(red-tc.red) > 0.001 {
				t.Errorf("%s: red is %.4f in %q", name, red, profile)
			}
		}
	}
}

// inkProfile describes a press on which only cyan has an effect: it darkens the paper from white to L* = 50.
func inkProfile() []byte {
	tag := append([]byte("mft2\x00\x00\x00\x00\x04\x03\x02\x00"), make([]byte, 36)...)
	const identity, white, gray = "\x00\x00\xff\xff", "\xff\x00\x80\x00\x80\x00", "\x7f\x80\x80\x00\x80\x00"
	repeat := func(s string, n int) []byte { return bytes.Repeat([]byte(s), n) }
	return profileWith("CMYK", "A2B0", slices.Concat(tag, []byte{0, 2, 0, 2}, repeat(identity, 4), repeat(white, 8),
		repeat(gray, 8), repeat(identity, 3)))
}

func withInkProfile(t testing.TB, profile []byte) []byte {
	return testimage.WithSegment(readFile(t, "testdata/cmyk.jpg"), markerAPP2,
		append([]byte(jpegProfilePrefix+"\x01\x01"), profile...))
}

func TestInksAreConvertedThroughTheirProfile(t *testing.T) {
	want := fixturePhoto()
	for p := want.Pix; len(p) > 0; p = p[4:] {
		lightness := 50 + 50*float64(p[0])/255 // the file's cyan is the opposite of red
		level := uint8(255 * (1.055*math.Pow((lightness+16)/116, 3/2.4) - 0.055))
		p[0], p[1], p[2] = level, level, level
	}
	for name, tc := range map[string]struct {
		profile []byte
		want    *image.RGBA
	}{"whole": {inkProfile(), want}, "grid cut off": {replaced(inkProfile(), 144+10, 9), fixturePhoto()}} {
		_, files := convert(t, withInkProfile(t, tc.profile))
		if d := difference(pixelsOf(t, files[domain.ImageFull]), tc.want); d > 5 {
			t.Errorf("%s: the pixels differ by %.1f", name, d)
		}
	}
}
