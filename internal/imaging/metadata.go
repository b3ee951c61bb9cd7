package imaging

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"io"
)

// metadata is what a file says besides its pixels. The parsers ignore whatever is malformed: it is the decoder's job
// to refuse a damaged file.
type metadata struct {
	orientation int    // the EXIF value from 1 to 8, or 0
	profile     []byte // an ICC profile for RGB, of at most maxProfile bytes
	animated    bool
	lossy       bool
	scans       int // of a JPEG
	// miscounted says that a JPEG has restart markers in a scan of only its luma, while the chroma is subsampled. The
	// decoder expects them after whole MCUs instead of single blocks, and can return a garbled picture.
	miscounted bool

	// These are an upper bound of the memory that the decoder allocates.
	bytesPerPixel float64
	extraBytes    int64
}

const (
	pngSignature      = "\x89PNG\r\n\x1a\n"
	exifPrefix        = "Exif\x00\x00"
	jpegProfilePrefix = "ICC_PROFILE\x00"
	maxProfile        = 60 << 10 // fits into one JPEG segment
)

func pngMetadata(file []byte) (m metadata) {
	for data := file[len(pngSignature):]; len(data) >= 12; {
		size := uint64(binary.BigEndian.Uint32(data))
		if size+12 > uint64(len(data)) {
			break
		}
		switch body := data[8 : 8+size]; string(data[4:8]) {
		case "IHDR":
			if len(body) == 13 { // 16-bit channels and interlacing each double the memory
				m.bytesPerPixel = max(m.bytesPerPixel, 4*float64(1+body[8]/16)*float64(1+body[12]&1))
			}
		case "acTL":
			m.animated = true // even a single frame can differ from the default image
		case "eXIf":
			m.readEXIF(body)
		case "iCCP":
			if _, compressed, ok := bytes.Cut(body, []byte{0, 0}); ok && m.profile == nil {
				m.profile = compressed
			}
		case "IEND":
			data = data[:size+12]
		}
		data = data[size+12:]
	}
	m.readProfile(inflate(m.profile))
	return m
}

// inflate returns at most maxProfile bytes, and nil for damaged data.
func inflate(compressed []byte) []byte {
	z, err := zlib.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil
	}
	data, err := io.ReadAll(io.LimitReader(z, maxProfile))
	if err != nil {
		return nil
	}
	return data
}

func webpMetadata(file []byte) metadata {
	const maxHuffmanBytes = 2600 * 56 << 10 // groups of trees, which a small file can demand
	m, compressed := metadata{bytesPerPixel: 2}, int64(0)
	for data := file[12:]; len(data) >= 8; {
		size := uint64(binary.LittleEndian.Uint32(data[4:]))
		body := data[8:min(8+size, uint64(len(data)))]
		switch string(data[:4]) {
		case "VP8 ":
			m.lossy, compressed = true, max(compressed, int64(size)) // allocated before it is read
		case "VP8L", "ALPH": // the pixels, a packed copy, and the images of the transforms
			m.bytesPerPixel, m.extraBytes = 10, maxHuffmanBytes
		case "ANIM", "ANMF":
			m.animated = true
		case "EXIF":
			m.readEXIF(body)
		case "ICCP":
			m.readProfile(body)
		}
		data = data[min(8+size+size&1, uint64(len(data))):]
	}
	m.extraBytes += compressed
	return m
}

// gifMetadata looks for a second frame without decoding any.
func gifMetadata(file []byte) metadata {
	m := metadata{bytesPerPixel: 6} // the frame, its deinterlaced copy, and a canvas if the frame does not fill it
	colorTable := func(flags byte) int { return int(flags>>7) * 3 << (flags&7 + 1) }
	if len(file) < 13 {
		return m
	}
	for at, frames := 13+colorTable(file[10]), 0; at+10 < len(file) && !m.animated; at++ {
		switch file[at] {
		case '!': // an extension and its label
			at += 2
		case ',': // a frame's descriptor, its colors and its code size
			frames++
			m.animated = frames > 1
			at += 10 + colorTable(file[at+9]) + 1
		default:
			return m
		}
		for at < len(file) && file[at] != 0 {
			at += 1 + int(file[at])
		}
	}
	return m
}

// readEXIF takes the orientation from the first directory of a TIFF structure. The first value in a file counts.
func (m *metadata) readEXIF(data []byte) {
	const orientationTag, typeShort, entrySize = 0x0112, 3, 12
	data = bytes.TrimPrefix(data, []byte(exifPrefix))
	var order binary.ByteOrder
	switch {
	case len(data) < 8 || m.orientation != 0:
		return
	case string(data[:4]) == "II*\x00":
		order = binary.LittleEndian
	case string(data[:4]) == "MM\x00*":
		order = binary.BigEndian
	default:
		return
	}
	start := uint64(order.Uint32(data[4:]))
	if start+2 > uint64(len(data)) {
		return
	}
	entries := data[start+2:]
	for n := order.Uint16(data[start:]); n > 0 && len(entries) >= entrySize; n, entries = n-1, entries[entrySize:] {
		value := order.Uint16(entries[8:])
		if order.Uint16(entries) == orientationTag && order.Uint16(entries[2:]) == typeShort && value <= 8 {
			m.orientation = int(value)
			return
		}
	}
}

// readProfile keeps a complete ICC profile for RGB, without any bytes that follow it.
func (m *metadata) readProfile(data []byte) {
	const headerSize = 128
	m.profile = nil
	if len(data) < headerSize || string(data[16:20]) != "RGB " || string(data[36:40]) != "acsp" {
		return
	}
	if size := binary.BigEndian.Uint32(data); size >= headerSize && size <= uint32(min(len(data), maxProfile)) {
		m.profile = data[:size]
	}
}
