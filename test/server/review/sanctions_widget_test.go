package review_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestMutedViewerGetsTheAppealLink(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")

	page := testserver.BlogPage("/hello")
	before := blog.Thread(ada, page).Viewer
	assert.Equal(t, "the link before the mute", before.SanctionURL, "")
	mute := must(blog.Operator.CreateSanction(s.Ctx, "blog",
		client.NewSanction{User: before.Author.ID, Kind: "mute", Reason: "Insults."}))
	assert.Equal(t, "the mute shows", blog.Thread(ada, page).Closed != "", true)
	path := "/sanctions/" + mute.ID.String()
	assert.Equal(t, "the link", blog.Thread(ada, page).Viewer.SanctionURL, s.URL+path)
	s.Get(ada.Token(), path).Want(200, "Insults.", path+"/appeal")
}
