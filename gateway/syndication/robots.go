package syndication

import "ticketing/gateway/edge"

// robots keeps crawlers away from endless variations of URLs, and from links that only lead to the sign-in page. It is
// not access control. Other pages that should not be indexed say so in a meta tag, which a crawler must fetch to see.
// A crawler that renders a page with embedded comments needs the widget's API.
const robots = `User-agent: *
Allow: /api/embed/
Disallow: /api/
Disallow: /search
Disallow: /login?
Disallow: /signup?
Disallow: /new
Disallow: /report
Disallow: /legal-notices
Disallow: /ask
Disallow: /*?reply=
Disallow: /*&reply=

Sitemap: `

// Robots serves robots.txt (RFC 9309).
func (g *Handlers) Robots(c *edge.Call) error {
	if err := c.RequireSettings(); err != nil {
		return err
	}
	if g.Private() {
		send(c, "text/plain", []byte("User-agent: *\nDisallow: /\n"))
		return nil
	}

	send(c, "text/plain", []byte(robots+g.Home()+"/sitemap.xml\n"))
	return nil
}
