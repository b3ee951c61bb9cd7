package dashboard

import (
	"context"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// markReadTimeout limits how long the list waits for its read marker, so that it still loads without a quorum.
const markReadTimeout = time.Second

// openedByUser reports whether a request is the user's own navigation, and not a prefetch or another site's doing.
func (g *Handlers) openedByUser(c *edge.Call) bool {
	h := &c.Request.Header
	if !c.IsGet() || len(h.Peek("Sec-Purpose"))+len(h.Peek("purpose"))+len(h.Peek("X-Moz")) > 0 {
		return false
	}
	site := string(h.Peek("Sec-Fetch-Site"))
	if site == "" { // browsers omit it over plain HTTP
		return strings.HasPrefix(string(h.Referer()), g.Home()+"/")
	}
	return site == "same-origin" || site == "none"
}

// markListRead marks the caller's notifications up to a time as read, and waits until the bell can show that.
func (g *Handlers) markListRead(c *edge.Call, upTo time.Time) error {
	ctx, cancel := context.WithTimeout(c.Context(), markReadTimeout)
	defer cancel()
	position, err := g.Services.Users.ReadNotices(ctx,
		domain.ReadNotices{Meta: c.FreshMeta(), User: c.Caller.User, UpTo: upTo})
	if err != nil || position.Service == "" {
		return err
	}
	c.SetPosition(position)
	return g.Services.Query.Wait(ctx, position)
}
