package forum_test

import (
	"encoding/xml"
	"strings"
	"testing"

	"github.com/mmcdole/gofeed"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const (
	publicURL = "https://forum.example.org"
	secret    = "zugzwang" // a word that only hidden content has
)

// startWithPublicURL starts a server whose public URL differs from its address. Chess is private, and golf is public.
func startWithPublicURL(t *testing.T) *testserver.Site {
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"),
		testserver.WithConfig(func(c *config.Config) { c.PublicURL = publicURL }))
	s.MakePublic("golf")
	return s
}

// pathOf returns the path and the query of a public URL.
func pathOf(url string) string { return strings.TrimPrefix(url, publicURL) }

// atomFeed parses a feed. gofeed tolerates malformed XML, so the strict decoder reads it first.
func atomFeed(s *testserver.Site, path string) *gofeed.Feed {
	s.T.Helper()
	d := s.Get("", path)
	assert.Equal(s.T, path, d.Header.Get("Content-Type"), "application/atom+xml; charset=utf-8")
	must(0, xml.Unmarshal([]byte(d.Body), new(struct{})))
	f := must(gofeed.NewParser().ParseString(d.Body))
	assert.Equal(s.T, "the feed's own link", f.FeedLink, publicURL+path)
	return f
}

// wantInCommentList checks that a comment is in the reader's unfiltered list of its thread, with the given status.
func wantInCommentList(s *testserver.Site, reader testserver.Member, c client.Comment, want domain.Status) {
	s.T.Helper()
	listed := map[domain.ID]domain.Status{}
	for _, item := range must(reader.Comments(s.Ctx, c.PostID, client.Page{})).Items {
		listed[item.ID] = item.Status
	}
	assert.Equal(s.T, "the comment's status in the list", listed[c.ID], want)
}

// hideContent writes the secret word in every way that anonymous readers must not see. It returns a post that has a
// published revision, and the posts that have none or are private.
func hideContent(s *testserver.Site, ada testserver.Member) (public domain.ID, hidden []domain.ID) {
	s.T.Helper()
	postStatus := func(id domain.ID) domain.Status { return must(ada.Thread(s.Ctx, id, client.Page{})).Post.Status }

	public = s.Post(ada, "golf", "Putting in the rain").ID
	held := s.Comment(ada, public, secret+" "+testserver.HeldText)
	wantInCommentList(s, ada, held, domain.Held)

	removed := s.Comment(ada, public, "A remark on "+secret)
	wantInCommentList(s, ada, removed, domain.Approved)
	must(s.Operator.RemoveComment(s.Ctx, public, removed.ID, "*", "No."))
	wantInCommentList(s, ada, removed, domain.Rejected)

	edited := s.Comment(ada, public, "Bring an umbrella")
	wantInCommentList(s, ada, edited, domain.Approved)
	must(ada.EditComment(s.Ctx, public, edited.ID, "*", testserver.HeldText+" "+secret))
	wantInCommentList(s, ada, edited, domain.Held)

	must(ada.EditPost(s.Ctx, public, "*", secret, "Edited: "+secret+" "+testserver.HeldText))
	assert.Equal(s.T, "the edited post", postStatus(public), domain.Held)

	rejected := s.HeldTicket(ada, "golf")
	takenDown := s.Post(ada, "", "Once public: "+secret).ID
	must(s.Operator.Decide(s.Ctx, rejected.ID, "*", "reject", "No."))
	assert.Equal(s.T, "the rejected post", postStatus(rejected.Subject), domain.Rejected)

	must(s.Operator.RemovePost(s.Ctx, takenDown, "*", "No."))
	assert.Equal(s.T, "the removed post", postStatus(takenDown), domain.Rejected)

	return public, []domain.ID{rejected.Subject, takenDown, s.Post(ada, "", secret+"? "+testserver.HeldText).ID,
		s.Post(ada, "chess", "Members discuss "+secret).ID}
}
