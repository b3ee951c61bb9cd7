package imaging

import (
	"bytes"
	"context"
	"encoding/binary"
	"image"
	"image/draw"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testimage"
)

// jpegHeader returns the start of a JPEG file without subsampling.
func jpegHeader(marker byte, width, height uint16, components byte) []byte {
	frame := append(binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16([]byte{8}, height), width), components)
	for id := range components {
		frame = append(frame, id+1, 0x11, 0)
	}
	return testimage.WithSegment([]byte("\xff\xd8\xff\xda\x00\x02"), marker, frame)
}

func TestBombsAreRefusedBeforeDecoding(t *testing.T) {
	for name, tc := range map[string]struct {
		file []byte
		want string
	}{
		"PNG":              {testimage.Bomb(5001, 5000), "5001 × 5000 pixels"},
		"long PNG":         {testimage.Bomb(16385, 1), "16384 pixels on a side"},
		"huge PNG":         {testimage.Bomb(1<<29, 1<<29), "megapixels"},
		"GIF":              {[]byte("GIF89a\xff\xff\xff\xff\x00\x00\x00;"), "megapixels"},
		"WebP":             {extendedWebP(readFile(t, "testdata/lossless.webp"), 16000, 16000), "megapixels"},
		"JPEG":             {jpegHeader(markerBaseline, 65535, 65535, 3), "megapixels"},
		"progressive CMYK": {jpegHeader(markerProgressive, 5000, 5000, 4), "too much memory"},
	} {
		t.Run(name, func(t *testing.T) {
			if n := allocatedBy(func() { wantRefusal(t, tc.file, domain.TooLarge, tc.want) }); n > 1<<20 {
				t.Errorf("allocated %d bytes", n)
			}
		})
	}
	for _, file := range [][]byte{testimage.Bomb(5000, 5000), testimage.Progressive(5000, 5000),
		jpegHeader(markerBaseline, 5000, 5000, 4), extendedWebP(readFile(t, "testdata/lossless.webp"), 5000, 5000)} {
		if _, err := open(file); err != nil {
			t.Errorf("%.16q at the limit: %v", file, err)
		}
	}
}

func TestMemoryEstimate(t *testing.T) {
	shortrun.Skip(t, "decodes large images")
	photo := testimage.Photo(1, 1200, 900)
	noise, deep := image.NewNRGBA(photo.Rect), image.NewNRGBA64(photo.Rect)
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	draw.Draw(deep, deep.Rect, photo, image.Point{}, draw.Src)
	for name, file := range map[string][]byte{"JPEG": testimage.PhonePhoto(photo), "noise": testimage.PNG(noise),
		"16 bits": testimage.PNG(deep), "wide": testimage.PNG(testimage.Photo(1, domain.MaxImageSide, 8)),
		"noisy JPEG": testimage.JPEG(noise), "tiny": testimage.PNG(testimage.Photo(1, 8, 8)),
		"animated":    animatedPNG(photo, photo.SubImage(photo.Rect.Inset(1))),
		"progressive": testimage.Progressive(2400, 1800)} {
		t.Run(name, func(t *testing.T) { wantEstimateHolds(t, file) })
	}
}

// Only the pool frees memory here. Each file allocates 100 MB, and then turns out to be incomplete, which takes no CPU
// time. BenchmarkImageMemory in test/server/forum measures complete files.
func TestFiftyLargestImagesStayWithinTheBound(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	runtime.GC()
	var before runtime.MemStats
	runtime.ReadMemStats(&before)
	d, file := NewDecoder(), testimage.Bomb(5000, 5000)
	var all sync.WaitGroup
	total := allocatedBy(func() {
		for range 50 {
			all.Go(func() {
				_, _, err := d.ConvertImage(t.Context(), file)
				var now runtime.MemStats
				runtime.ReadMemStats(&now)
				if grown := int64(now.HeapAlloc - before.HeapAlloc); grown > maxBound || domain.KindOf(err) != domain.Invalid {
					t.Errorf("the heap has grown by %d MiB: %v", grown>>20, err)
				}
			})
		}
		all.Wait()
	})
	if total < 50*100e6 {
		t.Errorf("the files allocated only %d bytes", total)
	}
}

func TestWaitingEndsWithTheRequest(t *testing.T) {
	d, file := NewDecoder(), testimage.PNG(fixturePhoto())
	if !d.pool.free.TryAcquire(d.pool.size) {
		t.Fatal("a new pool is in use")
	}
	ctx, cancel := context.WithCancel(t.Context())
	go cancel()
	if _, err := d.InspectImage(ctx, file); domain.KindOf(err) != domain.Unavailable {
		t.Errorf("with a full pool: %v", err)
	}
	d.pool.free.Release(d.pool.size)
	if _, err := d.InspectImage(t.Context(), file); err != nil || !d.pool.free.TryAcquire(d.pool.size) {
		t.Errorf("the pool is not free again: %v", err)
	}
}

func TestSmallBudget(t *testing.T) {
	subsampled := func(marker byte, width, height uint16) []byte {
		return bytes.Replace(jpegHeader(marker, width, height, 3), []byte{1, 0x11, 0}, []byte{1, 0x22, 0}, 1)
	}
	d := NewDecoderWithin(1)
	for name, tc := range map[string]struct {
		file []byte
		want string // an admitted header turns out to have no pixels
	}{
		"phone photo":  {subsampled(markerBaseline, 4032, 3024), "The JPEG file is"},
		"a larger one": {subsampled(markerBaseline, 5000, 5000), "memory for this JPEG file of 5000 × 5000"},
		"progressive":  {subsampled(markerProgressive, 4032, 3024), "not have enough memory"},
		"screenshot":   {testimage.Bomb(2560, 1440), "The PNG file is"},
		"large PNG":    {testimage.Bomb(4000, 4000), "not have enough memory"},
	} {
		if _, _, err := d.ConvertImage(t.Context(), tc.file); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", name, err, tc.want)
		}
	}
}
