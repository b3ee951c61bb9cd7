package node

import (
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/moderation"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

// keyedMeta returns the metadata of a request with an idempotency key.
func keyedMeta(key string) domain.Meta {
	return domain.Meta{ID: domain.KeyCommandID(domain.ID{}, "route", key), At: time.Now().UTC().Truncate(time.Millisecond)}
}

// backpressureFixture has one author with a post and a comment.
type backpressureFixture struct {
	*Node
	t             *testing.T
	author        domain.Author
	thread, first domain.ID
	ids           atomic.Uint64
}

func newBackpressureFixture(t *testing.T) *backpressureFixture {
	f := &backpressureFixture{Node: openShards(t, vfs.NewMem(), 1), t: t}
	u, err := f.CreateUser(t.Context(), "ann@example.org", "Ann", "correct horse battery", domain.RoleOperator)
	f.must(err)
	f.author, f.thread = domain.Author{ID: u.ID, Name: u.Name}, f.newID()
	f.must(f.post(f.thread, domain.FirstSpace))
	waitIdle(t, f.Node)
	made, err := f.reply(domain.Meta{})
	f.must(err)
	f.first = made.ID
	f.awaitMetric("ticketing_backlog_writes 0")
	return f
}

func (f *backpressureFixture) must(errs ...error) {
	f.t.Helper()
	for i, err := range errs {
		if err != nil {
			f.t.Fatalf("step %d: %v", i, err)
		}
	}
}

func (f *backpressureFixture) post(id domain.ID, space string) error {
	return second(f.Services().Posts.CreatePost(f.t.Context(), domain.CreatePost{ID: id, Author: f.author,
		Title: "A title", Body: "A body.", Space: space}))
}

// keyedWrites sends one write of each kind. The same key repeats the same requests.
func (f *backpressureFixture) keyedWrites(key string) []error {
	errs := make([]error, 4)
	s, ctx, by := f.Services(), f.t.Context(), domain.Principal{ID: f.author.ID}
	_, errs[0] = s.Posts.CreatePost(ctx, domain.CreatePost{Meta: keyedMeta(key + "post"), ID: f.newID(), Author: f.author,
		Title: "A title", Body: key})
	_, errs[1] = f.reply(keyedMeta(key + "comment"))
	_, errs[2] = s.Posts.EditPost(ctx, domain.EditPost{Meta: keyedMeta(key + "edit"), By: by, ID: f.thread,
		Title: "A title", Body: key, IfMatch: domain.AnyMatch})
	_, errs[3] = s.Comments.EditComment(ctx, domain.EditComment{Meta: keyedMeta(key + "edit"), By: by, ID: f.first,
		Text: key, IfMatch: domain.AnyMatch})
	return errs
}

func (f *backpressureFixture) newID() domain.ID {
	return domain.NewID(f.thread.Slot(), time.Now(), f.ids.Add(1))
}

func (f *backpressureFixture) reply(m domain.Meta) (domain.Created, error) {
	return f.Services().Comments.CreateComment(f.t.Context(), domain.CreateComment{Meta: m, ID: f.newID(),
		Post: f.thread, Author: f.author, Text: "Hello"})
}

// fill posts comments until they are refused, or far beyond the stated limit.
func (f *backpressureFixture) fill() {
	var writers sync.WaitGroup
	for range 32 {
		writers.Go(func() {
			for err := error(nil); err == nil && f.ids.Load() < 11_000; {
				_, err = f.reply(domain.Meta{})
			}
		})
	}
	writers.Wait()
}

func (f *backpressureFixture) awaitMetric(line string) {
	f.t.Helper()
	eventually(f.t, line, func() bool {
		page := httptest.NewRecorder()
		f.Metrics().ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
		return strings.Contains(page.Body.String(), "\n"+line+"\n")
	})
}

// wantRefusedOverHTTP signs in, and expects 503 with Retry-After for a comment and for an import.
func (f *backpressureFixture) wantRefusedOverHTTP() {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	f.must(err)
	go f.Serve(ln) // closed with the node
	url := f.URL(ln.Addr())
	api, err := client.New(url, client.Options{})
	f.must(err)
	f.must(api.SignIn(f.t.Context(), "ann@example.org", "correct horse battery"))
	for _, r := range []struct{ path, media, body string }{
		{"/api/posts/" + f.thread.String() + "/comments", "application/json", `{"text":"Hello"}`},
		{"/api/import", "application/x-ndjson", `{"type":"post","key":"p","title":"A title","body":"A body."}`},
	} {
		req, err := http.NewRequest(http.MethodPost, url+r.path, strings.NewReader(r.body))
		f.must(err)
		req.Header = http.Header{"Authorization": {"Bearer " + api.Token()}, "Content-Type": {r.media}}
		resp, err := http.DefaultClient.Do(req)
		f.must(err)
		f.must(resp.Body.Close())
		if resp.StatusCode != http.StatusServiceUnavailable || resp.Header.Get("Retry-After") == "" {
			f.t.Errorf("%s: %s, %v", r.path, resp.Status, resp.Header)
		}
	}
}

// While moderation is frozen, posting continues up to the limit. Then only new content in that space is refused.
func TestBacklogLimit(t *testing.T) {
	shortrun.Skip(t, "fills the backlog")
	t.Parallel()
	f, ctx := newBackpressureFixture(t), t.Context()
	f.must(f.keyedWrites("before")...)
	f.awaitMetric("ticketing_backlog_writes 0")
	moderator := f.replicaOf(shardKey{moderation.Name, 0}).actor
	f.must(moderator.Freeze(ctx, "test", time.Now().Add(9*time.Minute)))
	f.must(f.keyedWrites("before")...) // repeated writes get no decision, so they must not join the backlog
	f.must(f.keyedWrites("during")...)
	f.awaitMetric("ticketing_backlog_writes 4")

	f.fill()
	if s := f.throttle.Stats(); s.Backlog < 10_000 || s.Backlog > 10_032 {
		t.Fatalf("%+v", s)
	}
	for i, err := range f.keyedWrites("too many") {
		if domain.KindOf(err) != domain.Unavailable {
			t.Errorf("write %d: %v", i, err)
		}
	}
	f.wantRefusedOverHTTP()
	f.must(f.keyedWrites("during")...)
	f.must(f.post(f.newID(), "quiet"))
	staff := domain.Principal{ID: f.newID(), Name: "Mo", Roles: domain.RoleModerator}
	comments := f.Services().Comments
	f.must(second(comments.EditComment(ctx, domain.EditComment{By: staff, ID: f.first, Text: "Hi",
		IfMatch: domain.AnyMatch})))

	f.must(moderator.Thaw(ctx, "test"))
	f.awaitMetric("ticketing_backlog_writes 0")
	f.must(f.keyedWrites("too many")...)
	if c, err := comments.Comment(ctx, f.first); err != nil || c.Text != "too many" {
		t.Errorf("a refused request used up its key: %+v, %v", c, err)
	}
}
