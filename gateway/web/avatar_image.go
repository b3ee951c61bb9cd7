package web

import (
	"fmt"
	"net/url"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const avatarSVG = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64"><circle cx="32" cy="32" r="32" ` +
	`fill="%s"/><text x="32" y="32" dy=".35em" text-anchor="middle" fill="#fff" font-size="28" font-weight="600" ` +
	`font-family="Inter,system-ui,sans-serif">%s</text></svg>`

// AvatarURL returns the path of an account's avatar as an image, for clients that do not use the site's style sheets.
func AvatarURL(id domain.ID, name string) string {
	return "/avatars/" + id.String() + ".svg?name=" + url.QueryEscape(AvatarInitial(name))
}

// Avatar serves the image of [AvatarURL]. It depends only on the URL, so it can be cached forever and does not reveal
// whether an account exists.
func (g *Web) Avatar(c *edge.Call) error {
	file, _ := c.UserValue("file").(string)
	text, isSVG := strings.CutSuffix(file, ".svg")
	id, err := domain.ParseID(text)
	if !isSVG || err != nil {
		return edge.NotFound()
	}
	name, err := c.Query("name")
	if err != nil {
		return err
	}
	c.Response.Header.SetCanonical(edge.HdrCache, valImmutable)
	WriteAvatar(c, id, name)
	return nil
}

// WriteAvatar makes an account's initial the body of the response.
func WriteAvatar(c *edge.Call, id domain.ID, name string) {
	c.Response.Header.Set("Cross-Origin-Resource-Policy", "cross-origin")
	c.SetContentType("image/svg+xml")
	// A letter or digit needs no escaping.
	c.SetBody(fmt.Appendf(nil, avatarSVG, AvatarPalette[AvatarColor(id)], AvatarInitial(name)))
}
