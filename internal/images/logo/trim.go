package logo

import (
	"image"
	"image/color"
)

// The margins that trimming leaves, in percent of the shorter side of the content.
const (
	transparentMargin = 3
	opaqueMargin      = 15
)

// trim crops the uniform margins of a logo, and shares its pixels. A colored background around a symbol is part of the
// design, so it stays. Narrow margins stay too, so that a stored logo can be uploaded again without changing.
func trim(logo *image.RGBA) *image.RGBA {
	background := logo.RGBAAt(0, 0)
	content := contentBounds(logo, background)
	size := content.Size()
	margin := transparentMargin

	switch {
	case content.Empty():
		return logo
	case !isOpaque(background):
	case IsWide(size.X, size.Y):
		margin = opaqueMargin
	case differ(background, color.White):
		return logo
	default: // a symbol on white stays square, for the icons
		margin = opaqueMargin
		side := max(size.X, size.Y)
		growth := image.Pt(side, side).Sub(size).Div(2)
		content = image.Rectangle{content.Min.Sub(growth), content.Max.Add(growth)}
	}

	// At least one pixel of the margin must survive scaling, because the corner tells the background's color.
	padding := max(min(size.X, size.Y)*margin/100, size.X/maxWidth*2+2, size.Y/maxHeight*2+2)
	kept := content.Inset(-padding).Intersect(logo.Rect)
	if 5*kept.Dx() > 4*logo.Rect.Dx() && 5*kept.Dy() > 4*logo.Rect.Dy() {
		return logo
	}
	return &image.RGBA{
		Pix:    logo.Pix[logo.PixOffset(kept.Min.X, kept.Min.Y):],
		Stride: logo.Stride,
		Rect:   image.Rectangle{Max: kept.Size()},
	}
}

// contentBounds returns the bounds of the pixels that differ from the background, including pale ones.
func contentBounds(logo *image.RGBA, background color.RGBA) (content image.Rectangle) {
	const tolerance = 12 // above the noise of a JPEG

	distance := func(a, b uint8) uint8 { return max(a, b) - min(a, b) }
	for y := range logo.Rect.Dy() {
		for x := range logo.Rect.Dx() {
			p := logo.RGBAAt(x, y)
			if max(distance(p.R, background.R), distance(p.G, background.G), distance(p.B, background.B),
				distance(p.A, background.A)) > tolerance {
				content = content.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	return content
}
