package accounts_test

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/tabwriter"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

var update = flag.Bool("update", false, "rewrite the golden file")

// accessFile has each route's status for each caller, in requests about the private space chess and its content.
const accessFile = "testdata/access.txt"

// privateWord appears in all content of chess.
const privateWord = "zugzwang"

// An accessFixture has one resource of each kind in the space chess.
type accessFixture struct {
	site   *testserver.Site
	params map[string]string // replacements for the parameters in route patterns
}

// A caller is a column of the access table.
type caller struct {
	name     string
	role     string // in chess
	outsider bool
	account  testserver.Member
	keys     map[string]string // by the scope that a route needs
}

func newCallers(s *testserver.Site) []caller {
	all := domain.AllScopes()
	with := map[string]string{}
	without := map[string]string{}
	other := map[string]string{}
	for _, scope := range append(domain.AllScopes(), "closed") {
		with[scope] = s.Key("chess", all...).Key
		other[scope] = s.Key("golf", all...).Key
		// The scope judge also reads the policies.
		without[scope] = s.Key("chess", slices.DeleteFunc(slices.Clone(all),
			func(n string) bool { return n == scope || (scope == "read" && n == "judge") })...).Key
	}

	wim := s.MemberOf("wim", "operator", "chess", "golf")
	bearer := func(token string) testserver.Member { return testserver.Member{Client: s.Client(token, "")} }
	return []caller{
		{name: "nobody", outsider: true, account: bearer("")},
		{name: "stranger", outsider: true, account: s.Member("sam")},
		{name: "golf-mod", outsider: true, account: s.MemberOf("gil", "moderator", "golf")},
		{name: "golf-op", outsider: true, account: s.MemberOf("gus", "operator", "golf")},
		{name: "golf-key", outsider: true, keys: other},
		{name: "no-scope", outsider: true, keys: without},
		{name: "member", role: "member", account: s.MemberOf("mel", "member", "chess")},
		{name: "mod", role: "moderator", account: s.MemberOf("moe", "moderator", "chess")},
		{name: "op", role: "operator", account: s.MemberOf("ola", "operator", "chess")},
		{name: "key", keys: with},
		{name: "server-op", account: s.Owner()},
		{name: "golf-widget", outsider: true, account: bearer(s.WidgetToken(wim, "golf"))},
		{name: "op-widget", account: bearer(s.WidgetToken(wim, "chess"))},
	}
}

func newAccessFixture(s *testserver.Site) *accessFixture {
	author := s.MemberOf("ada", "member", "chess")
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{Name: new(privateWord)}))
	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"words":["`+privateWord+`ed"]}]}`)
	post := s.Post(author, "chess", "About "+privateWord)
	comment := must(author.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "More on "+privateWord))
	assert.Equal(s.T, "comments", must(author.Thread(s.Ctx, post.ID, client.Page{})).Post.CommentCount, 1)

	ticket := must(author.Report(s.Ctx, domain.KindPost, post.ID, privateWord))
	s.Ticket(func(t client.Ticket) bool { return t.ID == ticket.ID })
	warning := must(s.Operator.CreateSanction(s.Ctx, "chess", client.NewSanction{
		User:   author.ID,
		Kind:   "warn",
		Reason: privateWord,
	}))

	params := map[string]string{
		"{space}":        "chess",
		"{post}":         post.ID.String(),
		"{comment}":      comment.ID.String(),
		"{policy}":       "spam",
		"{name}":         "blocklist",
		"tickets/{id}":   "tickets/" + ticket.ID.String(),
		"queue/{id}":     "queue/" + ticket.ID.String(),
		"sanctions/{id}": "sanctions/" + warning.ID.String(),
	}
	return &accessFixture{site: s, params: params}
}

// recreate restores the resource of a route, which the previous request may have deleted.
func (f *accessFixture) recreate(pattern string) {
	s := f.site
	op := s.In("chess", s.Operator)
	switch {
	case strings.Contains(pattern, "keys"):
		if !slices.ContainsFunc(must(op.APIKeys(s.Ctx)), func(k client.Key) bool { return k.Name == privateWord }) {
			k := must(op.CreateKey(s.Ctx, client.NewKey{Name: privateWord, Scopes: []string{"read"}}))
			f.params["keys/{id}"] = "keys/" + k.ID.String()
		}
	case strings.Contains(pattern, "policies"):
		must(op.PutPolicy(s.Ctx, "spam", client.NewPolicy{Name: privateWord}))
	case strings.Contains(pattern, "webhooks"):
		for _, w := range must(op.Webhooks(s.Ctx)) {
			must(0, op.DeleteWebhook(s.Ctx, w.ID))
		}
		f.params["webhooks/{id}"] = "webhooks/" + must(op.CreateWebhook(s.Ctx, client.NewWebhook{})).ID.String()
	}
}

var routeParameter = regexp.MustCompile(`\{[a-z]+\}`)

// accessBodies are for handlers that check the space only if the body is valid.
var accessBodies = map[string]string{
	"POST /api/tickets":            `{"kind":"support","text":"Help?"}`,
	"POST /api/tickets/{id}/notes": `{"text":"So?"}`,
	"PUT /api/embed/settings":      `{"origins":["https://chess.example"]}`, // keeps op-widget's token valid
}

// try returns the status with which a route refuses a caller, or "in".
func (f *accessFixture) try(c *caller, method, pattern, scope string) string {
	s := f.site
	f.recreate(pattern)
	path := pattern
	for name, value := range f.params {
		path = strings.Replace(path, name, value, 1)
	}
	path = routeParameter.ReplaceAllString(path, domain.ID{0, 1}.String())

	token := c.keys[scope]
	if c.keys == nil {
		token = c.account.Token()
	}

	body := ""
	if method != http.MethodGet && strings.HasPrefix(path, "/api/") {
		body = cmp.Or(accessBodies[method+" "+pattern], "{}")
	}

	var headers []string
	if method == http.MethodDelete {
		headers = []string{"If-Match", `"999"`} // a wrong version, so that content and rules are not deleted
	}

	r := s.Do(token, method, path+"?space=chess&q=zugzw&outcome=reject", body, headers...)
	status := accessStatus(r)
	text := r.Body
	if c.outsider && method == http.MethodGet {
		ticket := strings.TrimPrefix(f.params["queue/{id}"], "queue/")
		text += s.Get(token, path+"?q=zugzw&outcome=reject&post="+f.params["{post}"]+"&id="+ticket).Body
	}
	if (c.outsider && strings.Contains(text, privateWord)) || status >= 500 {
		s.T.Errorf("%s %s as %s: status %d: %s", method, pattern, c.name, status, text)
	}

	if c.role != "" && strings.HasSuffix(pattern, "/leave") {
		must(s.Operator.SetSpaceMember(s.Ctx, "chess", client.NewSpaceMember{ID: c.account.ID, Role: c.role}))
	}
	if status == 401 || status == 403 || status == 404 || strings.Contains(text, "Space not found") {
		return strconv.Itoa(status)
	}
	return "in"
}

// accessRows returns the cells of the gateway's access table, for the routes that accessFile covers.
func accessRows() (rows [][]string) {
	for line := range strings.Lines(string(must(os.ReadFile("../../../gateway/testdata/access.txt")))) {
		row := strings.Fields(line)
		method, access, where := row[1], row[3], row[6]
		staff := access == "moderator" || access == "operator"
		if where == "server" && (access == "open" || (!staff && method != http.MethodGet)) {
			continue // package gateway tests these routes, which concern the caller's own account
		}
		rows = append(rows, row)
	}
	return rows
}

// This compares only the routes. TestAccess needs a server to compare the statuses.
func TestAccessFileHasEveryRoute(t *testing.T) {
	written, rows := string(must(os.ReadFile(accessFile))), accessRows()
	for _, row := range rows {
		if route := row[1] + " " + row[2]; !strings.Contains(written, "\n"+route+" ") {
			t.Errorf("%s lacks %s; run make fix", accessFile, route)
		}
	}
	assert.Equal(t, "routes in "+accessFile, strings.Count(written, "\n")-1, len(rows))
}

// Every caller requests every route. No response reveals content of the space to an outsider, and a role in a space
// gives no access to the routes of the whole server.
func TestAccess(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	callers := newCallers(s)
	f := newAccessFixture(s)

	var table bytes.Buffer
	w := tabwriter.NewWriter(&table, 0, 0, 1, ' ', 0)
	fmt.Fprint(w, "route")
	for _, c := range callers {
		fmt.Fprint(w, "\t", c.name)
	}

	sampled := shortrun.Enabled() && !*update
	for n, row := range accessRows() {
		method, pattern, access, where, scope := row[1], row[2], row[3], row[6], row[7]
		staff := access == "moderator" || access == "operator"
		if sampled && shortrun.Omits(n+1, 8) {
			continue
		}

		fmt.Fprint(w, "\n", method, " ", pattern)
		for i := range callers {
			c := &callers[i]
			got := "-" // the server's operator is not tried on the server's own routes
			if where != "server" || c.name != "server-op" {
				got = f.try(c, method, pattern, scope)
			}
			fmt.Fprint(w, "\t", got)
			if where == "server" && staff && (got == "in" || got == "404") {
				t.Errorf("%s %s lets %s in", method, pattern, c.name)
			}
		}
	}

	golfOperator := callers[slices.IndexFunc(callers, func(c caller) bool { return c.name == "golf-op" })]
	f.wantNoAccessThroughGolf(golfOperator.account)
	if sampled {
		return // some statuses in the file depend on what the omitted routes change
	}

	fmt.Fprintln(w)
	must(0, w.Flush())
	if *update {
		must(0, os.WriteFile(accessFile, table.Bytes(), 0o644))
	}

	written := string(must(os.ReadFile(accessFile)))
	for line := range strings.Lines(table.String()) {
		if !strings.Contains(written, line) {
			t.Errorf("%s lacks the row: %s", accessFile, line)
		}
	}
	assert.Equal(t, "bytes of "+accessFile, len(written), table.Len())
}

// wantNoAccessThroughGolf has an operator of golf name that space, or none, in requests for other resources.
func (f *accessFixture) wantNoAccessThroughGolf(operator testserver.Member) {
	s := f.site
	f.recreate("keys")
	for path, want := range map[string]int{
		"/programs/" + f.params["keys/{id}"] + "/rotate?space=golf": 404,
		"/programs/" + f.params["keys/{id}"] + "/end?space=golf":    404,
		"/" + f.params["queue/{id}"] + "/claim?space=golf":          403,
		"/api/rules/blocklist/rollback":                             403,
		"/api/rules/blocklist/rollback?space=-":                     403,
		"/api/rules/blocklist/promote?space=chess":                  403,
	} {
		assert.Equal(s.T, path, s.Do(operator.Token(), "POST", path, "").Status, want)
	}
}
