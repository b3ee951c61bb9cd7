package edge

import (
	"context"
	"time"

	"ticketing/domain"
)

// overdueAfter is the age of the settings at which the control leader counts as unreachable. It is less than the four
// seconds after which a lookup of spaces needs that leader.
const overdueAfter = 3 * time.Second

var errUnconfirmed = domain.Errorf(domain.Unavailable, "")

// CheckSiteConfirmed returns Unavailable while this node cannot know who may read its content.
func (g *Edge) CheckSiteConfirmed() error {
	if !g.Services.Site.Confirmed() {
		return errUnconfirmed
	}
	return nil
}

// awaitSettings delays a request while a confirmation is overdue, so that an election or an overload does not refuse
// it. The wait does not count toward the route's timeout.
func (c *Call) awaitSettings() {
	site := c.Edge.Services.Site
	if site.Age() < overdueAfter {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), c.Edge.Config.RequestTimeout)
	defer cancel()
	site.Await(ctx)
}

// RequireSettings is [Edge.CheckSiteConfirmed], but first waits for a confirmation that is under way.
func (c *Call) RequireSettings() error {
	c.awaitSettings()
	return c.Edge.CheckSiteConfirmed()
}

// RequireCurrentSettings is [Call.RequireSettings] for a write that grants access. It fails on a frozen node too, where
// the write would commit as soon as the node reconnects.
func (c *Call) RequireCurrentSettings() error {
	if c.Edge.Services.Site.Frozen() {
		return errUnconfirmed
	}
	return c.RequireSettings()
}

// showsContent reports whether the route can show a visitor other people's content.
func (r *Route) showsContent() bool { return !r.NonMembers || r.Class == ImageReads }

// delayVisitor lets an anonymous request wait for the settings before it takes a turn that a member could use.
func (c *Call) delayVisitor() {
	if !c.Route.showsContent() || c.Edge.Services.Site.Age() < overdueAfter {
		return
	}
	if _, signedIn := c.Edge.presentedAccount(&c.Request.Header, c.At); !signedIn {
		c.awaitSettings()
	}
}

// handleConfirmed runs the route's handler. It discards the result of a read if the settings that admitted the caller
// no longer hold: they have expired, or a frozen node has reconnected and may have fetched newer content.
func (c *Call) handleConfirmed(wasFrozen bool) error {
	g := c.Edge
	err := c.handleOrReplay()
	thawed := wasFrozen && !g.Services.Site.Frozen()
	if !thawed && g.CheckSiteConfirmed() == nil {
		return err
	}
	if !c.Route.Reads() || !c.Route.showsContent() || c.Response.IsBodyStream() {
		return err
	}
	if g.isMember(c.Self()) && !(thawed && c.stale) {
		return err
	}

	c.Response.ResetBody()
	for _, name := range [...]string{"Content-Encoding", "ETag", "Link", "Location"} {
		c.Response.Header.Del(name)
	}
	c.Response.Header.SetBytesK(HdrCache, "no-store")
	return errUnconfirmed
}
