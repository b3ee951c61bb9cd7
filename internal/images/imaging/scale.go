package imaging

import (
	"image"
	"math"
)

// withinSide shrinks a size to at most limit pixels on a side, and keeps its proportions.
func withinSide(size image.Point, limit int) image.Point {
	longest := max(size.X, size.Y)
	if longest <= limit {
		return size
	}
	return image.Pt(max(1, (size.X*limit+longest/2)/longest), max(1, (size.Y*limit+longest/2)/longest))
}

// withinArea shrinks a size to at most limit pixels in all, and keeps its proportions.
func withinArea(size image.Point, limit int) image.Point {
	if size.X*size.Y <= limit {
		return size
	}
	side := func(this, other int) int { return int(math.Sqrt(float64(limit) * float64(this) / float64(other))) }
	return image.Pt(side(size.X, size.Y), side(size.Y, size.X))
}

// shrink returns the upright image at a size that is at most its own. Each pixel is the average of the area that it
// covers, so that no source pixel is skipped.
func (r *raster) shrink(size image.Point) *image.RGBA {
	width := size.X
	height := size.Y
	out := image.NewRGBA(image.Rect(0, 0, width, height))
	colors := make([][4]uint8, r.width)
	sums := make([][4]uint32, r.width)
	// On a common scale, a source row is height units tall, and an output row is r.height units tall.
	y := 0
	missing := r.height
	for row := range r.height {
		r.colors(row, colors)
		weight := min(height, missing)
		accumulate(sums, colors, uint32(weight))
		missing -= weight
		if missing > 0 {
			continue
		}
		shrinkRow(out.Pix[y*out.Stride:][:4*width], sums, r.height)
		clear(sums)
		y++
		missing = r.height - (height - weight)
		if weight < height {
			accumulate(sums, colors, uint32(height-weight))
		}
	}
	return out
}

func accumulate(sums [][4]uint32, colors [][4]uint8, weight uint32) {
	for x := range sums[:len(colors)] {
		s := &sums[x]
		c := &colors[x]
		s[0] += weight * uint32(c[0])
		s[1] += weight * uint32(c[1])
		s[2] += weight * uint32(c[2])
		s[3] += weight * uint32(c[3])
	}
}

// shrinkRow averages column sums, whose weights add up to total, into a row of RGBA pixels.
func shrinkRow(out []uint8, sums [][4]uint32, total int) {
	from := int64(len(sums))
	to := int64(len(out) / 4)
	scale := 1 / (float64(from) * float64(total))
	var pixel [4]int64
	missing := from
	for x := range sums {
		s := &sums[x]
		weight := min(to, missing)
		for i := range pixel {
			pixel[i] += weight * int64(s[i])
		}
		missing -= weight
		if missing > 0 {
			continue
		}
		for i := range pixel {
			out[i] = uint8(float64(pixel[i])*scale + 0.5)
			pixel[i] = (to - weight) * int64(s[i])
		}
		out = out[4:]
		missing = from - (to - weight)
	}
}
