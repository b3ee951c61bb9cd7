package model

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/config"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/testserver"
)

const blogOrigin = "https://blog.example"

func must[T any](v T, err error) T { return testserver.Must(v, err) }

// A world is a server, the people who use it, and the model of both.
type world struct {
	model
	t        *testing.T
	url      string
	cluster  bool
	patience time.Duration // how long a check may keep failing
	sample   uint64        // in the crawl after the last step, each person fetches one route in so many
	routes   routeTable
	script   []string     // the names of the next steps' actions, if the seeds do not pick them
	ahead    atomic.Int64 // of the server's clock

	soleStaff         bool // the operator is the only staff account
	operator, clubKey *person
	smtp              *mailtest.Server
	webhookID         string
	heldTickets       map[*item]string // IDs, as last seen

	// focus is the failure that a shortened sequence should repeat. Checks that it does not need are left out.
	focus    *failure
	progress failure // has where the sequence is
	action   *action // that is running
	log      []string
	requests int
	messages map[string]int // counts the checked emails and webhook events

	mu     sync.Mutex
	events []string // held: mu; bodies that the club's webhook has received
}

func newWorld(t *testing.T, patience time.Duration) *world {
	return &world{model: model{markers: map[string]*marker{}, pages: map[string]*item{},
		claims: map[string]*person{}}, t: t, patience: patience, sample: *sample,
		routes: loadRoutes(t), smtp: mailtest.New(t, mailtest.Plain), heldTickets: map[*item]string{},
		messages: map[string]int{}}
}

// start runs a server in this process, and directs requests to it.
func (w *world) start(change func(*config.Config)) {
	now := func() time.Time { return time.Now().Add(time.Duration(w.ahead.Load())) }
	w.url = testserver.Start(w.t, testserver.WithClock(now), testserver.WithConfig(change)).URL
}

func (w *world) withEmail(c *config.Config) {
	c.Shards, c.SMTPURL, c.SMTPFrom = 2, "smtp://"+w.smtp.Addr, "noreply@example.org"
}

// newMarker returns a marker whose word depends only on n.
func (w *world) newMarker(n uint64, what string, may func(*person) bool) *marker {
	word := []byte("zq")
	for n = mix(n); len(word) < 9; n /= 26 {
		word = append(word, 'a'+byte(n%26))
	}
	m := &marker{word: string(word), what: what, may: may, ever: map[*person]bool{}}
	w.markers[m.word] = m
	return m
}

func (w *world) addPerson(name string, kind personKind) *person {
	p := &person{key: key(len(w.people)), name: name, kind: kind, roles: map[string]string{}}
	w.people = append(w.people, p)
	return p
}

func (w *world) signIn(p *person) {
	password := testserver.Password
	if p.operator() {
		password = testserver.OperatorPassword
	}
	p.keepTokens(w.call(&person{}, "POST", "/api/token", object{"email": p.email, "password": password}))
	p.id = w.get(p, "/api/users/me").Field("id")
}

func (p *person) keepTokens(r response) {
	p.token = r.Field("accessToken")
	p.refreshToken = r.Field("refreshToken")
}

// refresh replaces an expired access token, because a slow sequence outlives it. It reports whether the session lives.
func (w *world) refresh(p *person) bool {
	path, client := "/api/token", &person{}
	if p.kind == widgetUser {
		path = "/api/embed/token?space=" + blog
		client.kind = widgetUser
	}

	r := w.try(client, "POST", path, object{"refreshToken": p.refreshToken})
	if r.Status != http.StatusOK {
		return false
	}
	p.keepTokens(r)
	return true
}

// newName returns a person's next display name. Former names stay in staff records, such as the audit log.
func (w *world) newName(p *person, n uint64) string {
	var m *marker
	m = w.newMarker(n, p.name+"'s name", func(reader *person) bool {
		return !p.deleted && (m == p.displayName || reader == p || slices.ContainsFunc(spaces, reader.moderates))
	})
	p.displayName = m
	return p.name + " " + m.word
}

var verifyLink = regexp.MustCompile(`/verify\?token=(\S+)`)

// signUp creates an account with a verified address. Both its name and its address have a marker.
func (w *world) signUp(name string) *person {
	p := w.addPerson(name, account)
	address := w.newMarker(uint64(p.key)<<41+1, name+"'s address", func(reader *person) bool {
		return !p.deleted && (reader == p || reader.operator())
	})
	address.erased = func() bool { return p.deleted }
	p.email = address.word + "@example.org"
	r := w.call(p, "POST", "/api/users/signup", object{"email": p.email, "password": testserver.Password,
		"name": w.newName(p, uint64(p.key)<<40), "handle": name, "tokens": true})
	var created struct {
		Tokens struct{ AccessToken, RefreshToken string }
	}
	must(0, json.Unmarshal([]byte(r.Body), &created))
	p.id, p.token = r.Field("id"), created.Tokens.AccessToken
	p.refreshToken = created.Tokens.RefreshToken
	for verified := false; !verified; {
		if link := verifyLink.FindStringSubmatch(w.smtp.Next().Text); link != nil {
			verified = w.call(&person{}, "POST", "/api/users/verify/confirm", object{"token": link[1]}).Status == 200
		}
	}
	w.call(p, "PATCH", "/api/users/me/email-settings", object{"threads": "immediate"})
	return p
}

func (w *world) setRole(p *person, space, role string) {
	w.call(w.operator, "POST", "/api/spaces/"+space+"/members", object{"id": p.id, "role": role})
	p.roles[space] = role
}

func (w *world) makeServerModerator(p *person) {
	w.call(w.operator, "POST", "/api/users/"+p.id+"/roles", object{"roles": []string{"user", "moderator"}})
	p.serverRole = "moderator"
}

// The rules hold or reject content that has these words.
const holdWord, rejectWord = "doubtful", "forbidden"

func (w *world) setRules(enabled bool) {
	var rules []object
	for action, word := range map[string]string{"hold": holdWord, "reject": rejectWord} {
		rules = append(rules, object{"name": word, "action": action, "disabled": !enabled,
			"labelAuthor": object{"name": w.ruleLabel.word, "days": 30},
			"when":        object{"field": "text", "op": "containsWord", "value": []string{word}}})
	}
	rules = append(rules, object{"name": adviceWord, "action": "notify", "message": "Please check " + w.advice.word,
		"when": object{"field": "text", "op": "containsWord", "value": []string{adviceWord}}})
	w.call(w.operator, "PUT", "/api/conditions", object{"config": object{"rules": rules, "judge_staff": true}})
}

// configure replaces the default rules with ones that the model can predict.
func (w *world) configure() {
	var set struct{ Rules []struct{ Name string } }
	must(0, w.read(w.operator, "/api/rules", &set))
	for _, rule := range set.Rules {
		if rule.Name != "conditions" && rule.Name != "toxicity" { // which finds nothing in the model's texts
			w.call(w.operator, "DELETE", "/api/rules/"+rule.Name, nil)
		}
	}
	w.addEffectMarkers()
	w.setRules(true)
	w.call(w.operator, "PUT", "/api/quality/settings", object{"allowedPercent": 50, "stoppedPercent": 50})
	w.call(w.operator, "POST", "/api/categories", object{"name": "Help"})
	w.call(w.operator, "POST", "/api/spaces", object{"slug": blog, "name": "Blog", "public": true})
	w.call(w.operator, "POST", "/api/spaces", object{"slug": club, "name": "Club"})
	w.call(w.operator, "PUT", "/api/embed/settings?space=blog",
		object{"origins": []string{blogOrigin}, "guests": "allowed"})

	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // the server repeats a delivery that breaks off
		w.mu.Lock()
		defer w.mu.Unlock()
		w.events = append(w.events, string(body))
	}))
	w.t.Cleanup(receiver.Close)
	w.webhookID = w.call(w.operator, "POST", "/api/webhooks", object{"url": receiver.URL, "space": club}).Field("id")
}

func (w *world) allowImages() {
	for _, path := range []string{"/api/site", "/api/spaces/" + blog, "/api/spaces/" + club} {
		w.call(w.operator, "PATCH", path, object{"imageUploads": true})
	}
}

// populate sets up a new server and its people, and then sets the server's clock to the present.
func (w *world) populate() {
	w.addPerson("a visitor", visitor)
	w.operator = w.addPerson("the operator", account)
	w.operator.serverRole, w.operator.email = "operator", testserver.OperatorEmail
	w.signIn(w.operator)
	w.configure()

	w.setRole(w.signUp("ann"), club, "member")
	w.setRole(w.signUp("bob"), club, "member")
	w.signUp("cyd")
	if !w.soleStaff {
		w.setRole(w.signUp("bea"), blog, "moderator")
		w.setRole(w.signUp("cal"), club, "moderator")
		w.makeServerModerator(w.signUp("mia"))
	}
	dee := w.signUp("dee")
	w.ahead.Store(0)
	for _, p := range filter(w.people, (*person).active) {
		w.signIn(p)
	}
	if !w.cluster {
		w.allowImages()
	}

	popup := browser.New(w.t, w.url, blogOrigin, blog)
	dee.token, dee.refreshToken = popup.Tokens("code", popup.Authorize(dee.email, testserver.Password))
	dee.kind = widgetUser
	guest := w.addPerson("a guest", widgetUser)
	guest.token, guest.refreshToken = popup.Tokens("guestName", "Gus")

	w.clubKey = w.addKey("the club's key", club, "read", "moderate", "judge", "events")
	w.clubKey.roles[club] = "moderator"
	w.addKey("the blog's key", blog, "read")
	w.noteReaders()
}

func (w *world) addKey(name, space string, scopes ...string) *person {
	p := w.addPerson(name, apiKey)
	p.token = w.call(w.operator, "POST", "/api/keys",
		object{"name": fmt.Sprint("Key ", p.key), "space": space, "scopes": scopes}).Field("key")
	return p
}
