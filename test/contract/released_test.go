//go:build released

package contract

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"
	"golang.org/x/net/html"

	"ticketing/gateway/openapi"
)

// released is a binary of another commit.
var released = flag.String("released", "", "the binary to compare with")

// TestSameAnswers sends every route's requests, in every role, to two binaries with equal data. It fails if a response
// loses or changes anything. Additions and changes to the API description are only logged, and new routes are counted.
func TestSameAnswers(t *testing.T) {
	if *released == "" {
		t.Fatal("name a binary to compare with: make compare-release RELEASED=path/to/ticketing")
	}
	ours, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	before, now := newAsker(t, *released), newAsker(t, ours)
	var same, grown, redescribed, unknown int
	for _, q := range questions(t) {
		answers := before.askAll(&q)
		if !slices.ContainsFunc(answers, func(was string) bool { return !noRoute.MatchString(was) }) {
			unknown++ // ours is not asked, so that the data stay equal
			continue
		}
		for who, is := range now.askAll(&q) {
			was := answers[who]
			request := fmt.Sprintf("%s %s %s as %s", q.method, q.path, q.body, before.people[who].name)
			switch {
			case slices.Equal(parts(was), parts(is)):
				same++
			case isDescription(q.path) && headOf(was) == headOf(is):
				redescribed++
				t.Logf("the API description differs in %s:\n%s", request, difference(was, is))
			case len(lost(was, is)) == 0:
				grown++
				t.Logf("additions in %s:\n%s", request, difference(was, is))
			default:
				t.Errorf("%s:\n%s", request, difference(was, is))
			}
		}
	}
	t.Logf("%d responses are the same, %d have additions, %d differ in the description; %d requests use new routes",
		same, grown, redescribed, unknown)
}

// isDescription reports whether a path serves the OpenAPI description, or a reference page that is rendered from it.
func isDescription(path string) bool {
	isReference := path == "/docs" || (strings.HasPrefix(path, "/docs/") && !strings.HasPrefix(path, "/docs/manual"))
	return isReference || path == "/openapi.json"
}

// headOf returns the status, the content type and the redirect target of a response.
func headOf(answer string) string {
	head, _, _ := strings.Cut(answer, "\n")
	return head
}

// noRoute is the answer of a program that does not know a path, or a method there.
var noRoute = regexp.MustCompile(`^Method Not Allowed |(?s)^Not Found .*(There is nothing here|resource was not found)\.`)

// A question is a request whose ids are those of the description's examples, or words for what a world holds.
type question struct{ method, path, kind, body string }

// questions are all routes of the gateway's table: first what is read, then what changes something.
func questions(t *testing.T) []question {
	t.Helper()
	table, err := os.ReadFile("../../gateway/testdata/access.txt")
	if err != nil {
		t.Fatal(err)
	}
	var all []question
	for row := range strings.Lines(string(table)) {
		f := strings.Fields(row)
		if f[0] == "api" {
			continue
		}
		path := pagePath(f[2])
		if f[1] == http.MethodGet {
			all = append(all, question{f[1], path, "", ""})
			continue
		}
		for _, body := range []string{"",
			"title=A+title&body=A+body&text=A+text&name=Somebody&note=A+note&outcome=approve&kind=support" +
				"&subject=$post&post=$post&why=because&share=10"} {
			all = append(all, question{f[1], path, "application/x-www-form-urlencoded", body})
		}
	}
	for _, who := range tour(&world{post: "$post", comment: "$comment", own: "$own", spam: "$spam", held: "$held",
		help: "$help", backtest: "$backtest",
		decision: "$decision", person: "$person", longTopic: "$post"}) {
		for _, p := range who.pages {
			all = append(all, question{http.MethodGet, p[1], "", ""})
		}
	}
	all = append(all, described(t)...)
	slices.SortStableFunc(all, func(a, b question) int { return a.phase() - b.phase() })
	return all
}

// exampleUser is the ID in the description's examples that stands for the ordinary user.
const exampleUser = "0d8g38g88vz00mpm4aw6ne0za4"

// phase orders the requests: reads, then writes, and last the deletion of the user, who cannot sign in afterward.
func (q question) phase() int {
	if q.method == http.MethodDelete && q.path == "/api/users/"+exampleUser {
		return 2
	}
	return changes(q.method)
}

func changes(method string) int {
	if method == http.MethodGet {
		return 0
	}
	return 1
}

// pagePath puts what the world holds into the pattern of a page.
func pagePath(pattern string) string {
	for _, of := range [][2]string{{"/tickets/{id}", "/tickets/$help"}, {"/queue/{id}", "/queue/$held"},
		{"/backtests/{id}", "/backtests/$backtest"}, {"/decisions/{id}", "/decisions/$decision"},
		{"/plugins/{name}", "/plugins/spam"}, {"/cluster/{node}/{change}", "/cluster/n1/drain"}, {"{change}", "retire"},
		{"{post}", "$post"}, {"{comment}", "$own"}, {"{subject}", "posts"}, {"{file}", "none.css"}} {
		pattern = strings.Replace(pattern, of[0], of[1], 1)
	}
	return pattern
}

// described are the operations of the API: with their examples, and with an empty object.
func described(t *testing.T) (all []question) {
	t.Helper()
	d, err := openapi.Load(nil) // parameters and examples need no routes
	if err != nil {
		t.Fatal(err)
	}
	m, err := d.Model()
	if err != nil {
		t.Fatal(err)
	}
	for i := range m.Operations {
		op := &m.Operations[i]
		path, query := op.Path, url.Values{}
		for _, p := range op.Parameters {
			switch {
			case p.In == "path":
				path = strings.Replace(path, "{"+p.Name+"}", p.Example.Value, 1)
			case p.In == "query" && p.Example.Value != "":
				query.Set(p.Name, p.Example.Value)
			}
		}
		all = append(all, question{op.Method, path, "", ""})
		if len(query) > 0 {
			all = append(all, question{op.Method, path + "?" + query.Encode(), "", ""})
		}
		if op.Body == nil {
			continue
		}
		for _, media := range op.Body.Content {
			all = append(all, question{op.Method, path, media.Key, "{}"},
				question{op.Method, path, media.Key, exampleText(t, &media.Value.Example)})
			for _, e := range media.Value.Examples {
				all = append(all, question{op.Method, path, media.Key, exampleText(t, &e.Value.Value)})
			}
		}
	}
	return all
}

func exampleText(t *testing.T, n *yaml.Node) string {
	t.Helper()
	var v any
	if err := n.Decode(&v); err != nil {
		t.Fatal(err)
	}
	if s, ok := v.(string); ok {
		return s
	}
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// An asker is a binary with a world in it, and those who ask.
type asker struct {
	*server
	real    *strings.Replacer // from the words of questions to what there is
	people  []person
	version string // as the binary reports it
}

type person struct {
	name, email, password string
	browser               *http.Client
}

func newAsker(t *testing.T, path string) *asker {
	t.Helper()
	dir := t.TempDir()
	a := &asker{server: start(t, dir, http.DefaultClient, operatorEnv(), path, "serve", "--dev", "--data", dir, "--http",
		"127.0.0.1:"+freePort(t))}
	a.version = strings.Fields(runTool(t, dir, path, "version"))[1]

	w := furnish(t, a.server)
	op := a.operator()
	mira := a.signIn("mira@example.org", password).must(t, 200, "GET", "/api/users/me", nil).str("id")
	jonas := a.signIn("jonas@example.org", password).must(t, 200, "GET", "/api/users/me", nil).str("id")
	op.must(t, 200, "POST", "/api/users/"+jonas+"/roles", map[string]any{"roles": []string{"user", "moderator"}})
	a.real = strings.NewReplacer("$post", w.post, "$comment", w.comment, "$own", w.own, "$spam", w.spam, "$held", w.held,
		"$help", w.help, "$backtest", w.backtest, "$decision", w.decision, "$person", w.person, exampleUser,
		mira, "0dgg38g8939c1s1xcqn6f6bfc4", w.post, "03a038g896yj1jkb91b97w84tg", w.own,
		"01pg38g89akr0bxrqy8xe8qwdm", w.comment,
		"026g38g89e8y0wf10f22s1pghm", w.held, "0ccg38g8939c1s1xcqn6f6bfc4", w.spam, "000g38g89hy40b75xy2asam56g", w.backtest,
		"04t038g89hy40b75xy2asam56g", w.decision)
	a.people = []person{{"nobody", "", "", nil}, {"a user", "mira@example.org", password, nil},
		{"a moderator", "jonas@example.org", password, nil}, {"an operator", operatorEmail, operatorPassword, nil}}
	return a
}

// enter gives somebody a browser that is signed in, and returns the status of that.
func (a *asker) enter(p *person) int {
	jar, _ := cookiejar.New(nil) // never fails
	p.browser = &http.Client{Jar: jar, Timeout: 30 * time.Second,
		CheckRedirect: func(*http.Request, []*http.Request) error {
			return http.ErrUseLastResponse
		}}
	if p.email == "" {
		return http.StatusOK
	}
	resp, err := p.browser.Post(a.url+"/api/users/signin", "application/json",
		strings.NewReader(fmt.Sprintf(`{"email":%q,"password":%q}`, p.email, p.password)))
	if err != nil {
		a.t.Fatal(err)
	}
	resp.Body.Close()
	return resp.StatusCode
}

// endsSessions are the words of paths after which somebody may have to sign in again.
var endsSessions = regexp.MustCompile(`/users|/account|/logout|/login|/signup|/reset|/setup`)

// askAll lets one person after the other ask.
func (a *asker) askAll(q *question) (answers []string) {
	a.t.Helper()
	for i := range a.people {
		answers = append(answers, a.asks(&a.people[i], q))
	}
	if changes(q.method) > 0 && endsSessions.MatchString(q.path) && !noRoute.MatchString(answers[0]) {
		for i := range a.people {
			a.people[i].browser = nil
		}
	}
	return answers
}

// asks returns the status, the place that it leads to, and the body, without what differs from run to run.
func (a *asker) asks(p *person, q *question) string {
	a.t.Helper()
	if p.browser == nil {
		if status := a.enter(p); status != http.StatusOK { // an operator has disabled the account
			p.browser = nil
			return "cannot sign in: " + http.StatusText(status)
		}
	}
	path := a.real.Replace(q.path)
	req, err := http.NewRequestWithContext(a.t.Context(), q.method, a.url+path, strings.NewReader(a.real.Replace(q.body)))
	if err != nil {
		a.t.Fatal(err)
	}
	if q.kind != "" {
		req.Header.Set("Content-Type", q.kind)
	}
	if changes(q.method) > 0 {
		req.Header.Set("X-CSRF-Token", a.token(p, path))
	}
	resp, err := p.browser.Do(req)
	if err != nil {
		a.t.Fatal(err)
	}
	defer resp.Body.Close()
	status := http.StatusText(resp.StatusCode) + " "
	head := masked(resp.Header.Get("Content-Type") + " " + resp.Header.Get("Location") + "\n")
	if measures.MatchString(path) || strings.HasPrefix(head, "text/event-stream") {
		return status + head // the rest has no end, or is chance
	}

	body := read(a.t, resp)
	if strings.HasPrefix(head, "text/html") {
		body = canonicalHTML(a.t, body)
	}
	return status + head + masked(strings.ReplaceAll(body, a.version, "VERSION"))
}

// canonicalHTML parses and prints a page, so that optional end tags, the spelling of entities, and whitespace
// between blocks make no difference.
func canonicalHTML(t *testing.T, page string) string {
	t.Helper()
	document, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}

	for node := range document.Descendants() {
		if node.Type == html.TextNode && strings.TrimSpace(node.Data) == "" {
			node.Data = ""
			if isInline(node.PrevSibling) && isInline(node.NextSibling) {
				node.Data = " "
			}
		}
	}

	var out strings.Builder
	if err := html.Render(&out, document); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func isInline(n *html.Node) bool {
	inline := []string{"a", "b", "bdi", "code", "del", "em", "i", "small", "span", "strong", "time", "u"}
	return n != nil && slices.Contains(inline, n.Data)
}

var csrfField = regexp.MustCompile(`name="csrf_token" value="([^"]+)"|"csrfToken":"([^"]+)"`)

// measures are paths whose answers are data as they lie on the disk, or pictures of what a canary happened to judge.
var measures = regexp.MustCompile(`^/api/backup|^/plugins/spam(/cost|/agreement)?$`)

// token returns what a browser sends with a form: the token of the page for those who are not signed
// in, or that of the session.
func (a *asker) token(p *person, path string) string {
	a.t.Helper()
	for _, from := range []string{"/api/csrf", path, "/login"} {
		resp, err := p.browser.Get(a.url + from)
		if err != nil {
			a.t.Fatal(err)
		}
		m := csrfField.FindStringSubmatch(read(a.t, resp))
		if resp.Body.Close(); m != nil {
			return m[1] + m[2]
		}
	}
	a.t.Fatalf("%s has no token for %s, and both binaries would refuse alike", p.name, path)
	return ""
}

func read(t *testing.T, resp *http.Response) string {
	t.Helper()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

// chance masks what differs from run to run: IDs, times, secrets, generated names, addresses and measurements.
var chance = []struct {
	found *regexp.Regexp
	mask  string
}{
	{regexp.MustCompile(`data:image/[^"]+|id="totp-secret"[^<]+|(whsec|tkt)_[^"<]+|"(device|user)_code":"[^"]+"`), "SECRET"},
	{regexp.MustCompile(`/device\?code=[A-Z-]+|"session" value="\w+"|urn:uuid:[0-9a-f-]+|\buser[_-][a-z0-9]{6}\b`), "NAME"},
	{regexp.MustCompile(`ticketing/audit/[^"<]+|"\w+Salt":"[^"]+"|secret=[A-Z2-7]+`), "KEY"},
	{regexp.MustCompile(`"(keyPrefix|nonce|salt)":"[0-9a-f]{32}"`), `"$1":"RANDOM"`}, // of a proof-of-work challenge
	{regexp.MustCompile(`just now|\d+ min ago`), "AGO"},
	// The chart appears only if the decisions span more than one second.
	{regexp.MustCompile(`<div class="chart panel"[^>]+></div>|<(link|script) [^>]+/uplot[^>]+>(</script>)?`), ""},
	{regexp.MustCompile(`%[0-9A-Fa-f]{2}`), "%"},
	{regexp.MustCompile(`[A-Za-z0-9_.-]{40,}`), "TOKEN"},
	{regexp.MustCompile(`[0-9a-hjkmnp-tv-z]{26}`), "ID"},
	{regexp.MustCompile(`"idempotency_key" value="[^"]+"|"kid":"[^"]+"|"cluster":"[^"]+"|<code>[a-z0-9]{16}</code>`),
		"NAME"},
	{regexp.MustCompile(`\d{4}-\d\d-\d\dT[0-9:.]+Z`), "TIME"},
	{regexp.MustCompile(`\d\d?:\d\d`), "CLOCK"},
	{regexp.MustCompile(`127\.0\.0\.1:\d+`), "HOST"},
	{regexp.MustCompile(`[a-z]+/\d+@\d+:\d+`), "POSITION"},
	{regexp.MustCompile(`"canary":true,`), ""},
	// after the ids: measures, and whom a canary has judged
	{regexp.MustCompile(`[0-9][0-9.e-]*( [kKMG]i?B| seconds?| minutes?)?`), "0"},
}

func masked(text string) string {
	for _, c := range chance {
		text = c.found.ReplaceAllString(text, c.mask)
	}
	return text
}

// parts are what an answer is made of, sorted: some lists are in the order of ids, which are chance.
func parts(answer string) []string {
	all := strings.FieldsFunc(answer, func(r rune) bool { return strings.ContainsRune("<>{},[]\n", r) })
	slices.Sort(all)
	return all
}

// lost are the parts of one answer that the other lacks.
func lost(was, is string) []string {
	have := parts(is)
	return slices.DeleteFunc(slices.Compact(parts(was)), func(p string) bool { return slices.Contains(have, p) })
}

// difference shows the statuses of two answers, and what each has alone.
func difference(was, is string) string {
	side := func(one, other string) string {
		return fmt.Sprintf("%s %.400q", headOf(one), strings.Join(lost(one, other), " "))
	}
	return "\twas " + side(was, is) + "\n\tis  " + side(is, was)
}
