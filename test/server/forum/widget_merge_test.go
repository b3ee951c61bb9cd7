package forum_test

import (
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryMergedThreadsShowAllComments(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	bob := s.MemberIn("bob", "blog")
	old := blog.Comment(ada, testserver.BlogPage("/old"), "On the old page")
	current := blog.Comment(bob, testserver.BlogPage("/new"), "On the new page")

	blog.Comment(ada, testserver.BlogPage("/old"), testserver.HeldText)
	must(bob.LikeComment(s.Ctx, old.PostID, old.ID))
	assert.Equal(t, "a member merging", testserver.StatusOf(ada.MergeThread(s.Ctx, old.PostID, current.PostID)), 403)

	must(blog.Operator.MergeThread(s.Ctx, old.PostID, current.PostID))
	assert.Equal(t, "a cycle", testserver.StatusOf(blog.Operator.MergeThread(s.Ctx, current.PostID, old.PostID)), 400)

	reply := blog.Send(bob, client.NewEmbedComment{
		EmbedPage: testserver.BlogPage("/new"),
		ParentID:  old.ID,
		Text:      "A reply",
	})
	assert.Equal(t, "the post of a reply", reply.PostID, old.PostID)
	for _, path := range []string{"/old", "/new"} {
		blog.WantTexts(testserver.BlogPage(path), "On the old page", ">A reply", "On the new page")
	}

	assert.Equal(t, "a like from before", blog.Thread(bob, testserver.BlogPage("/new")).Rows[0].Comment.Liked, true)
	assert.Equal(t, "counts",
		must(blog.Visitor.EmbedCounts(s.Ctx, testserver.BlogPage("/old"), testserver.BlogPage("/new"))), []int{3, 3})
	listPages(s, "blog")
	assert.Equal(t, "topics", len(must(blog.Visitor.Topics(s.Ctx, client.Page{})).Items), 1)

	query := "?comment=" + old.ID.String()
	permalink := s.Get("", "/posts/"+old.PostID.String()+query).Location()
	assert.Equal(t, "an old permalink", permalink, "/posts/"+current.PostID.String()+query)
	s.Get("", permalink).Want(200, `id="c-`+old.ID.String())

	must(blog.Operator.LockPost(s.Ctx, current.PostID))
	assert.Equal(t, "a reply past the lock",
		testserver.StatusOf(ada.CreateComment(s.Ctx, "", old.PostID, old.ID, "Still here")), 403)
	must(blog.Operator.UnmergeThread(s.Ctx, old.PostID))
	blog.WantTexts(testserver.BlogPage("/old"), "On the old page", ">A reply")
	blog.WantTexts(testserver.BlogPage("/new"), "On the new page")

	must(blog.Operator.MergeThread(s.Ctx, old.PostID, current.PostID))
	blog.WantTexts(testserver.BlogPage("/new"), "On the old page", ">A reply", "On the new page")
	must(blog.Operator.RemovePost(s.Ctx, old.PostID, "*", "Off topic."))
	blog.WantTexts(testserver.BlogPage("/new"), "On the new page")
}

func TestModeratorsLinkPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	thread := blog.Comment(ada, testserver.BlogPage("/a"), "On the first page").PostID
	other := blog.Comment(ada, testserver.BlogPage("/b"), "Under another URL").PostID
	form := "/posts/" + thread.String() + "/pages"

	for _, path := range []string{"/moved", "/b"} {
		assert.Equal(t, "linking "+path,
			s.Do(s.Operator.Token(), "POST", form, "url="+url.QueryEscape(testserver.BlogOrigin+path)).Status, 303)
	}

	blog.WantTexts(testserver.BlogPage("/moved"), "On the first page", "Under another URL")
	s.Get(s.Operator.Token(), form).Want(200, testserver.BlogOrigin+"/moved", "Undo merge")
	s.Do(s.Operator.Token(), "POST", form, "url=https://other.example/x").Want(400, "is not on a site",
		"other.example/x")

	pages := must(blog.Operator.ThreadPages(s.Ctx, thread))
	assert.Equal(t, "merged threads", pages.Merged, []domain.ID{other})
	must(blog.Operator.UnlinkPage(s.Ctx, thread, domain.PageName{Space: "blog", Address: "blog.example/moved"}.ID()))
	blog.WantTexts(testserver.BlogPage("/moved"))

	elsewhere := must(s.Operator.CreatePost(s.Ctx, "", "In the default space", "Text")).ID
	assert.Equal(t, "merging across spaces",
		testserver.StatusOf(blog.Operator.MergeThread(s.Ctx, thread, elsewhere)), 400)
}
