package web

import (
	"cmp"
	"context"
	"io"
	"slices"

	"ticketing/domain"
	"ticketing/internal/pages/pageurl"
)

// ExecuteIn renders a template that is not a whole page, in the language with the given tag.
func (g *Web) ExecuteIn(w io.Writer, tag, name string, data any) error {
	return g.execute(w, cmp.Or(g.editions.byTag(tag), g.defaultEdition), name, data)
}

// HostPageURL returns the link to a comment on the page that embeds its thread. If the page has moved, that is the
// one that was linked last. It returns "" if there is no such page on one of the space's sites.
func (g *Web) HostPageURL(ctx context.Context, m *domain.Comment) string {
	if g.Services.Pages == nil {
		return ""
	}
	for _, thread := range []domain.ID{g.Services.Pages.MergedInto(m.Post), m.Post} {
		links, _ := g.Services.Pages.PageLinksTo(ctx, thread) // the link to this server is a good fallback
		for _, link := range slices.Backward(links) {
			page, err := pageurl.Parse(link.URL)
			if err != nil {
				continue
			}
			if page, allowed := page.On(g.embedOrigins(ctx, m.Space)); allowed {
				return page.CommentURL(m.ID.String())
			}
		}
	}
	return ""
}

func (g *Web) embedOrigins(ctx context.Context, slug string) []string {
	if slug == domain.FirstSpace {
		return g.EmbedSettings(nil).Origins
	}
	space, _ := g.Services.Spaces.Space(ctx, slug)
	return space.Embed.Origins
}
