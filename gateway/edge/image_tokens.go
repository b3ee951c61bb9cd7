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
	ImageReaders ImageAudience = iota // only published images
	ImageAuthors                      // also those that only the author and moderators see
)

// Viewer returns a viewer who sees what the audience does.
func (a ImageAudience) Viewer() domain.Viewer { return domain.Viewer{Moderates: a == ImageAuthors} }

func imageScope(upload domain.ID, space string) string {
	return "image " + upload.String() + " " + space
}

// SignImage adds a token to an image's URLs, for clients that cannot send credentials with an <img> element. The token
// is valid only while the image is in the given space.
func (c *Call) SignImage(image *api.Attachment, space string, audience ImageAudience) {
	expires := c.At.Truncate(imageTokenStep).Add(2 * imageTokenStep).Unix()
	query := "?token=" + c.Edge.Cursors.seal(imageScope(image.ID, space), audience.Viewer(),
		strconv.FormatInt(expires, 36))
	image.URL, image.ThumbnailURL = image.URL+query, image.ThumbnailURL+query
}

// SignedViewer returns the viewer that a token from [Call.SignImage] stands for. It reports false if the token is
// invalid or has expired.
func (c *Call) SignedViewer(token string, upload domain.ID, space string) (domain.Viewer, bool) {
	for _, audience := range [...]ImageAudience{ImageReaders, ImageAuthors} {
		if text, err := c.Edge.Cursors.open(imageScope(upload, space), audience.Viewer(), token); err == nil {
			expires, _ := strconv.ParseInt(text, 36, 64) // the server wrote it
			return audience.Viewer(), c.At.Unix() < expires
		}
	}
	return domain.Viewer{}, false
}
