package logo

import (
	"image"
	"image/color"
	"unicode/utf8"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"
)

// InitialTabIcon is the tab icon of a site without a logo: its initial on its color.
func InitialTabIcon(initial string, fill color.Color) image.Image {
	icon := image.NewRGBA(image.Rect(0, 0, TabSize, TabSize))
	drawPlate(icon, fill)
	drawCentered(icon, glyphOf(initial), TabSize/5)
	return icon
}

// InitialAppIcon is [InitialTabIcon] for a phone's home screen.
func InitialAppIcon(initial string, fill color.Color) image.Image {
	return onSquare(glyphOf(initial), fill, 28)
}

// glyphOf draws a letter in white. The font has Latin, Greek and Cyrillic; any other letter becomes a speech bubble.
func glyphOf(initial string) image.Image {
	typeface, err := opentype.Parse(gobold.TTF)
	if err != nil {
		return bubble()
	}
	face, err := opentype.NewFace(typeface, &opentype.FaceOptions{Size: 320, DPI: 72})
	if err != nil {
		return bubble()
	}

	letter, _ := utf8.DecodeRuneInString(initial)
	bounds, _, known := face.GlyphBounds(letter)
	if initial == "" || !known || bounds.Empty() {
		return bubble()
	}

	size := bounds.Max.Sub(bounds.Min)
	out := image.NewRGBA(image.Rect(0, 0, size.X.Ceil(), size.Y.Ceil()))
	pen := font.Drawer{Dst: out, Src: image.White, Face: face, Dot: fixed.Point26_6{}.Sub(bounds.Min)}
	pen.DrawString(string(letter))
	return out
}

// bubble returns a white speech bubble.
func bubble() image.Image {
	const width, body, height = 256, 184, 240

	r := vector.NewRasterizer(width, height)
	addRoundedBox(r, width, body, 40)
	r.MoveTo(56, body)
	r.LineTo(122, body)
	r.LineTo(56, height)
	r.ClosePath()

	out := image.NewRGBA(image.Rect(0, 0, width, height))
	r.Draw(out, out.Rect, image.White, image.Point{})
	return out
}
