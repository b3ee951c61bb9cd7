package web

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Product is what a site is called if its operators do not say.
const Product = "ticketing"

// siteView is what every page shows of the site.
type siteView struct {
	*domain.Site
	News *domain.Announcement // nil: there is none, or it was put away here

	SendsEmail bool
}

// Called is the site's name, or the program's.
func (v siteView) Called() string { return cmp.Or(v.Name, Product) }

// Site is what operators say about the site, as this node knows it. Nobody changes it.
func (g *Web) Site() *domain.Site {
	if g.Services.Site == nil {
		return &domain.Site{}
	}
	return g.Services.Site.Site()
}

// SenderName names the site in emails: as its operator does, or else by its host.
func (g *Web) SenderName() string {
	_, host, _ := strings.Cut(g.Home(), "://")
	return cmp.Or(g.Site().Name, host)
}

// siteOf is what the page that answers a request shows of the site.
func (g *Web) siteOf(c *edge.Call) siteView {
	v := siteView{Site: g.Site(), SendsEmail: g.Services.Mail != nil}
	if a := &v.Announcement; a.Shown(c.At) {
		if away, _ := edge.OneCookie(&c.Request.Header, g.AwayName()); string(away) != newsKey(a.Since) {
			v.News = a
		}
	}
	return v
}

// newsKey names an announcement in the browser that has put it away.
func newsKey(since time.Time) string { return strconv.FormatInt(since.UnixMilli(), 36) }

// awayFor is for how long a browser remembers that, in seconds: a year.
const awayFor = 365 * 24 * 60 * 60

// PutAway hides the announcement that the key names in the browser that asks, if it is the one that is shown.
func (g *Web) PutAway(c *edge.Call, key string) {
	if key == newsKey(g.Site().Announcement.Since) {
		g.WriteCookie(c, g.AwayName(), key, awayFor)
	}
}
