package spaces_test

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
	"ticketing/test/testutil/shortrun"
)

var update = flag.Bool("update", false, "rewrite the golden file")

// accessFile says what each route answers to whom, when it is asked about the private space chess and what is in it.
const accessFile = "testdata/access.txt"

// secret is a word in everything that is written in chess.
const secret = "zugzwang"

// stage has one of everything in chess, and those who come for it.
type stage struct {
	*site
	author  person
	callers []caller
	things  map[string]string // by what stands for them in patterns
}

type caller struct {
	name    string
	role    string // in chess
	outside bool
	person
	keys map[string]string // by the scope that a route needs
}

func newStage(t *testing.T) *stage {
	s := &stage{site: newSite(t)}
	s.author = s.person("ada", "member", "chess")
	all := domain.AllScopes()
	with, without, other := map[string]string{}, map[string]string{}, map[string]string{}
	for _, scope := range append(domain.AllScopes(), "closed") {
		with[scope], other[scope] = s.key("chess", all...).Key, s.key("golf", all...).Key
		// The scope judge also reads the policies.
		without[scope] = s.key("chess", slices.DeleteFunc(slices.Clone(all),
			func(n string) bool { return n == scope || (scope == "read" && n == "judge") })...).Key
	}
	s.callers = []caller{
		{name: "nobody", outside: true, person: person{Client: s.as("", "")}},
		{name: "stranger", outside: true, person: s.person("sam", "")},
		{name: "golf-mod", outside: true, person: s.person("gil", "moderator", "golf")},
		{name: "golf-op", outside: true, person: s.person("gus", "operator", "golf")},
		{name: "golf-key", outside: true, keys: other},
		{name: "no-scope", outside: true, keys: without},
		{name: "member", role: "member", person: s.person("mel", "member", "chess")},
		{name: "mod", role: "moderator", person: s.person("moe", "moderator", "chess")},
		{name: "op", role: "operator", person: s.person("ola", "operator", "chess")},
		{name: "key", keys: with},
		{name: "server-op", person: person{Client: s.Operator}},
	}
	s.person("wim", "operator", "chess", "golf")
	s.callers = append(s.callers,
		caller{name: "golf-widget", outside: true, person: person{Client: s.as(s.widgetToken("wim", "golf"), "")}},
		caller{name: "op-widget", person: person{Client: s.as(s.widgetToken("wim", "chess"), "")}})
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{Name: new(secret)}))
	s.ownRule("chess", "blocklist", `{"match":[{"words":["`+secret+`ed"]}]}`)
	post := s.post(s.author, "chess", "About "+secret)
	comment := must(s.author.CreateComment(s.ctx, "", post.ID, domain.ID{}, "More on "+secret))
	s.equal("comments", must(s.author.Thread(s.ctx, post.ID, client.Page{})).Post.CommentCount, 1)
	ticket := must(s.author.Report(s.ctx, domain.KindPost, post.ID, secret))
	s.ticket(func(t client.Ticket) bool { return t.ID == ticket.ID })
	s.things = map[string]string{"{space}": "chess", "{post}": post.ID.String(), "{comment}": comment.ID.String(),
		"{policy}": "spam",
		"{name}":   "blocklist", "tickets/{id}": "tickets/" + ticket.ID.String(), "queue/{id}": "queue/" + ticket.ID.String()}
	warning := must(s.Operator.CreateSanction(s.ctx, "chess", client.NewSanction{User: s.author.id, Kind: "warn",
		Reason: secret}))
	s.things["sanctions/{id}"] = "sanctions/" + warning.ID.String()
	return s
}

// furnish puts back what the request before may have taken away.
func (s *stage) furnish(pattern string) {
	op := s.as(s.Operator.Token(), "chess")
	switch {
	case strings.Contains(pattern, "keys"):
		if !slices.ContainsFunc(must(op.APIKeys(s.ctx)), func(k client.Key) bool { return k.Name == secret }) {
			k := must(op.CreateKey(s.ctx, client.NewKey{Name: secret, Scopes: []string{"read"}}))
			s.things["keys/{id}"] = "keys/" + k.ID.String()
		}
	case strings.Contains(pattern, "policies"):
		must(op.PutPolicy(s.ctx, "spam", client.NewPolicy{Name: secret}))
	case strings.Contains(pattern, "webhooks"):
		for _, w := range must(op.Webhooks(s.ctx)) {
			must(0, op.DeleteWebhook(s.ctx, w.ID))
		}
		s.things["webhooks/{id}"] = "webhooks/" + must(op.CreateWebhook(s.ctx, client.NewWebhook{})).ID.String()
	}
}

var variables = regexp.MustCompile(`\{[a-z]+\}`)

// bodies are for requests whose handlers look at the space only when they have one.
var bodies = map[string]string{"POST /api/tickets": `{"kind":"support","text":"Help?"}`,
	"PUT /api/embed/settings":      `{"origins":["https://chess.example"]}`, // so that op-widget's token stays valid
	"POST /api/tickets/{id}/notes": `{"text":"So?"}`, "POST /api/tickets/{id}/appeal": `{"text":"So?"}`}

// try returns how a caller is refused, or "in".
func (s *stage) try(c *caller, method, pattern, scope string) string {
	s.furnish(pattern)
	path, token, body := pattern, c.keys[scope], ""
	for name, thing := range s.things {
		path = strings.Replace(path, name, thing, 1)
	}
	path = variables.ReplaceAllString(path, domain.ID{0, 1}.String())
	if c.keys == nil {
		token = c.Token()
	}
	if method != http.MethodGet && strings.HasPrefix(path, "/api/") {
		body = cmp.Or(bodies[method+" "+pattern], "{}")
	}
	status, text := s.request(token, method, path+"?space=chess&q=zugzw&outcome=reject", body)
	if c.outside && method == http.MethodGet {
		_, plain := s.request(token, method, path+"?q=zugzw&outcome=reject&post="+s.things["{post}"]+
			"&id="+strings.TrimPrefix(s.things["queue/{id}"], "queue/"), "")
		text += plain
	}
	if c.outside && strings.Contains(text, secret) || status >= 500 {
		s.t.Errorf("%s %s answers %s with %d: %s", method, pattern, c.name, status, text)
	}
	if c.role != "" && strings.HasSuffix(pattern, "/leave") {
		must(s.Operator.SetSpaceMember(s.ctx, "chess", client.NewSpaceMember{ID: c.id, Role: c.role}))
	}
	if status == 401 || status == 403 || status == 404 || strings.Contains(text, "Space not found") {
		return strconv.Itoa(status)
	}
	return "in"
}

// Every route is tried by everybody. No answer tells an outsider a word of the space, and roles in a space open nothing
// that is the server's.
func TestAccess(t *testing.T) {
	t.Parallel()
	s := newStage(t)
	var table bytes.Buffer
	w := tabwriter.NewWriter(&table, 0, 0, 1, ' ', 0)
	fmt.Fprint(w, "route")
	for _, c := range s.callers {
		fmt.Fprint(w, "\t", c.name)
	}
	sampled, n := shortrun.Enabled() && !*update, 0
	for line := range strings.Lines(string(must(os.ReadFile("../../../gateway/testdata/access.txt")))) {
		f := strings.Fields(line)
		method, pattern, access, where, scope := f[1], f[2], f[3], f[6], f[7]
		staff := access == "moderator" || access == "operator"
		if access == "open" && where == "server" || where == "server" && !staff && method != http.MethodGet {
			continue // they are about the caller's own account: package gateway tries them
		}
		if n++; sampled && shortrun.Omits(n, 8) {
			continue
		}
		fmt.Fprint(w, "\n", method, " ", pattern)
		for i := range s.callers {
			c, got := &s.callers[i], "-" // that it lets the server's operators in, too
			if where != "server" || c.name != "server-op" {
				got = s.try(c, method, pattern, scope)
			}
			if fmt.Fprint(w, "\t", got); where == "server" && staff && (got == "in" || got == "404") {
				t.Errorf("%s %s lets %s in", method, pattern, c.name)
			}
		}
	}
	s.elsewhere()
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
			t.Errorf("%s does not say: %s", accessFile, line)
		}
	}
	s.equal("bytes of "+accessFile, len(written), table.Len())
}

// elsewhere has an operator of golf name their own space, or none, beside what is not theirs.
func (s *stage) elsewhere() {
	gus := s.callers[slices.IndexFunc(s.callers, func(c caller) bool { return c.name == "golf-op" })]
	s.furnish("keys")
	for path, want := range map[string]int{
		"/programs/" + s.things["keys/{id}"] + "/rotate?space=golf": 404,
		"/programs/" + s.things["keys/{id}"] + "/end?space=golf":    404,
		"/" + s.things["queue/{id}"] + "/claim?space=golf":          403,
		"/api/rules/blocklist/rollback":                             403,
		"/api/rules/blocklist/rollback?space=-":                     403,
		"/api/rules/blocklist/promote?space=chess":                  403,
	} {
		status, _ := s.request(gus.Token(), "POST", path, "")
		s.equal(path, status, want)
	}
}
