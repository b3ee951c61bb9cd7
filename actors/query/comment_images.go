package query

import (
	"ticketing/domain"
	"ticketing/runtime/wire"
)

// commentImages are the images of all the revisions that a comment keeps.
type commentImages struct {
	Current  *domain.Images `cbor:"1,keyasint,omitempty"`
	Shown    *domain.Images `cbor:"2,keyasint,omitempty"`
	Original *domain.Images `cbor:"3,keyasint,omitempty"` // before a moderator's edit
}

func imagesOf(c *domain.Comment) commentImages {
	images := commentImages{Current: c.Images, Shown: c.ShownImages}
	if c.Amendment != nil {
		images.Original = c.Amendment.Images
	}
	return images
}

func appendImages(b []byte, images commentImages) []byte {
	return appendText(b, string(wire.Marshal(images)))
}

func decodeImages(encoded string, c *domain.Comment) error {
	var images commentImages
	err := wire.Unmarshal([]byte(encoded), &images)
	c.Images = images.Current
	c.ShownImages = images.Shown
	if c.Amendment != nil {
		c.Amendment.Images = images.Original
	}
	return err
}

// imageCost approximates the bytes of memory that the facts about one image take.
const imageCost = 1 << 10

func imagesCost(c *domain.Content) int {
	return imageCost * (len(c.Images.All()) + len(c.ShownImages.All()))
}
