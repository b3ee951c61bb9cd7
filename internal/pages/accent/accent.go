// Package accent derives readable shades from an accent color. Contrast ratios are those of WCAG 2.
package accent

import (
	"encoding/hex"
	"math"
	"strings"
)

// MinContrast is the ratio that WCAG level AA requires for normal text.
const MinContrast = 4.5

// grayRange is the difference between the channels below which a color looks gray.
const grayRange = 32

// Color is an opaque sRGB color.
type Color [3]uint8

// Parse reads #rrggbb or #rgb, in either case.
func Parse(text string) (c Color, ok bool) {
	digits, ok := strings.CutPrefix(text, "#")
	if len(digits) == 3 {
		digits = string([]byte{digits[0], digits[0], digits[1], digits[1], digits[2], digits[2]})
	}
	b, err := hex.DecodeString(digits)
	if !ok || err != nil || len(b) != len(c) {
		return c, false
	}
	return Color(b), true
}

// String returns the color as #rrggbb.
func (c Color) String() string { return "#" + hex.EncodeToString(c[:]) }

// Palette holds the shades of an accent color. Each is the color itself if that is readable.
type Palette struct {
	Fill      Color // the background of white text
	LightText Color // text on backgrounds from white to #e8e8e8
	DarkText  Color // text on backgrounds from black to #303640
}

// Palette returns the shades that keep MinContrast.
func (c Color) Palette() Palette {
	black := Color{}
	white := Color{255, 255, 255}
	const minOutline = 2 // a button that is nearly black would be lost on a dark page
	darkContrast := MinContrast
	if max(c[0], c[1], c[2])-min(c[0], c[1], c[2]) < grayRange { // a dim gray link would look disabled
		darkContrast = 2 * MinContrast
	}
	return Palette{
		Fill:      c.shift(black, white, MinContrast).shift(white, black, minOutline),
		LightText: c.shift(black, Color{0xe8, 0xe8, 0xe8}, MinContrast),
		DarkText:  c.shift(white, Color{0x30, 0x36, 0x40}, darkContrast),
	}
}

// shift mixes c with black or white until it has the contrast ratio against the background, on that side of it.
func (c Color) shift(toward, background Color, ratio float64) Color {
	lighter := toward.luminance() > background.luminance()
	for percent := range 100 {
		mixed := c.Mix(toward, percent)
		if Contrast(mixed, background) >= ratio && lighter == (mixed.luminance() > background.luminance()) {
			return mixed
		}
	}
	return toward
}

// Mix returns c with a percentage of another color, like color-mix(in srgb) in CSS.
func (c Color) Mix(other Color, percent int) Color {
	for i := range c {
		c[i] = uint8((int(c[i])*(100-percent) + int(other[i])*percent + 50) / 100)
	}
	return c
}

// Contrast returns the contrast ratio of two colors, from 1 to 21.
func Contrast(a, b Color) float64 {
	x := a.luminance()
	y := b.luminance()
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

func (c Color) luminance() (sum float64) {
	for i, weight := range [...]float64{0.2126, 0.7152, 0.0722} {
		if v := float64(c[i]) / 255; v <= 0.04045 {
			sum += weight * v / 12.92
		} else {
			sum += weight * math.Pow((v+0.055)/1.055, 2.4)
		}
	}
	return sum
}
