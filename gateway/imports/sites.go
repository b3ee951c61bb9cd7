package imports

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/importer/upload"
	"ticketing/internal/pages/pageurl"
)

// maxMissingSites limits the offers in a preview, because an export can link to any number of sites.
const maxMissingSites = 5

// A missingSite is a site that an export links to, and that the import's space does not allow.
type missingSite struct {
	Origin string
	// Allowed is set if another space allows the site. Space and SpaceName are then that space's. Otherwise, Space is
	// the space to add the site to, or empty for a new one.
	Allowed          bool
	Space, SpaceName string
}

// embeddedSpaces returns the spaces that have sites, including the default space.
func (g *Handlers) embeddedSpaces(spaces []domain.Space) []domain.Space {
	all := append([]domain.Space{{Name: "Main forum", Embed: g.EmbedSettings(nil)}}, spaces...)
	return slices.DeleteFunc(all, func(s domain.Space) bool { return len(s.Embed.Origins) == 0 })
}

// missingSites compares the links of the threads that no page would show with the sites of the embedded spaces.
func missingSites(threads []upload.UnshownThread, target string, embedded []domain.Space) (sites []missingSite) {
	if slices.ContainsFunc(embedded, func(s domain.Space) bool { return s.Slug == target }) {
		target = cmp.Or(target, edge.FirstSpaceName)
	}
	seen := map[string]bool{}
	for _, thread := range threads {
		page, err := pageurl.Parse(thread.Link)
		if err != nil || seen[page.Site] || len(sites) == maxMissingSites {
			continue
		}
		seen[page.Site] = true
		site := missingSite{Origin: page.Origin, Space: target}
		for _, space := range embedded {
			slug := cmp.Or(space.Slug, edge.FirstSpaceName)
			if on, allowed := page.On(space.Embed.Origins); allowed && (!site.Allowed || slug == target) {
				site = missingSite{Origin: on.Origin, Allowed: true, Space: slug, SpaceName: space.Name}
			}
		}
		if !site.Allowed || site.Space != target {
			sites = append(sites, site)
		}
	}
	return sites
}
