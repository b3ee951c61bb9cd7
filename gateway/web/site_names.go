package web

import (
	"cmp"
	"context"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// PreviewSpaceName is the name of a space until it has a site other than a local preview.
const PreviewSpaceName = "Comments"

// SiteName returns the name that staff pages show in place of a slug. It returns the slug itself if the space is
// deleted, or if the viewer does not moderate it.
func (v *View) SiteName(slug string) string {
	if v.Admin == nil {
		return slug
	}
	for i := range v.Admin.spaces {
		if s := &v.Admin.spaces[i]; s.Slug == slug {
			return s.Name
		}
	}
	return slug
}

// SiteLabel is [View.SiteName] for a label that tells sites apart. It returns "" for [Web.OnlySite].
func (v *View) SiteLabel(slug string) string {
	if v.Admin != nil && v.Admin.onlySite == slug {
		return ""
	}
	return v.SiteName(slug)
}

// EmbeddingSiteName returns the name by which readers know the site on a host that embeds a space. A nil space is the
// default space. Anyone may see the result, so a private space is named after the host.
func (g *Web) EmbeddingSiteName(c *edge.Call, space *domain.Space, host string) string {
	site := g.Site()
	if space == nil {
		return cmp.Or(site.Name, host)
	}
	if !space.Public {
		return host
	}

	if site.Name != "" && site.Purpose != domain.PurposeForum {
		all, _ := g.Services.Spaces.Spaces(c.Context()) // the space's own name is a good fallback
		if len(all) == 1 {
			return site.Name
		}
	}
	if space.Name == PreviewSpaceName {
		return host
	}
	return space.Name
}

// DefaultSpaceName returns what staff call the default space.
func (g *Web) DefaultSpaceName(ctx context.Context) string {
	if g.HasForum(ctx) {
		return "Main forum"
	}
	return cmp.Or(g.Site().Name, Product)
}
