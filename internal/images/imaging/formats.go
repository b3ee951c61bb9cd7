package imaging

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/draw"
	"image/jpeg"
	"strings"

	"ticketing/domain"
)

// A format is a supported file format. The registry of package image is not used, because any import can extend it.
type format struct {
	name, title string
	config      func(file []byte) (image.Config, error)
	// decode needs a file that config has accepted. Like a browser, it ignores faults that leave the pixels whole.
	decode   decodeFunc
	metadata func(file []byte) metadata
}

type decodeFunc func(ctx context.Context, file []byte) (image.Image, error)

// detect identifies the format by the file's first bytes.
func detect(file []byte) (format, error) {
	switch {
	case len(file) == 0:
		return format{}, domain.Errorf(domain.Invalid, "The image file is empty.")
	case hasAt(file, 0, "\xff\xd8\xff"):
		return format{"jpeg", "JPEG", jpegConfig, decodeJPEG, jpegMetadata}, nil
	case hasAt(file, 0, pngSignature):
		return format{"png", "PNG", pngConfig, decodePNG, pngMetadata}, nil
	case hasAt(file, 0, "GIF87a", "GIF89a"):
		return format{"gif", "GIF", gifConfig, decodeGIF, gifMetadata}, nil
	case hasAt(file, 0, "RIFF") && hasAt(file, 8, "WEBP"):
		return format{"webp", "WebP", webpConfig, decodeWebP, webpMetadata}, nil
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
	case strings.Contains(text, "EOF"), strings.Contains(text, "short "), strings.Contains(text, "not enough"),
		strings.Contains(text, "missing 0xff00"): // a JPEG's scan ends early
		message = "The " + f.title + " file is incomplete."
	}
	return &domain.Error{Kind: domain.Invalid, Msg: message, Err: err}
}

// onCanvas returns an image of the size that the file's header declares. An animation's frame may cover only a part.
func onCanvas(m image.Image, width, height int) image.Image {
	bounds := image.Rect(0, 0, width, height)
	if m.Bounds() == bounds {
		return m
	}
	canvas := image.NewRGBA(bounds)
	draw.Draw(canvas, m.Bounds(), m, m.Bounds().Min, draw.Src)
	return canvas
}
