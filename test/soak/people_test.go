//go:build linux && amd64

package soak

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// blog is the origin of the pages that embed the comment widget. Nothing connects to it.
const blog = "https://blog.example"

type object = map[string]any

type response struct {
	status int
	header http.Header
	body   []byte
}

// send opens a connection for each request, because a step of the clock closes idle ones.
func send(method, url string, header http.Header, body []byte) (response, error) {
	request, err := http.NewRequest(method, url, bytes.NewReader(body))
	if err != nil {
		return response{}, err
	}
	request.Header = header
	request.Close = true

	r, err := (&http.Client{Timeout: 2 * time.Minute}).Do(request)
	if err != nil {
		return response{}, err
	}
	defer r.Body.Close()

	content, err := io.ReadAll(r.Body)
	return response{r.StatusCode, r.Header, content}, err
}

// field returns the string at a path of member names in a JSON body, or "".
func (r response) field(path ...string) string {
	var value any
	_ = json.Unmarshal(r.body, &value)
	for _, name := range path {
		members, _ := value.(object)
		value = members[name]
	}
	text, _ := value.(string)
	return text
}

// A person uses the API from a network of their own.
type person struct {
	site    *site
	node    *node
	id      string
	email   string
	ip      string
	header  http.Header
	refresh string
	renewed time.Time
}

func (s *site) visitor() *person {
	n := s.next()
	ip := fmt.Sprintf("2001:db8:%x:%x::1", n%0xffff+1, n/0xffff+1)
	return &person{site: s, node: s.nodes[n%len(s.nodes)], ip: ip, header: http.Header{"X-Forwarded-For": {ip}}}
}

func (s *site) guest(name string) *person {
	p := s.visitor()
	p.header.Set("Origin", blog)
	p.useTokens(p.do("POST /api/embed/token", object{"guestName": name}))
	return p
}

// signUp creates an account, without confirming its address or signing in.
func (s *site) signUp(name, email string) *person {
	p := s.visitor()
	p.email = email
	p.id = p.do("POST /api/users/signup", object{"name": name, "email": email, "password": password}).field("id")
	return p
}

func (s *site) member(name, email string) *person {
	p := s.signUp(name, email)
	p.do("POST /api/users/verify/confirm", object{"token": s.emailedToken(email)})
	p.signIn()
	return p
}

func (p *person) signIn() {
	p.header.Del("Authorization")
	p.refresh = ""
	p.useTokens(p.do("POST /api/token", object{"email": p.email, "password": password}))
}

func (p *person) useTokens(r response) {
	p.header.Set("Authorization", "Bearer "+r.field("accessToken"))
	p.refresh = r.field("refreshToken")
	p.renewed = p.site.clock.Now()
}

// renew replaces the access token if it is about to expire.
func (p *person) renew() {
	if p.refresh == "" || p.site.clock.Now().Sub(p.renewed) < 10*time.Minute {
		return
	}

	p.header.Del("Authorization")
	if r := p.try("POST /api/token", object{"refreshToken": p.refresh}); r.status == http.StatusOK {
		p.useTokens(r)
	} else {
		p.signIn()
	}
}

// do sends a request that must succeed. route is a method and a path, and body is nil, a file or a JSON value.
func (p *person) do(route string, body any) response {
	p.site.t.Helper()
	p.renew()
	r := p.try(route, body)
	if r.status == http.StatusUnauthorized && r.field("code") == "token_expired" { // the clock was set back
		p.renewed = time.Time{}
		p.renew()
		r = p.try(route, body)
	}
	if r.status >= http.StatusMultipleChoices {
		p.site.t.Fatalf("day %d: %s: %d %s", p.site.day(), route, r.status, r.body)
	}
	return r
}

// try repeats a request while the server is unavailable, as a client would.
func (p *person) try(route string, body any) (r response) {
	p.site.t.Helper()
	method, path, _ := strings.Cut(route, " ")
	header := p.header.Clone()
	if method != http.MethodGet {
		header.Set("Idempotency-Key", "soak-request-"+strconv.Itoa(p.site.next()))
	}

	content, isFile := body.([]byte)
	var err error
	if isFile {
		header.Set("Content-Type", "application/octet-stream")
	} else if body != nil {
		header.Set("Content-Type", "application/json")
		content, err = json.Marshal(body)
		p.site.must(err)
	}

	p.site.await(route+" gets a response", func() bool {
		r, err = send(method, p.node.url+path, header, content)
		return err == nil && r.status != http.StatusServiceUnavailable
	})
	return r
}

// change edits or deletes the current version of a post or comment.
func (p *person) change(method, path string, body any) {
	p.site.t.Helper()
	p.header.Set("If-Match", p.do("GET "+path, nil).header.Get("ETag"))
	defer p.header.Del("If-Match")
	p.do(method+" "+path, body)
}

// create returns the path of a new post or comment, once the rules have decided about it.
func (p *person) create(collection string, content object) string {
	p.site.t.Helper()
	path := collection + "/" + p.do("POST "+collection, content).field("id")
	p.awaitDecision(path)
	return path
}

func (p *person) awaitDecision(path string) {
	p.site.await("the rules have decided", func() bool { return p.do("GET "+path, nil).field("status") != "pending" })
}

func (s *site) collectMail() {
	for s.mail.Waiting() > 0 {
		m := s.mail.Next()
		s.inbox[m.To] = append(s.inbox[m.To], m.Text)
	}
}

// awaitEmail waits for an email that matches a pattern, and returns the submatches.
func (s *site) awaitEmail(to, pattern string) (match []string) {
	s.t.Helper()
	wanted := regexp.MustCompile(pattern)
	s.await(to+" gets an email with "+pattern, func() bool {
		match = wanted.FindStringSubmatch(strings.Join(s.inbox[to], "\n"))
		return match != nil
	})
	return match
}

func (s *site) emailedToken(to string) string { return s.awaitEmail(to, `token=([\w-]+)`)[1] }
