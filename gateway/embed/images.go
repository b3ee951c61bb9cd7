package embed

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// linkImages makes the URLs of an item's images work on another site. The widget sends no cookies, so an image that
// is not public gets signed URLs.
func (g *Handlers) linkImages(c *edge.Call, images *api.Attachments, item *domain.Content) {
	for i := range images.All() {
		image := &(*images)[i]
		switch published := item.Visible() && (item.ShownRev == item.Rev || item.ShownImages.Has(image.ID)); {
		case !published:
			c.SignImage(image, item.Space, edge.UnpublishedAudience(item, image.ID))
		case !g.IsPublic(c.Space):
			c.SignImage(image, item.Space, edge.ImageReaders)
		}
		image.URL, image.ThumbnailURL = g.Home()+image.URL, g.Home()+image.ThumbnailURL
	}
}

// fragmentImages returns a published comment's thumbnails for the HTML fragment. A site may cache the fragment for
// longer than a signed URL lasts, so that of a private space has none.
func (g *Handlers) fragmentImages(c *edge.Call, m *domain.Comment) []api.Attachment {
	if !g.IsPublic(c.Space) {
		return nil
	}
	images := api.Attachments(web.Thumbnails(m.Author, m.Images))
	g.linkImages(c, &images, &m.Content)
	return images
}
