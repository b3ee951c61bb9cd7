package hashlist

import (
	"bytes"
	"flag"
	"image"
	"image/draw"
	"image/jpeg"
	"os"
	"path/filepath"
	"testing"

	"ticketing/domain"
	"ticketing/internal/images/imaging"
	"ticketing/test/testutil/testimage"
)

var imageDir = flag.String("images", "", "a directory of different images, for BenchmarkErrorRates")

func inspect(tb testing.TB, d *imaging.Decoder, file []byte) domain.Image {
	tb.Helper()
	img, err := d.InspectImage(tb.Context(), file)
	if err != nil {
		tb.Fatal(err)
	}
	return img
}

// nearMatch reports whether a list with only the PDQ hash of one image matches another.
func nearMatch(listed, img domain.Image) bool {
	var l List
	listed.SHA256 = domain.Digest{}
	l.Apply(&Change{Add: NewHashes(listed.Hashes())})
	_, found := l.Match(&img)
	return found
}

func TestEstimatedOrientationsMatch(t *testing.T) {
	d, photo := imaging.NewDecoder(), testimage.Photo(1, 640, 480)
	listed := inspect(t, d, testimage.JPEG(photo))
	for orientation := 1; orientation <= 8; orientation++ {
		img := inspect(t, d, testimage.JPEG(testimage.Stored(photo, orientation)))
		if img.Variants = nil; !nearMatch(listed, img) {
			t.Errorf("the hash of orientation %d does not match", orientation)
		}
	}
}

func cropped(m *image.RGBA, percent int) []byte {
	size := m.Bounds().Size()
	margin := size.Mul(percent).Div(100)
	return testimage.JPEG(m.SubImage(image.Rectangle{margin, size.Sub(margin)}))
}

var edits = map[string]func(*image.RGBA) []byte{
	"jpeg-30": func(m *image.RGBA) []byte {
		var b bytes.Buffer
		_ = jpeg.Encode(&b, m, &jpeg.Options{Quality: 30})
		return b.Bytes()
	},
	"half-size":    func(m *image.RGBA) []byte { return testimage.JPEG(testimage.Shrink(m, m.Rect.Dx()/2)) },
	"quarter-size": func(m *image.RGBA) []byte { return testimage.JPEG(testimage.Shrink(m, m.Rect.Dx()/4)) },
	"mirrored":     func(m *image.RGBA) []byte { return testimage.JPEG(testimage.Mirror(m)) },
	"turned":       func(m *image.RGBA) []byte { return testimage.JPEG(testimage.Stored(m, 6)) },
	"mirrored-half-size": func(m *image.RGBA) []byte {
		return testimage.JPEG(testimage.Mirror(testimage.Shrink(m, m.Rect.Dx()/2)))
	},
	"crop-1%": func(m *image.RGBA) []byte { return cropped(m, 1) },
	"crop-2%": func(m *image.RGBA) []byte { return cropped(m, 2) },
	"crop-5%": func(m *image.RGBA) []byte { return cropped(m, 5) },
}

// loadImage reads an image, and shrinks it to 1,280 pixels in width.
func loadImage(b *testing.B, path string) *image.RGBA {
	file, err := os.ReadFile(path)
	if err != nil {
		b.Fatal(err)
	}
	m, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		b.Fatal(path, err)
	}
	pixels := image.NewRGBA(m.Bounds())
	draw.Draw(pixels, pixels.Rect, m, pixels.Rect.Min, draw.Src)
	return testimage.Shrink(pixels, min(1280, pixels.Rect.Dx()))
}

// BenchmarkErrorRates counts the edited copies that a list of the originals misses, both as files and as hashes without
// variants, and the pairs of different images that match.
func BenchmarkErrorRates(b *testing.B) {
	paths, _ := filepath.Glob(filepath.Join(*imageDir, "*.[jp][pn]g"))
	if len(paths) == 0 {
		b.Skip("pass -images DIRECTORY")
	}
	d, counts := imaging.NewDecoder(), map[string]float64{}
	count := func(name string, applies bool) { counts[name] += map[bool]float64{true: 1}[applies] }
	var originals []domain.Image
	for _, path := range paths {
		m := loadImage(b, path)
		original := inspect(b, d, testimage.JPEG(m))
		if count("featureless", original.Quality < domain.PDQMinQuality); original.Quality < domain.PDQMinQuality {
			continue
		}
		for _, other := range originals {
			count("pairs", true)
			count("pairs-matched", nearMatch(other, original))
		}
		for name, edit := range edits {
			img := inspect(b, d, edit(m))
			count("missed/"+name, !nearMatch(original, img))
			img.Variants = nil
			count("missed-hash/"+name, !nearMatch(original, img))
		}
		originals = append(originals, original)
	}
	counts["images"], counts["ns/op"] = float64(len(originals)), 0
	for name, n := range counts {
		b.ReportMetric(n, name)
	}
}
