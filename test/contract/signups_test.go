package contract

import (
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"
)

func (s *server) asOperator(t *testing.T) *client { return signInOperator(t, s.client()) }

func signInOperator(t *testing.T, c *client) *client {
	c.token = c.must(t, 200, "POST", "/api/token",
		map[string]string{"email": operatorEmail, "password": operatorPassword}).str("accessToken")
	return c
}

func TestALTCHALibrarySolvesTheChallenge(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	solution, err := exec.CommandContext(t.Context(), "node", "altcha_solver.mjs", s.url+"/api/challenge").Output()
	if err != nil {
		t.Fatal(err)
	}
	signUp := func(want int, email, key string) {
		t.Helper()
		s.client().must(t, want, "POST", "/api/users/signup",
			map[string]string{"email": email, "password": password, "altcha": string(solution)}, "Idempotency-Key",
			"sign-up-"+key)
	}
	signUp(400, operatorEmail, "taken") // does not use the solution up
	signUp(201, "ann@example.org", "ann")
	signUp(201, "ann@example.org", "ann")
	signUp(400, "bob@example.org", "bob")
}

// The rule holds authors without a solved challenge, so only the browser with scripts is published.
func TestInvitationInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	operator := s.asOperator(t)
	operator.must(t, 200, "PUT", "/api/conditions", map[string]any{"config": map[string]any{"rules": []any{map[string]any{
		"name": "Unsolved", "action": "hold",
		"when": map[string]any{"field": "author.challengePassed", "op": "is", "value": false}}}}}, "If-Match", "*")
	owner := s.open(t)
	owner.signIn(operatorEmail, operatorPassword)
	owner.visit("/site")
	owner.click("[name=signups][value=closed]")
	owner.goes("main form > button:last-child", "/site")
	owner.visit("/invitations")
	owner.fill("maxUses", "2")
	owner.goes("main section button", "/invitations")
	owner.inspect("the invitations")
	link := strings.TrimPrefix(ask[string](owner, `document.querySelector(".invitations input").value`), s.url)

	for name, want := range map[string]string{"scripts": "approved", "plain": "held"} {
		b, c := s.open(t), s.client()
		b.visit("/signup")
		b.shows("main", "does not accept new members")
		if name == "plain" {
			b.without()
		}
		b.visit(link)
		if name == "scripts" { // the form waits five seconds for the solution, which a busy machine can exceed
			b.is(`(later => !!(window.setTimeout = (f, ms, arg) => later(f, 20 * ms, arg)))(setTimeout.bind(window))`)
		}
		b.fill("email", name+"@example.org")
		b.fill("password", password)
		b.goes("main form button", "/*")
		c.token = c.must(t, 200, "POST", "/api/token",
			map[string]string{"email": name + "@example.org", "password": password}).str("accessToken")
		postBecomes(t, c, want)
	}
	owner.calm()
}

func postBecomes(t *testing.T, c *client, want string, headers ...string) {
	t.Helper()
	path := "/api/posts/" + c.must(t, 201, "POST", "/api/posts",
		map[string]string{"title": "Hello", "body": "I am new."}, headers...).str("id")
	wait(t, "the verdict", func() bool { return c.must(t, 200, "GET", path, nil).str("status") != "pending" })
	if got := c.must(t, 200, "GET", path, nil).str("status"); got != want {
		t.Errorf("the post of %v is %s, want %s", headers, got, want)
	}
}

// linksAuthors checks links behind a proxy that trusts the test as another proxy, and so passes on its addresses.
func linksAuthors(t *testing.T, s *server, address string) {
	t.Helper()
	connect := func() *client { return &client{url: "https://localhost", http: secureClient(s.pool(), address)} }
	join := func(email, from string) (c *client, id string) {
		c = connect()
		r := c.must(t, http.StatusCreated, "POST", "/api/users/signup",
			map[string]any{"email": email, "password": password, "tokens": true}, "X-Forwarded-For", from)
		c.token = r.body["tokens"].(map[string]any)["accessToken"].(string)
		return c, r.str("id")
	}
	_, sam := join("sam@example.org", "2001:db8::1")
	signInOperator(t, connect()).must(t, 201, "POST", "/api/sanctions",
		map[string]string{"user": sam, "kind": "ban", "reason": "Spam."})
	for i, tc := range [][3]string{{"sam+%d@example.org", "198.51.100.1", "held"}, {"kim%d@example.org", "2001:db8::2",
		"held"},
		{"lee%d@example.org", "198.51.100.2", "approved"}} {
		c, _ := join(fmt.Sprintf(tc[0], i), tc[1])
		postBecomes(t, c, tc[2], "X-Forwarded-For", tc[1])
	}
}
