package imaging

import (
	"context"
	"encoding/binary"
	"errors"
	"image"
	"image/draw"
	"slices"
)

// firstPNGFrame finds the first frame of an animation that does not include the file's default image. Browsers show
// that frame, and programs without support for APNG show the default image. It returns the frame's fcTL chunk and the
// chunks after it, or nil if browsers show the default image.
func firstPNGFrame(file []byte) (control pngChunk, rest []byte) {
	animated := false
	afterDefault := false
	for c, rest := nextChunk(file[len(pngSignature):]); c != nil; c, rest = nextChunk(rest) {
		switch string(c.kind()) {
		case "acTL":
			animated = animated || (!afterDefault && c.length() == 8 && c.intact())
		case "IDAT":
			afterDefault = true
		case "fcTL":
			if animated && afterDefault {
				return c, rest
			} else if c.intact() {
				return nil, nil
			}
		}
	}
	return nil, nil
}

// decodePNGFrame decodes the result of [firstPNGFrame] onto a transparent canvas.
func decodePNGFrame(ctx context.Context, file []byte, control pngChunk, rest []byte) (image.Image, error) {
	const controlSize, sizeOffset = 26, len(pngSignature) + 8
	if len(control.body()) != controlSize {
		return nil, errors.New("png: invalid frame control")
	}
	point := func(data []byte) image.Point { // the bound keeps sums from overflowing
		return image.Pt(int(min(binary.BigEndian.Uint32(data), 1<<24)), int(min(binary.BigEndian.Uint32(data[4:]), 1<<24)))
	}
	header := pngHeader(file)
	size := control.body()[4:12]
	canvas := image.Rectangle{Max: point(header[sizeOffset:])}
	frame := image.Rectangle{Max: point(size)}.Add(point(control.body()[12:]))
	if frame.Empty() || !frame.In(canvas) {
		return nil, errors.New("png: the frame is empty or exceeds the canvas")
	}
	resized := appendChunk([]byte(pngSignature), "IHDR", size, header[sizeOffset+len(size):pngHeaderSize-4])
	m, err := decodePNGData(ctx, slices.Concat(resized, header[pngHeaderSize:]), &pngData{rest: rest, ofFrame: true})
	if err != nil || frame == canvas {
		return m, err
	}
	whole := image.NewRGBA(canvas)
	draw.Draw(whole, frame, m, image.Point{}, draw.Src)
	return whole, nil
}
