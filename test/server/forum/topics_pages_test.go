package forum_test

import (
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryThreadPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada")
	bob := s.Member("Bob")
	operator := s.Operator.Token()
	post := must(ada.CreatePost(s.Ctx, "", "Gardens", "What grows in the shade?"))
	path := "/posts/" + post.ID.String()

	s.Get(bob.Token(), "/").Want(200, "Gardens", ">New<")
	s.Get(bob.Token(), path).Want(200, `href="/u/ada"`, "@ada")

	question := must(s.Operator.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "How much shade is there?"))
	s.Get("", path).Want(200, "How much shade", ">Moderator<")
	reply := must(ada.CreateComment(s.Ctx, "", post.ID, question.ID, "Most of the day."))
	s.Get(bob.Token(), "/").Want(200, "2 unread", "?comment="+question.ID.String())
	s.Get(bob.Token(), path, "User-Agent", "Mozilla/5.0").Want(200, `id="unread"`) // a browser marks what it has shown
	s.Get(bob.Token(), path).Want(200, `id="unread"`, ">Author<", "1 reply")
	s.Get("", path+"?comment="+reply.ID.String()).Want(200, `id="c-`+reply.ID.String()+`" tabindex="-1" autofocus`)

	inPlace := s.Get(bob.Token(), path+"?reply="+question.ID.String()).Want(200, `id="reply"`).Body
	if strings.Index(inPlace, `id="reply"`) > strings.Index(inPlace, "Most of the day.") {
		t.Error("the composer is not directly under the comment")
	}

	like := path + "/comments/" + reply.ID.String() + "/like"
	for _, step := range []struct {
		token, path, form string
		want              int
	}{
		{bob.Token(), like, "on=1", 200}, {bob.Token(), like, "on=1", 200}, {bob.Token(), like, "on=yes", 400},
		{bob.Token(), path + "/lock", "on=1", 403}, {operator, path + "/lock", "on=1", 200},
		{operator, path + "/pin", "on=1", 200}, {bob.Token(), path + "/follow", "on=1", 200},
		{bob.Token(), path + "/comments", "text=Too+late.", 403},
	} {
		assert.Equal(t, "POST "+step.path+" with "+step.form,
			s.Follow(step.token, "POST", step.path, step.form).Status, step.want)
	}

	s.Get("", "/").Want(200, `aria-label="Pinned"`, `aria-label="Locked"`, "What grows in the shade?")

	locked := s.Get(bob.Token(), path).Want(200, "does not accept new comments", "<b>1</b>",
		`aria-pressed="true" data-icon="heart"`, `aria-pressed="true" class="plain" data-icon="star"`).Body
	assert.Lacks(t, "the locked thread", locked, "?reply=", "<textarea")

	// The cache must not show one member's like as another's.
	s.Get(ada.Token(), path).Want(200, "<b>1</b>").Lacks(`aria-pressed="true" data-icon="heart"`)

	s.Follow(bob.Token(), "POST", "/account/mutes", "muted=1&next=/&user="+reply.Author.ID.String()).Want(200)
	s.Get(bob.Token(), path).Want(200, `<details class="muted">`)
}

func TestHomeAndSearchCoverReadableSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	operator := s.Operator.Token()

	for _, form := range []string{"slug=garden&name=Garden+club&public=1", "slug=board&name=Secret+board"} {
		s.Follow(operator, "POST", "/spaces", form)
	}

	s.Follow(operator, "POST", "/new?space=garden", "title=Open+ferns&body=Ferns+for+all.")
	s.Follow(operator, "POST", "/new?space=board", "title=Hidden+ferns&body=Ferns+for+us.")
	must(s.Operator.CreatePost(s.Ctx, "", "Default ferns", "Ferns at home."))
	outsider := s.Member("Ada").Token()
	for path, ferns := range map[string]string{"/": "ferns", "/search?q=ferns": "<mark>ferns</mark>"} {
		s.Get(operator, path).Want(200, "Open "+ferns, "Garden club", "Hidden "+ferns, "Secret board", "Default "+ferns)
		for _, token := range []string{"", outsider} {
			s.Get(token, path).Want(200, "Open "+ferns, "Garden club", "Default "+ferns).Lacks("Hidden", "Secret")
		}
	}

	s.Get("", "/spaces/garden").Want(200, "Open ferns").Lacks("Default ferns")
}

// transferred returns the body of a response, and the bytes that it took on the wire, including headers.
func transferred(s *testserver.Site, token, path string) (body string, size int) {
	s.T.Helper()
	req := must(http.NewRequestWithContext(s.Ctx, "GET", s.URL+path, http.NoBody))
	req.Header = http.Header{"Accept-Encoding": {"gzip"}, "Authorization": {"Bearer " + token}}
	res := must(http.DefaultClient.Do(req))
	defer res.Body.Close()
	wire := must(httputil.DumpResponse(res, true))
	r := must(gzip.NewReader(res.Body))
	plain := must(io.ReadAll(r))
	return string(plain), len(wire)
}

// A moderator's pages are the largest, because they have every script and every control.
func TestFirstPageLoadIsUnder70KB(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	operator := s.Operator.Token()

	s.Follow(operator, "POST", "/sample", "")
	post := must(s.Operator.CreatePost(s.Ctx, "", "A full page", "Fifty comments follow."))
	for i := range 50 {
		text := fmt.Sprintf("Comment %d says that bed %d needs %d liters of water and a layer of straw.", i, i*7, i*i)
		must(s.Operator.CreateComment(s.Ctx, "", post.ID, domain.ID{}, text))
	}

	thread := "/posts/" + post.ID.String()
	s.Get(operator, thread).Want(200, "Comment 49 ")
	for _, path := range []string{"/", thread} {
		body, total := transferred(s, operator, path)
		assets := regexp.MustCompile(`/assets/[^"]+`).FindAllString(body, -1)
		for _, asset := range assets {
			_, size := transferred(s, operator, asset)
			total += size
		}
		t.Logf("%s: %d bytes in %d files", path, total, len(assets)+1)
		if total > 70_000 || len(assets) < 5 {
			t.Errorf("%s takes %d bytes with %d assets", path, total, len(assets))
		}
	}
}
