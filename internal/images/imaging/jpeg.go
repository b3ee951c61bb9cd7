package imaging

import (
	"bytes"
	"context"
	"encoding/binary"
	"image"
	"image/jpeg"
	"io"
	"math"
	"strings"
)

const jpegProfilePrefix = "ICC_PROFILE\x00"

// JPEG markers.
const (
	markerBaseline        = 0xc0
	markerProgressive     = 0xc2
	markerRestart         = 0xd0 // the first of eight
	markerStart           = 0xd8
	markerEnd             = 0xd9
	markerScan            = 0xda
	markerRestartInterval = 0xdd
	markerAPP1            = 0xe1
	markerAPP2            = 0xe2
	markerAdobe           = 0xee
)

// nextMarker skips any bytes before a marker, which include the compressed pixels with their restart markers.
func nextMarker(data []byte) []byte {
	for {
		i := bytes.IndexByte(data, 0xff)
		if i < 0 || i+1 == len(data) {
			return nil
		}
		if marker := data[i+1]; marker > 1 && marker != 0xff && marker&^7 != markerRestart {
			return data[i:]
		}
		data = data[i+1:]
	}
}

// nextSegment returns the next JPEG segment that has a body, or markerEnd.
func nextSegment(data []byte) (marker byte, body, rest []byte) {
	if data = nextMarker(data); len(data) < 4 || data[1] == markerEnd || data[1] == markerStart {
		return markerEnd, nil, nil
	}
	end := 2 + max(2, int(binary.BigEndian.Uint16(data[2:])))
	if end > len(data) {
		return markerEnd, nil, nil
	}
	return data[1], data[4:end], data[end:]
}

// A jpegFile is the result of reading a file's segments up to its last scan.
type jpegFile struct {
	meta     metadata
	frame    jpegFrame
	restarts bool
	end      int // of the last scan's data
}

func readJPEG(file []byte) (f jpegFile) {
	const maxProfileParts = 255
	for marker, body, rest := nextSegment(file[2:]); marker != markerEnd; marker, body, rest = nextSegment(rest) {
		switch {
		case marker == markerScan:
			if len(body) == 0 || len(body) != 4+2*int(body[0]) {
				return f // part of a trailer, or else the decoder refuses it
			}
			f.readScan(body)
			rest = nextMarker(rest)
			f.end = len(file) - len(rest)
			if f.meta.scans == 1 && !f.frame.progressive && f.frame.complete() {
				return f // browsers read no further either
			}
		case marker == markerRestartInterval:
			f.restarts = string(body) != "\x00\x00"
		case marker >= markerBaseline && marker <= markerProgressive:
			if f.frame.ids != nil {
				return f // another picture in a trailer
			}
			f.frame.read(marker, body)
		case marker == markerAdobe && hasAt(body, 0, "Adobe") && hasAt(body, 11, "\x00"):
			f.frame.untransformed = true
		case marker == markerAPP1 && hasAt(body, 0, exifPrefix):
			f.meta.readEXIF(body)
		case marker == markerAPP2 && hasAt(body, 0, jpegProfilePrefix) && len(f.meta.profileParts) < maxProfileParts:
			afterNumbers := body[min(len(body), len(jpegProfilePrefix)+2):]
			f.meta.profileParts = append(f.meta.profileParts, afterNumbers)
		}
	}
	return f
}

// readScan records which coefficients a scan completes.
func (f *jpegFile) readScan(header []byte) {
	f.meta.scans++
	f.meta.miscounted = f.meta.miscounted || (f.restarts && header[0] == 1 && f.frame.blocksOf(header[1]) > 1)
	coefficients := uint64(math.MaxUint64)
	selection := header[len(header)-3:]
	if f.frame.progressive {
		coefficients = coefficients << selection[0] &^ (coefficients << selection[1] << 1)
		if lowestBit := selection[2] & 15; lowestBit > 0 {
			return
		}
	}
	for i := range int(header[0]) {
		if component := bytes.IndexByte(f.frame.ids, header[1+2*i]); component >= 0 {
			f.frame.done[component] |= coefficients
		}
	}
}

func jpegMetadata(file []byte) metadata {
	f := readJPEG(file)
	m := f.meta
	m.lossy, m.bytesPerPixel = true, f.frame.bytesPerPixel()
	m.profile = profileForCopies(m.joinProfile(maxProfile))
	if len(f.frame.ids) == 4 { // for the whole CMYK profile
		for _, part := range m.profileParts {
			m.extraBytes += int64(len(part))
		}
	}
	return m
}

func jpegConfig(file []byte) (image.Config, error) { return jpeg.DecodeConfig(bytes.NewReader(file)) }

// decodeJPEG ends a file after its last scan if the scans cover the whole image, because some cameras omit the end
// marker, or replace it with a trailer.
func decodeJPEG(ctx context.Context, file []byte) (image.Image, error) {
	var r io.Reader = bytes.NewReader(file)
	if f := readJPEG(file); f.frame.complete() {
		r = io.MultiReader(bytes.NewReader(file[:f.end]), strings.NewReader("\xff\xd9"))
	}
	return jpeg.Decode(contextReader{ctx, r})
}

// A jpegFrame describes the color components of a JPEG.
type jpegFrame struct {
	ids, blocks   []byte    // of each component; blocks are per MCU
	done          [4]uint64 // of each component, a bit for each coefficient that the scans have completed
	progressive   bool
	untransformed bool // the components are not YCbCr
}

func (f *jpegFrame) read(marker byte, body []byte) {
	f.progressive = marker == markerProgressive
	for i := 6; i+1 < len(body) && len(f.ids) < len(f.done); i += 3 {
		f.ids, f.blocks = append(f.ids, body[i]), append(f.blocks, (body[i+1]>>4)*(body[i+1]&15))
	}
	if len(f.ids) == 1 { // a gray image is never subsampled
		f.blocks[0] = 1
	}
}

func (f *jpegFrame) complete() bool {
	for i := range f.ids {
		if f.done[i] != math.MaxUint64 {
			return false
		}
	}
	return f.ids != nil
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
	samples := 0
	most := 1
	for _, n := range f.blocks {
		samples += int(n)
		most = max(most, int(n))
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
