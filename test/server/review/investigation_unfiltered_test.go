package review_test

import (
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const contentPath = "/moderation/investigate"

var listedID = regexp.MustCompile(`name="id" value="(\w+)" aria-label="[^"]*Remark`)

func TestUnfilteredContentIsRemovedOnlyByChoice(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	blog.Comment(s.MemberIn("ada", "blog"), testserver.BlogPage("/a"), "Remark first")
	blog.Comment(s.MemberIn("bob", "blog"), testserver.BlogPage("/a"), "Remark second")

	page := s.Get(blog.Operator.Token(), contentPath).Body
	_, list, _ := strings.Cut(page, `id="matches"`)
	assert.Lacks(t, "the list", list, " checked")
	for _, filter := range []string{"all=1", "all=1&status=approved", "all=1&from=2020-01-01T00:00"} {
		s.Get(blog.Operator.Token(), contentPath+"?confirm=remove&"+filter).Want(400, "Select at least one")
		s.Do(blog.Operator.Token(), "POST", contentPath, "shown=&rest=on&bulk=remove&"+filter).
			Want(400, "Select at least one")
		s.Do(blog.Operator.Token(), "POST", contentPath+"/actions", "bulk=remove&"+filter).Want(400)
	}

	id := listedID.FindStringSubmatch(page)[1]
	s.Follow(blog.Operator.Token(), "POST", contentPath, "all=1&rest=on&bulk=remove&shown="+id+"&id="+id).
		Want(200, "Items that will change: 1<")
	s.Do(blog.Operator.Token(), "POST", contentPath+"/actions", "all=1&bulk=remove&only="+id).WantRedirect()
	s.Until("the action is done", func() bool {
		return must(s.Operator.BulkActions(s.Ctx))[0].State == domain.RecallDone
	})
	blog.WantTexts(testserver.BlogPage("/a"), "Remark first")
}

func TestWidgetLinksToTheServer(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	blog.Send(s.MemberIn("ada", "blog"), client.NewEmbedComment{
		EmbedPage: testserver.BlogPage("/a"),
		Format:    domain.Markdown,
		Text:      "Please read [the rules](/rules).",
	})
	assert.Contains(t, "the comment", blog.Thread(blog.Visitor, testserver.BlogPage("/a")).Rows[0].HTML,
		`href="`+s.URL+`/rules"`)
}
