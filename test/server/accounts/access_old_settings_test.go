package accounts_test

import (
	"context"
	"io"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// leaseState is what a node knows about its settings. If renews is set, the confirmation is only late.
type leaseState struct {
	age            time.Duration
	frozen, renews bool
}

// leasedSite gives real settings a lease that the test controls.
type leasedSite struct {
	domain.SiteService
	state atomic.Pointer[leaseState]
}

func (l *leasedSite) Age() time.Duration { return l.state.Load().age }
func (l *leasedSite) Frozen() bool       { return l.state.Load().frozen }
func (l *leasedSite) Confirmed() bool    { return l.Age() == 0 || l.Frozen() }

func (l *leasedSite) Await(context.Context) {
	if l.state.Load().renews {
		l.state.Store(&leaseState{})
	}
}

// reconnectingPosts ends a node's isolation in the middle of a request.
type reconnectingPosts struct {
	domain.PostService
	lease *leasedSite
}

func (p reconnectingPosts) Post(ctx context.Context, id domain.ID) (domain.Post, error) {
	if p.lease.Frozen() {
		p.lease.state.Store(&leaseState{})
	}
	return p.PostService.Post(ctx, id)
}

func TestUnconfirmedSettingsCloseEveryWayToRead(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	services := s.Node.Services()
	lease := &leasedSite{SiteService: services.Site}
	lease.state.Store(&leaseState{})
	services.Site = lease
	services.Posts = reconnectingPosts{services.Posts, lease}
	s = s.OtherGateway(services, s.Node)

	owner := s.Operator.Token()
	s.Do(owner, "PATCH", "/api/site", `{"imageUploads":true}`).Want(200)
	s.Do(owner, "PUT", "/api/embed/settings", `{"origins":["https://blog.example"]}`).Want(200)
	photo := testimage.PhonePhoto(testimage.Photo(1, 200, 200))
	picture := s.Do(owner, "PUT", "/api/users/me/picture", string(photo), "Content-Type", "image/jpeg").
		Want(200).Field("picture")
	ann := s.Member("ann")
	topic := "/posts/" + s.Post(ann, "", "Quince jelly").ID.String()

	for _, path := range []string{"/", topic, "/api" + topic, "/api/topics", "/api/categories", "/search?q=quince",
		"/api/search?q=quince", "/feed.atom", topic + "/feed.atom", "/sitemap.xml", "/robots.txt",
		"/images/" + picture + "/thumbnail", "/api/embed/thread?url=https://blog.example/a"} {
		lease.state.Store(&leaseState{age: time.Minute})
		s.Get("", path).Want(503).Lacks("Quince")

		lease.state.Store(&leaseState{age: time.Minute, renews: true})
		s.Get("", path).Want(200)
	}

	stream := must(http.Get(s.URL + "/api/events"))
	defer stream.Body.Close()
	lease.state.Store(&leaseState{age: time.Minute})
	later := s.Post(ann, "", "Medlars")
	events := string(must(io.ReadAll(stream.Body)))
	assert.Lacks(t, "the open stream", events, later.ID.String())
	assert.Contains(t, "the open stream", events, `"stopping"`)

	const stranger = `{"name":"Eve","email":"eve@example.org","password":"a long passphrase"}`
	s.Do("", "POST", "/api/users/signup", stranger).Want(503)
	s.Get(ann.Token(), topic).Want(200, "Quince")

	lease.state.Store(&leaseState{age: 2 * time.Hour, frozen: true})
	s.Do("", "POST", "/api/users/signup", stranger).Want(503)
	s.Get(ann.Token(), "/api/feed").Want(503) // the signing keys are too old
	s.Get("", "/api/feed").Want(200, "Quince")
	s.Get("", "/api"+topic).Want(503).Lacks("Quince") // the node reconnects during this request
}
