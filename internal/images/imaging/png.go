package imaging

import (
	"bytes"
	"compress/zlib"
	"context"
	"encoding/binary"
	"errors"
	"hash"
	"hash/adler32"
	"hash/crc32"
	"image"
	"image/png"
	"io"
	"slices"
)

const (
	pngSignature  = "\x89PNG\r\n\x1a\n"
	pngHeaderSize = len(pngSignature) + 25 // with the chunk IHDR
)

// A pngChunk is a chunk with its length, type and checksum. The last one of a file may be cut off after its type.
type pngChunk []byte

// appendChunk appends a chunk whose body consists of the given parts.
func appendChunk(file []byte, kind string, body ...[]byte) []byte {
	start := len(file)
	file = append(append(file, 0, 0, 0, 0), kind...)
	for _, part := range body {
		file = append(file, part...)
	}
	binary.BigEndian.PutUint32(file[start:], uint32(len(file)-start-8))
	return binary.BigEndian.AppendUint32(file, crc32.ChecksumIEEE(file[start+4:]))
}

// nextChunk returns nil at the end of the image.
func nextChunk(data []byte) (c pngChunk, rest []byte) {
	if len(data) < 8 || hasAt(data, 4, "IEND") {
		return nil, nil
	}
	size := min(12+pngChunk(data).length(), int64(len(data)))
	return data[:size], data[size:]
}

func (c pngChunk) length() int64 { return int64(binary.BigEndian.Uint32(c)) }
func (c pngChunk) kind() []byte  { return c[4:8] }
func (c pngChunk) body() []byte  { return c[8:min(8+c.length(), int64(len(c)))] }
func (c pngChunk) cutOff() bool  { return int64(len(c)) < 12+c.length() }

func (c pngChunk) intact() bool {
	return !c.cutOff() && crc32.ChecksumIEEE(c[4:len(c)-4]) == binary.BigEndian.Uint32(c[len(c)-4:])
}

func pngMetadata(file []byte) (m metadata) {
	var colors pngColors
	for c, rest := nextChunk(file[len(pngSignature):]); c != nil; c, rest = nextChunk(rest) {
		switch body := c.body(); string(c.kind()) {
		case "IHDR":
			if len(body) == 13 { // 16-bit channels and interlacing each double the memory
				m.bytesPerPixel = max(m.bytesPerPixel, 4*float64(1+body[8]/16)*float64(1+body[12]&1))
			}
		case "acTL":
			m.animated = true // even a single frame can differ from the default image
		case "eXIf":
			if c.intact() {
				m.readEXIF(body)
			}
		case "cICP", "iCCP", "sRGB", "gAMA", "cHRM":
			if c.intact() {
				colors.read(c)
			}
		}
	}
	if control, _ := firstPNGFrame(file); control != nil {
		m.hiddenDefault, m.bytesPerPixel = true, 2*m.bytesPerPixel+4 // both images, and the frame's canvas
	}
	m.profile = colors.profile()
	return m
}

// pngHeader returns the start of a file with only the chunks that the decoder needs. Like browsers, it leaves out a
// palette or a transparent color that does not suit the color type.
func pngHeader(file []byte) []byte {
	const gray, rgb, indexed = 0, 2, 3
	header, rest := nextChunk(file[len(pngSignature):])
	if len(header) != 25 || header.cutOff() || string(header.kind()) != "IHDR" {
		return file[:min(len(file), pngHeaderSize)] // the decoder names the fault
	}
	depth, colorType := header.body()[8], header.body()[9]
	var palette, transparency []byte
	for c, rest := nextChunk(rest); c != nil && string(c.kind()) != "IDAT"; c, rest = nextChunk(rest) {
		switch n := len(c.body()); {
		case string(c.kind()) == "PLTE" && palette == nil && colorType == indexed && c.intact():
			palette = appendChunk(nil, "PLTE", c.body()[:min(n, 3<<min(depth, 8))])
		case string(c.kind()) == "tRNS" && transparency == nil && c.intact() &&
			((colorType == gray && n == 2) || (colorType == rgb && n == 6) || (palette != nil && n <= 256)):
			transparency = c
		}
	}
	const zlibHeader = "\x78\x01"
	return appendChunk(slices.Concat(file[:pngHeaderSize], palette, transparency), "IDAT", []byte(zlibHeader))
}

func pngConfig(file []byte) (image.Config, error) {
	return png.DecodeConfig(bytes.NewReader(pngHeader(file)))
}

// decodePNG decodes the image that browsers show first.
func decodePNG(ctx context.Context, file []byte) (image.Image, error) {
	if control, rest := firstPNGFrame(file); control != nil {
		return decodePNGFrame(ctx, file, control, rest)
	}
	return decodeDefaultPNG(ctx, file)
}

func decodeDefaultPNG(ctx context.Context, file []byte) (image.Image, error) {
	return decodePNGData(ctx, pngHeader(file), &pngData{rest: file[len(pngSignature):]})
}

// decodePNGData gives the decoder a new file with exactly the image's rows, so that faults in other chunks and after
// the last row do not matter.
func decodePNGData(ctx context.Context, header []byte, data *pngData) (image.Image, error) {
	z, err := zlib.NewReader(data)
	if err != nil {
		return nil, err
	}
	rows := &pngRows{
		data:     data,
		inflated: z,
		left:     pngRowBytes(pngChunk(header[len(pngSignature):]).body()),
		sum:      adler32.New(),
		block:    make([]byte, 32<<10),
	}
	return png.Decode(contextReader{ctx, io.MultiReader(bytes.NewReader(header), rows)})
}

// pngRowBytes returns the size of the inflated rows, given the body of a valid header.
func pngRowBytes(header []byte) (total int64) {
	width := int64(binary.BigEndian.Uint32(header))
	height := int64(binary.BigEndian.Uint32(header[4:]))
	bits := int64(header[8]) * [...]int64{0: 1, 2: 3, 3: 1, 4: 2, 6: 4}[header[9]]
	passes := []struct{ x, y, dx, dy int64 }{{0, 0, 1, 1}}
	if interlaced := header[12] != 0; interlaced {
		passes = []struct{ x, y, dx, dy int64 }{
			{0, 0, 8, 8}, {4, 0, 8, 8}, {0, 4, 4, 8}, {2, 0, 4, 4}, {0, 2, 2, 4}, {1, 0, 2, 2}, {0, 1, 1, 2}}
	}
	for _, p := range passes {
		if columns := (width - p.x + p.dx - 1) / p.dx; columns > 0 {
			total += (height - p.y + p.dy - 1) / p.dy * (1 + (columns*bits+7)/8) // each row starts with its filter
		}
	}
	return total
}

// pngData reads the bodies of a file's IDAT chunks, or of a frame's fdAT chunks.
type pngData struct {
	body, rest []byte
	ofFrame    bool
	suspect    bool // a chunk had a wrong checksum
}

func (d *pngData) Read(p []byte) (int, error) {
	for len(d.body) == 0 {
		var c pngChunk
		c, d.rest = nextChunk(d.rest)
		switch {
		case c == nil, d.ofFrame && string(c.kind()) == "fcTL":
			d.rest = nil
			return 0, io.EOF
		case d.ofFrame && string(c.kind()) == "fdAT":
			d.body = c.body()[min(4, len(c.body())):] // after the sequence number
		case !d.ofFrame && string(c.kind()) == "IDAT":
			d.body = c.body()
		default:
			continue
		}
		d.suspect = d.suspect || (!c.cutOff() && !c.intact())
	}
	n := copy(p, d.body)
	d.body = d.body[n:]
	return n, nil
}

var errPNGChecksum = errors.New("png: invalid checksum")

// pngRows reads as the rest of a file after [pngHeader], with the rows in uncompressed deflate blocks.
type pngRows struct {
	data     *pngData
	inflated io.Reader
	left     int64 // bytes of rows
	sum      hash.Hash32

	block, chunks, unread []byte
}

func (r *pngRows) Read(p []byte) (int, error) {
	if len(r.unread) == 0 {
		if r.left == 0 {
			return 0, io.EOF
		} else if err := r.fill(); err != nil {
			return 0, err
		}
	}
	n := copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

func (r *pngRows) fill() error {
	block := r.block[:min(int64(len(r.block)), r.left)]
	if _, err := io.ReadFull(r.inflated, block); err != nil && r.data.suspect {
		return errPNGChecksum
	} else if err != nil {
		return err
	}
	_, _ = r.sum.Write(block) // a hash never fails
	n := len(block)
	r.chunks = appendChunk(r.chunks[:0], "IDAT", []byte{0, byte(n), byte(n >> 8), ^byte(n), ^byte(n >> 8)}, block)
	r.left -= int64(n)
	if r.left == 0 {
		if r.data.suspect { // the stream's own checksum can still vouch for the rows
			if _, err := io.ReadFull(r.inflated, r.block[:1]); err != io.EOF {
				return errPNGChecksum
			}
		}
		const lastBlock = "\x01\x00\x00\xff\xff"
		r.chunks = appendChunk(appendChunk(r.chunks, "IDAT", r.sum.Sum([]byte(lastBlock))), "IEND")
	}
	r.unread = r.chunks
	return nil
}
