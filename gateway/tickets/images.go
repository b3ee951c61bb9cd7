package tickets

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// imageView is the page on which a moderator without JavaScript sees an image.
type imageView struct {
	ID        domain.ID
	URL       string
	Grayscale bool
}

// ImagePage shows an image that is blurred elsewhere. The route that serves the file checks who may see it.
func (g *Handlers) ImagePage(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	v := &imageView{id, api.ImagePath(id, domain.ImageFull), c.QueryArgs().Has("grayscale")}
	return g.Render(c, http.StatusOK, "image_view.html",
		web.View{Title: "Image under review", Tab: "queue", Data: v})
}
