package gateway

import (
	"context"
	"strings"
	"testing"

	"ticketing/domain"
)

// largeSite has the counts of a site that would take too long to fill. Package query tests the content of the parts.
type largeSite struct {
	domain.QueryService
	posts uint64
}

func (l largeSite) Totals(context.Context) (domain.Totals, error) {
	return domain.Totals{Posts: map[string]uint64{"approved": l.posts}}, nil
}

func TestSitemapBecomesAnIndex(t *testing.T) {
	t.Parallel()
	for posts, parts := range map[uint64]int{1000: 0, 1001: 2, 50_000: 64, 1 << 40: domain.Slots} {
		n := sharedNode(t)
		n.Query = largeSite{n.Query, posts}
		s := newSiteOf(t, n)
		body := string(s.anonymous().do("GET", "/sitemap.xml", "").want(200).Body)
		if n := strings.Count(body, "<sitemap>"); n != parts || strings.Contains(body, "<sitemapindex") != (parts > 0) {
			t.Errorf("%d posts: %d parts, want %d: %.300s", posts, n, parts, body)
		}
		if parts != 64 {
			continue
		}
		if !strings.Contains(body, "<loc>"+s.g.Home()+"/sitemap-64-of-64.xml</loc>") {
			t.Errorf("the last part is missing: %s", body)
		}

		coarse := string(s.anonymous().do("GET", "/sitemap-2-of-4.xml", "").want(200).Body)
		if strings.Count(coarse, "<sitemap>") != 16 || !strings.Contains(coarse, "-17-of-64.xml") ||
			!strings.Contains(coarse, "-32-of-64.xml") {
			t.Errorf("a coarse part does not list the parts that replace it: %s", coarse)
		}

		for name, status := range map[string]int{"64-of-64.xml": 200, "1-of-32.xml": 200, "1-of-128.xml": 200,
			"1-of-16.xml": 200, "0-of-64.xml": 404, "65-of-64.xml": 404, "1-of-63.xml": 404, "1-of-2048.xml": 404,
			"01-of-64.xml": 404, "1-of-64.xmlx": 404, "1-of-0.xml": 404} {
			s.anonymous().do("GET", "/sitemap-"+name, "").want(status)
		}
	}
}
