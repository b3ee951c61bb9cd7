package content_test

import (
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// forumPages reads the pages of a test server.
type forumPages struct {
	*testserver.Site
	t *testing.T
}

func (f forumPages) check(_ any, err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f forumPages) member(name string) *client.Client {
	return f.Member(f.t, name, "").Client
}

// shows returns a page, which must have all of the texts.
func (f forumPages) shows(token, path string, texts ...string) string {
	f.t.Helper()
	_, body := page(f.t, token, "GET", f.URL+path)
	for _, text := range texts {
		if !strings.Contains(body, text) {
			f.t.Fatalf("%s lacks %q:\n%s", path, text, body)
		}
	}
	return body
}

// submit sends a form, and returns the status of the final response.
func (f forumPages) submit(token, path, form string) int {
	return f.Follow(f.t, token, "POST", path, form).Status
}

func TestStoryThreadPage(t *testing.T) {
	t.Parallel()
	f, ctx := forumPages{testserver.Start(t), t}, t.Context()
	ada, bob, operator := f.member("Ada"), f.member("Bob"), f.Operator.Token()
	post, err := ada.CreatePost(ctx, "", "Gardens", "What grows in the shade?")
	f.check(nil, err)
	path := "/posts/" + post.ID.String()
	f.shows(bob.Token(), "/", "Gardens", ">New<")
	f.shows(bob.Token(), path, `href="/u/ada"`, "@ada")

	question, err := f.Operator.CreateComment(ctx, "", post.ID, domain.ID{}, "How much shade is there?")
	f.check(nil, err)
	f.shows("", path, "How much shade", ">Moderator<")
	answer, err := ada.CreateComment(ctx, "", post.ID, question.ID, "Most of the day.")
	f.check(nil, err)
	f.shows(bob.Token(), "/", "2 unread", "?comment="+question.ID.String())
	f.shows(bob.Token(), path+"?background=1", `id="unread"`) // a hidden tab marks nothing as read
	f.shows(bob.Token(), path, `id="unread"`, ">Author<", "1 reply")
	f.shows("", path+"?comment="+answer.ID.String(), `id="c-`+answer.ID.String()+`" tabindex="-1" autofocus`)

	inPlace := f.shows(bob.Token(), path+"?reply="+question.ID.String(), `id="reply"`)
	if strings.Index(inPlace, `id="reply"`) > strings.Index(inPlace, "Most of the day.") {
		t.Error("the composer is not directly under the comment")
	}

	like := path + "/comments/" + answer.ID.String() + "/like"
	for _, step := range []struct {
		token, path, form string
		want              int
	}{
		{bob.Token(), like, "on=1", 200}, {bob.Token(), like, "on=1", 200}, {bob.Token(), like, "on=yes", 400},
		{bob.Token(), path + "/lock", "on=1", 403}, {operator, path + "/lock", "on=1", 200},
		{operator, path + "/pin", "on=1", 200}, {bob.Token(), path + "/follow", "on=1", 200},
		{bob.Token(), path + "/comments", "text=Too+late.", 403},
	} {
		if got := f.submit(step.token, step.path, step.form); got != step.want {
			t.Errorf("POST %s with %s: status %d, want %d", step.path, step.form, got, step.want)
		}
	}
	f.shows("", "/", `aria-label="Pinned"`, `aria-label="Locked"`, "What grows in the shade?")
	locked := f.shows(bob.Token(), path, "does not accept new comments", "<b>1</b>",
		`aria-pressed="true" data-icon="heart"`, `aria-pressed="true" class="plain" data-icon="star"`)
	if strings.Contains(locked, "?reply=") || strings.Contains(locked, "<textarea") {
		t.Error("a member is offered to reply in a locked thread")
	}
	other := f.shows(ada.Token(), path, "<b>1</b>")
	if strings.Contains(other, `aria-pressed="true" data-icon="heart"`) {
		t.Error("the cache shows one member's like as another's")
	}

	if got := f.submit(bob.Token(), "/account/mutes", "muted=1&next=/&user="+answer.Author.ID.String()); got != 200 {
		t.Fatalf("muting: status %d", got)
	}
	f.shows(bob.Token(), path, `<details class="muted">`)
}

func TestHomeAndSearchCoverReadableSpaces(t *testing.T) {
	t.Parallel()
	f, ctx := forumPages{testserver.Start(t), t}, t.Context()
	operator := f.Operator.Token()
	for _, form := range []string{"slug=garden&name=Garden+club&public=1", "slug=board&name=Secret+board"} {
		f.submit(operator, "/spaces", form)
	}
	f.submit(operator, "/new?space=garden", "title=Open+ferns&body=Ferns+for+all.")
	f.submit(operator, "/new?space=board", "title=Hidden+ferns&body=Ferns+for+us.")
	f.check(f.Operator.CreatePost(ctx, "", "Default ferns", "Ferns at home."))
	outsider := f.member("Ada").Token()
	for path, ferns := range map[string]string{"/": "ferns", "/search?q=ferns": "<mark>ferns</mark>"} {
		f.shows(operator, path, "Open "+ferns, "Garden club", "Hidden "+ferns, "Secret board", "Default "+ferns)
		for _, token := range []string{"", outsider} {
			body := f.shows(token, path, "Open "+ferns, "Garden club", "Default "+ferns)
			if strings.Contains(body, "Hidden") || strings.Contains(body, "Secret") {
				t.Errorf("%s shows a private space to an outsider", path)
			}
		}
	}
	if body := f.shows("", "/spaces/garden", "Open ferns"); strings.Contains(body, "Default ferns") {
		t.Error("a space lists the topics of another")
	}
}

// transferred returns the body of a response, and the bytes that it took on the wire, including headers.
func (f forumPages) transferred(token, path string) (body string, size int) {
	f.t.Helper()
	req, err := http.NewRequestWithContext(f.t.Context(), "GET", f.URL+path, http.NoBody)
	f.check(nil, err)
	req.Header = http.Header{"Accept-Encoding": {"gzip"}, "Authorization": {"Bearer " + token}}
	res, err := http.DefaultClient.Do(req)
	f.check(nil, err)
	defer res.Body.Close()
	wire, err := httputil.DumpResponse(res, true)
	f.check(nil, err)
	r, err := gzip.NewReader(res.Body)
	f.check(nil, err)
	plain, err := io.ReadAll(r)
	f.check(nil, err)
	return string(plain), len(wire)
}

// A moderator's pages are the largest, because they have every script and every control.
func TestFirstPageLoadIsUnder70KB(t *testing.T) {
	t.Parallel()
	f, ctx := forumPages{testserver.Start(t), t}, t.Context()
	operator := f.Operator.Token()
	f.submit(operator, "/sample", "")
	post, err := f.Operator.CreatePost(ctx, "", "A full page", "Fifty comments follow.")
	f.check(nil, err)
	for i := range 50 {
		text := fmt.Sprintf("Comment %d says that bed %d needs %d liters of water and a layer of straw.", i, i*7, i*i)
		f.check(f.Operator.CreateComment(ctx, "", post.ID, domain.ID{}, text))
	}
	thread := "/posts/" + post.ID.String()
	f.shows(operator, thread, "Comment 49 ")
	for _, path := range []string{"/", thread} {
		body, total := f.transferred(operator, path)
		assets := regexp.MustCompile(`/assets/[^"]+`).FindAllString(body, -1)
		for _, asset := range assets {
			_, size := f.transferred(operator, asset)
			total += size
		}
		if t.Logf("%s: %d bytes in %d files", path, total, len(assets)+1); total > 70_000 || len(assets) < 5 {
			t.Errorf("%s takes %d bytes with %d assets", path, total, len(assets))
		}
	}
}
