package images

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Upload stores the request's body as an image that the caller can attach to a post or comment.
func (g *Handlers) Upload(c *edge.Call) error {
	file, err := readFile(c)
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	image, err := g.storeOnce(c, meta, file)
	if err != nil {
		return g.translate(c, err)
	}
	out := api.AttachmentOf(&image)
	c.SignImage(&out, c.Slug(), edge.ImageAuthors)
	c.SetLocation("/api/images/", out.ID)
	return c.Reply(http.StatusCreated, out)
}

// storeOnce stores an image, unless an earlier attempt of the request has stored it.
func (g *Handlers) storeOnce(c *edge.Call, meta domain.Meta, file []byte) (domain.Image, error) {
	if meta.Fresh {
		return c.StoreImage(meta, file, domain.ImageUse{})
	}

	if image, err := g.firstUpload(c, meta); domain.KindOf(err) != domain.NotFound {
		return image, err
	}
	if _, err := c.StoreImage(meta, file, domain.ImageUse{}); err != nil {
		return domain.Image{}, err
	}
	return g.firstUpload(c, meta) // a concurrent attempt may have committed first
}

// firstUpload returns the image that was committed with a command ID, or NotFound.
func (g *Handlers) firstUpload(c *edge.Call, meta domain.Meta) (domain.Image, error) {
	const op = "images.firstUpload"
	first, err := g.Services.Replies.UploadReply(c.Context(), c.Caller.User, meta)
	if err != nil {
		return domain.Image{}, domain.Wrap(op, err)
	}
	if first == nil {
		return domain.Image{}, edge.NotFound()
	}

	id, err := domain.ParseID(first.Note)
	if err != nil {
		return domain.Image{}, domain.Wrap(op, err)
	}

	upload, err := g.Services.Images.ImageUpload(c.Context(), id)
	if domain.KindOf(err) == domain.NotFound {
		err = domain.ErrReplyDeleted
	} else if err == nil && upload.Space != c.Slug() {
		err = domain.ErrKeyReused
	}
	return upload.Image, domain.Wrap(op, err)
}

// readFile returns a request's body. The decoder detects the format, whatever the media type says.
func readFile(c *edge.Call) ([]byte, error) {
	return c.Body("application/octet-stream", "image/jpeg", "image/png", "image/gif", "image/webp")
}

// translate puts a refusal into the language of the page whose composer shows it.
func (g *Handlers) translate(c *edge.Call, err error) error {
	e, ok := web.AsError(err)
	if !ok || c.Use != edge.ForBrowser {
		return err
	}
	translated := *e
	translated.Msg = g.Language(g.LanguageOf(c)).Say(e.Msg)
	return &translated
}
