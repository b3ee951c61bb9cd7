package account

import (
	"encoding/base64"
	"log/slog"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// The sign-in pop-up delivers its code only by redirecting to a page of the embedding site, where the widget passes
// the result to its other windows. The server must never offer the result for polling: the author of a sign-in link
// knows the PKCE verifier, and could collect the session of anyone who follows the link.
const (
	authorizePath   = "/embed/authorize"
	authorizeCookie = "embed" // keeps the request during sign-in or sign-up; it is too long for ?next=
	authorizeAge    = time.Hour
	maxReturnURL    = 2000 // bytes
)

var errAuthorizeLink = domain.Errorf(domain.BadRequest,
	"This sign-in link is incomplete or has expired. Go back to the comments and sign in again.")

// routePattern matches the route of a single-page app: printable ASCII without a "#".
var routePattern = regexp.MustCompile(`^[/!][!"$-~]*$`)

// An authorization is a widget's validated request to sign the user in.
type authorization struct {
	Request string // its encoded form, for the cookie and the confirmation form
	Host    string
	Closed  bool // the user is not a member of the private space or forum

	space           *domain.Space // nil for the default space
	scope           domain.SessionScope
	challenge, page string
	route           string // the page's fragment, if it is the route of a single-page app
}

// WidgetSignIn is the address of the sign-in pop-up. It refuses a site that is not allowed before the user signs in.
func (g *Handlers) WidgetSignIn(c *edge.Call) error {
	var fields [4]string
	for i, name := range []string{"space", "challenge", "return", "route"} {
		var err error
		if fields[i], err = c.Query(name); err != nil {
			return err
		}
	}
	request := strings.Join(fields[:3], "\n")
	if route := fields[3]; routePattern.MatchString(route) && len(fields[2])+len(route) <= maxReturnURL {
		request += "\n" + route
	}
	a, err := readAuthorization(c, base64.RawURLEncoding.EncodeToString([]byte(request)))
	if err != nil {
		return err
	}
	g.SetCookie(c, authorizeCookie, a.Request, int(authorizeAge/time.Second))
	g.SetHostLanguage(c, string(c.QueryArgs().Peek("lang")), int(authorizeAge/time.Second))
	return c.SeeOther(authorizePath)
}

func readAuthorization(c *edge.Call, request string) (*authorization, error) {
	text, err := base64.RawURLEncoding.DecodeString(request)
	fields := strings.Split(string(text), "\n")
	route := ""
	if len(fields) == 4 && routePattern.MatchString(fields[3]) {
		fields, route = fields[:3], fields[3]
	}
	if err != nil || len(fields) != 3 || len(fields[2]) > maxReturnURL {
		return nil, errAuthorizeLink
	}
	a := &authorization{Request: request, challenge: fields[1], route: route}
	a.page, _, _ = strings.Cut(fields[2], "#")
	if sum, err := base64.RawURLEncoding.Strict().DecodeString(a.challenge); err != nil || len(sum) != 32 ||
		len(a.challenge) != 43 {
		return nil, errAuthorizeLink
	}
	if a.scope = (domain.SessionScope{Space: spaceSlug(fields[0]), Origin: originOf(a.page)}); a.scope.Origin == "" {
		return nil, errAuthorizeLink
	}
	a.space, err = c.EmbeddedSpace(a.scope.Space, a.scope.Origin)
	_, a.Host, _ = strings.Cut(a.scope.Origin, "://")
	return a, err
}

// originOf returns the origin of a URL as browsers serialize it, or "". It takes everything before the path, without
// parsing: the result must then equal an allowed origin, which leaves no room for a browser to see a different host.
func originOf(page string) string {
	scheme, rest, _ := strings.Cut(page, "://")
	host, _, hasPath := strings.Cut(rest, "/")
	if !hasPath || strings.ContainsFunc(page, func(r rune) bool { return r <= ' ' || r >= 0x7f }) {
		return ""
	}
	return scheme + "://" + host
}

func spaceSlug(name string) string {
	if name == edge.FirstSpaceName {
		return domain.FirstSpace
	}
	return name
}

// popUpSite returns the name of the embedding site if a sign-in that continues at next is in the widget's pop-up.
func (g *Handlers) popUpSite(c *edge.Call, next string) string {
	if next != authorizePath {
		return ""
	}
	a, err := readAuthorization(c, g.Cookie(c, authorizeCookie))
	if err != nil {
		return ""
	}
	return g.EmbeddingSiteName(c, a.space, a.Host)
}

// authorizationOf reads a request on behalf of the signed-in user.
func authorizationOf(c *edge.Call, request string) (*authorization, error) {
	a, err := readAuthorization(c, request)
	if err != nil {
		return nil, err
	}
	if c.Use != edge.ForBrowser { // an access token must not outlive its own session this way
		return nil, errAuthorizeLink
	}
	if err = c.CheckScope(c.Caller.User, a.scope); domain.KindOf(err) == domain.NotFound || c.Excluded() {
		a.Closed = true
		err = nil
	}
	return a, err
}

// AuthorizePage asks the user to confirm a sign-in on the site that it names.
func (g *Handlers) AuthorizePage(c *edge.Call) error {
	a, err := authorizationOf(c, g.Cookie(c, authorizeCookie))
	if err != nil {
		return err
	}
	v := web.View{Title: "Confirm sign-in", PopUp: g.EmbeddingSiteName(c, a.space, a.Host), Data: a}
	if err := g.Render(c, http.StatusOK, "authorize.html", v); err != nil {
		return err
	}
	target := a.scope.Origin
	if strings.ContainsAny(target, "[_") { // a policy cannot name such a host
		target = strings.TrimSuffix(target, "//"+a.Host)
	}
	allowFormRedirect(c, target)
	return nil
}

// allowFormRedirect extends a rendered page's policy, because browsers apply form-action to the redirects after a form.
func allowFormRedirect(c *edge.Call, target string) {
	h := &c.Response.Header
	const directive = "form-action 'self'"
	policy := strings.Replace(string(h.PeekBytes(edge.HdrCSP)), directive, directive+" "+target, 1)
	h.SetCanonical(edge.HdrCSP, []byte(policy))
}

// AuthorizeForm returns to the embedding page, with a code if the user has confirmed. The code is in the fragment,
// which appears in neither the site's logs nor Referer headers.
func (g *Handlers) AuthorizeForm(c *edge.Call, f *edge.Form) error {
	a, err := authorizationOf(c, f.Get("request"))
	if err != nil {
		return err
	}
	result := url.Values{"ticketing-state": {a.challenge}}
	if f.Get("allow") != "" && !a.Closed {
		code := signInCode{c.Caller.User, c.Caller.Session, c.At.Add(codeLife)}
		result.Set("ticketing-code", code.seal(g.Keys.Secret(), a.scope, a.challenge))
		g.Audit(c, slog.LevelInfo, "widget authorized", c.Caller.User, slog.String("origin", a.scope.Origin))
	}
	g.SetCookie(c, authorizeCookie, "", -1)
	g.SetHostLanguage(c, "", 0)
	return c.SeeOther(a.returnURL(result))
}

// returnURL adds a result to the page's fragment. After a route, the result is the route's query, because a router
// would redirect away from a fragment that it does not know, before the widget has read it.
func (a *authorization) returnURL(result url.Values) string {
	separator := ""
	if strings.Contains(a.route, "?") {
		separator = "&"
	} else if a.route != "" {
		separator = "?"
	}
	return a.page + "#" + a.route + separator + result.Encode()
}
