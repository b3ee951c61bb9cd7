// Package logo turns an uploaded image into a small logo. The upload is decoded and encoded again, so only its pixels
// are kept: no metadata, animation or trailing data reaches a browser. It also derives icons from a logo.
package logo

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"image"
	"image/jpeg"
	"image/png"
	"strings"

	"ticketing/domain"
	"ticketing/internal/images/imaging"
)

// Limits of an upload, which are checked before it is decoded.
const (
	MaxUploadBytes = 1_000_000
	MaxPixels      = 2048 * 2048
	// maxScans limits a progressive JPEG, where a scan of a few bytes costs a pass over the whole image. Encoders write
	// about ten.
	maxScans = 64
)

// The largest size of a logo, in pixels. Link previews need a height of about 200.
const (
	maxWidth  = 640
	maxHeight = 256
)

// Prepare validates a PNG or JPEG image by its content, turns it upright, trims its margins, and scales it down to at
// most domain.MaxLogoBytes. A white logo gets a dark backing, so that it is visible on light pages, in emails and in
// link previews. Errors are Invalid, for the field "file".
func Prepare(upload []byte) (domain.Logo, []byte, error) { return prepare(upload, onLight) }

// PrepareForDark is [Prepare] for a logo that only dark pages show. It adds no backing.
func PrepareForDark(upload []byte) (domain.Logo, []byte, error) {
	return prepare(upload, func(logo image.Image) image.Image { return logo })
}

func prepare(upload []byte, finish func(image.Image) image.Image) (domain.Logo, []byte, error) {
	source, format, err := decode(upload)
	if err != nil {
		return domain.Logo{}, nil, err
	}

	source = trim(source)
	size := source.Bounds().Size()
	scale := min(1, maxWidth/float64(size.X), maxHeight/float64(size.Y))
	for ; ; scale *= 0.8 {
		width := max(1, int(float64(size.X)*scale+0.5))
		height := max(1, int(float64(size.Y)*scale+0.5))
		encoded, extension, err := encode(finish(shrink(source, width, height)), format)
		if err != nil {
			return domain.Logo{}, nil, domain.Wrap("logo.Prepare", err)
		}
		if len(encoded) <= domain.MaxLogoBytes {
			sum := sha256.Sum256(encoded)
			file := hex.EncodeToString(sum[:12]) + extension
			return domain.Logo{File: file, Width: width, Height: height}, encoded, nil
		}
	}
}

// MediaType returns the media type of a logo's file.
func MediaType(file string) string {
	if strings.HasSuffix(file, ".jpg") {
		return "image/jpeg"
	}
	return "image/png"
}

func decode(upload []byte) (*image.RGBA, string, error) {
	config, format, err := image.DecodeConfig(bytes.NewReader(upload))
	switch {
	case len(upload) > MaxUploadBytes:
		return nil, "", domain.InvalidField("file", "The image must be at most 1 MB.")
	case format != "png" && format != "jpeg":
		return nil, "", domain.InvalidField("file",
			"The file must be a PNG or JPEG image. Export an SVG, an ICO or any other format as PNG first.")
	case err != nil || config.Width < 1 || config.Height < 1:
		return nil, "", errDamaged()
	case config.Width > MaxPixels/config.Height:
		return nil, "", domain.InvalidField("file",
			"The image has %d × %d pixels. Scale it down to at most 4 megapixels.", config.Width, config.Height)
	case format == "jpeg" && bytes.Count(upload, []byte{0xff, 0xda}) > maxScans: // the start-of-scan marker
		return nil, "", domain.InvalidField("file", "The JPEG image has too many scans. Save it as PNG.")
	}
	decoded, _, err := image.Decode(bytes.NewReader(upload))
	if err != nil {
		return nil, "", errDamaged()
	}
	return imaging.Upright(upload, decoded), format, nil
}

func errDamaged() error {
	return domain.InvalidField("file", "The image is damaged or incomplete. Export it again.")
}

func encode(pixels image.Image, format string) (encoded []byte, extension string, err error) {
	var out bytes.Buffer
	if format == "jpeg" {
		err = jpeg.Encode(&out, pixels, &jpeg.Options{Quality: 88})
		return out.Bytes(), ".jpg", err
	}
	err = png.Encode(&out, pixels)
	return out.Bytes(), ".png", err
}

// shrink scales down with a box filter. The colors are premultiplied, so transparent pixels do not tint the edges.
func shrink(source *image.RGBA, width, height int) *image.RGBA {
	out := image.NewRGBA(image.Rect(0, 0, width, height))
	size := source.Rect.Size()
	for y := range height {
		for x := range width {
			box := image.Rect(x*size.X/width, y*size.Y/height, (x+1)*size.X/width, (y+1)*size.Y/height)
			var sum [4]int
			for row := box.Min.Y; row < box.Max.Y; row++ {
				for i, v := range source.Pix[source.PixOffset(box.Min.X, row):source.PixOffset(box.Max.X, row)] {
					sum[i%4] += int(v)
				}
			}
			count := box.Dx() * box.Dy()
			for i, total := range sum {
				out.Pix[out.PixOffset(x, y)+i] = uint8((total + count/2) / count)
			}
		}
	}
	return out
}
