package imaging

import (
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	"image/draw"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

func inspect(t testing.TB, file []byte) domain.Image {
	t.Helper()
	facts, err := NewDecoder().InspectImage(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	return facts
}

func convert(t testing.TB, file []byte) (domain.Image, domain.ImageFiles) {
	t.Helper()
	facts, files, err := NewDecoder().ConvertImage(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	return facts, files
}

func wantRefusal(t *testing.T, file []byte, kind domain.Kind, message string) {
	t.Helper()
	_, _, err := NewDecoder().ConvertImage(t.Context(), file)
	if e, ok := errors.AsType[*domain.Error](err); !ok || e.Kind != kind || !strings.Contains(e.Msg, message) {
		t.Errorf("got %v, want %v with %q", err, kind, message)
	}
}

func readFile(t testing.TB, path string) []byte {
	t.Helper()
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func metadataOf(t testing.TB, file []byte) metadata {
	t.Helper()
	f, err := detect(file)
	if err != nil {
		t.Fatal(err)
	}
	return f.metadata(file)
}

// pixelsOf decodes a stored file with the standard library alone.
func pixelsOf(t testing.TB, file domain.ImageFile) *image.RGBA {
	t.Helper()
	m, name, err := image.Decode(bytes.NewReader(file.Data))
	if err != nil {
		t.Fatal(err)
	}
	if file.MediaType != "image/"+name || m.Bounds() != image.Rect(0, 0, int(file.Width), int(file.Height)) {
		t.Errorf("a %s of %v is described as %s of %d × %d", name, m.Bounds(), file.MediaType, file.Width, file.Height)
	}
	out := image.NewRGBA(m.Bounds())
	draw.Draw(out, out.Rect, m, image.Point{}, draw.Src)
	return out
}

// difference returns the mean difference of a channel, or 255 for different sizes.
func difference(a, b *image.RGBA) float64 {
	if a.Rect != b.Rect {
		return 255
	}
	sum := 0
	for i, v := range a.Pix {
		sum += int(max(v, b.Pix[i]) - min(v, b.Pix[i]))
	}
	return float64(sum) / float64(len(a.Pix))
}

// distance returns the distance from a hash to the closest orientation of an image.
func distance(hash domain.PDQ, facts domain.Image) int {
	closest := hash.Distance(&facts.PDQ)
	for _, variant := range facts.Variants {
		closest = min(closest, hash.Distance(&variant))
	}
	return closest
}

func riffChunk(kind string, body []byte) []byte {
	return slices.Concat(binary.LittleEndian.AppendUint32([]byte(kind), uint32(len(body))), body, make([]byte, len(body)&1))
}

// extendedWebP gives a simple WebP file a canvas, and more chunks after its pixels.
func extendedWebP(file []byte, width, height int, chunks ...[]byte) []byte {
	const hasEXIF = 8
	w, h := width-1, height-1
	header := riffChunk("VP8X", []byte{hasEXIF, 0, 0, 0, byte(w), byte(w >> 8), 0, byte(h), byte(h >> 8), 0})
	return riffChunk("RIFF", slices.Concat([]byte("WEBP"), header, file[12:], slices.Concat(chunks...)))
}

// allocatedBy needs the process to itself, so no test of this package is parallel.
func allocatedBy(work func()) int64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	work()
	runtime.ReadMemStats(&after)
	return int64(after.TotalAlloc - before.TotalAlloc)
}

// wantEstimateHolds compares a file's weight in the pool with what it really allocates.
func wantEstimateHolds(t *testing.T, file []byte) {
	t.Helper()
	s, err := open(file)
	if err != nil {
		t.Fatal(err)
	}
	checked, converted := allocatedBy(func() { inspect(t, file) }), allocatedBy(func() { convert(t, file) })
	if checked > s.decodingBytes() || converted > s.decodingBytes()+s.encodingBytes() {
		t.Errorf("allocated %d and %d bytes, estimated %d and %d more", checked, converted, s.decodingBytes(), s.encodingBytes())
	}
}
