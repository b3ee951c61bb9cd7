package imaging

import "image"

// Upright returns a copy of a file's decoded image, with the file's EXIF orientation applied. The image's bounds must
// start at (0, 0).
func Upright(file []byte, decoded image.Image) *image.RGBA {
	orientation := 0
	if f, err := detect(file); err == nil {
		orientation = f.metadata(file).orientation
	}

	r := newRaster(decoded, orientation)
	out := image.NewRGBA(image.Rect(0, 0, r.width, r.height))
	row := make([][4]uint8, r.width)
	for y := range r.height {
		r.colors(y, row)
		for x := range row {
			copy(out.Pix[out.PixOffset(x, y):], row[x][:])
		}
	}
	return out
}
