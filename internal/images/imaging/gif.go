package imaging

import (
	"bytes"
	"compress/lzw"
	"context"
	"encoding/binary"
	"errors"
	"image"
	"image/color"
	"io"
)

// A gifFile describes a GIF up to its second frame. Package image/gif refuses several faults that browsers ignore, and
// forgets the color of the transparent index, which other hashers use.
type gifFile struct {
	canvas, frame        image.Rectangle // like browsers, the canvas grows to contain the first frame
	colors               []byte
	transparent          int // an index, or -1
	interlaced, animated bool
	data                 []byte // from the first frame's code size on; nil if the file ends before that
}

const gifHeaderSize = 13

func readGIF(file []byte) (g gifFile) {
	g.transparent = -1
	if len(file) < gifHeaderSize {
		return g
	}
	point := func(data []byte) image.Point {
		return image.Pt(int(binary.LittleEndian.Uint16(data)), int(binary.LittleEndian.Uint16(data[2:])))
	}
	g.canvas.Max = point(file[6:])
	for data := g.readColors(file[10], file[gifHeaderSize:]); len(data) > 10 && data[0] != ';'; {
		switch data[0] {
		case '!':
			if g.data == nil && hasAt(data, 1, "\xf9\x04") { // a graphic control extension
				g.transparent = -1
				if data[3]&1 != 0 {
					g.transparent = int(data[6])
				}
			}
			data = skipBlocks(data[2:])
		case ',':
			if g.animated = g.data != nil; g.animated {
				return g
			}
			g.frame = image.Rectangle{Max: point(data[5:])}.Add(point(data[1:]))
			g.interlaced = data[9]&0x40 != 0
			g.canvas.Max = image.Pt(max(g.canvas.Max.X, g.frame.Max.X), max(g.canvas.Max.Y, g.frame.Max.Y))
			if data = g.readColors(data[9], data[10:]); len(data) > 0 {
				g.data, data = data, skipBlocks(data[1:])
			}
		default: // padding
			data = data[1:]
		}
	}
	return g
}

// readColors reads the color table that a descriptor's flags announce, if any.
func (g *gifFile) readColors(flags byte, data []byte) (rest []byte) {
	if flags&0x80 == 0 {
		return data
	}
	size := min(3<<(flags&7+1), len(data))
	g.colors = data[:size]
	return data[size:]
}

func skipBlocks(data []byte) []byte {
	at := 0
	for at < len(data) && data[at] != 0 {
		at += 1 + int(data[at])
	}
	return data[min(at+1, len(data)):]
}

// gifMetadata counts the indexes, and a canvas if the frame does not fill it.
func gifMetadata(file []byte) metadata {
	return metadata{bytesPerPixel: 5, animated: readGIF(file).animated}
}

func gifConfig(file []byte) (image.Config, error) {
	if len(file) < gifHeaderSize {
		return image.Config{}, io.ErrUnexpectedEOF
	}
	size := readGIF(file).canvas.Max
	return image.Config{Width: size.X, Height: size.Y}, nil
}

// decodeGIF decodes the first frame.
func decodeGIF(ctx context.Context, file []byte) (image.Image, error) {
	g := readGIF(file)
	switch {
	case g.data == nil:
		return nil, io.ErrUnexpectedEOF
	case g.colors == nil:
		return nil, errors.New("gif: no color table")
	}
	m := &image.Paletted{Rect: g.frame, Palette: g.palette()}
	if g.transparent >= 0 {
		m.Rect = g.canvas
	}
	m.Pix, m.Stride = bytes.Repeat([]byte{byte(g.transparent)}, m.Rect.Dx()*m.Rect.Dy()), m.Rect.Dx()
	indexes := contextReader{ctx, lzw.NewReader(&gifBlocks{rest: g.data[1:]}, lzw.LSB, int(g.data[0]))}
	passes := [][2]int{{0, 1}} // the first row, and the distance to each next one
	if g.interlaced {
		passes = [][2]int{{0, 8}, {4, 8}, {2, 4}, {1, 2}}
	}
	for _, pass := range passes {
		for y := g.frame.Min.Y + pass[0]; y < g.frame.Max.Y; y += pass[1] {
			if _, err := io.ReadFull(indexes, m.Pix[m.PixOffset(g.frame.Min.X, y):][:g.frame.Dx()]); err != nil {
				return nil, err
			}
		}
	}
	return m, nil
}

// palette has a color for every index. Those that the file does not define are black.
func (g *gifFile) palette() color.Palette {
	var table [3 * 256]byte
	copy(table[:], g.colors)
	p := make(color.Palette, 256)
	for i := range p {
		c := color.NRGBA{table[3*i], table[3*i+1], table[3*i+2], 255}
		if i == g.transparent {
			c.A = 0
		}
		p[i] = c
	}
	return p
}

// gifBlocks reads a sequence of blocks, each of which starts with its length.
type gifBlocks struct{ block, rest []byte }

func (b *gifBlocks) Read(p []byte) (int, error) {
	if len(b.block) == 0 {
		if len(b.rest) < 2 || b.rest[0] == 0 {
			return 0, io.EOF
		}
		end := min(1+int(b.rest[0]), len(b.rest))
		b.block, b.rest = b.rest[1:end], b.rest[end:]
	}
	n := copy(p, b.block)
	b.block = b.block[n:]
	return n, nil
}
