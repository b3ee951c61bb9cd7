package content_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestLocksSurviveAnImport(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada := s.member("ada")
	importPage := func(path string) domain.ID {
		results := must(s.operator.Import(s.ctx, []client.Row{{Type: "user", Key: "u", Name: "Old"},
			{Type: "post", Key: path, Author: "u", Title: "Archive", Link: blog + path, Status: "approved"},
			{Type: "comment", Key: path + "c", Post: path, Author: "u", Text: "From the archive", Status: "approved"}}))
		s.equal("comments after the import", len(s.texts(at(path))), 2)
		return results[1].ID
	}
	write := func(path string, parent domain.ID) int {
		return statusOf(ada.CommentOnPage(s.ctx, client.NewEmbedComment{EmbedPage: at(path), ParentID: parent,
			Text: "One more on " + path}))
	}
	first := s.comment(ada, at("/locked"), "Before the import")
	must(s.operator.LockPost(s.ctx, first.PostID))
	imported := importPage("/locked")
	s.equal("comments and the widget's state", []any{write("/locked", domain.ID{}), write("/locked", first.ID),
		s.thread(ada, at("/locked")).Thread.Locked, must(ada.Post(s.ctx, imported)).Locked}, "[403 403 true true]")
	s.equal("unlocking", must(s.operator.UnlockPost(s.ctx, imported)).Locked, false)
	s.equal("comments afterwards", []int{write("/locked", domain.ID{}), write("/locked", first.ID)}, "[0 0]")

	topic := must(s.operator.CreatePost(s.ctx, "", "A question", "About the <article>")).ID
	must(s.operator.MergeThread(s.ctx, topic, imported))
	merged := s.thread(s.visitor, at("/locked")).MergedPosts
	s.equal("opening posts", []any{len(merged), merged[0].HTML}, "[1 <p>About the &lt;article&gt;</p>]")

	s.comment(ada, at("/removed"), "Also before the import")
	must(s.operator.RemovePost(s.ctx, importPage("/removed"), "*", "The article was withdrawn."))
	s.shows(at("/removed"))
	s.equal("a comment on a removed thread's page", write("/removed", domain.ID{}), 403)
}
