package embed

import (
	"fmt"
	"strings"

	"ticketing/domain"
	"ticketing/internal/pages/pageurl"
)

// snippet returns the HTML that embeds a space's comments. A nil space is the default space.
func (g *Handlers) snippet(space *domain.Space) string {
	attribute := ""
	if space != nil {
		attribute = ` site="` + siteAttribute(space) + `"`
	}
	return fmt.Sprintf("<script src=\"%s/embed.js\" async></script>\n<ticketing-comments%s></ticketing-comments>",
		g.Home(), attribute)
}

// siteAttribute returns the host that a space's slug was derived from, or else the slug. The widget replaces the dots
// with hyphens. It does not look the space up by its origin, because any space's operator can allow any origin.
func siteAttribute(space *domain.Space) string {
	for _, origin := range space.Embed.Origins {
		page, err := pageurl.Parse(origin)
		if err == nil && strings.ReplaceAll(page.Site, ".", "-") == space.Slug {
			return page.Site
		}
	}
	return space.Slug
}
