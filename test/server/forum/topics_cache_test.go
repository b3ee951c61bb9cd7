package forum_test

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// TestCachedCommentsFollowChangesAndViewers reads a thread before every change, so that each version is in the cache.
func TestCachedCommentsFollowChangesAndViewers(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	author := s.Member("Ada")
	post := must(s.Operator.CreatePost(s.Ctx, "", "Gardens", "What grows in the shade?"))

	wantThread := func(token, want, gone string) {
		t.Helper()
		s.Get(token, "/posts/"+post.ID.String()).Want(200, want).Lacks(gone)
	}

	wantThread("", "What grows", "Ferns")
	comment := must(author.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Ferns do <b>well</b> there."))
	controls := "/comments/" + comment.ID.String() + "/delete\">"

	wantThread("", "Ferns do &lt;b&gt;well", "<b>")
	wantThread(author.Token(), controls+"Delete", controls+"Remove")
	wantThread(s.Operator.Token(), controls+"Remove", controls+"Delete")
	wantThread("", "Ferns", controls)

	must(author.EditComment(s.Ctx, post.ID, comment.ID, "*", "Hostas do well there."))
	wantThread("", "Hostas", "Ferns")
	must(author.SetName(s.Ctx, "Grace"))
	wantThread("", ">Grace<", ">Ada<")

	must(s.Operator.RemoveComment(s.Ctx, post.ID, comment.ID, "*", "Off topic."))
	wantThread("", "What grows", "Hostas")

	must(author.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Mosses thrive as well."))
	wantThread("", "Mosses", "Hostas")
	must(0, author.RemoveMe(s.Ctx, testserver.Password))
	wantThread("", "What grows", ">Grace<")
}
