package imaging

import (
	"bytes"
	"encoding/binary"
)

// metadata is what a file says besides its pixels. The parsers ignore whatever is malformed: it is the decoder's job
// to refuse a damaged file.
type metadata struct {
	orientation  int      // the EXIF value from 1 to 8, or 0
	profile      []byte   // for the copies: an ICC profile for RGB, of at most maxProfile bytes
	profileParts [][]byte // of the profile in a JPEG or WebP file
	animated     bool
	lossy        bool
	scans        int // of a JPEG
	// hiddenDefault says that an animated PNG has a default image that is none of its frames.
	hiddenDefault bool
	// miscounted says that a JPEG has restart markers in a scan of only its luma, while the chroma is subsampled. The
	// decoder expects them after whole MCUs instead of single blocks, and can return a garbled picture.
	miscounted bool

	// These are an upper bound of the memory that the decoder allocates.
	bytesPerPixel float64
	extraBytes    int64
}

const exifPrefix = "Exif\x00\x00"

// joinProfile returns up to limit bytes of the embedded profile.
func (m *metadata) joinProfile(limit int) []byte {
	size := 0
	for _, part := range m.profileParts {
		size += len(part)
	}
	profile := make([]byte, 0, min(size, limit))
	for _, part := range m.profileParts {
		profile = append(profile, part[:min(len(part), limit-len(profile))]...)
	}
	return profile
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
