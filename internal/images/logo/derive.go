package logo

import (
	"image"
	"image/color"

	"golang.org/x/image/draw"
	"golang.org/x/image/vector"
)

// The sizes of derived squares, in pixels.
const (
	TabSize   = 64
	LargeSize = 512
)

// Margins, in percent of a square's size.
const (
	plateMargin   = 10
	backingMargin = 16
	previewMargin = 8
	appMargin     = 22 // keeps the picture within the circle that a launcher may cut the icon to
)

// darkBacking is about the color of a dark page's header, where it blends in.
var darkBacking = color.RGBA{0x1a, 0x1e, 0x24, 0xff}

// IsWide reports whether a logo is a wordmark, as opposed to about square.
func IsWide(width, height int) bool { return width > 2*height }

// TabIcon derives the icon of browser tabs, which may be light or dark, from a logo.
func TabIcon(logo image.Image) image.Image {
	logo = withFilledCorners(logo)
	mark := markOf(logo)
	icon := image.NewRGBA(image.Rect(0, 0, TabSize, TabSize))
	switch {
	case vanishesOnDark(mark):
		drawPlate(icon, color.White)
		drawCentered(icon, mark, TabSize*plateMargin/100)
	case vanishesOnLight(mark):
		drawPlate(icon, darkBacking)
		drawCentered(icon, mark, TabSize*plateMargin/100)
	case mark.Bounds() != logo.Bounds() && isOpaque(backgroundOf(logo)):
		drawPlate(icon, backgroundOf(logo))
		drawCentered(icon, mark, TabSize*plateMargin/100)
	default:
		drawCentered(icon, mark, 0)
	}
	return icon
}

// AppIcon derives the icon for a phone's home screen from a logo.
func AppIcon(logo image.Image) image.Image {
	logo = withFilledCorners(logo)
	return onSquare(markOf(logo), backgroundOf(logo), appMargin)
}

// Preview pads a logo to an opaque square, for link previews.
func Preview(logo image.Image) image.Image { return onSquare(logo, backgroundOf(logo), previewMargin) }

// OnDark returns a logo as it is if it is visible on a dark page, and otherwise on a white plate of the same size.
func OnDark(logo image.Image) image.Image {
	if !vanishesOnDark(logo) {
		return logo
	}
	return onPlate(logo, color.White, plateMargin)
}

// onLight is [OnDark] for a light page.
func onLight(logo image.Image) image.Image {
	if !vanishesOnLight(logo) {
		return logo
	}
	return onPlate(logo, darkBacking, backingMargin)
}

func onPlate(logo image.Image, fill color.Color, marginPercent int) image.Image {
	size := logo.Bounds().Size()
	out := image.NewRGBA(image.Rectangle{Max: size})
	drawPlate(out, fill)
	drawCentered(out, logo, min(size.X, size.Y)*marginPercent/100)
	return out
}

func onSquare(picture image.Image, background color.Color, marginPercent int) image.Image {
	switch {
	case isOpaque(background):
	case vanishesOnLight(picture):
		background = darkBacking
	default:
		background = color.White
	}

	out := image.NewRGBA(image.Rect(0, 0, LargeSize, LargeSize))
	draw.Draw(out, out.Rect, image.NewUniform(background), image.Point{}, draw.Src)
	drawCentered(out, picture, LargeSize*marginPercent/100)
	return out
}

// drawCentered scales a picture to fit within a margin, in pixels.
func drawCentered(to *image.RGBA, picture image.Image, margin int) {
	room := to.Rect.Inset(margin).Size()
	size := picture.Bounds().Size()
	scale := min(float64(room.X)/float64(size.X), float64(room.Y)/float64(size.Y))
	fitted := image.Pt(max(1, int(float64(size.X)*scale)), max(1, int(float64(size.Y)*scale)))
	corner := to.Rect.Size().Sub(fitted).Div(2)
	draw.CatmullRom.Scale(to, image.Rectangle{corner, corner.Add(fitted)}, picture, picture.Bounds(), draw.Over, nil)
}

// drawPlate fills an image, except for its rounded corners.
func drawPlate(to *image.RGBA, fill color.Color) {
	size := to.Rect.Size()
	r := vector.NewRasterizer(size.X, size.Y)
	addRoundedBox(r, float32(size.X), float32(size.Y), float32(min(size.X, size.Y))/4)
	r.Draw(to, to.Rect, image.NewUniform(fill), image.Point{})
}

func addRoundedBox(r *vector.Rasterizer, width, height, radius float32) {
	r.MoveTo(radius, 0)
	r.LineTo(width-radius, 0)
	r.QuadTo(width, 0, width, radius)
	r.LineTo(width, height-radius)
	r.QuadTo(width, height, width-radius, height)
	r.LineTo(radius, height)
	r.QuadTo(0, height, 0, height-radius)
	r.LineTo(0, radius)
	r.QuadTo(0, 0, radius, 0)
	r.ClosePath()
}
