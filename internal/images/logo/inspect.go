package logo

import (
	"image"
	"image/color"
	"image/draw"
)

// backgroundOf returns the color of a logo's corner.
func backgroundOf(logo image.Image) color.Color {
	corner := logo.Bounds().Min
	return logo.At(corner.X, corner.Y)
}

func isOpaque(c color.Color) bool {
	_, _, _, alpha := c.RGBA()
	return alpha > 0x8000
}

// markOf returns the part of a logo that is legible as an icon. That is the symbol or the letter with which a wordmark
// begins, and all of any other logo.
func markOf(logo image.Image) image.Image {
	bounds := logo.Bounds()
	if !IsWide(bounds.Dx(), bounds.Dy()) {
		return logo
	}

	background := backgroundOf(logo)
	var mark image.Rectangle
	for x := bounds.Min.X; x < bounds.Max.X; x++ {
		ink := inkInColumn(logo, x, background)
		if ink.Empty() && !mark.Empty() && 2*mark.Dx() >= mark.Dy() { // a narrow letter needs the next one
			break
		}
		mark = mark.Union(ink)
	}
	if mark.Empty() {
		return logo
	}

	out := image.NewRGBA(mark)
	draw.Draw(out, mark, logo, mark.Min, draw.Src)
	return out
}

// inkInColumn returns the bounds of a column's pixels that differ from the background.
func inkInColumn(logo image.Image, x int, background color.Color) (ink image.Rectangle) {
	for y := logo.Bounds().Min.Y; y < logo.Bounds().Max.Y; y++ {
		if differ(logo.At(x, y), background) {
			ink = ink.Union(image.Rect(x, y, x+1, y+1))
		}
	}
	return ink
}

// differ ignores small differences, such as JPEG artifacts.
func differ(a, b color.Color) bool {
	const tolerance = 0x3000

	distance := func(x, y uint32) uint32 { return max(x, y) - min(x, y) }
	r1, g1, b1, a1 := a.RGBA()
	r2, g2, b2, a2 := b.RGBA()
	return max(distance(r1, r2), distance(g1, g2), distance(b1, b2), distance(a1, a2)) > tolerance
}

// vanishesOnDark reports whether a logo has a transparent background, and much of the rest is nearly black.
func vanishesOnDark(logo image.Image) bool {
	const darkest = 0x4000 // the brightness below which a color is lost on a dark page

	var transparent, opaque, dark int
	bounds := logo.Bounds()
	for y := bounds.Min.Y; y < bounds.Max.Y; y++ {
		for x := bounds.Min.X; x < bounds.Max.X; x++ {
			pixel := logo.At(x, y)
			if !isOpaque(pixel) {
				transparent++
				continue
			}

			opaque++
			if color.Gray16Model.Convert(pixel).(color.Gray16).Y < darkest {
				dark++
			}
		}
	}
	return 6*transparent > opaque && 3*dark > opaque
}

// vanishesOnLight reports whether a logo has nearly white parts on a transparent background. White details within a
// colored shape do not count, and neither does a white outline around one.
func vanishesOnLight(logo image.Image) bool {
	const lightest = 0xd000 // the brightness above which a color is lost on a light page

	var opaque, visible, outline, visibleOutline int
	bounds := logo.Bounds()
	for y := bounds.Min.Y; y < bounds.Max.Y; y++ {
		for x := bounds.Min.X; x < bounds.Max.X; x++ {
			pixel := logo.At(x, y)
			if !isOpaque(pixel) {
				continue
			}

			_, _, _, alpha := pixel.RGBA()
			shows := 0
			if uint32(color.Gray16Model.Convert(pixel).(color.Gray16).Y) < lightest*alpha>>16 { // premultiplied
				shows = 1
			}
			opaque++
			visible += shows
			if touchesTransparency(logo, image.Pt(x, y)) {
				outline++
				visibleOutline += shows
			}
		}
	}

	framed := 20*visibleOutline < outline && 10*visible > opaque
	return 3*visibleOutline < 2*outline && !framed && !isOpaquePlate(bounds, opaque)
}

// isOpaquePlate reports whether so many pixels are opaque that at most the corners are rounded.
func isOpaquePlate(bounds image.Rectangle, opaque int) bool {
	return 20*opaque > 19*bounds.Dx()*bounds.Dy()
}

func touchesTransparency(logo image.Image, p image.Point) bool {
	for _, step := range [...]image.Point{{-1, 0}, {1, 0}, {0, -1}, {0, 1}} {
		if next := p.Add(step); next.In(logo.Bounds()) && !isOpaque(logo.At(next.X, next.Y)) {
			return true
		}
	}
	return false
}

// withFilledCorners extends the rounded plate behind a wordmark to the corners, so that it counts as the background.
// It returns any other logo as it is.
func withFilledCorners(logo image.Image) image.Image {
	bounds := logo.Bounds()
	plate := logo.At(bounds.Min.X+bounds.Dx()/2, bounds.Min.Y)
	if !IsWide(bounds.Dx(), bounds.Dy()) || isOpaque(backgroundOf(logo)) || !isOpaque(plate) {
		return logo
	}
	for x := bounds.Min.X + bounds.Dy()/2; x < bounds.Max.X-bounds.Dy()/2; x++ {
		if differ(logo.At(x, bounds.Min.Y), plate) || differ(logo.At(x, bounds.Max.Y-1), plate) {
			return logo
		}
	}

	out := image.NewRGBA(bounds)
	draw.Draw(out, bounds, image.NewUniform(plate), image.Point{}, draw.Src)
	draw.Draw(out, bounds, logo, bounds.Min, draw.Over)
	return out
}
