package imaging

import (
	"bytes"
	"encoding/binary"
)

// JPEG markers.
const (
	markerBaseline        = 0xc0
	markerProgressive     = 0xc2
	markerRestart         = 0xd0 // the first of eight
	markerEnd             = 0xd9
	markerScan            = 0xda
	markerRestartInterval = 0xdd
	markerAPP1            = 0xe1
	markerAPP2            = 0xe2
	markerAdobe           = 0xee
)

// nextSegment returns the next JPEG segment that has a body. Like the decoder, it skips any bytes between segments,
// which include the compressed pixels.
func nextSegment(data []byte) (marker byte, body, rest []byte) {
	for {
		i := bytes.IndexByte(data, 0xff)
		if i < 0 || len(data) < i+4 || data[i+1] == markerEnd {
			return markerEnd, nil, nil
		}
		marker, data = data[i+1], data[i+1:]
		if marker == 0 || marker == 0xff || marker&^7 == markerRestart {
			continue
		}
		end := 1 + int(binary.BigEndian.Uint16(data[1:]))
		if end < 3 || end > len(data) {
			return markerEnd, nil, nil
		}
		return marker, data[3:end], data[end:]
	}
}

func jpegMetadata(file []byte) metadata {
	m := metadata{lossy: true}
	var frame jpegFrame
	var profile []byte
	restarts := false
	for marker, body, rest := nextSegment(file[2:]); marker != markerEnd; marker, body, rest = nextSegment(rest) {
		switch {
		case marker == markerScan:
			m.scans++
			m.miscounted = m.miscounted || restarts && len(body) > 1 && body[0] == 1 && frame.blocksOf(body[1]) > 1
		case marker == markerRestartInterval:
			restarts = string(body) != "\x00\x00"
		case marker >= markerBaseline && marker <= markerProgressive && frame.ids == nil:
			frame.read(marker, body) // the decoder refuses a second frame
		case marker == markerAdobe && hasAt(body, 0, "Adobe") && hasAt(body, 11, "\x00"):
			frame.untransformed = true
		case marker == markerAPP1 && bytes.HasPrefix(body, []byte(exifPrefix)):
			m.readEXIF(body)
		case marker == markerAPP2 && bytes.HasPrefix(body, []byte(jpegProfilePrefix)) && len(profile) < maxProfile:
			profile = append(profile, body[min(len(body), len(jpegProfilePrefix)+2):]...) // after the part's number
		}
	}
	m.bytesPerPixel = frame.bytesPerPixel()
	m.readProfile(profile)
	return m
}

// A jpegFrame describes the color components of a JPEG.
type jpegFrame struct {
	ids, blocks   []byte // of each component; blocks are per MCU
	progressive   bool
	untransformed bool // the components are not YCbCr
}

func (f *jpegFrame) read(marker byte, body []byte) {
	f.progressive = marker == markerProgressive
	for i := 6; i+1 < len(body); i += 3 {
		f.ids, f.blocks = append(f.ids, body[i]), append(f.blocks, (body[i+1]>>4)*(body[i+1]&15))
	}
	if len(f.ids) == 1 { // a gray image is never subsampled
		f.blocks[0] = 1
	}
}

func (f *jpegFrame) blocksOf(id byte) byte {
	if i := bytes.IndexByte(f.ids, id); i >= 0 {
		return f.blocks[i]
	}
	return 0
}

// bytesPerPixel counts a byte for each sample, and four more if the file is progressive. The decoder converts RGB and
// CMYK files into a second image.
func (f *jpegFrame) bytesPerPixel() float64 {
	samples, most := 0, 1
	for _, n := range f.blocks {
		samples, most = samples+int(n), max(most, int(n))
	}
	size := float64(samples) / float64(most)
	if f.progressive {
		size *= 5
	}
	if len(f.ids) > 3 || f.untransformed || string(f.ids) == "RGB" {
		size += 4
	}
	return size
}
