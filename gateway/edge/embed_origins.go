package edge

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// originLookup bounds the search for a space that allows an origin.
const originLookup = 2 * time.Second

var errNotEmbedded = domain.CodeOtherOrigin.Errorf("This site is not allowed to embed these comments.")

// isWidgetRequest reports whether a request, or the one that a preflight announces, goes to one of the widget's routes
// from an origin that embeds any space. A preflight does not identify the space, so checkEmbedding does that later.
func (g *Edge) isWidgetRequest(ctx *fasthttp.RequestCtx, origin string) bool {
	method := string(ctx.Method())
	path := string(ctx.Path())
	if ctx.IsOptions() {
		method = string(ctx.Request.Header.Peek("Access-Control-Request-Method"))
	}
	requested := func(rt *Route) bool { return rt.Method == method && matches(rt.Pattern, path) }
	if !slices.ContainsFunc(g.widget, requested) {
		return false
	}
	if g.EmbedSettings(nil).Allows(origin) {
		return true
	}
	if !g.AnySpace() {
		return false
	}

	lookup, cancel := context.WithTimeout(context.Background(), originLookup)
	defer cancel()
	lookup, _ = domain.AllowStale(lookup)         // so that the widget can read errors while there is no leader
	spaces, _ := g.Services.Spaces.Spaces(lookup) // on failure, no origin is allowed
	return slices.ContainsFunc(spaces, func(s domain.Space) bool { return s.Embed.Allows(origin) })
}

// EmbeddedSpace returns a space, or nil for the default space, if it allows an origin. An unknown space gets the same
// error as a wrong origin, so that the names of private spaces stay hidden.
func (c *Call) EmbeddedSpace(slug, origin string) (*domain.Space, error) {
	g := c.Edge
	var space *domain.Space
	if slug != domain.FirstSpace {
		found, err := g.Services.Spaces.Space(c.Context(), slug)
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return nil, domain.Wrap("gateway.EmbeddedSpace", err)
		}
		space = &found
	}
	if !g.EmbedSettings(space).Allows(origin) {
		return nil, errNotEmbedded
	}
	return space, nil
}

// checkEmbedding runs after authentication. A widget's token works only from its own origin, and only while its space
// allows that origin. An origin that has CORS access only because it embeds a space can use no other credentials.
func (g *Edge) checkEmbedding(c *Call) error {
	origin := c.Request.Header.PeekBytes(hdrOrigin)
	if c.Caller != nil && c.Caller.scope.Origin != "" {
		return g.checkWidgetToken(c, string(origin))
	}

	switch {
	case !corsAllowed(c.RequestCtx) || allowedOrigins(g.Config.Origins).allow(origin):
		return nil
	case strings.HasPrefix(c.Route.Pattern, "/api/embed/") && c.Caller == nil: // these handlers check the origin
		return nil
	case c.Caller != nil:
		return domain.CodeOtherOrigin.Errorf("A site that embeds comments can only use the widget's access tokens.")
	case c.Route.Where != Anywhere && !g.EmbedSettings(c.Space).Allows(string(origin)):
		return errNotEmbedded
	}
	return nil
}

func (g *Edge) checkWidgetToken(c *Call, origin string) error {
	scope := c.Caller.scope
	if origin != "" && origin != scope.Origin {
		return errNotEmbedded
	}
	space, err := c.EmbeddedSpace(scope.Space, scope.Origin)
	if err == nil && c.Caller.Guest && c.Route.Publishes {
		return g.CheckGuests(space)
	}
	return err
}
