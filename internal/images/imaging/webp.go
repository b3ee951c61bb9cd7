package imaging

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"image"
	"io"
	"math"

	"golang.org/x/image/webp"
)

// A webpFile holds the chunks of a still image, or of the first frame of an animation.
type webpFile struct {
	meta          metadata
	canvas, frame image.Rectangle // empty in the simple format
	hasAlpha      bool
	hasFrames     bool   // according to the header; otherwise, decoders ignore ANMF chunks
	alpha, pixels []byte // chunks with their headers; nil if they are missing or cut off
}

const riffHeaderSize = 12

// readWebP ignores the length in the RIFF header, which some encoders get wrong.
func readWebP(file []byte) (w webpFile) {
	w.meta.bytesPerPixel = 2
	w.readChunks(file[riffHeaderSize:])
	if w.meta.lossy = hasAt(w.pixels, 0, "VP8 "); w.meta.lossy {
		w.meta.extraBytes = int64(len(w.pixels)) // the decoder copies the chunk
	}
	if !w.meta.lossy || w.alpha != nil {
		const maxHuffmanBytes = 2600 * 56 << 10 // groups of trees, which a small file can demand
		w.meta.bytesPerPixel = 10               // the pixels, a packed copy, and the images of the transforms
		w.meta.extraBytes += maxHuffmanBytes
	}
	if w.frame != w.canvas {
		w.meta.bytesPerPixel += 4
	}
	return w
}

func (w *webpFile) readChunks(data []byte) {
	const animationFlag, alphaFlag, frameHeaderSize = 0x02, 0x10, 16
	for len(data) >= 8 {
		size := int64(binary.LittleEndian.Uint32(data[4:]))
		needsFrame := w.hasFrames && (!w.meta.animated || w.pixels == nil) // browsers skip a frame without pixels
		if hasAt(data, 0, "ANMF") && needsFrame && len(data) >= 8+frameHeaderSize {
			w.meta.animated = true
			w.hasAlpha = true
			w.alpha = nil
			w.pixels = nil
			w.frame = webpBounds(data[8+6:]).Add(webpPoint(data[8:]).Mul(2))
			data = data[8+frameHeaderSize:] // the frame's own chunks
			continue
		} else if 8+size > int64(len(data)) {
			return
		}
		switch chunk, body := data[:8+size], data[8:8+size]; string(data[:4]) {
		case "VP8X":
			if len(body) >= 10 && w.canvas.Empty() && w.pixels == nil {
				w.canvas, w.frame, w.hasAlpha = webpBounds(body[4:]), webpBounds(body[4:]), body[0]&alphaFlag != 0
				w.hasFrames = body[0]&animationFlag != 0
			}
		case "ALPH":
			if w.hasAlpha && w.pixels == nil {
				w.alpha = chunk
			}
		case "VP8 ", "VP8L":
			if w.pixels == nil {
				w.pixels = chunk
			}
		case "EXIF":
			w.meta.readEXIF(body)
		case "ICCP":
			w.meta.profileParts = append(w.meta.profileParts[:0], body)
		}
		data = data[min(8+size+size&1, int64(len(data))):]
	}
}

// webpPoint reads two numbers of 24 bits.
func webpPoint(d []byte) image.Point {
	return image.Pt(int(d[0])|int(d[1])<<8|int(d[2])<<16, int(d[3])|int(d[4])<<8|int(d[5])<<16)
}

func webpBounds(data []byte) image.Rectangle {
	return image.Rectangle{Max: webpPoint(data).Add(image.Pt(1, 1))}
}

// still returns a file with only the frame's chunks.
func (w *webpFile) still() io.Reader {
	header := []byte("RIFF\x00\x00\x00\x00WEBP")
	alpha := w.alpha
	if !w.meta.lossy {
		alpha = nil
	}
	if !w.frame.Empty() { // the decoder checks the size before it allocates
		flags, x, y := byte(0x10*min(len(alpha), 1)), w.frame.Dx()-1, w.frame.Dy()-1
		header = append(append(header, "VP8X\x0a\x00\x00\x00"...), flags, 0, 0, 0,
			byte(x), byte(x>>8), byte(x>>16), byte(y), byte(y>>8), byte(y>>16))
	}
	size := len(header) - 8
	parts := []io.Reader{bytes.NewReader(header)}
	for _, chunk := range [][]byte{alpha, w.pixels} {
		parts = append(parts, bytes.NewReader(chunk), bytes.NewReader(make([]byte, len(chunk)&1)))
		size += len(chunk) + len(chunk)&1
	}
	binary.LittleEndian.PutUint32(header[4:], uint32(size))
	return io.MultiReader(parts...)
}

func webpMetadata(file []byte) metadata {
	m := readWebP(file).meta
	m.profile = profileForCopies(m.joinProfile(maxProfile))
	return m
}

func webpConfig(file []byte) (image.Config, error) {
	switch w := readWebP(file); {
	case w.pixels == nil:
		return image.Config{}, io.ErrUnexpectedEOF
	case !w.frame.In(w.canvas):
		return image.Config{}, errors.New("webp: the frame exceeds the canvas")
	case w.canvas.Empty():
		return webp.DecodeConfig(w.still())
	default:
		return image.Config{Width: w.canvas.Dx(), Height: w.canvas.Dy()}, nil
	}
}

// decodeWebP corrects the range of lossy images. VP8 stores luma from 16 to 235 and chroma from 16 to 240, but
// [image.YCbCr] means the full range.
func decodeWebP(ctx context.Context, file []byte) (image.Image, error) {
	w := readWebP(file)
	m, err := webp.Decode(contextReader{ctx, w.still()})
	if err != nil {
		return nil, err
	}
	planes, _ := m.(*image.YCbCr)
	switch m := m.(type) {
	case *image.NRGBA:
		m.Rect = m.Rect.Add(w.frame.Min)
	case *image.NYCbCrA:
		planes = &m.YCbCr
	}
	if planes != nil {
		planes.Rect = planes.Rect.Add(w.frame.Min) // the offset is even, so the chroma stays aligned
		expandRange(planes.Y, 16, 0, 219)
		expandRange(planes.Cb, 128, 128, 224)
		expandRange(planes.Cr, 128, 128, 224)
	}
	return m, nil
}

// expandRange maps the value from to the value to, and stretches span steps to 255.
func expandRange(plane []uint8, from, to, span float64) {
	var table [256]uint8
	for i := range table {
		table[i] = uint8(min(max(math.Round((float64(i)-from)*255/span+to), 0), 255))
	}
	for i, v := range plane {
		plane[i] = table[v]
	}
}
