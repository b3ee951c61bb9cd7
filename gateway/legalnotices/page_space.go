package legalnotices

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

// spaceOfPage returns the space whose staff get a notice about a page without an author: a space's own page, or one
// that embeds its comments. If that is unknown or ambiguous, it returns the default space.
func (g *Handlers) spaceOfPage(c *edge.Call, link string) (string, error) {
	if strings.HasPrefix(link, "/") {
		link = "https://" + string(c.Host()) + link
	} else if !strings.Contains(link, "://") {
		link = "https://" + link
	}

	page, invalid := pageurl.Parse(link)
	if invalid != nil || !g.AnySpace() {
		return domain.FirstSpace, nil
	}

	spaces, err := g.Services.Spaces.Spaces(c.Context())
	if err != nil {
		return domain.FirstSpace, err
	}

	// A space must not receive the notices about this server's other pages by listing it as its site.
	_, local := page.On([]string{g.Home(), "https://" + string(c.Host())})
	path, _, _ := strings.Cut(page.Target, "?")
	var candidates []string
	for _, space := range slices.Concat(spaces, []domain.Space{{Embed: g.EmbedSettings(nil)}}) {
		_, embeds := page.On(space.Embed.Origins)
		if (embeds && !local) || (local && strings.HasPrefix(path+"/", "/spaces/"+space.Slug+"/")) {
			candidates = append(candidates, space.Slug)
		}
	}

	if len(candidates) > 1 {
		candidates, err = g.spacesWithThread(c, candidates, page)
	}
	if len(candidates) != 1 {
		return domain.FirstSpace, err
	}
	return candidates[0], nil
}

// spacesWithThread returns the spaces in which a page has a thread.
func (g *Handlers) spacesWithThread(c *edge.Call, spaces []string, page pageurl.Page) (found []string, _ error) {
	for _, space := range spaces {
		link, err := g.Services.Pages.PageLink(c.Context(), domain.PageName{Space: space, Address: page.Address})
		if unlessMissing(err) != nil {
			return nil, err
		}
		if !link.Thread.IsZero() {
			found = append(found, space)
		}
	}
	return found, nil
}
