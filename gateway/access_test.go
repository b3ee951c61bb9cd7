package gateway

import (
	"flag"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

var update = flag.Bool("update", false, "rewrite the golden file of the routes")

// accessFile says who may see what: a line for each route.
const accessFile = "testdata/access.txt"

// Columns of accessFile.
const (
	colKind = iota // page or api
	colMethod
	colPattern
	colAccess
	colPassword // "password": a browser's session must have given it lately
	colLimits   // what its requests count as
	colWhere    // the space in which the caller's roles count for it, beside those on the server
	colScope    // what a program's key must be good for; "closed": none will do
	columns
)

var (
	accessNames = [...]string{edge.Open: "open", edge.Anyone: "anyone", edge.User: "user", edge.Moderator: "moderator", edge.Operator: "operator"}
	whereNames  = [...]string{edge.OnServer: "server", edge.InPath: "path", edge.InQuery: "query", edge.OfPost: "post",
		edge.OfTicket: "ticket", edge.OfKey: "key", edge.OfWebhook: "webhook", edge.OfBulkAction: "action",
		edge.Anywhere: "any"}
	classNames = [...]string{edge.Reads: "reads", edge.Writes: "writes", edge.Auth: "auth",
		edge.SignUps: "sign-ups", edge.Resets: "resets", edge.Uploads: "uploads", edge.Unlimited: "unlimited",
		edge.ImageReads: "images"}
)

// accessRow is a route as accessFile has it.
func accessRow(r *edge.Route) string {
	row := [columns]string{"api", r.Method, r.Pattern, accessNames[r.Access], "-", classNames[r.Class],
		whereNames[r.Where], "closed"}
	if r.Page {
		row[colKind] = "page"
	}
	if r.RecentAuth {
		row[colPassword] = "password"
	}
	if names := r.Scope.Names(); len(names) > 0 {
		row[colScope] = names[0]
	} else if r.Access == edge.Open {
		row[colScope] = "-" // nobody looks at what a request comes with
	}
	if row[colLimits] == "" { // it goes by the method
		row[colLimits] = classNames[edge.Reads]
		if changes(r.Method) {
			row[colLimits] = classNames[edge.Writes]
		}
	}
	widget := [...]string{edge.WidgetMembers: "  widget", edge.WidgetGuests: "  widget+guests"}[r.Widget]
	for _, name := range r.LesserScope.Names() {
		widget += "  partly:" + name
	}
	return fmt.Sprintf("%-4s  %-6s  %-44s  %-9s  %-8s  %-9s  %-7s  %s",
		row[0], row[1], row[2], row[3], row[4], row[5], row[6], row[7]) + widget
}

// A change of a route's authorization must also change the golden file, where a reviewer sees it.
func TestAccessIsWritten(t *testing.T) {
	var rows []string
	for _, r := range allRoutes(t) {
		rows = append(rows, accessRow(&r))
	}
	compareRows(t, accessFile, rows)
}

// Every route lets in whom the file names, and nobody else.
func TestAccessIsKept(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	login := form{browser: s.browser()}
	login.token = login.browser.token("/login")
	s.m.spaces.all = []domain.Space{{Slug: "open", Name: "Open", Public: true}}
	people := 0
	somebody := func(r domain.Roles) *client { // new each time: some routes end the session, or the account
		people++
		return s.signedIn(fmt.Sprintf("u%d", people), r)
	}
	for _, row := range readRows(t, accessFile) {
		f := strings.Fields(row)
		level := slices.Index(accessNames[:], f[colAccess])
		for who, c := range map[edge.Access]*client{
			edge.Anyone: s.anonymous(), edge.User: somebody(0), edge.Moderator: somebody(domain.RoleModerator), edge.Operator: somebody(domain.RoleOperator),
		} {
			want := letIn
			switch {
			case who >= edge.Access(level):
			case who == edge.Anyone:
				want = signInFirst
			default:
				want = forbidden
			}
			got := c.tries(login, f[colMethod], f[colPattern])
			if got != want && !(want == letIn && slices.Contains(askForMore, f[colPattern])) {
				t.Errorf("%s: %s is %s, want %s", row, accessNames[who], got, want)
			}
		}
		late := somebody(domain.RoleOperator)
		s.clock.advance(provenLife + time.Second)
		got := late.tries(login, f[colMethod], f[colPattern])
		if (got == signInFirst) != (f[colPassword] == "password") && !slices.Contains(askForMore, f[colPattern]) {
			t.Errorf("%s: an operator who gave the password %v ago is %s", row, provenLife, got)
		}
	}
}

// Every route lets a key in that has the scope which the file names, and no other key.
func TestScopesAreKept(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	login := form{browser: s.browser()}
	login.token = login.browser.token("/login")
	all, _ := domain.ParseScopes(domain.AllScopes())
	keys, others := map[string]*client{}, map[string]*client{"closed": s.program("all", all)}
	for i, name := range domain.AllScopes() {
		keys[name], others[name] = s.program(name, 1<<i), s.program("not-"+name, all&^(1<<i))
	}
	for _, row := range readRows(t, accessFile) {
		f := strings.Fields(row)
		need, method, pattern := f[colScope], f[colMethod], f[colPattern]
		if need == "-" {
			continue
		}
		key := keys[need]
		if pattern == "/api/decisions/{id}/test" { // it has a member's text
			key = s.program("debugger", domain.ScopeRules|domain.ScopeModerate)
		}
		if key != nil {
			if got := key.tries(login, method, pattern); got != letIn && !slices.Contains(askForMore, pattern) {
				t.Errorf("%s: a key with the scope is %s", row, got)
			}
		}
		if got := others[need].tries(login, method, pattern); got != forbidden {
			t.Errorf("%s: a key with all other scopes is %s", row, got)
		}
	}
}

// askForMore are the routes whose handlers refuse whom the route lets in: without a password, a one-time link, or an item of one's own.
var askForMore = []string{"/api/decisions", "/api/setup", "/api/token", "/api/users/signin", "/login", "/setup",
	"/login/confirm"}

// What becomes of somebody who tries a route.
const (
	letIn       = "let in"
	signInFirst = "asked to sign in"
	forbidden   = "refused"
)

var variables = regexp.MustCompile(`\{[a-z]+\}`)

// A form is one for those who are not signed in yet, open in a browser.
type form struct {
	browser *browser
	token   string
}

// tries asks for a route with nothing in it, and returns whether it lets the client in. What the handler thinks of the request does not matter.
func (c *client) tries(login form, method, pattern string) string {
	c.t.Helper()
	body, kind := "{}", "application/json"
	if method == http.MethodGet {
		body = ""
	} else if !strings.HasPrefix(pattern, "/api/") {
		body, kind = "", "application/x-www-form-urlencoded"
	}
	pattern = strings.ReplaceAll(pattern, "{space}", "open")
	req := c.request(method, variables.ReplaceAllString(pattern, domain.NewID(1, c.clock.now(), 1).String()), body, "Content-Type", kind)
	if slices.ContainsFunc(c.g.edge.Mounted, func(r edge.Route) bool { return r.PreSession && r.Pattern == pattern }) {
		req.Header.Add("Cookie", "pre="+login.browser.cookies["pre"])
		req.Header.Set(csrfHeader, login.token)
	}
	resp, err := c.http.Transport.RoundTrip(req) // follows no redirect
	if err != nil {
		c.t.Fatal(err)
	}
	resp.Body.Close() // some answers have no end
	switch {
	case resp.StatusCode == http.StatusUnauthorized, strings.HasPrefix(resp.Header.Get("Location"), "/login?next="):
		return signInFirst
	case resp.StatusCode == http.StatusForbidden:
		return forbidden
	}
	return letIn
}
