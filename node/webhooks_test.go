package node

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/cleanup"
)

// inbox is a receiver of webhooks.
type inbox struct {
	*httptest.Server
	mu     sync.Mutex
	events []api.CloudEvent // in the order in which they came, each once
	refuse func(e *api.CloudEvent, times int) bool
	times  map[domain.ID]int
	faults []string
}

// newInbox runs a receiver that checks signatures by a published library, and refuses what it is told to.
func newInbox(t *testing.T, secret func() string, refuse func(e *api.CloudEvent, times int) bool) *inbox {
	in := &inbox{refuse: refuse, times: map[domain.ID]int{}}
	in.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		var e api.CloudEvent
		if err == nil {
			err = json.Unmarshal(body, &e)
		}
		if err == nil {
			var check *standardwebhooks.Webhook
			if check, err = standardwebhooks.NewWebhook(secret()); err == nil {
				err = check.Verify(body, r.Header)
			}
		}
		in.mu.Lock()
		defer in.mu.Unlock()
		if err != nil || r.Header.Get("webhook-id") != e.ID.String() || e.SpecVersion != "1.0" {
			in.faults = append(in.faults, string(body), r.Header.Get("webhook-id"))
		}
		in.times[e.ID]++
		if in.refuse(&e, in.times[e.ID]) {
			http.Error(w, "not now", http.StatusInternalServerError)
			return
		}
		in.events = append(in.events, e)
	}))
	cleanup.Add(t, in.Close)
	return in
}

func (in *inbox) got() ([]api.CloudEvent, []string) {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.events, in.faults
}

// serve lets a node answer HTTP, and returns its address.
func serve(t *testing.T, n *Node) string {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- n.Serve(ln) }()
	cleanup.Add(t, func() {
		if err := n.Close(context.Background()); err != nil {
			t.Error(err)
		}
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return "http://" + ln.Addr().String()
}

// Everything arrives at a receiver that refuses some events at first, in the order of each item, signed, and with ids
// that stay. Receivers beside it that never answer, redirect, refuse all or say too much keep nothing from it.
func TestWebhooksArrive(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	site := serve(t, n)
	waitIdle(t, n) // or the webhooks would get the events of installing the built-in rules
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	olga := b.signUp("olga@example.org", "h", domain.RoleOperator|domain.RoleUser)
	by := domain.Principal{ID: olga.ID, Name: olga.Name, Roles: olga.Roles}
	hooks := n.Services().Webhooks
	hook := func(url string) domain.Webhook {
		m := b.meta()
		w, err := hooks.SetWebhook(
			t.Context(),
			domain.SetWebhook{Meta: m, By: by, ID: domain.NewID(0, b.at, b.ids), New: true, URL: &url},
		)
		b.must(err)
		return w
	}

	released := make(chan struct{})
	bad := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/silent":
			select {
			case <-released:
			case <-r.Context().Done():
			}
		case "/elsewhere":
			http.Redirect(w, r, "/silent", http.StatusFound)
		case "/broken":
			w.WriteHeader(http.StatusInternalServerError)
		case "/long":
			_, _ = io.Copy(w, io.LimitReader(strings.NewReader(strings.Repeat("x", 10<<20)), 10<<20))
		}
	}))
	cleanup.Add(t, bad.Close)
	cleanup.Add(t, func() { close(released) })
	for _, path := range []string{"/silent", "/elsewhere", "/broken", "/long"} {
		hook(bad.URL + path)
	}
	var good domain.Webhook
	ready := make(chan struct{})
	in := newInbox(t, func() string {
		<-ready
		return "whsec_" + base64.StdEncoding.EncodeToString(good.Secret(n.keys.Secret(), good.Key))
	}, func(e *api.CloudEvent, times int) bool {
		return times == 1 && e.Data.Item != nil && e.Data.Item.Revision == 1 && e.ID[15]%4 == 0
	})
	good = hook(in.URL)
	close(ready)

	const posts, revisions = 20, 3
	author := domain.Author{ID: olga.ID, Name: olga.Name}
	for i := range posts {
		post := domain.NewID(domain.PostSlot(olga.ID, "a post", nil), b.at, uint64(1000+i))
		_, err := n.Services().Posts.CreatePost(
			t.Context(),
			domain.CreatePost{Meta: b.meta(), ID: post, Author: author, Title: "One", Body: "A body."},
		)
		b.must(err)
		for range revisions - 1 {
			_, err := n.Services().Posts.EditPost(t.Context(), domain.EditPost{Meta: b.meta(), By: by, ID: post,
				Title: "Two", Body: "Another body " + strings.Repeat("!", int(b.ids%7)), IfMatch: domain.AnyMatch})
			b.must(err)
		}
	}
	eventually(t, "all decisions arrive", func() bool { got, _ := in.got(); return len(got) >= posts*revisions })
	got, faults := in.got()
	if len(faults) > 0 {
		t.Errorf("not signed, or not what was said: %q", faults)
	}
	last := map[string]uint32{}
	for _, e := range got {
		item := e.Data.Item
		if item == nil || e.Type != domain.HookItemDecided || e.Data.Action != "allow" ||
			e.Data.Link != site+"/posts/"+item.ID {
			t.Fatalf("%+v", e)
		}
		if item.Revision != last[item.ID]+1 {
			t.Errorf("revision %d of %s follows on %d", item.Revision, item.ID, last[item.ID])
		}
		last[item.ID] = item.Revision
	}

	eventually(t, "what arrived is known", func() bool {
		all, err := hooks.Webhooks(t.Context())
		b.must(err)
		broken, right := 0, false
		for _, w := range all {
			if w.ID == good.ID {
				right = w.Delivered == posts*revisions && w.Waiting() == 0 && w.FailingAt.IsZero()
			} else if w.Failure != "" {
				broken++
			}
		}
		return right && broken >= 2
	})

	_, err := hooks.ReplayWebhook(
		t.Context(),
		domain.ReplayWebhook{
			Since:          b.at.Add(-time.Hour),
			WebhookCommand: domain.WebhookCommand{Meta: b.meta(), By: by, ID: good.ID},
		},
	)
	b.must(err)
	eventually(t, "all is sent again", func() bool { got, _ := in.got(); return len(got) >= 2*posts*revisions })
}
