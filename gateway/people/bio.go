package people

import (
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

func (g *Handlers) removeBio(c *edge.Call) (domain.User, error) {
	id, meta, err := c.Command(nil)
	if err != nil {
		return domain.User{}, err
	}

	grounds, err := web.ProfileGrounds(c, id)
	if err != nil {
		return domain.User{}, err
	}
	return g.account.WriteBio(c, domain.SetBio{Meta: meta, User: id, Grounds: grounds})
}

// RemoveBio deletes the bio of the user in the path.
func (g *Handlers) RemoveBio(c *edge.Call) error {
	if _, err := g.removeBio(c); err != nil {
		return err
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

// RemoveBioForm is RemoveBio for pages.
func (g *Handlers) RemoveBioForm(c *edge.Call, _ *edge.Form) error {
	u, err := g.removeBio(c)
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, g.Back(c, "/u/"+u.Handle), "bio-removed")
}
