package syndication

import (
	"encoding/xml"
	"fmt"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const (
	// maxURLs is the limit of one file in the sitemaps.org protocol.
	maxURLs = 50_000
	// postsPerPart is the most that a part of an index holds on average. A small part costs about as much as a page, so
	// it needs no cache, and removed posts disappear at once.
	postsPerPart = 1000
	partName     = "%d-of-%d.xml"
)

type urlSet struct {
	XMLName xml.Name   `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
	URLs    []location `xml:"url"`
}

type sitemapIndex struct {
	XMLName xml.Name   `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 sitemapindex"`
	Parts   []location `xml:"sitemap"`
}

type location struct {
	URL      string `xml:"loc"`
	Modified string `xml:"lastmod,omitempty"`
}

// sitemapParts returns the number of files that a server's sitemap is split into: a power of two. posts includes the
// unpublished and private ones, because a request has to read past them.
func sitemapParts(posts uint64) int {
	parts := 1
	for parts < domain.Slots && posts > uint64(parts)*postsPerPart {
		parts *= 2
	}
	return parts
}

// sitemap is what all files of the sitemap are built from.
type sitemap struct {
	spaces []domain.SpaceAccess // the public ones
	pages  []string             // the paths of the indexable pages other than threads
	parts  int
}

func (g *Handlers) planSitemap(c *edge.Call) (s sitemap, err error) {
	if s.spaces, err = g.publicSpaces(c); err != nil {
		return s, err
	}
	for _, space := range s.spaces {
		s.pages = append(s.pages, web.LinkToSpace(space.Slug))
	}
	if g.Site().Rules != "" {
		s.pages = append(s.pages, "/rules")
	}
	if g.Site().Privacy != "" {
		s.pages = append(s.pages, "/privacy")
	}
	totals, err := g.Services.Query.Totals(c.Context())
	var posts uint64
	for _, n := range totals.Posts {
		posts += n
	}
	s.parts = sitemapParts(posts)
	return s, domain.Wrap("syndication.planSitemap", err)
}

// Sitemap serves the whole sitemap, or an index of its parts if it has several.
func (g *Handlers) Sitemap(c *edge.Call) error {
	s, err := g.planSitemap(c)
	if err != nil {
		return err
	}
	if s.parts == 1 {
		return g.sendPart(c, &s, 0)
	}
	return g.sendIndex(c, &s, 0, s.parts)
}

// sendIndex lists count consecutive parts.
func (g *Handlers) sendIndex(c *edge.Call, s *sitemap, first, count int) error {
	var index sitemapIndex
	for part := first; part < first+count; part++ {
		name := fmt.Sprintf(partName, part+1, s.parts)
		index.Parts = append(index.Parts, location{URL: g.Home() + "/sitemap-" + name})
	}
	return sendXML(c, "application/xml", &index)
}

// SitemapPart serves one file of the index. The name includes the number of parts, so an index that a crawler fetched
// before the number doubled or halved is still complete. A part of an even coarser index is too large to build, and
// lists the parts that replace it.
func (g *Handlers) SitemapPart(c *edge.Call) error {
	s, err := g.planSitemap(c)
	if err != nil {
		return err
	}
	name, _ := c.UserValue("part").(string)
	var part, parts int
	_, err = fmt.Sscanf(name, partName, &part, &parts)
	if err != nil || name != fmt.Sprintf(partName, part, parts) || part < 1 || part > parts ||
		parts > domain.Slots || parts&(parts-1) != 0 {
		return edge.NotFound()
	}
	if finer := s.parts / parts; finer > 2 {
		return g.sendIndex(c, &s, (part-1)*finer, finer)
	}

	s.parts = parts
	return g.sendPart(c, &s, part-1)
}

func (g *Handlers) sendPart(c *edge.Call, s *sitemap, part int) error {
	var set urlSet
	if part == 0 {
		for _, path := range s.pages {
			set.URLs = append(set.URLs, location{URL: g.Home() + path})
		}
	}

	q := domain.SitemapRequest{Part: part, Parts: s.parts, Limit: maxURLs - len(set.URLs)}
	q.Pages = make(map[string]domain.PageListing, len(s.spaces))
	for _, space := range s.spaces {
		q.Spaces = append(q.Spaces, space.Slug)
		q.Pages[space.Slug] = space.Pages
	}
	posts, err := g.Services.Forum.Sitemap(c.Context(), q)
	if err != nil {
		return domain.Wrap("syndication.sendPart", err)
	}
	for _, p := range posts {
		set.URLs = append(set.URLs, location{g.Home() + postPath(p.Post), p.Modified.UTC().Format(time.RFC3339)})
	}
	if len(set.URLs) == 0 { // the protocol's schema requires a URL
		set.URLs = []location{{URL: g.Home() + "/"}}
	}
	return sendXML(c, "application/xml", &set)
}
