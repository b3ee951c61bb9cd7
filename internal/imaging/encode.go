package imaging

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"slices"

	"ticketing/domain"
)

// The longest side of each stored size, in pixels.
const (
	fullSide      = 2048
	thumbnailSide = 640
	blurredSide   = 12
)

const jpegQuality = 85

// encodeSizes encodes the files to store. Nothing of the original file survives except its pixels and color profile.
func encodeSizes(r *raster, m *metadata) (files domain.ImageFiles, err error) {
	full := r.fit(fullSide)
	thumbnail := newRaster(full, 1).fit(thumbnailSide)
	// Even an icon must become unrecognizable.
	blurred := newRaster(thumbnail, 1).fit(min(blurredSide, max(r.width, r.height)/8+1))
	encode := encodePNG
	if r.opaque && (m.lossy || isLargePhoto(full)) {
		encode = encodeJPEG
	}
	if files[domain.ImageFull], err = encode(full, m.profile); err != nil {
		return files, err
	}
	if files[domain.ImageThumbnail], err = encode(thumbnail, m.profile); err != nil {
		return files, err
	}
	files[domain.ImageBlurred], err = encodePNG(blurred, nil)
	return files, err
}

// isLargePhoto recognizes a photo in a lossless file, which is how browsers paste one. As a PNG it would take
// megabytes. In screenshots and drawings, most pixels equal their left neighbor.
func isLargePhoto(m *image.RGBA) bool {
	pixels, repeated := len(m.Pix)/4, 0
	for i := 4; i < len(m.Pix); i += 4 {
		if [4]uint8(m.Pix[i:]) == [4]uint8(m.Pix[i-4:]) {
			repeated++
		}
	}
	return pixels > 512*512 && repeated < pixels/2
}

func encodeJPEG(m *image.RGBA, profile []byte) (domain.ImageFile, error) {
	var out chunks
	if err := jpeg.Encode(&out, m, &jpeg.Options{Quality: jpegQuality}); err != nil {
		return domain.ImageFile{}, err
	}
	var segment []byte
	if profile != nil {
		body := slices.Concat([]byte(jpegProfilePrefix), []byte{1, 1}, profile) // part 1 of 1
		segment = append(binary.BigEndian.AppendUint16([]byte{0xff, markerAPP2}, uint16(len(body)+2)), body...)
	}
	return newFile("image/jpeg", m, out.joinWith(2, segment)), nil
}

func encodePNG(m *image.RGBA, profile []byte) (domain.ImageFile, error) {
	var out chunks
	if err := png.Encode(&out, m); err != nil {
		return domain.ImageFile{}, err
	}
	var chunk []byte
	if profile != nil {
		body := bytes.NewBufferString("iCCPICC\x00\x00") // the type, a name and the compression method
		z := zlib.NewWriter(body)
		_, _ = z.Write(profile) // a buffer never fails
		_ = z.Close()
		chunk = append(binary.BigEndian.AppendUint32(nil, uint32(body.Len()-4)), body.Bytes()...)
		chunk = binary.BigEndian.AppendUint32(chunk, crc32.ChecksumIEEE(body.Bytes()))
	}
	const afterHeader = len(pngSignature) + 25
	return newFile("image/png", m, out.joinWith(afterHeader, chunk)), nil
}

// chunks collects an encoder's output. It allocates twice the file's size, where a growing buffer takes up to four
// times as much.
type chunks struct {
	parts [][]byte
	size  int
}

func (c *chunks) Write(p []byte) (int, error) {
	c.parts, c.size = append(c.parts, bytes.Clone(p)), c.size+len(p)
	return len(p), nil
}

// joinWith returns the file, with more bytes inserted at an offset.
func (c *chunks) joinWith(offset int, inserted []byte) []byte {
	file := make([]byte, 0, c.size+len(inserted))
	for _, part := range c.parts {
		file = append(file, part...)
	}
	return slices.Insert(file, offset, inserted...)
}

func newFile(mediaType string, m *image.RGBA, data []byte) domain.ImageFile {
	return domain.ImageFile{MediaType: mediaType, Width: uint32(m.Rect.Dx()), Height: uint32(m.Rect.Dy()),
		Bytes: uint32(len(data)), SHA256: sha256.Sum256(data), Data: data}
}
