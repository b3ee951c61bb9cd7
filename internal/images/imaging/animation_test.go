package imaging

import (
	"bytes"
	"encoding/binary"
	"image"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

func numbers(values ...int) (data []byte) {
	for _, v := range values {
		data = binary.BigEndian.AppendUint32(data, uint32(v))
	}
	return data
}

func frameControl(sequence int, r image.Rectangle) []byte {
	return append(numbers(sequence, r.Dx(), r.Dy(), r.Min.X, r.Min.Y), 0, 1, 0, 10, 0, 0)
}

// animatedPNG returns a file whose default image is not among its frames. All images need the same color type.
func animatedPNG(still image.Image, frames ...image.Image) []byte {
	file := testimage.WithChunk(testimage.PNG(still), "acTL", numbers(len(frames), 0))
	file, sequence := file[:len(file)-12], 0
	for _, frame := range frames {
		file = appendChunk(file, "fcTL", frameControl(sequence, frame.Bounds()))
		sequence++
		for c, rest := nextChunk(testimage.PNG(frame)[pngHeaderSize:]); c != nil; c, rest = nextChunk(rest) {
			for part := range slices.Chunk(c.body(), 1000) {
				file = appendChunk(file, "fdAT", numbers(sequence), part)
				sequence++
			}
		}
	}
	return appendChunk(file, "IEND")
}

func TestAnimatedPNGKeepsItsFirstDisplayedFrame(t *testing.T) {
	still, first, second := testimage.Photo(1, 96, 64), testimage.Photo(2, 96, 64), testimage.Photo(3, 96, 64)
	file := animatedPNG(still, first, second)
	control := bytes.Index(file, []byte("acTL"))
	wantSameCopy(t, testimage.PNG(first), map[string][]byte{"two frames": file, "one frame": animatedPNG(still, first),
		"second frame cut off": file[:len(file)-100]})
	wantSameCopy(t, testimage.PNG(still), map[string][]byte{
		"default image in the animation": testimage.WithChunk(file, "fcTL", frameControl(0, still.Rect)),
		"no frames":                      animatedPNG(still),
		"no animation control":           replaced(file, control, 'x'),
		"damaged animation control":      replaced(file, control+4, 1),
	})
	wantRefusal(t, file[:bytes.Index(file, []byte("fdAT"))+500], domain.Invalid, "incomplete")
	wantRefusal(t, animatedPNG(still, testimage.Photo(2, 97, 64)), domain.Invalid, "damaged")

	_, files := convert(t, animatedPNG(still, first.SubImage(image.Rect(4, 2, 90, 60))))
	if m := pixelsOf(t, files[domain.ImageFull]); m.Rect != still.Rect || m.RGBAAt(3, 2).A != 0 || m.RGBAAt(4, 2).A != 255 {
		t.Errorf("%v, outside %v, inside %v", m.Rect, m.At(3, 2), m.At(4, 2))
	}
}

func TestAnimatedPNGMatchesAsItsFrameAndItsDefaultImage(t *testing.T) {
	still, frame := testimage.Photo(1, 480, 360), testimage.Photo(2, 480, 360)
	stillHash, frameHash := inspect(t, testimage.PNG(still)).PDQ, inspect(t, testimage.PNG(frame)).PDQ
	if facts := inspect(t, animatedPNG(still, frame)); facts.PDQ != frameHash || distance(stillHash, facts) != 0 {
		t.Errorf("%d from the frame, %d from the default image", facts.PDQ.Distance(&frameHash), distance(stillHash, facts))
	}
	blank := image.NewRGBA(still.Rect)
	copy(blank.Pix, bytes.Repeat([]byte{255}, len(blank.Pix)))
	if facts := inspect(t, animatedPNG(still, blank)); facts.PDQ != stillHash || facts.Quality < domain.PDQMinQuality {
		t.Errorf("a blank frame hides the default image: quality %d", facts.Quality)
	}
}

func TestWebPKeepsTheImageThatIsDisplayed(t *testing.T) {
	file, other := readFile(t, "testdata/animated.webp"), readFile(t, "testdata/lossless.webp")
	frame := bytes.Index(file, []byte("ANMF"))
	emptyFrame := riffChunk("ANMF", file[frame+8:][:16])
	wantSameCopy(t, file, map[string][]byte{
		"a still image before the frames": slices.Concat(file[:frame], other[riffHeaderSize:], file[frame:]),
		"a still image after an empty frame": slices.Concat(file[:frame], emptyFrame, file[frame:],
			other[riffHeaderSize:]),
	})
	const flags = 20
	wantSameCopy(t, other, map[string][]byte{
		"frames in a still image": slices.Concat(replaced(file, flags, 0), other[riffHeaderSize:])})
}
