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
	image, err := c.StoreImage(meta, file, domain.ImageUse{})
	if err != nil {
		return g.translate(c, err)
	}
	out := api.AttachmentOf(&image)
	c.SignImage(&out, c.Slug(), edge.ImageAuthors)
	c.SetLocation("/api/images/", out.ID)
	return c.Reply(http.StatusCreated, out)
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
