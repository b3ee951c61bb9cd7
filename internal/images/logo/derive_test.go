package logo

import (
	"image"
	"image/color"
	"image/draw"
	"reflect"
	"testing"
)

var (
	red   = color.RGBA{217, 40, 30, 255}
	blue  = color.RGBA{30, 90, 217, 255}
	black = color.RGBA{0, 0, 0, 255}
	white = color.RGBA{255, 255, 255, 255}
)

// painted returns a transparent image with filled rectangles.
func painted(width, height int, boxes map[image.Rectangle]color.RGBA) image.Image {
	out := image.NewRGBA(image.Rect(0, 0, width, height))
	for box, fill := range boxes {
		draw.Draw(out, box, image.NewUniform(fill), image.Point{}, draw.Src)
	}
	return out
}

func TestIconOfWordmarkIsItsFirstSymbol(t *testing.T) {
	wordmark := painted(200, 40, map[image.Rectangle]color.RGBA{
		image.Rect(5, 5, 35, 35):   red,
		image.Rect(40, 5, 195, 35): blue,
	})

	icon := TabIcon(wordmark)
	for _, x := range []int{2, TabSize / 2, TabSize - 3} {
		if got := icon.At(x, TabSize/2); got != red {
			t.Errorf("the icon is %v at x = %d", got, x)
		}
	}
}

func TestOnlyDarkTransparentLogoGetsBacking(t *testing.T) {
	center := image.Rect(30, 30, 70, 70)
	for name, tc := range map[string]struct {
		box  image.Rectangle
		fill color.RGBA
		want color.RGBA // at the middle of the left edge
	}{
		"dark":    {center, black, white},
		"colored": {center, red, color.RGBA{}},
		"opaque":  {image.Rect(0, 0, 100, 100), black, black},
	} {
		shown := OnDark(painted(100, 100, map[image.Rectangle]color.RGBA{tc.box: tc.fill}))
		if got := shown.At(2, 50); got != tc.want {
			t.Errorf("%s: the edge is %v, want %v", name, got, tc.want)
		}
	}
}

func TestDegenerateLogosHaveIcons(t *testing.T) {
	for _, size := range []image.Point{{1, 1}, {640, 1}, {1, 256}} {
		for _, fill := range []color.RGBA{{}, black} {
			source := painted(size.X, size.Y, map[image.Rectangle]color.RGBA{image.Rect(0, 0, 1, 1): fill})
			OnDark(source)
			if TabIcon(source).Bounds().Dx() != TabSize || AppIcon(source).Bounds().Dx() != LargeSize {
				t.Errorf("a logo of %v has icons of the wrong size", size)
			}
		}
	}
}

func TestInitialIcon(t *testing.T) {
	bubble := InitialTabIcon("", red)
	for initial, drawn := range map[string]bool{"W": true, "Ü": true, "Ж": true, "7": true, "猫": false} {
		if reflect.DeepEqual(InitialTabIcon(initial, red), bubble) == drawn {
			t.Errorf("%s is drawn: want %v", initial, drawn)
		}
	}
}
