package imaging

import (
	"image"
	"image/color"
	"math/rand/v2"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
)

func TestLongScreenshotKeepsItsWidth(t *testing.T) {
	_, files := convert(t, testimage.PNG(image.NewGray(image.Rect(0, 0, 600, 9000))))
	if got := pixelsOf(t, files[domain.ImageFull]).Rect.Max; got != image.Pt(528, 7931) {
		t.Errorf("the copy has %v pixels", got)
	}
}

func TestStoredBytesAreLimited(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	transparent := image.NewNRGBA(image.Rect(0, 0, 1024, 1024))
	_, _ = random.Read(transparent.Pix)
	speckled := image.NewPaletted(image.Rect(0, 0, 2048, 2048), color.Palette{color.Black, color.White,
		color.RGBA{0, 255, 0, 255}, color.RGBA{255, 0, 255, 255}})
	for i := range speckled.Pix {
		speckled.Pix[i] = uint8(random.Uint64() % 4)
	}
	for name, m := range map[string]image.Image{"transparent": transparent, "speckled": speckled} {
		_, files := convert(t, testimage.PNG(m))
		total := len(files[0].Data) + len(files[1].Data) + len(files[2].Data)
		if len(files[domain.ImageFull].Data) > 3e6 || total > 4e6 || int(files[0].Width) != m.Bounds().Dx() {
			t.Errorf("%s: %d bytes, and %d in all, at a width of %d", name, files[0].Bytes, total, files[0].Width)
		}
		// Moderators review the full size, so the thumbnail must not show more.
		if files[domain.ImageThumbnail].MediaType != files[domain.ImageFull].MediaType {
			t.Errorf("%s: the thumbnail is of the type %s", name, files[domain.ImageThumbnail].MediaType)
		}
	}
}
