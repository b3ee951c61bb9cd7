package logo

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/color"
	"image/draw"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

var translucent = color.NRGBA{200, 100, 0, 128}

func file(t testing.TB, pixels image.Image, format string) []byte {
	encoded, _, err := encode(pixels, format)
	if err != nil {
		t.Fatal(err)
	}
	return encoded
}

func flat(width, height int) image.Image {
	pixels := image.NewNRGBA(image.Rect(0, 0, width, height))
	draw.Draw(pixels, pixels.Rect, image.NewUniform(translucent), image.Point{}, draw.Src)
	return pixels
}

// withSize changes the dimensions that a PNG file declares.
func withSize(png []byte, width, height uint32) []byte {
	png = slices.Clone(png)
	binary.BigEndian.PutUint32(png[16:], width)
	binary.BigEndian.PutUint32(png[20:], height)
	binary.BigEndian.PutUint32(png[29:], crc32.ChecksumIEEE(png[12:29]))
	return png
}

// check verifies that a result is a small image that matches its description.
func check(t *testing.T, logo domain.Logo, stored []byte) image.Image {
	t.Helper()
	pixels, format, err := image.Decode(bytes.NewReader(stored))
	if err != nil || pixels.Bounds().Size() != image.Pt(logo.Width, logo.Height) ||
		MediaType(logo.File) != "image/"+format || len(stored) > domain.MaxLogoBytes {
		t.Fatalf("%+v, %d bytes of %s: %v", logo, len(stored), format, err)
	}
	return pixels
}

func TestPrepareScalesAndKeepsOnlyPixels(t *testing.T) {
	const script = "<script>alert(1)</script>"
	for _, tc := range []struct {
		format   string
		from, to image.Point
	}{
		{"png", image.Pt(40, 20), image.Pt(40, 20)},
		{"png", image.Pt(300, 300), image.Pt(256, 256)},
		{"png", image.Pt(5000, 1), image.Pt(640, 1)},
		{"jpeg", image.Pt(1280, 100), image.Pt(640, 50)},
	} {
		logo, stored, err := Prepare(append(file(t, flat(tc.from.X, tc.from.Y), tc.format), script...))
		if err != nil {
			t.Fatal(err)
		}
		pixels := check(t, logo, stored)
		if pixels.Bounds().Size() != tc.to || bytes.Contains(stored, []byte(script)) {
			t.Errorf("%+v becomes %+v", tc, logo)
		}
		got := color.RGBAModel.Convert(pixels.At(tc.to.X-1, 0)).(color.RGBA)
		if tc.format == "png" && (got.A != 128 || got.R < 99 || got.R > 101) {
			t.Errorf("%+v: the color becomes %v", tc, got)
		}
	}
}

func TestNoiseIsScaledUntilItFits(t *testing.T) {
	noise := image.NewNRGBA(image.Rect(0, 0, 200, 200))
	_, _ = rand.NewChaCha8([32]byte{45}).Read(noise.Pix) // never fails
	logo, stored, err := Prepare(file(t, noise, "png"))
	if err != nil {
		t.Fatal(err)
	}
	check(t, logo, stored)
}

func TestPrepareRejects(t *testing.T) {
	png, jpeg := file(t, flat(8, 8), "png"), file(t, flat(8, 8), "jpeg")
	for name, tc := range map[string]struct {
		upload []byte
		want   string
	}{
		"empty":      {nil, "PNG or JPEG"},
		"SVG":        {[]byte(`<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>`), "PNG or JPEG"},
		"truncated":  {png[:len(png)-20], "damaged"},
		"large file": {append(slices.Clone(png), make([]byte, MaxUploadBytes)...), "1 MB"},
		"large size": {withSize(png, 50_000, 50_000), "50000 × 50000"},
		"extra rows": {withSize(png, 8, 1), "damaged"},
		"many scans": {append(slices.Clone(jpeg), bytes.Repeat([]byte{0xff, 0xda}, maxScans)...), "too many scans"},
	} {
		_, _, err := Prepare(tc.upload)
		if domain.KindOf(err) != domain.Invalid || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", name, err, tc.want)
		}
	}
}

func FuzzPrepare(f *testing.F) {
	f.Add(file(f, flat(3, 2), "png"))
	f.Add(file(f, flat(3, 2), "jpeg"))
	f.Fuzz(func(t *testing.T, upload []byte) {
		if logo, stored, err := Prepare(upload); err == nil {
			check(t, logo, stored)
		} else if domain.KindOf(err) != domain.Invalid {
			t.Fatal(err)
		}
	})
}
