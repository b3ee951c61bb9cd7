package logo

import (
	"image"
	"image/color"
	"image/draw"
	"testing"

	"ticketing/test/testutil/testimage"
)

// onCanvas returns a square of 1000 pixels with boxes of one color.
func onCanvas(background, ink color.RGBA, boxes ...image.Rectangle) image.Image {
	out := image.NewRGBA(image.Rect(0, 0, 1000, 1000))
	draw.Draw(out, out.Rect, image.NewUniform(background), image.Point{}, draw.Src)
	for _, box := range boxes {
		draw.Draw(out, box, image.NewUniform(ink), image.Point{}, draw.Src)
	}
	return out
}

func prepared(t *testing.T, upload []byte) image.Image {
	t.Helper()
	logo, stored, err := Prepare(upload)
	if err != nil {
		t.Fatal(err)
	}
	return check(t, logo, stored)
}

var (
	letters = []image.Rectangle{image.Rect(200, 450, 300, 550), image.Rect(400, 450, 500, 550),
		image.Rect(700, 450, 800, 550)}
	symbol = image.Rect(400, 400, 600, 600)
)

func TestWordmarkLosesItsMargins(t *testing.T) {
	for name, upload := range map[string][]byte{
		"transparent": file(t, onCanvas(color.RGBA{}, red, letters...), "png"),
		"white":       file(t, onCanvas(white, red, letters...), "png"),
		"white JPEG":  file(t, onCanvas(white, red, letters...), "jpeg"),
		"colored":     file(t, onCanvas(blue, red, letters...), "png"),
	} {
		logo := prepared(t, upload)
		size := logo.Bounds().Size()
		if size.X < 4*size.Y || differ(TabIcon(logo).At(TabSize/2, TabSize/4), red) {
			t.Errorf("%s: the logo has %v pixels, or its icon is not the first letter", name, size)
		}
		if again := prepared(t, file(t, logo, "png")).Bounds().Size(); again != size {
			t.Errorf("%s: an export and import turns %v into %v", name, size, again)
		}
	}
}

func TestSymbolKeepsItsColoredSquare(t *testing.T) {
	for background, want := range map[color.RGBA]color.RGBA{blue: blue, white: red, {}: red} {
		logo := prepared(t, file(t, onCanvas(background, red, symbol), "png"))
		size := logo.Bounds().Size()
		if got := logo.At(size.X/4, size.Y/4); size.X != size.Y || differ(got, want) {
			t.Errorf("on %v: %v pixels, with %v near the corner", background, size, got)
		}
	}
}

func TestPhotoIsTurnedUpright(t *testing.T) {
	upright := painted(60, 20, map[image.Rectangle]color.RGBA{image.Rect(0, 0, 30, 20): red})
	for orientation := 1; orientation <= 8; orientation++ {
		logo := prepared(t, testimage.WithEXIF(testimage.JPEG(testimage.Stored(upright, orientation)), orientation))
		if logo.Bounds() != upright.Bounds() || differ(logo.At(5, 10), red) {
			t.Errorf("orientation %d: %v, with %v on the left", orientation, logo.Bounds(), logo.At(5, 10))
		}
	}
}

func TestWhiteLogoGetsDarkBacking(t *testing.T) {
	logo := prepared(t, file(t, onCanvas(color.RGBA{}, white, letters...), "png"))
	if got := logo.At(logo.Bounds().Dx()/2, 1); differ(got, black) {
		t.Errorf("the logo's edge is %v", got)
	}

	icon := TabIcon(logo)
	if differ(icon.At(TabSize/2, 1), black) || differ(icon.At(TabSize/2, TabSize/4), white) {
		t.Error("the icon is not the first letter on a dark plate")
	}
}

func TestWhiteDetailNeedsNoBacking(t *testing.T) {
	for name, colors := range map[string][2]color.RGBA{"white inside": {red, white}, "white outline": {white, red}} {
		logo := painted(100, 100, map[image.Rectangle]color.RGBA{image.Rect(10, 10, 90, 90): colors[0]}).(*image.RGBA)
		draw.Draw(logo, image.Rect(20, 20, 80, 80), image.NewUniform(colors[1]), image.Point{}, draw.Src)
		if got := prepared(t, file(t, logo, "png")).At(50, 0); isOpaque(got) {
			t.Errorf("%s: the edge is %v", name, got)
		}
	}
}
