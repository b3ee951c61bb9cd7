package images

import (
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const (
	// cacheControl keeps images out of shared caches, which would serve them after their removal.
	cacheControl = "private, max-age=300"
	// etag never changes, because a file does not.
	etag = `"1"`
)

// Serve responds with one of an upload's files. The headers that forbid sniffing and scripts are on every response.
func (g *Handlers) Serve(c *edge.Call) error {
	name, _ := c.UserValue("size").(string)
	names := api.ImageSizeNames()
	size := slices.Index(names[:], name)
	if size < 0 {
		return edge.NotFound()
	}
	token, err := c.Query("token")
	if err != nil {
		return err
	}
	upload, err := g.find(c, token)
	if domain.KindOf(err) == domain.NotFound && upload.pictureOf != nil {
		// Bylines still refer to a hidden picture, and browsers show the body of an error in an <img> element.
		web.WriteAvatar(c, upload.Owner, upload.pictureOf.Name)
		c.Response.Header.Set("Cache-Control", "no-store")
		c.SetStatusCode(http.StatusNotFound)
		return nil
	} else if err != nil {
		return err
	}
	if string(c.Request.Header.Peek("If-None-Match")) == etag {
		c.SetStatusCode(http.StatusNotModified)
	} else {
		if err := c.ReserveResponse(int(upload.Files[size].Bytes)); err != nil {
			return err
		}
		data, err := g.Services.Images.ReadImage(c.Context(), &upload.ImageUpload, domain.ImageSize(size))
		if err != nil {
			return domain.Wrap("images.Serve", err)
		}
		c.SetContentType(upload.Files[size].MediaType)
		c.SendFile(data, g.Services.Images.LocalImage(&upload.ImageUpload, domain.ImageSize(size)))
	}
	c.Response.Header.Set("Cache-Control", cacheControl)
	c.Response.Header.Set("ETag", etag)
	c.Response.Header.Set("Cross-Origin-Resource-Policy", "cross-origin") // for the widget
	return nil
}

// Describe responds with signed URLs of an image that the caller may see.
func (g *Handlers) Describe(c *edge.Call) error {
	im, err := g.find(c, "")
	if err != nil {
		return err
	}
	audience := im.audience
	if g.locate(c, &image{ImageUpload: im.ImageUpload}, asReader) == nil {
		audience = edge.ImageReaders
	}
	out := api.AttachmentOf(&im.Image)
	out.Alt = "" // it belongs to a revision, which the caller may not see
	c.SignImage(&out, im.Space, audience)
	return c.Reply(http.StatusOK, out)
}
