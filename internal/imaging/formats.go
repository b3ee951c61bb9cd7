package imaging

import (
	"bytes"
	"errors"
	"image"
	"image/draw"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io"
	"math"
	"strings"

	"golang.org/x/image/webp"

	"ticketing/domain"
)

// A format is a supported file format. The registry of package image is not used, because any import can extend it.
type format struct {
	name, title string
	config      func(io.Reader) (image.Config, error)
	decode      func(io.Reader) (image.Image, error)
	metadata    func(file []byte) metadata
}

// detect identifies the format by the file's first bytes.
func detect(file []byte) (format, error) {
	switch {
	case len(file) == 0:
		return format{}, domain.Errorf(domain.Invalid, "The image file is empty.")
	case hasAt(file, 0, "\xff\xd8\xff"):
		return format{"jpeg", "JPEG", jpeg.DecodeConfig, jpeg.Decode, jpegMetadata}, nil
	case hasAt(file, 0, pngSignature):
		return format{"png", "PNG", png.DecodeConfig, png.Decode, pngMetadata}, nil
	case hasAt(file, 0, "GIF87a", "GIF89a"):
		return format{"gif", "GIF", gif.DecodeConfig, gif.Decode, gifMetadata}, nil
	case hasAt(file, 0, "RIFF") && hasAt(file, 8, "WEBP"):
		return format{"webp", "WebP", webp.DecodeConfig, decodeWebP, webpMetadata}, nil
	}
	if name := unsupportedFormat(file); name != "" {
		return format{}, domain.Errorf(domain.Invalid, "%s files are not supported. Use JPEG, PNG, GIF or WebP.", name)
	}
	return format{}, domain.Errorf(domain.Invalid, "The file is not a JPEG, PNG, GIF or WebP image.")
}

// unsupportedFormat names the formats that people are likely to try.
func unsupportedFormat(file []byte) string {
	start := file[:min(len(file), 1024)]
	switch container := hasAt(file, 4, "ftyp"); {
	case container && hasAt(file, 8, "avif", "avis"):
		return "AVIF"
	case container && hasAt(file, 8, "hei", "hev", "mif1", "msf1"):
		return "HEIC"
	case container, hasAt(file, 0, "\x1a\x45\xdf\xa3"):
		return "Video"
	case hasAt(file, 0, "\xff\x0a"), hasAt(file, 4, "JXL "):
		return "JPEG XL"
	case hasAt(file, 0, "II*\x00", "MM\x00*"):
		return "TIFF"
	case hasAt(file, 0, "BM") && hasAt(file, 6, "\x00\x00\x00\x00"):
		return "BMP"
	case hasAt(file, 0, "%PDF-"):
		return "PDF"
	case bytes.Contains(start, []byte("<svg")):
		return "SVG"
	}
	return ""
}

func hasAt(file []byte, offset int, signatures ...string) bool {
	for _, s := range signatures {
		if len(file) >= offset+len(s) && string(file[offset:offset+len(s)]) == s {
			return true
		}
	}
	return false
}

// refusal explains a decoder's error.
func (f format) refusal(err error) error {
	var unsupported jpeg.UnsupportedError
	message := "The " + f.title + " file is damaged."
	switch text := err.Error(); { // the decoders do not wrap all errors
	case errors.As(err, &unsupported):
		message = "This kind of JPEG file is not supported. Save it again as a standard JPEG or as a PNG."
	case strings.Contains(text, "EOF"), strings.Contains(text, "short "), strings.Contains(text, "not enough"):
		message = "The " + f.title + " file is incomplete."
	}
	return &domain.Error{Kind: domain.Invalid, Msg: message, Err: err}
}

// onCanvas returns an image of the size that the file's header declares. A GIF's first frame may cover only a part.
func onCanvas(m image.Image, width, height int) image.Image {
	bounds := image.Rect(0, 0, width, height)
	if m.Bounds() == bounds {
		return m
	}
	canvas := image.NewRGBA(bounds)
	draw.Draw(canvas, m.Bounds(), m, m.Bounds().Min, draw.Src)
	return canvas
}

// decodeWebP corrects the range of lossy images. VP8 stores luma from 16 to 235 and chroma from 16 to 240, but
// [image.YCbCr] means the full range.
func decodeWebP(r io.Reader) (image.Image, error) {
	m, err := webp.Decode(r)
	planes, _ := m.(*image.YCbCr)
	if withAlpha, ok := m.(*image.NYCbCrA); ok {
		planes = &withAlpha.YCbCr
	}
	if err == nil && planes != nil {
		expandRange(planes.Y, 16, 0, 219)
		expandRange(planes.Cb, 128, 128, 224)
		expandRange(planes.Cr, 128, 128, 224)
	}
	return m, err
}

// expandRange maps the value from to the value to, and stretches span steps to 255.
func expandRange(plane []uint8, from, to, span float64) {
	var table [256]uint8
	for i := range table {
		table[i] = uint8(min(max(math.Round((float64(i)-from)*255/span+to), 0), 255))
	}
	for i, v := range plane {
		plane[i] = table[v]
	}
}
