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
