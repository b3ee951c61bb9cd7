package forum_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestOnlyStaffStartThreadsInANewSitesSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateBlog()
	const slug = "shop-example"

	s.Do(s.Operator.Token(), "POST", "/admin/embed", "site=https://shop.example")
	member := s.MemberIn("ada", slug)
	assert.Equal(t, "a member's thread", testserver.StatusOf(member.CreatePost(s.Ctx, "", "Used car", "For sale")), 403)
	assert.Lacks(t, "the space's page", s.Get(member.Token(), "/spaces/"+slug).Body, "New topic")
	must(s.In(slug, s.Operator).CreatePost(s.Ctx, "", "Opening hours", "Nine to five"))

	page := client.EmbedPage{URL: "https://shop.example/a"}
	comment := must(member.CommentOnPage(s.Ctx,
		client.NewEmbedComment{EmbedPage: page, Text: "The first comment on this page"}))
	thread := must(member.EmbedThread(s.Ctx, page, client.Page{}))
	assert.Equal(t, "the page's comment", thread.Rows[0].Comment.ID, comment.ID)
	assert.Equal(t, "its status", thread.Rows[0].Comment.Status, domain.Approved)
	assert.Equal(t, "the comment count", thread.Thread.CommentCount, 1)
	must(s.In("blog", member).CreatePost(s.Ctx, "", "Another space", "It has no restriction"))

	s.Get(s.Operator.Token(), "/spaces/"+slug+"/settings").Want(200, `value="staff" checked`)
	must(s.Operator.ChangeSpace(s.Ctx, slug, domain.SpaceChange{StaffThreads: new(false)}))
	must(member.CreatePost(s.Ctx, "", "Used car", "For sale"))
}

func TestChecklistFollowsThePurpose(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateBlog()
	overview := func() string { return s.Get(s.Operator.Token(), "/admin").Body }

	assert.Contains(t, "the overview", overview(), "What is this server for?")
	assert.Equal(t, "an unknown purpose",
		s.Do(s.Operator.Token(), "POST", "/admin/checklist", "purpose=shop").Status, 400)

	s.Do(s.Operator.Token(), "POST", "/admin/checklist", "purpose=comments")
	assert.Contains(t, "the overview", overview(), "1 of 5 steps", "Name your site", "Paste the snippet",
		"/admin/imports?space=blog")
	s.Get("", "/api/embed/thread?space=blog&url="+testserver.BlogOrigin+"/a", "Origin", testserver.BlogOrigin)
	assert.Contains(t, "the overview", overview(), "2 of 5 steps")

	member := s.Member("ada")
	assert.Equal(t, "a member's thread", testserver.StatusOf(member.CreatePost(s.Ctx, "", "Used car", "For sale")), 403)

	s.Do(s.Operator.Token(), "POST", "/admin/checklist", "purpose=moderation")
	assert.Contains(t, "the overview", overview(), "Create an API key")
	s.Do(s.Operator.Token(), "POST", "/admin/checklist", "purpose=forum")
	assert.Contains(t, "the overview", overview(), "Write community guidelines")
	must(member.CreatePost(s.Ctx, "", "Used car", "For sale"))
}

func TestSpaceOfALocalPreviewTakesTheRealSitesName(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateBlog()

	s.Do(s.Operator.Token(), "POST", "/admin/embed", "site=http://localhost:1313")
	assert.Equal(t, "the name", must(s.Operator.Space(s.Ctx, "comments")).Name, "Comments")
	s.Do(s.Operator.Token(), "POST", "/admin/embed?space=comments", "site=https://shop.example")
	space := must(s.Operator.Space(s.Ctx, "comments"))
	assert.Equal(t, "the name and the link", space.Name+" "+space.Link, "shop.example https://shop.example")
}

func TestNewSiteFollowsTheServersImageSetting(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateBlog()

	s.Do(s.Operator.Token(), "POST", "/admin/embed", "site=https://shop.example")
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	assert.Equal(t, "uploads", must(s.Operator.Space(s.Ctx, "shop-example")).ImageUploads, true)
}
