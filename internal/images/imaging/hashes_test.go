package imaging

import (
	"image"
	"image/color"
	"image/draw"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

// TestPartnersHashesMatch compares these readings with the real Python packages.
func TestOtherReadingsOfAFileMatch(t *testing.T) {
	photo := fixturePhoto()
	masked := func(visibleColumns int) []byte {
		m := image.NewNRGBA(photo.Rect)
		for i := range copy(m.Pix, photo.Pix) / 4 {
			if i%96 >= visibleColumns {
				m.Pix[4*i+3] = 0
			}
		}
		return testimage.PNG(m)
	}
	paletted := palettedPhoto()
	indexes := &image.Gray{Pix: paletted.Pix, Stride: paletted.Stride, Rect: paletted.Rect}
	negative := image.NewRGBA(photo.Rect)
	draw.Draw(negative, photo.Rect, image.NewUniform(color.Black), image.Point{}, draw.Src)
	for i, v := range photo.Pix {
		negative.Pix[i] |= ^v
	}
	stored := testimage.PNG(testimage.Photo(1, 101, 67))
	if d := distance(inspect(t, stored).PDQ, inspect(t, testimage.WithEXIF(stored, 6))); d > 0 {
		t.Errorf("the hash that ignores the orientation is %d bits away", d)
	}
	unrelated := inspect(t, testimage.PNG(testimage.Photo(2, 96, 64)))
	for name, tc := range map[string]struct {
		file    []byte
		reading image.Image
	}{
		"cut-out":       {masked(40), photo},
		"invisible":     {masked(0), photo},
		"GIF":           {encodeGIF(t, paletted), indexes},
		"PNG's palette": {testimage.PNG(paletted), indexes},
		"CMYK":          {readFile(t, "testdata/cmyk.jpg"), negative},
	} {
		facts := inspect(t, tc.file)
		near, far := distance(inspect(t, testimage.PNG(tc.reading)).PDQ, facts), distance(unrelated.PDQ, facts)
		if near > 10 || far < 80 || facts.Quality < domain.PDQMinQuality {
			t.Errorf("%s: distances %d and %d, quality %d", name, near, far, facts.Quality)
		}
	}
}
