// Package testimage generates images for tests.
package testimage

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"math"
	"math/rand/v2"
	"slices"

	"golang.org/x/image/draw"
)

// Photo returns a smooth, colorful picture with a little grain. A seed gives the same picture at every size. Its PDQ
// quality is above 50, its hash survives shrinking and JPEG compression, and pictures of different seeds do not match.
func Photo(seed uint64, width, height int) *image.RGBA {
	const cells = 14
	random := rand.New(rand.NewPCG(seed, 0))
	var knots [cells + 1][cells + 1][3]float32
	for i := range (cells + 1) * (cells + 1) {
		level := 150 * random.Float32()
		for c := range 3 {
			knots[i/(cells+1)][i%(cells+1)][c] = 10 + level + 80*random.Float32()
		}
	}
	locate := func(i, length int) (cell int, weight float32) {
		whole, part := math.Modf((float64(i) + 0.5) * cells / float64(length))
		return int(whole), float32(part * part * (3 - 2*part))
	}
	columns := make([]int, width)
	weights := make([]float32, width)
	for x := range width {
		columns[x], weights[x] = locate(x, width)
	}
	m := image.NewRGBA(image.Rect(0, 0, width, height))
	for y := range height {
		i, down := locate(y, height)
		var line [cells + 1][3]float32
		for j := range line {
			for c := range 3 {
				line[j][c] = knots[i][j][c] + down*(knots[i+1][j][c]-knots[i][j][c])
			}
		}
		for x, j := range columns {
			pixel := m.Pix[m.PixOffset(x, y):]
			grain := uint8(random.Uint32() & 7)
			for c := range 3 {
				pixel[c] = uint8(line[j][c]+weights[x]*(line[j+1][c]-line[j][c])) + grain
			}
			pixel[3] = 255
		}
	}
	return m
}

// JPEG encodes an image at quality 90.
func JPEG(m image.Image) []byte {
	var out bytes.Buffer
	if err := jpeg.Encode(&out, m, &jpeg.Options{Quality: 90}); err != nil {
		panic(err)
	}
	return out.Bytes()
}

// PNG encodes an image.
func PNG(m image.Image) []byte {
	var out bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&out, m); err != nil {
		panic(err)
	}
	return out.Bytes()
}

// Shrink scales an image to a width, and keeps its proportions.
func Shrink(m image.Image, width int) *image.RGBA {
	out := image.NewRGBA(image.Rect(0, 0, width, m.Bounds().Dy()*width/m.Bounds().Dx()))
	draw.BiLinear.Scale(out, out.Rect, m, m.Bounds(), draw.Src, nil)
	return out
}

// Mirror swaps left and right.
func Mirror(m image.Image) *image.RGBA { return Stored(m, 2) }

// Stored returns the pixels that a camera stores for an upright picture, if it writes the given EXIF orientation.
func Stored(upright image.Image, orientation int) *image.RGBA {
	width := upright.Bounds().Dx()
	height := upright.Bounds().Dy()
	out := image.NewRGBA(image.Rect(0, 0, width, height))
	if orientation >= 5 {
		out = image.NewRGBA(image.Rect(0, 0, height, width))
	}
	for y := range height {
		for x := range width {
			left := x
			top := y
			right := width - 1 - x
			bottom := height - 1 - y
			to := [...]image.Point{1: {left, top}, {right, top}, {right, bottom}, {left, bottom},
				{top, left}, {top, right}, {bottom, right}, {bottom, left}}[orientation]
			out.Set(to.X, to.Y, upright.At(x, y))
		}
	}
	return out
}

// PhonePhoto returns a JPEG as a phone writes it: stored sideways, with orientation 6 and a GPS position.
func PhonePhoto(upright image.Image) []byte { return WithEXIF(JPEG(Stored(upright, 6)), 6) }

// Location is the name of the place in the GPS data. Search a file for it to see whether that data survived.
const Location = "Secret Street 12"

// EXIF returns a TIFF structure with an orientation and a GPS position.
func EXIF(orientation int) []byte {
	type entry struct {
		Tag, Type    uint16
		Count, Value uint32
	}
	const text, short, long, rational, undefined = 2, 3, 4, 5, 7
	const gps, values = 38, 104 // offsets
	area := "ASCII\x00\x00\x00" + Location
	out := []byte("II*\x00\x08\x00\x00\x00")
	for _, part := range []any{
		uint16(2), []entry{{0x0112, short, 1, uint32(orientation)}, {0x8825, long, 1, gps}}, uint32(0),
		uint16(5), []entry{{1, text, 2, 'N'}, {2, rational, 3, values}, {3, text, 2, 'E'}, {4, rational, 3, values + 24},
			{0x1c, undefined, uint32(len(area)), values + 48}}, uint32(0),
		[]uint32{48, 1, 51, 1, 30, 1, 2, 1, 17, 1, 40, 1}, []byte(area),
	} {
		out, _ = binary.Append(out, binary.LittleEndian, part) // all parts have a fixed size
	}
	return out
}

// WithEXIF adds [EXIF] to a JPEG or PNG file.
func WithEXIF(file []byte, orientation int) []byte {
	if file[0] == 0xff {
		return WithSegment(file, 0xe1, append([]byte("Exif\x00\x00"), EXIF(orientation)...))
	}
	return WithChunk(file, "eXIf", EXIF(orientation))
}

// WithSegment adds a segment at the start of a JPEG file.
func WithSegment(file []byte, marker byte, body []byte) []byte {
	return slices.Concat(file[:2], binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(len(body)+2)), body, file[2:])
}

// WithChunk adds a chunk after the header of a PNG file.
func WithChunk(file []byte, kind string, body []byte) []byte {
	return slices.Concat(file[:33], chunk(kind, body), file[33:])
}

// Bomb returns a tiny PNG file whose header declares the given size.
func Bomb(width, height uint32) []byte {
	file := PNG(Photo(0, 8, 8))
	header := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, width), height)
	return slices.Concat(file[:8], chunk("IHDR", append(header, file[24:29]...)), file[33:])
}

// Progressive returns a small, valid JPEG of a gray area. It is progressive and has no subsampling, which takes the most
// memory of all common files.
func Progressive(width, height int) []byte {
	blocks := 3 * ((width + 7) / 8) * ((height + 7) / 8)
	file := slices.Concat([]byte{0xff, 0xd8}, make([]byte, (blocks+7)/8), []byte{0xff, 0xd9}) // a zero bit for each block
	frame := binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16([]byte{8}, uint16(height)), uint16(width))
	file = WithSegment(file, 0xda, []byte{3, 1, 0, 2, 0, 3, 0, 0, 0, 0})                 // one scan, of the DC values
	file = WithSegment(file, 0xc4, append([]byte{0, 1}, make([]byte, 16)...))            // one Huffman code
	file = WithSegment(file, 0xc2, append(frame, 3, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0)) // three components
	return WithSegment(file, 0xdb, append([]byte{0}, bytes.Repeat([]byte{1}, 64)...))    // quantization
}

func chunk(kind string, body []byte) []byte {
	out := slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(len(body))), []byte(kind), body)
	return binary.BigEndian.AppendUint32(out, crc32.ChecksumIEEE(out[4:]))
}

// PhotoFile returns a [Photo] of 640 by 480 pixels as a JPEG file.
func PhotoFile(seed uint64) []byte { return JPEG(Photo(seed, 640, 480)) }
