package imaging

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"image"
	"image/jpeg"
	"image/png"
	"slices"

	"ticketing/domain"
)

// The limits of the stored sizes, in pixels. That of the full size is an area, so that long screenshots stay readable.
const (
	fullArea      = 2048 * 2048
	thumbnailSide = 640
	blurredSide   = 12
)

// The limits of the stored files. A small upload can decode to pixels that our encoders cannot compress.
const (
	maxFullBytes      = 3_000_000
	maxThumbnailBytes = 990_000 // with the blurred file, an image takes at most 4 MB
)

// encodeSizes encodes the files to store. Nothing of the original file survives except its pixels and color profile.
func encodeSizes(r *raster, m *metadata) (files domain.ImageFiles, err error) {
	full := fullSize(r, m)
	e := encoder{profile: m.profile, lossy: r.opaque && (m.lossy || isLargePhoto(full))}
	if files[domain.ImageFull], err = e.encode(full, maxFullBytes); err != nil {
		return files, err
	}
	thumbnail := newRaster(full, 1).shrink(withinSide(full.Rect.Max, thumbnailSide))
	if files[domain.ImageThumbnail], err = e.encode(thumbnail, maxThumbnailBytes); err != nil {
		return files, err
	}
	// Even an icon must become unrecognizable.
	size := withinSide(thumbnail.Rect.Max, min(blurredSide, max(r.width, r.height)/8+1))
	e.profile = nil
	e.lossy = false
	files[domain.ImageBlurred], err = e.encode(newRaster(thumbnail, 1).shrink(size), maxThumbnailBytes)
	return files, err
}

// fullSize converts inks after shrinking them, which bounds the time that the profile's table takes.
func fullSize(r *raster, m *metadata) *image.RGBA {
	size := withinArea(image.Pt(r.width, r.height), fullArea)
	if inks, ok := r.image.(*image.CMYK); ok {
		if table := newInkTable(m.joinProfile(domain.MaxImageBytes)); table != nil {
			full := newRaster(inksAsColors(inks), r.orientation).shrink(size)
			table.convert(full)
			return full
		}
	}
	return r.shrink(size)
}

// isLargePhoto recognizes a photo in a lossless file, which is how browsers paste one. As a PNG it would take
// megabytes. In screenshots and drawings, most pixels equal their left neighbor.
func isLargePhoto(m *image.RGBA) bool {
	pixels := len(m.Pix) / 4
	repeated := 0
	for i := 4; i < len(m.Pix); i += 4 {
		if [4]uint8(m.Pix[i:]) == [4]uint8(m.Pix[i-4:]) {
			repeated++
		}
	}
	return pixels > 512*512 && repeated < pixels/2
}

// An encoder writes the files of one image into a reused buffer.
type encoder struct {
	profile []byte
	lossy   bool // the files are JPEGs
	out     []byte
	limit   int // of out
}

var errTooManyBytes = errors.New("the encoded image exceeds its limit")

// outputBytes returns an upper bound of a file's size.
func outputBytes(size image.Point, limit int) int {
	const block = 16
	return min(5*(size.X+block)*(size.Y+block)+maxProfile, limit)
}

// encode returns a file of at most limit bytes. If a PNG would be larger, it puts the image on white, as pages show
// it, and writes this and all further files as JPEGs.
func (e *encoder) encode(m *image.RGBA, limit int) (domain.ImageFile, error) {
	e.limit = outputBytes(m.Rect.Max, limit)
	e.out = slices.Grow(e.out[:0], e.limit)
	if !e.lossy {
		if err := e.encodePNG(m); !errors.Is(err, errTooManyBytes) {
			return e.file("image/png", m), err
		}
		for p := m.Pix; len(p) > 0; p = p[4:] {
			p[0], p[1], p[2], p[3] = p[0]+^p[3], p[1]+^p[3], p[2]+^p[3], 255
		}
		e.lossy = true
	}
	for _, quality := range []int{85, 60, 30, 5} { // only noise needs more than the first
		if err := e.encodeJPEG(m, quality); !errors.Is(err, errTooManyBytes) {
			return e.file("image/jpeg", m), err
		}
	}
	return domain.ImageFile{}, errTooManyBytes
}

func (e *encoder) encodeJPEG(m *image.RGBA, quality int) error {
	e.out = e.out[:0]
	if err := jpeg.Encode(e, m, &jpeg.Options{Quality: quality}); err != nil || e.profile == nil {
		return err
	}
	body := slices.Concat([]byte(jpegProfilePrefix), []byte{1, 1}, e.profile) // part 1 of 1
	return e.insert(2, append(binary.BigEndian.AppendUint16([]byte{0xff, markerAPP2}, uint16(len(body)+2)), body...))
}

func (e *encoder) encodePNG(m *image.RGBA) error {
	e.out = e.out[:0]
	if err := png.Encode(e, m); err != nil || e.profile == nil {
		return err
	}
	body := bytes.NewBufferString("ICC\x00\x00") // a name and the compression method
	z := zlib.NewWriter(body)
	_, _ = z.Write(e.profile) // a buffer never fails
	_ = z.Close()
	return e.insert(pngHeaderSize, appendChunk(nil, "iCCP", body.Bytes()))
}

func (e *encoder) Write(p []byte) (int, error) {
	if err := e.insert(len(e.out), p); err != nil {
		return 0, err
	}
	return len(p), nil
}

func (e *encoder) insert(offset int, data []byte) error {
	if len(e.out)+len(data) > e.limit {
		return errTooManyBytes
	}
	e.out = slices.Insert(e.out, offset, data...)
	return nil
}

func (e *encoder) file(mediaType string, m *image.RGBA) domain.ImageFile {
	return domain.ImageFile{
		MediaType: mediaType,
		Width:     uint32(m.Rect.Dx()),
		Height:    uint32(m.Rect.Dy()),
		Bytes:     uint32(len(e.out)),
		SHA256:    sha256.Sum256(e.out),
		Data:      bytes.Clone(e.out),
	}
}
