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
	meta, file, err := readFile(c)
	if err != nil {
		return err
	}
	image, err := c.StoreImage(meta, file, domain.ImageUse{})
	if err != nil {
		return g.translate(c, err)
	}
	out := api.AttachmentOf(&image)
	c.SignImage(&out, c.Slug(), edge.ImageAuthors)
	c.SetLocation("/api/images/", out.ID)
	return c.Reply(http.StatusCreated, out)
}

// readFile returns a request's body. The decoder detects the format, so any image media type will do.
func readFile(c *edge.Call) (domain.Meta, []byte, error) {
	file, err := c.Body("application/octet-stream", "image/jpeg", "image/png", "image/gif", "image/webp")
	if err != nil {
		return domain.Meta{}, nil, err
	}
	meta, err := c.Meta()
	return meta, file, err
}

// translate puts a refusal into the language of the page whose composer shows it.
func (g *Handlers) translate(c *edge.Call, err error) error {
	e, ok := web.AsError(err)
	if !ok || c.Use != edge.ForBrowser {
		return err
	}
	translated := *e
	translated.Msg = g.Speech(g.LanguageOf(c)).Say(e.Msg)
	return &translated
}
