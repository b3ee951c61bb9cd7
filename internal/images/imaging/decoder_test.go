package imaging

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"image"
	"image/color"
	"image/color/palette"
	"image/draw"
	"image/gif"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

// fixturePhoto returns the picture of the files in testdata.
func fixturePhoto() *image.RGBA { return testimage.Photo(1, 96, 64) }

func TestEditedCopiesMatchAndOtherPhotosDoNot(t *testing.T) {
	var previous domain.PDQ
	for seed := range uint64(16) {
		photo := testimage.Photo(seed, 640, 480)
		original := inspect(t, testimage.PhonePhoto(photo))
		edited := inspect(t, testimage.JPEG(testimage.Stored(testimage.Shrink(photo, 320), int(seed%8+1))))
		near, far := distance(original.PDQ, edited), distance(previous, edited)
		if near > domain.PDQMatchDistance || far < 80 || min(original.Quality, edited.Quality) < domain.PDQMinQuality {
			t.Errorf("seed %d: distances %d and %d, qualities %d and %d", seed, near, far, original.Quality, edited.Quality)
		}
		previous = original.PDQ
	}
}

func TestOrientations(t *testing.T) {
	photo := fixturePhoto()
	webp := func(name string) func(int) []byte {
		return func(o int) []byte {
			return extendedWebP(readFile(t, "testdata/"+name), 96, 64, riffChunk("EXIF", testimage.EXIF(o)))
		}
	}
	for name, tc := range map[string]struct {
		file      func(orientation int) []byte
		tolerance float64
	}{
		"JPEG":          {func(o int) []byte { return testimage.WithEXIF(testimage.JPEG(photo), o) }, 5},
		"PNG":           {func(o int) []byte { return testimage.WithEXIF(testimage.PNG(photo), o) }, 0},
		"lossless WebP": {webp("lossless.webp"), 0},
		"lossy WebP":    {webp("lossy.webp"), 5},
	} {
		for orientation := 1; orientation <= 8; orientation++ {
			facts, files := convert(t, tc.file(orientation))
			for _, size := range []domain.ImageSize{domain.ImageFull, domain.ImageThumbnail} {
				upright := pixelsOf(t, files[size])
				if d := difference(testimage.Stored(upright, orientation), photo); d > tc.tolerance {
					t.Errorf("%s, orientation %d, size %d: the pixels differ by %.1f", name, orientation, size, d)
				}
			}
			copied := inspect(t, files[domain.ImageFull].Data)
			if d := facts.PDQ.Distance(&copied.PDQ); d > 10 || facts.Width != copied.Width || facts.Height != copied.Height {
				t.Errorf("%s, orientation %d: %d × %d, and %d bits from the copy", name, orientation, facts.Width, facts.Height, d)
			}
		}
	}
}

// Gray images and JPEGs are hashed from their luma plane, and others through their colors.
func TestBothWaysOfHashingAgree(t *testing.T) {
	gray, colored := image.NewGray(image.Rect(0, 0, 203, 77)), testimage.Photo(1, 203, 77)
	draw.Draw(gray, gray.Rect, colored, image.Point{}, draw.Src)
	draw.Draw(colored, gray.Rect, gray, image.Point{}, draw.Src)
	for orientation := 1; orientation <= 8; orientation++ {
		if newRaster(gray, orientation).hash(white) != newRaster(colored, orientation).hash(white) {
			t.Errorf("orientation %d", orientation)
		}
	}
}

func TestCopiesHaveNoMetadata(t *testing.T) {
	secret, photo := []byte(testimage.Location), fixturePhoto()
	xmp := []byte("http://ns.adobe.com/xap/1.0/\x00" + testimage.Location)
	jpeg := testimage.WithSegment(testimage.WithSegment(testimage.PhonePhoto(photo), 0xfe, secret), markerAPP1, xmp)
	png := testimage.WithChunk(testimage.WithEXIF(testimage.PNG(photo), 1), "tEXt", slices.Concat([]byte("a\x00"), secret))
	webp := extendedWebP(readFile(t, "testdata/lossy.webp"), 96, 64, riffChunk("EXIF", testimage.EXIF(1)), riffChunk("XMP ", xmp))
	for _, file := range [][]byte{jpeg, png, webp, readFile(t, "testdata/animated.gif")} {
		file = append(file, secret...)
		facts, files := convert(t, file)
		for size, f := range files {
			for _, trace := range []string{testimage.Location, "Exif", "eXIf", "II*\x00", "Two frames"} {
				if bytes.Contains(f.Data, []byte(trace)) {
					t.Errorf("%s: size %d contains %q", facts.Format, size, trace)
				}
			}
		}
		if facts.SHA256 != sha256.Sum256(file) || facts.CopySHA256 != sha256.Sum256(files[domain.ImageFull].Data) {
			t.Errorf("%s: wrong digests", facts.Format)
		}
	}
}

func TestSizesOfCopies(t *testing.T) {
	for size, want := range map[image.Point]string{
		{3000, 1001}: "[jpeg 3000×1001 jpeg 640×214 png 12×4]", // a pasted photo
		{500, 400}:   "[png 500×400 png 500×400 png 12×10]",
		{16, 16}:     "[png 16×16 png 16×16 png 3×3]",
		{1, 1}:       "[png 1×1 png 1×1 png 1×1]",
		{2, 16384}:   "[png 2×16384 png 1×640 png 1×12]",
	} {
		_, files := convert(t, testimage.PNG(testimage.Photo(1, size.X, size.Y)))
		var got []string
		for _, f := range files {
			bounds := pixelsOf(t, f).Rect
			got = append(got, fmt.Sprintf("%s %d×%d", strings.TrimPrefix(f.MediaType, "image/"), bounds.Dx(), bounds.Dy()))
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%v: %v, want %s", size, got, want)
		}
	}
}

// A scaler that skips pixels turns fine stripes into black or white.
func TestShrinkingAverages(t *testing.T) {
	m := image.NewGray(image.Rect(0, 0, 1280, 64))
	for i := range m.Pix {
		m.Pix[i] = uint8(i % 2 * 254)
	}
	_, files := convert(t, testimage.PNG(m))
	for i, v := range pixelsOf(t, files[domain.ImageThumbnail]).Pix {
		if i%4 != 3 && v != 127 {
			t.Fatalf("byte %d is %d", i, v)
		}
	}
}

func TestLossyWebPHasTheFullRange(t *testing.T) {
	_, files := convert(t, readFile(t, "testdata/black-white.webp"))
	m := pixelsOf(t, files[domain.ImageFull])
	if left, right := m.RGBAAt(4, 8), m.RGBAAt(28, 8); max(left.R, left.G, left.B) > 1 || min(right.R, right.G, right.B) < 254 {
		t.Errorf("black is %v, and white is %v", left, right)
	}
}

func TestAnimations(t *testing.T) {
	facts, files := convert(t, readFile(t, "testdata/animated.gif"))
	if d := difference(pixelsOf(t, files[domain.ImageFull]), fixturePhoto()); !facts.Animated || d > 5 {
		t.Errorf("GIF: animated: %t, and %.1f from the first frame", facts.Animated, d)
	}
	if inspect(t, files[domain.ImageFull].Data).Animated {
		t.Error("the copy is animated")
	}
	// Browsers show the only frame of this APNG, and other decoders show its default image.
	if !inspect(t, testimage.WithChunk(testimage.PNG(fixturePhoto()), "acTL", []byte{0, 0, 0, 1, 0, 0, 0, 0})).Animated {
		t.Error("an APNG is not animated")
	}
}

func TestGIFFrameSmallerThanItsCanvas(t *testing.T) {
	var file bytes.Buffer
	frame := image.NewPaletted(image.Rect(10, 10, 20, 20), palette.WebSafe)
	if err := gif.EncodeAll(&file, &gif.GIF{Image: []*image.Paletted{frame}, Delay: []int{0},
		Config: image.Config{Width: 40, Height: 30}}); err != nil {
		t.Fatal(err)
	}
	facts, files := convert(t, file.Bytes())
	m := pixelsOf(t, files[domain.ImageFull])
	if facts.Animated || m.Rect.Max != image.Pt(40, 30) || m.RGBAAt(9, 9).A != 0 || m.RGBAAt(10, 10).A != 255 {
		t.Errorf("animated: %t, %v, outside %v, inside %v", facts.Animated, m.Rect, m.At(9, 9), m.At(10, 10))
	}
}

// A picture that is drawn only in the alpha channel is visible on one background.
func TestPictureInTheAlphaChannel(t *testing.T) {
	photo := testimage.Photo(1, 320, 240)
	original := inspect(t, testimage.PNG(photo))
	for _, ink := range []uint8{black, white} {
		m := image.NewNRGBA(photo.Rect)
		for i := range len(m.Pix) / 4 {
			gray := color.GrayModel.Convert(photo.At(i%320, i/320)).(color.Gray).Y
			copy(m.Pix[4*i:], []uint8{ink, ink, ink, gray ^ ^ink})
		}
		facts, files := convert(t, testimage.PNG(m))
		if d := original.PDQ.Distance(&facts.PDQ); d > 4 || facts.Quality < domain.PDQMinQuality {
			t.Errorf("ink %d: distance %d, quality %d", ink, d, facts.Quality)
		}
		if got := pixelsOf(t, files[domain.ImageFull]).RGBAAt(9, 9).A; got != m.NRGBAAt(9, 9).A {
			t.Errorf("ink %d: the copy's alpha is %d, want %d", ink, got, m.NRGBAAt(9, 9).A)
		}
	}
}

func TestTransparentWebP(t *testing.T) {
	facts, files := convert(t, readFile(t, "testdata/transparent.webp"))
	m := pixelsOf(t, files[domain.ImageFull])
	if len(facts.Variants) != 15 || m.RGBAAt(0, 0).A != 0 || m.RGBAAt(90, 60).A != 255 {
		t.Errorf("%d variants, corners %v and %v", len(facts.Variants), m.At(0, 0), m.At(90, 60))
	}
}

func TestBlankImageHasNoUsableHash(t *testing.T) {
	facts := inspect(t, testimage.PNG(image.NewGray(image.Rect(0, 0, 100, 100))))
	if facts.Quality != 0 || facts.Variants != nil {
		t.Errorf("quality %d, %d variants", facts.Quality, len(facts.Variants))
	}
}

func TestRefusals(t *testing.T) {
	jpeg, png := testimage.JPEG(fixturePhoto()), testimage.PNG(fixturePhoto())
	webp, gif := readFile(t, "testdata/lossy.webp"), readFile(t, "testdata/animated.gif")
	progressive := testimage.Progressive(8, 8)
	scan := string(progressive[bytes.Index(progressive, []byte{0xff, markerScan}) : len(progressive)-2])
	manyScans := strings.Replace(string(progressive), scan, strings.Repeat(scan, maxScans+1), 1)
	damaged := slices.Clone(png)
	damaged[len(png)/2]++
	for name, tc := range map[string]struct{ file, want string }{
		"empty":              {"", "is empty"},
		"text":               {"Hello.", "not a JPEG, PNG, GIF or WebP"},
		"HEIC":               {"\x00\x00\x00\x18ftypheic\x00\x00\x00\x00mif1heic", "HEIC files"},
		"AVIF":               {"\x00\x00\x00\x1cftypavif\x00\x00\x00\x00avifmif1miaf", "AVIF files"},
		"MP4":                {"\x00\x00\x00\x18ftypmp42\x00\x00\x00\x00mp42isom", "Video files"},
		"SVG":                {`<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg"/>`, "SVG files"},
		"half a JPEG":        {string(jpeg[:len(jpeg)/2]), "JPEG file is incomplete"},
		"half a PNG":         {string(png[:len(png)/2]), "PNG file is incomplete"},
		"half a WebP":        {string(webp[:len(webp)/2]), "WebP file is incomplete"},
		"part of a GIF":      {string(gif[:len(gif)/4]), "GIF file is incomplete"},
		"damaged PNG":        {string(damaged), "PNG file is damaged"},
		"arithmetic coding":  {strings.Replace(string(jpeg), "\xff\xc0", "\xff\xc9", 1), "Save it again"},
		"too many scans":     {manyScans, "Save it again"},
		"frame above canvas": {string(extendedWebP(webp, 8, 8)), "WebP file is damaged"},
		"no pixels":          {"GIF89a\x00\x00\x00\x00\x00\x00\x00;", "no pixels"},
	} {
		t.Run(name, func(t *testing.T) { wantRefusal(t, []byte(tc.file), domain.Invalid, tc.want) })
	}
	wantRefusal(t, append(png, make([]byte, domain.MaxImageBytes)...), domain.TooLarge, "at most 10 MB")
}
