package integrations_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestLocksSurviveAnImport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	importPage := func(path string) domain.ID {
		link := testserver.BlogOrigin + path
		results := must(blog.Operator.Import(s.Ctx, []client.Row{
			{Type: "user", Key: "u", Name: "Old"},
			{Type: "post", Key: path, Author: "u", Title: "Archive", Link: link, Status: "approved"},
			{Type: "comment", Key: path + "c", Post: path, Author: "u", Text: "From the archive", Status: "approved"},
		}))
		assert.Equal(t, "comments after the import", len(blog.Texts(testserver.BlogPage(path))), 2)
		return results[1].ID
	}
	write := func(path string, parent domain.ID) int {
		return testserver.StatusOf(ada.CommentOnPage(s.Ctx, client.NewEmbedComment{
			EmbedPage: testserver.BlogPage(path),
			ParentID:  parent,
			Text:      "One more on " + path,
		}))
	}

	first := blog.Comment(ada, testserver.BlogPage("/locked"), "Before the import")
	must(blog.Operator.LockPost(s.Ctx, first.PostID))
	imported := importPage("/locked")
	assert.Equal(t, "a comment", write("/locked", domain.ID{}), 403)
	assert.Equal(t, "a reply", write("/locked", first.ID), 403)
	assert.Equal(t, "locked in the widget", blog.Thread(ada, testserver.BlogPage("/locked")).Thread.Locked, true)
	assert.Equal(t, "the imported post is locked", must(ada.Post(s.Ctx, imported)).Locked, true)
	assert.Equal(t, "unlocking", must(blog.Operator.UnlockPost(s.Ctx, imported)).Locked, false)
	assert.Equal(t, "comments afterwards",
		[]int{write("/locked", domain.ID{}), write("/locked", first.ID)}, []int{200, 200})

	topic := must(blog.Operator.CreatePost(s.Ctx, "", "A question", "About the <article>")).ID
	must(blog.Operator.MergeThread(s.Ctx, topic, imported))
	merged := blog.Thread(blog.Visitor, testserver.BlogPage("/locked")).MergedPosts
	assert.Equal(t, "opening posts", len(merged), 1)
	assert.Equal(t, "the opening post", merged[0].HTML, "<p>About the &lt;article&gt;</p>")

	blog.Comment(ada, testserver.BlogPage("/removed"), "Also before the import")
	must(blog.Operator.RemovePost(s.Ctx, importPage("/removed"), "*", "The article was withdrawn."))
	blog.WantTexts(testserver.BlogPage("/removed"))
	assert.Equal(t, "a comment on a removed thread's page", write("/removed", domain.ID{}), 403)
}
