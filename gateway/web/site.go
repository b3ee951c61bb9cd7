package web

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Product is the default name of a site.
const Product = "ticketing"

// siteView holds the site settings that every page shows.
type siteView struct {
	*domain.Site
	News *domain.Announcement // nil if there is none, or if this browser has dismissed it

	SendsEmail bool
	Excluded   bool // the forum is private, and the viewer is not a member
	Forum      bool // see [edge.Edge.HasForum]
	Blog       bool // see [edge.Edge.IsBlog]
	Lists      bool // the viewer is offered the list of topics or pages, and the search
}

// DisplayName returns the site's name, or else [Product].
func (v siteView) DisplayName() string { return cmp.Or(v.Name, Product) }

// Site returns this node's copy of the site settings. The caller must not modify it.
func (g *Web) Site() *domain.Site {
	return g.Services.Site.Site()
}

// SenderName names the site in emails: as its operator does, or else by its host.
func (g *Web) SenderName() string {
	_, host, _ := strings.Cut(g.Home(), "://")
	return cmp.Or(g.Site().Name, host)
}

// siteOf returns the siteView for a request.
func (g *Web) siteOf(c *edge.Call) siteView {
	v := siteView{Site: g.Site(), SendsEmail: g.Services.Mail != nil, Excluded: c.Excluded()}
	v.Forum = !v.Purpose.StaffThreads() || g.HasForum(c.Context())
	v.Blog = !v.Forum && v.Purpose == domain.PurposeComments
	v.Lists = !v.Excluded && (!v.Blog || g.HasLists(c))
	if a := &v.Announcement; a.Shown(c.At) && !v.Excluded {
		if away, _ := edge.OneCookie(&c.Request.Header,
			g.DismissalCookieName()); string(away) != announcementKey(a.Since) {
			v.News = a
		}
	}
	return v
}

// announcementKey identifies an announcement in the cookie that dismisses it.
func announcementKey(since time.Time) string { return strconv.FormatInt(since.UnixMilli(), 36) }

// dismissalAge is the lifetime of the cookie that dismisses an announcement: one year, in seconds.
const dismissalAge = 365 * 24 * 60 * 60

// DismissAnnouncement dismisses the current announcement in the caller's browser, if key identifies it.
func (g *Web) DismissAnnouncement(c *edge.Call, key string) {
	if key == announcementKey(g.Site().Announcement.Since) {
		g.WriteCookie(c, g.DismissalCookieName(), key, dismissalAge)
	}
}
