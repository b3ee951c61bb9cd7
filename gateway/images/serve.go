package images

import (
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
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
	upload, _, err := g.find(c, token)
	if err != nil {
		return err
	}
	if string(c.Request.Header.Peek("If-None-Match")) == etag {
		c.SetStatusCode(http.StatusNotModified)
	} else {
		data, err := g.Services.Images.ReadImage(c.Context(), &upload, domain.ImageSize(size))
		if err != nil {
			return domain.Wrap("images.Serve", err)
		}
		c.SetContentType(upload.Files[size].MediaType)
		c.Response.SetBodyRaw(data)
	}
	c.Response.Header.Set("Cache-Control", cacheControl)
	c.Response.Header.Set("ETag", etag)
	c.Response.Header.Set("Cross-Origin-Resource-Policy", "cross-origin") // for the widget
	return nil
}

// Describe responds with signed URLs of an image that the caller may see.
func (g *Handlers) Describe(c *edge.Call) error {
	upload, space, err := g.find(c, "")
	if err != nil {
		return err
	}
	audience := edge.ImageReaders
	if _, err := g.check(c, &upload, func(string) (domain.Viewer, error) { return domain.Viewer{}, nil }); err != nil {
		audience = edge.ImageAuthors
	}
	out := api.AttachmentOf(&upload.Image)
	out.Alt = "" // it belongs to a revision, which the caller may not see
	c.SignImage(&out, space, audience)
	return c.Reply(http.StatusOK, out)
}

// find returns the upload in the path and its space, if the token or the caller may see it. A hidden image is NotFound,
// like one that does not exist.
func (g *Handlers) find(c *edge.Call, token string) (upload domain.ImageUpload, space string, err error) {
	id, err := c.ID("id")
	if err != nil || g.Services.Images == nil || !g.Knows(domain.Format7) {
		return upload, "", edge.NotFound()
	}
	if upload, err = g.Services.Images.ImageUpload(c.Context(), id); err == nil {
		space, err = g.check(c, &upload, func(space string) (domain.Viewer, error) {
			viewer, err := c.ViewerIn(space)
			if signed, ok := c.SignedViewer(token, id, space); ok && (err != nil || signed.Moderates) {
				return signed, nil
			}
			return viewer, err
		})
	}
	if err == nil {
		err = g.checkLists(c, &upload, space)
	}
	if domain.KindOf(err) == domain.NotFound {
		err = edge.NotFound()
	}
	return upload, space, domain.Wrap("images.find", err)
}

// check returns the space of an upload, or NotFound if the viewer may not see it.
func (g *Handlers) check(c *edge.Call, upload *domain.ImageUpload, in content.ViewerIn) (string, error) {
	switch upload.Use.Kind {
	case domain.KindPost, domain.KindComment:
		if space, exists, err := g.content.CheckImage(c, upload, in); exists {
			return space, err
		}
	}
	if upload.Use.Profile {
		owner, err := g.Services.Query.User(c.Context(), upload.Owner)
		if err != nil || owner.Picture == upload.Image.Upload {
			return upload.Space, err
		}
	}
	viewer, err := in(upload.Space)
	reviewed := upload.Use.Profile || upload.Use.Kind == domain.KindText
	signed := viewer == edge.ImageAuthors.Viewer()
	if err == nil && viewer.ID != upload.Owner && !signed && !(reviewed && viewer.Moderates) {
		err = edge.NotFound()
	}
	return upload.Space, err
}

// checkLists hides an image from everyone if it has come onto a restricted list since it was stored. No decision removes
// a profile picture, so that is also hidden while a list rejects it.
func (g *Handlers) checkLists(c *edge.Call, upload *domain.ImageUpload, space string) error {
	images := []domain.Image{upload.Image}
	if err := g.Services.ImageMatcher.MatchImages(c.Context(), space, images); err != nil {
		return err
	}
	for _, match := range images[0].Matches {
		if match.Restricted || upload.Use.Profile && match.Effect() == domain.ActionReject {
			return edge.NotFound()
		}
	}
	return nil
}
