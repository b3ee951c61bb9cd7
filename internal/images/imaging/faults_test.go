package imaging

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"image"
	"image/color/palette"
	"image/draw"
	"image/gif"
	"math/rand/v2"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

func replaced(file []byte, offset int, with ...byte) []byte {
	file = slices.Clone(file)
	copy(file[offset:], with)
	return file
}

func deflated(data []byte) []byte {
	var out bytes.Buffer
	z := zlib.NewWriter(&out)
	_, _ = z.Write(data)
	_ = z.Close()
	return out.Bytes()
}

// grayPNG returns a file of 2 × 2 pixels, with the given compressed rows.
func grayPNG(data []byte) []byte {
	file := testimage.PNG(image.NewGray(image.Rect(0, 0, 2, 2)))
	return testimage.WithChunk(slices.Concat(file[:33], file[len(file)-12:]), "IDAT", data)
}

func palettedPhoto() *image.Paletted {
	m := image.NewPaletted(fixturePhoto().Rect, palette.Plan9)
	draw.Draw(m, m.Rect, fixturePhoto(), image.Point{}, draw.Src)
	return m
}

func encodeGIF(t testing.TB, m image.Image) []byte {
	var file bytes.Buffer
	if err := gif.Encode(&file, m, nil); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// wantSameCopy checks that the faulty forms of a file have its pixels.
func wantSameCopy(t *testing.T, sound []byte, faulty map[string][]byte) {
	_, want := convert(t, sound)
	for name, file := range faulty {
		_, got, err := NewDecoder().ConvertImage(t.Context(), file)
		if err != nil || got[domain.ImageFull].SHA256 != want[domain.ImageFull].SHA256 {
			t.Errorf("%s: the copy differs: %v", name, err)
		}
	}
}

func TestJPEGWithAllPixelsIsAccepted(t *testing.T) {
	for _, file := range [][]byte{testimage.JPEG(fixturePhoto()), readFile(t, "testdata/progressive.jpg")} {
		open := file[:len(file)-2]
		faulty := map[string][]byte{"no end marker": open, "half an end marker": file[:len(file)-1],
			"another picture": slices.Concat(open, []byte("SEFH"), file)}
		for seed := range byte(20) {
			trailer := make([]byte, 200_000)
			_, _ = rand.NewChaCha8([32]byte{seed}).Read(trailer)
			faulty["trailer "+string('a'+seed)] = slices.Concat(open, trailer)
		}
		wantSameCopy(t, file, faulty)
	}
}

func TestPNGWithAllPixelsIsAccepted(t *testing.T) {
	rows := []byte{0, 10, 20, 0, 30, 40}
	data := deflated(rows)
	file := grayPNG(data)
	end := len(file) - 12
	wantSameCopy(t, file, map[string][]byte{
		"checksum of a text":      replaced(testimage.WithChunk(file, "tEXt", []byte("a\x00b")), 41, 'c'),
		"checksum of a gamma":     replaced(testimage.WithChunk(file, "gAMA", []byte{0, 1, 0, 0}), 44, 1),
		"checksum of the data":    replaced(file, end-4, 0, 0, 0, 0),
		"checksum of the stream":  grayPNG(replaced(data, len(data)-4, 0, 0, 0, 0)),
		"no last chunk":           file[:end],
		"no checksums":            file[:end-8],
		"an extra row":            grayPNG(deflated(append(rows, 0, 50, 60))),
		"bytes after the stream":  grayPNG(append(data, 1, 2, 3)),
		"palette of a gray image": testimage.WithChunk(file, "PLTE", []byte{1, 2, 3}),
		"transparency too long":   testimage.WithChunk(file, "tRNS", make([]byte, 6)),
	})
}

func TestGIFWithAllPixelsIsAccepted(t *testing.T) {
	file := encodeGIF(t, palettedPhoto())
	const frame = 13 + 3*256
	wantSameCopy(t, file, map[string][]byte{
		"small canvas":      replaced(file, 6, 95, 0, 63, 0),
		"no canvas":         replaced(file, 6, 0, 0, 0, 0),
		"no terminator":     file[:len(file)-2],
		"unknown extension": slices.Insert(slices.Clone(file), frame, '!', 0x42, 1, 7, 0),
	})
	const lessHigh = 60
	wantSameCopy(t, encodeGIF(t, palettedPhoto().SubImage(image.Rect(0, 0, 96, lessHigh))),
		map[string][]byte{"extra rows": replaced(replaced(file, 8, lessHigh), frame+7, lessHigh)})
	wantRefusal(t, replaced(file, frame+1, 0, 0xff), domain.TooLarge, "pixels on a side")
}

func TestWebPWithAllPixelsIsAccepted(t *testing.T) {
	file := readFile(t, "testdata/lossy.webp")
	extended := extendedWebP(file, 96, 64, riffChunk("XMP ", make([]byte, 100)))
	wantSameCopy(t, file, map[string][]byte{
		"short RIFF length":  replaced(file, 4, 100, 0),
		"metadata cut off":   extended[:len(extended)-50],
		"alpha only flagged": replaced(extended, 20, 0x10),
	})
}

func TestFileCutOffInsideItsPixelsIsRefused(t *testing.T) {
	for _, file := range [][]byte{testimage.JPEG(fixturePhoto()), readFile(t, "testdata/progressive.jpg"),
		testimage.PNG(fixturePhoto()), encodeGIF(t, palettedPhoto()), readFile(t, "testdata/transparent.webp")} {
		const afterPixels = 32 // at most
		for size := len(file) - afterPixels; size > 12; size-- {
			if size%97 == 0 || file[size] == 0xff && file[0] == 0xff { // also between the scans of a JPEG
				wantRefusal(t, file[:size], domain.Invalid, "incomplete")
			}
		}
	}
}

func TestAnimatedWebPKeepsItsFirstFrame(t *testing.T) {
	file := readFile(t, "testdata/animated.webp")
	facts, files := convert(t, file)
	if d := difference(pixelsOf(t, files[domain.ImageFull]), fixturePhoto()); !facts.Animated || d > 5 {
		t.Errorf("animated: %t, and %.1f from the first frame", facts.Animated, d)
	}
	moved := replaced(file, bytes.Index(file, []byte("ANMF"))+8, 2) // four pixels to the right
	wantRefusal(t, moved, domain.Invalid, "damaged")
	_, files = convert(t, replaced(moved, 24, 99))
	m := pixelsOf(t, files[domain.ImageFull])
	if m.Rect.Dx() != 100 || m.RGBAAt(3, 0).A != 0 || m.RGBAAt(4, 0).A != 255 {
		t.Errorf("%v, outside %v, inside %v", m.Rect, m.At(3, 0), m.At(4, 0))
	}
}

func TestEmptyChunksAllocateNothing(t *testing.T) {
	file := testimage.PNG(fixturePhoto())
	for _, kind := range []string{"prVt", "IDAT"} {
		empty := testimage.WithChunk(file, kind, nil)[33:45]
		end := len(file) - len(empty)
		wantEstimateHolds(t, slices.Concat(file[:33], bytes.Repeat(empty, 50_000), file[33:end],
			bytes.Repeat(empty, 50_000), file[end:]))
	}
}

// The decoder gets as many bytes as pngRowBytes says, for every layout of rows.
func TestEveryPNGLayout(t *testing.T) {
	zeros := testimage.WithChunk(grayPNG(deflated(make([]byte, 2000))), "PLTE", []byte{1, 2, 3})
	for colorType, depths := range map[byte][]byte{0: {1, 2, 4, 8, 16}, 2: {8, 16}, 3: {1, 4, 8}, 4: {8, 16}, 6: {8, 16}} {
		for _, depth := range depths {
			for i := range uint32(18) {
				header := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, 1+i/2), 1+i*5%11)
				header = append(header, depth, colorType, 0, 0, byte(i%2))
				inspect(t, slices.Delete(testimage.WithChunk(zeros, "IHDR", header), 8, 33))
			}
		}
	}
}
