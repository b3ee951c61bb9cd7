// Package embed serves comment threads on the pages of other sites: the widget's API, the HTML fragment and the plain
// link for readers without scripts, the moderators' tools for linking and merging threads, the admin pages that list
// a site's pages, and the setup page.
package embed

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/notifications"
	"ticketing/gateway/web"
)

// Handlers are the handlers of the embed routes.
type Handlers struct {
	*web.Web
	content       *content.Handlers
	account       *account.Handlers
	notifications *notifications.Handlers
	visits        visitLog
}

// New returns the handlers.
func New(w *web.Web, c *content.Handlers, a *account.Handlers, n *notifications.Handlers) *Handlers {
	return &Handlers{Web: w, content: c, account: a, notifications: n}
}

// foreignOrigin returns the request's Origin header, unless that is missing or names this server.
func foreignOrigin(c *edge.Call) string {
	origin := string(c.Request.Header.Peek("Origin"))
	if _, host, _ := strings.Cut(origin, "://"); strings.EqualFold(host, string(c.Host())) {
		return ""
	}
	return origin
}

// checkOrigin refuses scripts of sites that the space does not allow.
func (g *Handlers) checkOrigin(c *edge.Call) error {
	if origin := foreignOrigin(c); origin != "" && !g.EmbedSettings(c.Space).Allows(origin) {
		return domain.CodeOtherOrigin.Errorf("This site is not allowed to embed these comments. "+
			"An operator can allow it at %s.", g.Home()+setupPath)
	}
	return nil
}

// AroundRead lets any site read why its request failed, which is how its owner finds a mistake in the setup. Cookies
// never count in these requests, and checkOrigin keeps content from sites that are not allowed.
func (g *Handlers) AroundRead(c *edge.Call, serve func(*edge.Call) error) error {
	if origin := foreignOrigin(c); origin != "" {
		c.Response.Header.Set("Access-Control-Allow-Origin", origin)
	}
	return serve(c)
}

// AroundThread also records the outcome for the setup page, and accepts the access token in a form body (RFC 6750,
// section 2.2). Unlike an Authorization header, that needs no CORS preflight.
func (g *Handlers) AroundThread(c *edge.Call, serve func(*edge.Call) error) error {
	if token := c.PostArgs().Peek("access_token"); c.IsPost() && len(token) > 0 {
		c.Request.Header.Set("Authorization", "Bearer "+string(token))
	}
	err := g.AroundRead(c, serve)
	g.visits.record(c, err)
	return err
}
