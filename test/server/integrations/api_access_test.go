package integrations_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/routetable"
	"ticketing/test/testutil/testserver"
)

// An admission is the result of a route's access check for one caller.
type admission string

const (
	accessGranted     admission = "admitted"
	accessNeedsSignIn admission = "asked to sign in"
	accessRefused     admission = "refused"
)

// recentAuthWindow is how long a session may use routes with RecentAuth after it has authenticated.
const recentAuthWindow = 15 * time.Minute

// probedSpace is the public space in the paths that a [routeProbe] requests.
const probedSpace = "open"

// stricterHandlers refuse an empty request from a caller whom their route admits. They need a password, a one-time link
// or an item of the caller's own.
var stricterHandlers = []string{
	"/api/decisions", "/api/setup", "/api/token", "/api/users/signin", "/login", "/login/confirm", "/setup",
}

const stricterHandlerHint = "If the handler itself refuses an empty request, add the pattern to stricterHandlers."

// A routeProbe sends empty requests as one caller: a visitor, an account with a session cookie, or an API key.
type routeProbe struct {
	site          *testserver.Site
	browser       *browser.Browser
	authorization string
	email         string
	sessionCSRF   string
}

func startProbedSite(t *testing.T) *testserver.Site {
	s := testserver.Start(t, testserver.WithSpaces(probedSpace))
	s.MakePublic(probedSpace)
	return s
}

func visitorProbe(s *testserver.Site) *routeProbe {
	b := s.Browser()
	b.DisableRedirects()
	return &routeProbe{site: s, browser: b}
}

func accountProbe(s *testserver.Site, name string, roles domain.Roles) *routeProbe {
	p := visitorProbe(s)
	p.email = must(s.Node.CreateUser(s.Ctx, name+"@example.org", name, testserver.Password, roles)).Email
	p.ensureSession()
	return p
}

func keyProbe(s *testserver.Site, scopes ...string) *routeProbe {
	p := visitorProbe(s)
	p.authorization = "Bearer " + s.Key("", scopes...).Key
	return p
}

// ensureSession signs an account in unless it has a session, which some routes end. It reports whether it did.
func (p *routeProbe) ensureSession() bool {
	if p.email == "" || p.browser.Get("/api/users/me").Status == http.StatusOK {
		return false
	}

	credentials := testserver.JSON(map[string]string{"email": p.email, "password": testserver.Password})
	p.browser.Do(http.MethodPost, "/api/users/signin", credentials, "Content-Type", "application/json").WantSuccess()
	p.sessionCSRF = p.browser.Get("/api/csrf").WantSuccess().Field("csrfToken")
	return true
}

func (p *routeProbe) csrfToken(r routetable.Route) string {
	if !r.Has("PreSession") {
		return p.sessionCSRF
	}
	_, fields := p.browser.Get("/legal-notices").Form("/legal-notices")
	return fields.Get("csrf_token")
}

// send requests a route with IDs that do not exist.
func (p *routeProbe) send(r routetable.Route) browser.Response {
	path := r.Path(probedSpace, domain.NewID(1, p.site.Now(), 1).String())
	if r.Method == http.MethodGet {
		return p.browser.Get(path, "Authorization", p.authorization)
	}

	body, contentType := "", "application/x-www-form-urlencoded"
	if strings.HasPrefix(path, "/api/") {
		body, contentType = "{}", "application/json"
	}
	if r.Pattern == "/account/remove" {
		body = "password=" // without the field, the handler prompts for it
	}
	return p.browser.Do(r.Method, path, body,
		"Authorization", p.authorization, "Content-Type", contentType, "X-CSRF-Token", p.csrfToken(r))
}

// try counts every response as admission that is not about access, such as 400 and 404.
func (p *routeProbe) try(r routetable.Route) admission {
	response := p.send(r)
	switch {
	case response.Status == http.StatusUnauthorized, strings.HasPrefix(response.Location(), "/login?next="):
		return accessNeedsSignIn
	case response.Status == http.StatusForbidden:
		return accessRefused
	}
	return accessGranted
}

func (p *routeProbe) want(r routetable.Route, caller string, want admission) {
	t := p.site.T
	t.Helper()
	switch got := p.try(r); {
	case got == want:
	case want != accessGranted:
		t.Errorf("%s: %s is %s, want %s", r, caller, got, want)
	case !slices.Contains(stricterHandlers, r.Pattern):
		t.Errorf("%s: %s is %s, want %s. %s", r, caller, got, want, stricterHandlerHint)
	}
}

func mayEndSession(r routetable.Route) bool {
	return r.Method != http.MethodGet && r.Access <= routetable.User
}

// Every route admits the roles that its row names, and no others.
func TestAccessIsKept(t *testing.T) {
	t.Parallel()
	s := startProbedSite(t)
	visitor := visitorProbe(s)
	accounts := map[routetable.Access]*routeProbe{
		routetable.User:      accountProbe(s, "ann", domain.RoleUser),
		routetable.Moderator: accountProbe(s, "moe", domain.RoleModerator),
		routetable.Operator:  accountProbe(s, "olga", domain.RoleOperator),
	}

	for _, r := range routetable.Load() {
		if r.Access <= routetable.Anyone {
			visitor.want(r, "a visitor", accessGranted)
		} else {
			visitor.want(r, "a visitor", accessNeedsSignIn)
		}

		for role := routetable.User; role <= routetable.Operator; role++ {
			want := accessGranted
			if role < r.Access {
				want = accessRefused
			}
			accounts[role].want(r, "the "+role.String(), want)

			if mayEndSession(r) {
				accounts[role].ensureSession()
			}
		}
	}
}

// Exactly the routes with RecentAuth ask an older session to authenticate again.
func TestRecentAuthIsKept(t *testing.T) {
	t.Parallel()
	s := startProbedSite(t)
	operator := accountProbe(s, "olga", domain.RoleOperator)
	s.Advance(recentAuthWindow + time.Second)

	for _, r := range routetable.Load() {
		got := operator.try(r)
		if (got == accessNeedsSignIn) != r.Has("RecentAuth") && !slices.Contains(stricterHandlers, r.Pattern) {
			t.Errorf("%s: an operator who signed in %v ago is %s", r, recentAuthWindow, got)
		}

		if mayEndSession(r) && operator.ensureSession() {
			s.Advance(recentAuthWindow + time.Second)
		}
	}
}

// Every route admits an API key with the scope that its row names, and no other key.
func TestScopesAreKept(t *testing.T) {
	t.Parallel()
	s := startProbedSite(t)
	with := map[string]*routeProbe{}
	without := map[string]*routeProbe{"": keyProbe(s, domain.AllScopes()...)}
	for i, scope := range domain.AllScopes() {
		with[scope] = keyProbe(s, scope)
		without[scope] = keyProbe(s, slices.Delete(slices.Clone(domain.AllScopes()), i, i+1)...)
	}

	for _, r := range routetable.Load() {
		scope := r.Field("Scope")
		if scope == "" && r.Access == routetable.Open {
			continue
		}

		key := with[scope]
		if r.Pattern == "/api/decisions/{id}/test" { // the response has a member's text
			key = keyProbe(s, "rules", "moderate")
		}
		if key != nil {
			key.want(r, "a key with the scope", accessGranted)
		}
		without[scope].want(r, "a key with all other scopes", accessRefused)
	}
}

// The API refuses a caller with an exact status, and before it looks at the body.
func TestRoutesAreGuarded(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	id := domain.NewID(1, s.Now(), 1).String()
	callers := []struct {
		role   routetable.Access
		token  string
		status int
	}{
		{routetable.Anyone, "", http.StatusUnauthorized},
		{routetable.User, s.Member("Ann").Token(), http.StatusForbidden},
		{routetable.Moderator, s.Moderator("Moe").Token(), http.StatusForbidden},
	}

	for _, r := range routetable.Load() {
		if r.Has("Page") {
			continue
		}
		if r.Method != http.MethodGet && !r.Has("Limit") {
			t.Errorf("%s takes no body", r)
		}

		for _, c := range callers {
			if c.role < r.Access {
				got := s.Do(c.token, r.Method, r.Path("unknown", id), "").Status
				assert.Equal(t, fmt.Sprintf("the status of %s for the role %q", r, c.role), got, c.status)
			}
		}
	}
}

// The routes with NonMembers treat a visitor as they do in a public forum, and all others ask the visitor to sign in.
func TestPrivateForumClosesEveryRoute(t *testing.T) {
	t.Parallel()
	s := startProbedSite(t)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{Private: new(true)}))
	private := visitorProbe(s)
	public := visitorProbe(startProbedSite(t))

	for _, r := range routetable.Load() {
		switch {
		case r.Has("NonMembers") && (r.Has("Publishes") || r.Access > routetable.User):
			t.Errorf("%s lets non-members publish or moderate; remove NonMembers from its row", r)
		case r.Has("NonMembers"):
			assert.Equal(t, r.String()+" for a visitor", private.try(r), public.try(r))
		case strings.HasPrefix(r.Pattern, "/api/embed/") && r.Access == routetable.Anyone:
			private.send(r).Want(http.StatusNotFound)
		default:
			private.want(r, "a visitor", accessNeedsSignIn)
		}
	}
}
