package gateway

import (
	"context"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const allowStale = "Allow-Stale"

// stale checks the Stale header.
func (a response) stale(want bool) response {
	a.t.Helper()
	if got := a.Header.Get("Stale"); (got == "1") != want || got != "" && got != "1" {
		a.t.Errorf("Stale is %q: %s", got, a.Body)
	}
	return a
}

func TestStaleReads(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := ann.post("One")
	comment := ann.comment(post, "a comment")
	ticket := ann.do("POST", "/api/tickets", `{"kind":"support","text":"Help."}`).want(201).str("id")
	paths := []string{"/api/posts/" + post.String(), "/api/posts/" + post.String() + "/comments/" + comment.String(), "/api/tickets/" + ticket, "/api/users/me/sessions"}
	for _, path := range paths {
		ann.do("GET", path, "", allowStale, "1").want(200).stale(false) // the leader was reachable
	}
	s.node.leaderless.Store(true)
	for _, path := range paths {
		ann.do("GET", path, "").want(503).stale(false)
		ann.do("GET", path, "", allowStale, "1").want(200).stale(true)
		if a := ann.do("HEAD", path, "", allowStale, "1").want(200); a.Header.Get("Stale") != "1" {
			t.Errorf("HEAD %s is not marked", path)
		}
		for _, bad := range []string{"0", "yes", "1, 1", ""} {
			ann.do("GET", path, "", allowStale, bad).want(400)
		}
	}
	ann.do("POST", "/api/posts", `{"title":"t","body":"b"}`, allowStale, "1").want(503).stale(false)
	ann.do("DELETE", paths[0], "", "If-Match", "*", allowStale, "1").want(503).stale(false)
	s.node.leaderless.Store(false)
	ann.do("GET", paths[0], "").want(200).stale(false)
}

// olderSessions moves the start of each session into the past.
type olderSessions struct {
	domain.UserService
	by time.Duration
}

func (u *olderSessions) Session(ctx context.Context, user, session domain.ID) (domain.UserSession, error) {
	us, err := u.UserService.Session(ctx, user, session)
	us.Session.StartedAt = us.Session.StartedAt.Add(-u.by)
	return us, err
}

// While a session cannot be renewed, its user can keep reading for a limited time.
func TestStaleSession(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	sessions := &olderSessions{UserService: n.Users}
	n.Users = sessions
	s := newSiteOf(t, n)
	ann, ben := s.signedIn("ann", 0), s.signedIn("ben", 0)
	before := ann.cookie
	s.clock.advance(edge.TokenLife + time.Second)
	s.node.leaderless.Store(true)
	ann.do("GET", "/api/users/me", "").want(503)
	ann.do("GET", "/api/users/me", "", allowStale, "1").want(200).stale(true)
	ann.do("GET", "/dashboard", "").want(200).stale(true)
	if ann.cookie != before {
		t.Error("a cookie was made from an old record")
	}
	s.node.endSessions(ben.user)
	ben.do("GET", "/api/users/me", "", allowStale, "1").want(503) // the local replica has the revocation
	sessions.by = domain.SessionAbsolute
	ann.do("GET", "/api/users/me", "", allowStale, "1").want(503) // past its absolute lifetime
	sessions.by = 0
	ann.do("GET", "/api/users/me", "", allowStale, "1").want(200)
	s.clock.advance(staleLife)
	ann.do("GET", "/api/users/me", "", allowStale, "1").want(503)
	s.node.leaderless.Store(false)
	ann.do("GET", "/api/users/me", "").want(200).stale(false)
}

// An expired bearer token allows reads only while no new token can be issued.
func TestStaleBearer(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	program := &client{site: s, bearer: ann.accessToken()}
	s.clock.advance(edge.TokenLife + time.Second)
	program.do("GET", "/api/users/me", "", allowStale, "1").want(401)
	s.node.leaderless.Store(true)
	program.do("GET", "/api/users/me", "").want(401)
	program.do("GET", "/api/users/me", "", allowStale, "1").want(200).stale(true)
	program.do("POST", "/api/posts", `{"title":"t","body":"b"}`, allowStale, "1").want(401)
	s.clock.advance(staleLife)
	program.do("GET", "/api/users/me", "", allowStale, "1").want(401)
}

// Roles from a stale record are not cached.
func TestStaleRoles(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	mod := s.signedIn("mod", domain.RoleModerator)
	s.clock.advance(time.Second)
	s.g.edge.RoleChanged(mod.user)
	s.clock.advance(time.Second) // so that later lookups are newer than the change
	s.node.leaderless.Store(true)
	mod.do("GET", "/api/stats", "").want(503)
	mod.do("GET", "/api/stats", "", allowStale, "1").want(200).stale(true)
	s.node.leaderless.Store(false)
	s.node.setRoles(mod.user, domain.RoleUser)
	mod.do("GET", "/api/stats", "").want(403)
}

const staleWarning = "This server is catching up"

// outdatedThread is a read model that no longer updates a thread.
type outdatedThread struct {
	domain.QueryService
	page domain.ThreadPage
}

func (q outdatedThread) Thread(context.Context, domain.Viewer, domain.ID, domain.Page) (domain.ThreadPage, error) {
	return q.page, nil
}

// If the read model does not show a write in time, a thread's post is read from its shard. The response is marked as
// stale.
func TestPositionInVain(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := ann.post("Before")
	shown := must(s.node.real.Query.Thread(t.Context(), domain.Viewer{}, post, domain.Page{Limit: 1}))
	shown.Post.Post.Author.Name = "Ann Now"
	s.g.edge.Services.Query = outdatedThread{s.node.Query, shown}
	s.node.lagging.Store(true)
	own, thread := "/api/posts/"+post.String(), "/api/feed/"+post.String()
	title := func(a response) any {
		p := a.json()["post"].(map[string]any)
		if name := p["author"].(map[string]any)["name"]; name != "Ann Now" {
			t.Errorf("the author's name is %q", name)
		}
		return p["title"]
	}

	written := ann.do("PATCH", own, `{"title":"After"}`, "If-Match", "*").want(200).Header.Get("Position")
	if got := title(ann.do("GET", thread, "", "Position", written).want(200).stale(true)); got != "After" {
		t.Errorf("the thread shows %q", got)
	}
	ann.do("GET", thread, "").want(200).stale(false)
	ann.do("GET", "/api/feed", "", "Position", written).want(200).stale(true)
	if a := ann.do("GET", "/", "", "Position", written).want(200).stale(true); !strings.Contains(string(a.Body),
		staleWarning) {
		t.Error("the page does not say that it may be out of date")
	}
	s.node.leaderless.Store(true)
	if got := title(ann.do("GET", thread, "", "Position", written).want(200).stale(true)); got != "Before" {
		t.Errorf("without an owner the thread shows %q", got)
	}
	s.node.leaderless.Store(false)
	written = ann.do("DELETE", own, "", "If-Match", "*").want(204).Header.Get("Position")
	ann.do("GET", thread, "", "Position", written).want(404)
}

// A read that an event triggers is never older than that event, whichever node serves it.
func TestReadsBecauseOfAnEvent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	l := s.anonymous().listen("")
	l.want("ready")
	post := ann.post("One")
	l.want("feed")
	page, thread := "/posts/"+post.String(), "/api/feed/"+post.String()
	ann.do("GET", page, "", "Last-Event-ID", l.last).want(200).stale(false)
	ann.do("GET", thread, "", "Position", l.last).want(200).stale(false)
	s.node.lagging.Store(true) // as if the event came from a node that is further ahead
	if a := ann.do("GET", page, "", "Last-Event-ID", l.last).want(204); len(a.Body) > 0 {
		t.Errorf("a node that lags answers %s", a.Body)
	}
	ann.do("GET", thread, "", "Position", l.last).want(200).stale(true)
	ann.do("GET", page, "", "Last-Event-ID", "garbage").want(200)
}

// Without a leader, a page shows stale data and a warning.
func TestStalePages(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := ann.post("One")
	s.node.leaderless.Store(true)
	if a := ann.do("GET", "/posts/"+post.String()+"/edit", "").want(200).stale(true); !strings.Contains(string(a.Body),
		staleWarning) {
		t.Error("the page does not say that it may be out of date")
	}
	ann.do("GET", "/", "").want(200).stale(false) // from the read model, which is not known to be behind
}

// A node that misses revocations looks up each session, unless the response may be stale anyway.
func TestNoNewsOfSessions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, ben := s.signedIn("ann", 0), s.signedIn("ben", 0)
	ben.do("GET", "/api/users/me", "").want(200) // the first use of a token reads its session
	s.node.endSessions(ben.user)
	const sessions, own = "/api/users/me/sessions", "/api/users/me/posts"
	ben.do("GET", sessions, "").want(200) // the revocation has not arrived yet
	s.state.missesRevocations.Store(true)
	ben.do("GET", sessions, "").want(401)
	ben.do("GET", own, "").want(401)
	ann.do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(201)
	s.node.leaderless.Store(true)
	ann.do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(503)
	ann.do("GET", own, "").want(503)
	s.state.behind.Store(true)
	ann.do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(503)
	ann.do("GET", sessions, "").want(503)
	ann.do("GET", sessions, "", allowStale, "1").want(200).stale(true)
	ann.do("GET", own, "").want(200).stale(true)
	s.node.leaderless.Store(false)
	s.state.missesRevocations.Store(false)
	s.state.behind.Store(false)
	ann.do("GET", sessions, "").want(200).stale(false)
}
