package edge

import (
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// imageTokenStep is the interval in which an image's signed URL stays the same, so that browsers can cache the image.
// The URL is valid for one to two intervals.
const imageTokenStep = 15 * time.Minute

// An ImageAudience says which images a signed URL shows. The item is checked again at every request, so a URL for
// readers stops working as soon as its image is removed.
type ImageAudience uint8

const (
	ImageReaders  ImageAudience = iota // only published images
	ImageAuthors                       // also those that are not attached yet, or that await a decision
	ImageRejected                      // also those that were rejected, removed or dropped by an edit
)

// Viewer returns a viewer who sees the items that the audience does.
func (a ImageAudience) Viewer() domain.Viewer { return domain.Viewer{Moderates: a != ImageReaders} }

// UnpublishedAudience returns the audience that sees an image of an item, if readers do not.
func UnpublishedAudience(item *domain.Content, upload domain.ID) ImageAudience {
	if (item.Status == domain.Pending || item.Status == domain.Held) && item.Images.Has(upload) {
		return ImageAuthors
	}
	return ImageRejected
}

func (a ImageAudience) scope(upload domain.ID, space string) string {
	kind := "image "
	if a == ImageRejected {
		kind = "rejected image "
	}
	return kind + upload.String() + " " + space
}

// SignImage adds a token to an image's URLs, for clients that cannot send credentials with an <img> element. The token
// is valid only while the image is in the given space.
func (c *Call) SignImage(image *api.Attachment, space string, audience ImageAudience) {
	expires := c.At.Truncate(imageTokenStep).Add(2 * imageTokenStep).Unix()
	query := "?token=" + c.Edge.Cursors.seal(audience.scope(image.ID, space), audience.Viewer(),
		strconv.FormatInt(expires, 36))
	image.URL += query
	image.ThumbnailURL += query
}

// SignedAudience returns the audience of a token from [Call.SignImage]. It reports false if the token is invalid or has
// expired.
func (c *Call) SignedAudience(token string, upload domain.ID, space string) (ImageAudience, bool) {
	for audience := range ImageRejected + 1 {
		if text, err := c.Edge.Cursors.open(audience.scope(upload, space), audience.Viewer(), token); err == nil {
			expires, _ := strconv.ParseInt(text, 36, 64) // the server wrote it
			return audience, c.At.Unix() < expires
		}
	}
	return 0, false
}
