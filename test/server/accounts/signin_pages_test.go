package accounts_test

import (
	"html"
	"net/url"
	"regexp"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

var hrefs = regexp.MustCompile(`href="(/[^"#]*)`)

func localLinks(r browser.Response) (all []*url.URL) {
	for _, m := range hrefs.FindAllStringSubmatch(r.Body, -1) {
		all = append(all, must(url.Parse(html.UnescapeString(m[1]))))
	}
	return all
}

func TestSignInLinksKeepNext(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	thread := "/posts/" + wantPublic(s, s.Post(s.Member("Ann"), "", "Gardens"))
	next := "?next=" + url.QueryEscape(thread)

	for _, path := range []string{thread, "/login" + next, "/signup" + next, "/reset" + next} {
		for _, link := range localLinks(s.Get("", path).Want(200)) {
			entry := link.Path == "/login" || link.Path == "/signup" || link.Path == "/reset"
			if entry && link.Query().Get("next") != thread {
				t.Errorf("%s links to %s", path, link)
			}
		}
	}

	// The destination also survives the detour through the mailbox.
	b := browserWithoutRedirects(s)
	page := b.Get("/reset" + next)
	b.Submit(page, "/reset", url.Values{"email": {"ann@example.org"}}).Want(200)
	form := url.Values{
		"csrf_token": {csrfTokenIn(page.Body)},
		"token":      {s.EmailedToken("ann@example.org", "/reset")},
		"password":   {newPassword},
	}

	reset := b.Do("POST", "/reset", form.Encode(), "Content-Type", formType).Want(303)
	assert.Equal(t, "the redirect after a reset", reset.Location(), "/login"+next)
}
