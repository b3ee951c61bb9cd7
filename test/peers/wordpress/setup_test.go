//go:build peers

// Package wordpress tests the plugin in Debian's WordPress, against a real server.
package wordpress

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

const (
	space = "wordpress"
	// The rules hold a shortened link, and reject the banned word.
	shortened = "More about this at https://bit.ly/abc"
	banned    = "You pat<b></b>zer."
	// The Akismet mock takes a comment with this word for spam.
	akismetWord = "zucchini"
)

// proxy stands between WordPress and the server. It records requests, and can simulate an outage.
type proxy struct {
	url string

	mu       sync.Mutex
	down     bool
	requests []string
}

func startProxy(t *testing.T, target string) *proxy {
	p := &proxy{}
	forward := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(must(url.Parse(target))) }}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := must(io.ReadAll(r.Body))
		r.Body = io.NopCloser(bytes.NewReader(body))
		p.mu.Lock()
		down := p.down
		p.requests = append(p.requests, fmt.Sprintf("%s %s %s", r.Method, r.URL, body))
		p.mu.Unlock()
		if down {
			panic(http.ErrAbortHandler) // closes the connection
		}
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	p.url = server.URL
	return p
}

// outage runs f while the server cannot be reached.
func (p *proxy) outage(f func()) {
	set := func(down bool) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.down = down
	}
	set(true)
	defer set(false)
	f()
}

// count returns how many requests contained a text.
func (p *proxy) count(text string) (n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.requests {
		if strings.Contains(r, text) {
			n++
		}
	}
	return n
}

// mock answers as Akismet, and as a site that sends a pingback, whose page links to the URL in its path.
func mock(w http.ResponseWriter, r *http.Request) {
	switch target, isSource := strings.CutPrefix(r.URL.Path, "/links-to/"); {
	case isSource:
		fmt.Fprintf(w, `<html><title>Notes</title><body><p>Cheap at bit.ly/abc, says <a href="http://%s/?p=1">this post</a>.</p>`, target)
	case r.URL.Path == "/1.1/verify-key":
		fmt.Fprint(w, "valid")
	case r.URL.Path == "/1.1/comment-check":
		w.Header().Set("X-Akismet-Guid", "1")
		fmt.Fprint(w, strings.Contains(r.FormValue("comment_content"), akismetWord))
	default:
		fmt.Fprint(w, "Thanks for making the web a better place.")
	}
}

// setup is a WordPress site with the plugin, and a server.
type setup struct {
	*site
	server *testserver.Site
	op     *client.Client // the operator, in the site's space
	proxy  *proxy
	key    string
}

// installed follows the guide up to the point where the owner enters the URL and the key.
func installed(t *testing.T) *setup {
	t.Parallel()
	others := httptest.NewServer(http.HandlerFunc(mock))
	t.Cleanup(others.Close)
	s := &setup{server: testserver.Start(t), site: startSite(t, others.URL)}
	s.op, s.proxy = s.server.Client(s.server.Operator.Token(), space), startProxy(t, s.server.URL)

	b := s.server.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	page := b.Do("GET", "/admin/wordpress", "")
	s.install(b.Do("GET", s.find(page, `href="([^"]+\.zip)"`), "").Want(200).Body)
	s.key = s.find(b.Submit(page, "/admin/wordpress", url.Values{"name": {"Garden"}}), `value="(tkt_\w+)"`)
	return s
}

// connected follows the whole guide, and bans a word.
func connected(t *testing.T) *setup {
	s := installed(t)
	s.settings("connect", s.proxy.url+"/", s.key).Want(200, "Connected.", "WordPress also holds comments")
	s.php(`update_option('comment_previously_approved', '');`)
	s.server.Do(s.op.Token(), "PUT", "/api/rules/blocklist?space="+space, fmt.Sprintf(
		`{"active":%q,"config":{"match":[{"action":"reject","words":["patzer"]}]}}`,
		must(s.server.Operator.Rule(t.Context(), "blocklist")).Active)).Want(201)
	return s
}

// ticket waits for a comment's ticket to be in a state.
func (s *setup) ticket(id string, state domain.TicketState) (ticket client.Ticket) {
	s.t.Helper()
	item, _ := s.item(id)
	poll.Until(s.t, "the comment has a ticket in that state", func() bool {
		for _, ticket = range must(s.op.Tickets(s.t.Context(), client.TicketFilter{State: state}, client.Page{})).Items {
			if ticket.Outside != nil && ticket.Outside.ID == item {
				return true
			}
		}
		return false
	})
	return ticket
}

// decide approves or rejects a comment in the server's queue, and returns the ticket's ID.
func (s *setup) decide(id, outcome string) domain.ID {
	s.t.Helper()
	return must(s.op.Decide(s.t.Context(), s.ticket(id, domain.TicketOpen).ID, "", outcome, "As discussed.")).ID
}

// stored returns a comment's item on the server.
func (s *setup) stored(id string) client.ExternalItem {
	s.t.Helper()
	item, author := s.item(id)
	return must(s.op.ExternalItem(s.t.Context(), space, author, item))
}

// awaitEvent waits until the plugin's feed has the event about a decision.
func (s *setup) awaitEvent(decision domain.ID) {
	s.t.Helper()
	hook := must(s.op.Webhooks(s.t.Context()))[0].ID
	poll.Until(s.t, "the event is in the feed", func() bool {
		for _, e := range must(s.op.NewestWebhookEvents(s.t.Context(), hook, client.Page{})).Items {
			if e.Event.Data.Decision == decision {
				return true
			}
		}
		return false
	})
}

func (s *setup) equal(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Fatalf("%s: got %v, want %v", what, got, want)
	}
}
