package content_test

import (
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestStoryMergedThreadsShowAllComments(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada, bob := s.member("ada"), s.member("bob")
	old, current := s.comment(ada, at("/old"), "On the old page"), s.comment(bob, at("/new"), "On the new page")
	s.comment(ada, at("/old"), heldText)
	must(bob.LikeComment(s.ctx, old.PostID, old.ID))
	s.equal("a member merging", statusOf(ada.MergeThread(s.ctx, old.PostID, current.PostID)), 403)
	must(s.operator.MergeThread(s.ctx, old.PostID, current.PostID))
	s.equal("a cycle", statusOf(s.operator.MergeThread(s.ctx, current.PostID, old.PostID)), 400)

	reply := s.send(bob, client.NewEmbedComment{EmbedPage: at("/new"), ParentID: old.ID, Text: "A reply"})
	s.equal("the post of a reply", reply.PostID, old.PostID)
	for _, path := range []string{"/old", "/new"} {
		s.shows(at(path), "On the old page", ">A reply", "On the new page")
	}
	s.equal("a like from before", s.thread(bob, at("/new")).Rows[0].Comment.Liked, true)
	s.equal("counts", must(s.visitor.EmbedCounts(s.ctx, at("/old"), at("/new"))), []int{3, 3})
	s.equal("topics", len(must(s.visitor.Topics(s.ctx, client.Page{})).Items), 1)
	query := "?comment=" + old.ID.String()
	permalink := s.request(s.visitor, "GET", "/posts/"+old.PostID.String()+query, "").Header.Get("Location")
	s.equal("an old permalink", permalink, "/posts/"+current.PostID.String()+query)
	s.contains(s.request(s.visitor, "GET", permalink, "").Body, `id="c-`+old.ID.String())

	must(s.operator.LockPost(s.ctx, current.PostID))
	s.equal("a reply past the lock", statusOf(ada.CreateComment(s.ctx, "", old.PostID, old.ID, "Still here")), 403)
	must(s.operator.UnmergeThread(s.ctx, old.PostID))
	s.shows(at("/old"), "On the old page", ">A reply")
	s.shows(at("/new"), "On the new page")

	must(s.operator.MergeThread(s.ctx, old.PostID, current.PostID))
	s.shows(at("/new"), "On the old page", ">A reply", "On the new page")
	must(s.operator.RemovePost(s.ctx, old.PostID, "*", "Off topic."))
	s.shows(at("/new"), "On the new page")
}

func TestModeratorsLinkPages(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada := s.member("ada")
	thread := s.comment(ada, at("/a"), "On the first page").PostID
	other := s.comment(ada, at("/b"), "Under another URL").PostID
	form := "/posts/" + thread.String() + "/pages"
	for _, path := range []string{"/moved", "/b"} {
		s.equal("linking "+path, s.request(s.operator, "POST", form, "url="+url.QueryEscape(blog+path)).Status, 303)
	}
	s.shows(at("/moved"), "On the first page", "Under another URL")
	s.contains(s.request(s.operator, "GET", form, "").Body, blog+"/moved", "Undo merge")
	s.contains(s.request(s.operator, "POST", form, "url=https://other.example/x").Body, "is not on a site",
		"other.example/x")

	pages := must(s.operator.ThreadPages(s.ctx, thread))
	s.equal("merged threads", pages.Merged, []domain.ID{other})
	must(s.operator.UnlinkPage(s.ctx, thread, domain.PageName{Space: "blog", Address: "blog.example/moved"}.ID()))
	s.shows(at("/moved"))

	elsewhere := must(s.Operator.CreatePost(s.ctx, "", "In the default space", "Text")).ID
	s.equal("merging across spaces", statusOf(s.operator.MergeThread(s.ctx, thread, elsewhere)), 400)
}
