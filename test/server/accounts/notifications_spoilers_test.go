package accounts_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestExcerptsCoverSpoilers(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	writer := must(client.New(s.URL, client.Options{Token: f.bob.Token(), Format: domain.Markdown}))

	comment := must(writer.CreateComment(s.Ctx, "", f.post, domain.ID{}, "In the end ||the butler confesses||.")).ID
	s.WantListedStatus(f.post, comment, domain.Approved)
	long := must(writer.CreatePost(s.Ctx, "", "The finale", "So ||the butler"+strings.Repeat(" ", 1200)+"flees||.")).ID
	head, _, _ := strings.Cut(s.Get("", "/posts/"+long.String()).Body, "<body")
	excerpts := map[string]string{
		"email":         f.wantEmails("ann: Bob replied to you · Bicycles")[0].Text,
		"link preview":  head,
		"notifications": wantNotifications(s, f.ann, "reply")[0].Excerpt,
	}

	b := s.SignedInBrowser(f.ann.Email, testserver.Password)
	for _, path := range []string{
		"/u/bob",
		"/feed.atom",
		"/posts/" + f.post.String() + "/feed.atom",
		"/search?q=end",
		"/report?post=" + f.post.String() + "&comment=" + comment.String(),
	} {
		excerpts[path] = b.Get(path).Body
	}

	for place, text := range excerpts {
		assert.Contains(t, place, text, "▒▒▒▒")
		assert.Lacks(t, place, text, "butler")
	}
}
