// Package imaging decodes untrusted JPEG, PNG, GIF and WebP files within a memory budget. It computes the facts that
// rules see, and encodes the copies that the server stores.
package imaging

import (
	"context"
	"crypto/sha256"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"runtime"

	"ticketing/domain"
)

// maxScans bounds the CPU time of a progressive JPEG, in which a few bytes can cause a pass over all pixels. Encoders
// write about ten scans.
const maxScans = 64

// Decoder implements [domain.ImageDecoder]. Images wait in order of arrival, until their context ends.
type Decoder struct{ pool *pool }

var _ domain.ImageDecoder = (*Decoder)(nil)

// NewDecoder returns a decoder that uses at most 512 MiB, and half of the CPUs or two.
func NewDecoder() *Decoder { return NewDecoderWithin(maxBound) }

// NewDecoderWithin is like [NewDecoder] with another memory budget, which it keeps between 64 and 512 MiB. An image
// that needs more is TooLarge.
func NewDecoderWithin(bytes int64) *Decoder {
	return &Decoder{newPool(min(max(bytes, minBound), maxBound), max(2, runtime.GOMAXPROCS(0)/2))}
}

// InspectImage implements [domain.ImageDecoder].
func (d *Decoder) InspectImage(ctx context.Context, file []byte) (domain.Image, error) {
	return d.process(ctx, file, nil)
}

// ConvertImage implements [domain.ImageDecoder].
func (d *Decoder) ConvertImage(ctx context.Context, file []byte) (domain.Image, domain.ImageFiles, error) {
	var files domain.ImageFiles
	facts, err := d.process(ctx, file, &files)
	return facts, files, err
}

// process also encodes the copies, unless files is nil.
func (d *Decoder) process(ctx context.Context, file []byte, files *domain.ImageFiles) (domain.Image, error) {
	s, err := open(file)
	if err != nil {
		return domain.Image{}, err
	}
	need := s.decodingBytes()
	if files != nil {
		need += s.encodingBytes()
	}
	if need > d.pool.bound {
		return domain.Image{}, domain.Errorf(domain.TooLarge,
			"This server does not have enough memory for this %s file of %d × %d pixels. Make the image smaller.",
			s.format.title, s.width, s.height)
	}
	release, err := d.pool.acquire(ctx, need)
	if err != nil {
		return domain.Image{}, errBusy()
	}
	defer release()
	return s.process(ctx, files)
}

func errBusy() error {
	return domain.Errorf(domain.Unavailable, "The server is busy with other images. Try again in a moment.")
}

// A source is a file whose header is within the limits.
type source struct {
	file          []byte
	format        format
	meta          metadata
	width, height int // as stored
}

// open checks a file without decoding its pixels.
func open(file []byte) (*source, error) {
	if len(file) > domain.MaxImageBytes {
		return nil, domain.Errorf(domain.TooLarge, "An image can be at most %d MB.", domain.MaxImageBytes>>20)
	}
	f, err := detect(file)
	if err != nil {
		return nil, err
	}
	c, err := recovering(func() (image.Config, error) { return f.config(file) })
	if err != nil {
		return nil, f.refusal(err)
	}
	s := &source{file: file, format: f, meta: f.metadata(file), width: c.Width, height: c.Height}
	switch {
	case c.Width <= 0 || c.Height <= 0:
		return nil, domain.Errorf(domain.Invalid, "The image has no pixels.")
	case max(c.Width, c.Height) > domain.MaxImageSide || c.Width*c.Height > domain.MaxImagePixels:
		return nil, domain.Errorf(domain.TooLarge,
			"The image has %d × %d pixels. The limit is %d megapixels, and %d pixels on a side.",
			c.Width, c.Height, domain.MaxImagePixels/1_000_000, domain.MaxImageSide)
	case s.meta.scans > maxScans:
		return nil, f.refusal(jpeg.UnsupportedError("too many scans"))
	case s.meta.miscounted:
		return nil, f.refusal(jpeg.UnsupportedError("restart markers in a scan of subsampled blocks"))
	case s.decodingBytes() > maxDecodingBytes:
		return nil, domain.Errorf(domain.TooLarge,
			"This kind of %s file needs too much memory at this size. Make it smaller, or save it as a standard JPEG.",
			f.title)
	}
	return s, nil
}

// decodingBytes returns an upper bound of what decoding and hashing allocate. Decoders pad images to whole blocks.
func (s *source) decodingBytes() int64 {
	const block, rowBuffers = 32, 6 << 20
	return int64(float64((s.width+block)*(s.height+block))*s.meta.bytesPerPixel) + s.meta.extraBytes + rowBuffers
}

// encodingBytes returns an upper bound of what the copies allocate: their pixels, and the encoders' output.
func (s *source) encodingBytes() int64 {
	const compressors = 6 << 20
	full := withinArea(image.Pt(s.width, s.height), fullArea)
	thumbnail := withinSide(full, thumbnailSide)
	outputs := 2*outputBytes(full, maxFullBytes) + outputBytes(thumbnail, maxThumbnailBytes)
	return int64(4*(full.X*full.Y+thumbnail.X*thumbnail.Y)+outputs) + compressors
}

func (s *source) raster(ctx context.Context, decode decodeFunc) (*raster, error) {
	m, err := recovering(func() (image.Image, error) { return decode(ctx, s.file) })
	switch {
	case ctx.Err() != nil:
		return nil, errBusy()
	case err != nil:
		return nil, s.format.refusal(err)
	}
	return newRaster(onCanvas(m, s.width, s.height), s.meta.orientation), nil
}

func (s *source) process(ctx context.Context, files *domain.ImageFiles) (domain.Image, error) {
	r, err := s.raster(ctx, s.format.decode)
	if err != nil {
		return domain.Image{}, err
	}
	facts := domain.Image{
		SHA256:   sha256.Sum256(s.file),
		Width:    uint32(r.width),
		Height:   uint32(r.height),
		Bytes:    uint32(len(s.file)),
		Format:   s.format.name,
		Animated: s.meta.animated,
	}
	addHashes(&facts, r)
	if s.meta.hiddenDefault {
		hidden, err := s.raster(ctx, decodeDefaultPNG)
		if err != nil {
			return domain.Image{}, err
		}
		addHashes(&facts, hidden)
	}
	if files != nil {
		if *files, err = encodeSizes(r, &s.meta); err != nil {
			return domain.Image{}, domain.Wrap("imaging.encode", err)
		}
		facts.CopySHA256 = files[domain.ImageFull].SHA256
	}
	return facts, nil
}

// recovering turns a decoder's panic into an error.
func recovering[T any](decode func() (T, error)) (_ T, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("decoder panicked: %v", p)
		}
	}()
	return decode()
}

// A contextReader stops a decoder when its request has ended.
type contextReader struct {
	ctx context.Context
	io.Reader
}

func (r contextReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.Reader.Read(p)
}
