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
	// postsPerPart is the most that a part of an index holds on average. The margin absorbs uneven hashing, and growth
	// between a crawler's requests for the index and for the part.
	postsPerPart = 20_000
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
func sitemapParts(posts uint64, otherPages int) int {
	parts := 1
	if posts+uint64(otherPages) > maxURLs {
		for parts < domain.Slots && posts > uint64(parts)*postsPerPart {
			parts *= 2
		}
	}
	return parts
}

// sitemap is what all files of the sitemap are built from.
type sitemap struct {
	spaces []string // the public ones
	pages  []string // the paths of the indexable pages other than threads
	parts  int
}

func (g *Handlers) planSitemap(c *edge.Call) (s sitemap, err error) {
	if g.Services.Sitemap == nil {
		return s, edge.NotFound()
	}
	if s.spaces, err = publicSpaces(c); err != nil {
		return s, err
	}
	for _, slug := range s.spaces {
		s.pages = append(s.pages, web.LinkToSpace(slug))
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
	s.parts = sitemapParts(posts, len(s.pages))
	return s, domain.Wrap("syndication.planSitemap", err)
}

// Sitemap serves the whole sitemap, or an index of its parts if it may exceed one file.
func (g *Handlers) Sitemap(c *edge.Call) error {
	s, err := g.planSitemap(c)
	if err != nil {
		return err
	}
	if s.parts == 1 {
		return g.sendPart(c, &s, 0)
	}
	var index sitemapIndex
	for part := range s.parts {
		name := fmt.Sprintf(partName, part+1, s.parts)
		index.Parts = append(index.Parts, location{URL: g.Home() + "/sitemap-" + name})
	}
	return sendXML(c, "application/xml", &index)
}

// SitemapPart serves one file of the index. The name includes the number of parts, so an index that a crawler fetched
// before the number doubled or halved is still complete.
func (g *Handlers) SitemapPart(c *edge.Call) error {
	s, err := g.planSitemap(c)
	if err != nil {
		return err
	}
	name, _ := c.UserValue("part").(string)
	var part, parts int
	_, err = fmt.Sscanf(name, partName, &part, &parts)
	if err != nil || name != fmt.Sprintf(partName, part, parts) || part < 1 || part > parts ||
		parts > domain.Slots || parts&(parts-1) != 0 || parts < s.parts/2 {
		return edge.NotFound()
	}
	s.parts = parts
	return g.sendPart(c, &s, part-1)
}

// sendPart builds one file at a time, so that crawlers cannot use more than one core and one file's memory.
func (g *Handlers) sendPart(c *edge.Call, s *sitemap, part int) error {
	select {
	case g.sitemapTurn <- struct{}{}:
		defer func() { <-g.sitemapTurn }()
	case <-c.Context().Done():
		return domain.Errorf(domain.Unavailable, "")
	}
	var set urlSet
	if part == 0 {
		for _, path := range s.pages {
			set.URLs = append(set.URLs, location{URL: g.Home() + path})
		}
	}
	posts, err := g.Services.Sitemap.Sitemap(c.Context(),
		domain.SitemapRequest{Spaces: s.spaces, Part: part, Parts: s.parts, Limit: maxURLs - len(set.URLs)})
	if err != nil {
		return domain.Wrap("syndication.sendPart", err)
	}
	for _, p := range posts {
		set.URLs = append(set.URLs, location{g.Home() + postPath(p.Post), p.Modified.UTC().Format(time.RFC3339)})
	}
	return sendXML(c, "application/xml", &set)
}
