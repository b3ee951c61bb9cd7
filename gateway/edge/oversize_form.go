package edge

import (
	"bytes"
	"cmp"
	"fmt"
	"net/http"
	"net/url"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// Keys of a request's user values.
const (
	unreadLimit = "unreadLimit" // int: the limit that kept the body from being read, or noSpace
	formRefusal = "formRefusal" // string: see [Call.FormRefusal]
)

// routeOversizeForm sends a browser's form that is too large to read through its route, without the body. It reports
// false for other requests.
func (g *Edge) routeOversizeForm(ctx *fasthttp.RequestCtx) bool {
	h := &ctx.Request.Header
	if !ctx.IsPost() || (!wantsPage(&Call{RequestCtx: ctx}) && h.Peek("HX-Request") == nil) ||
		bytes.HasPrefix(ctx.Path(), []byte("/api/")) || externalErrors(ctx.Path()) != nil {
		return false
	}
	ctx.SetUserValue(unreadLimit, g.readLimits(h).MaxRequestBodySize)
	ctx.Request.ResetBody()
	g.Handle(ctx)
	ctx.SetConnectionClose()
	return true
}

// exceededLimit returns the size limit that a request's body exceeds, noSpace, or 0.
func (c *Call) exceededLimit() int {
	allowed := c.Route.Limit
	if c.Route.Page && c.Route.Images && !c.isMultipart() { // a form without files
		allowed = TextLimit
	}
	if limit, unread := c.UserValue(unreadLimit).(int); unread {
		return min(limit, cmp.Or(allowed, limit))
	}
	if c.Route.Page && allowed > 0 && len(c.PostBody()) > allowed {
		return allowed
	}
	return 0
}

// oversizeMessage tells a client other than a browser that its body exceeds the route's limit.
func (r *Route) oversizeMessage() string {
	return cmp.Or(r.TooLarge, fmt.Sprintf("The request body must be at most %d bytes.", r.Limit))
}

// refuseOversizeForm shows the page of a form again, with the limit.
func (g *Edge) refuseOversizeForm(c *Call, limit int) error {
	message := c.Route.TooLarge
	switch {
	case limit == noSpace:
		return domain.Errorf(domain.Unavailable, bodiesBusy)
	case message != "":
	case limit == ImageUploadLimit && !c.Route.Page:
		message = fmt.Sprintf("An image can be at most %d MB.", domain.MaxImageBytes>>20)
	case !c.Route.Page:
		message = fmt.Sprintf("The request body must be at most %d bytes.", limit)
	case limit >= 1<<20:
		message = fmt.Sprintf("Nothing was saved. This form can have at most %d MB, including any file.", limit>>20)
	default:
		message = fmt.Sprintf("Nothing was saved. This form can have at most %d KB.", limit>>10)
	}

	page := g.pageOfForm(c)
	if c.Request.Header.Peek("HX-Request") != nil { // the page stays as it is, and shows only the error's text
		c.Response.Header.Set("HX-Retarget", "#notice")
		c.Response.Header.Set("HX-Reselect", "#detail")
		c.Response.Header.Set("HX-Reswap", "innerHTML show:top")
		page = ""
	}
	if page == "" || !wantsPage(c) {
		return domain.Errorf(domain.TooLarge, "%s", message)
	}

	c.Request.Header.SetMethod(http.MethodGet)
	c.Request.SetRequestURI(page)
	c.Request.ResetBody()
	c.ResetUserValues()
	c.SetUserValue(formRefusal, message)
	g.router(c.RequestCtx)
	if c.Response.StatusCode() != http.StatusOK {
		c.Response.Header.Del("Location")
		return domain.Errorf(domain.TooLarge, "%s", message)
	}

	c.SetStatusCode(http.StatusRequestEntityTooLarge)
	return nil
}

// pageOfForm returns the page from which a form was sent, or "" if that is not known.
func (g *Edge) pageOfForm(c *Call) string {
	from, err := url.Parse(string(c.Request.Header.Referer()))
	if err == nil && from.Host == string(c.Host()) && g.isPage(from.Path) {
		return from.RequestURI()
	}
	if g.isPage(string(c.Path())) {
		return string(c.RequestURI())
	}
	return ""
}

// FormRefusal returns why a form was refused unread, if this request shows its page again.
func (c *Call) FormRefusal() string {
	message, _ := c.UserValue(formRefusal).(string)
	return message
}
