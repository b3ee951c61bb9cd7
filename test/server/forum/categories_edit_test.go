package forum_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func editCategory(s *testserver.Site, by testserver.Member, p client.Post, slug string) int {
	return s.Do(by.Token(), "PATCH", "/api/posts/"+p.ID.String(), `{"category":"`+slug+`"}`, "If-Match", "*").Status
}

func wantCategoryCounts(s *testserver.Site, want string) {
	s.T.Helper()
	assert.Equal(s.T, "the counts", strings.Join(categoryCounts(s), " "), want)
}

func TestAuthorCorrectsCategory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	post := postInCategory(s, ada, addCategory(s, "Help"), "Putting")
	addCategory(s, "News")
	s.Comment(ada, post.ID, "Does anybody know?")

	path := "/posts/" + post.ID.String() + "/edit"
	_, form := s.Get(ada.Token(), path).Want(200, `value="/help" selected`).Form(path)
	form.Set("title", post.Title)
	form.Set("body", post.Body)
	form.Set("space", "/news")
	s.Do(ada.Token(), "POST", path, form.Encode()).WantRedirect()
	wantCategoryCounts(s, "help:0/0 news:1/1")
	s.Get(ada.Token(), "/api/users/me/notices").Want(200).Lacks("moved")

	assert.Equal(t, "an unknown category", editCategory(s, ada, post, "gone"), 400)
	assert.Equal(t, "another member", editCategory(s, s.Member("bob"), post, "help"), 403)
	assert.Equal(t, "no category", editCategory(s, ada, post, "-"), 200)
	wantCategoryCounts(s, "help:0/0 news:0/0")

	must(s.Operator.MovePostToCategory(s.Ctx, post.ID, "help"))
	assert.Equal(t, "after a moderator's move", editCategory(s, ada, post, "news"), 400)
	s.Get(ada.Token(), path).Want(200).Lacks(`value="/news"`)
	must(ada.EditPost(s.Ctx, post.ID, "*", "Putting", "How far is too far?"))
	wantCategoryCounts(s, "help:1/1 news:0/0")
}

func TestCorrectedCategoryAppliesItsRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	post := postInCategory(s, ada, addCategory(s, "Help"), "Putting")
	addCategory(s, "News")
	s.SetRules("", `{"name":"news","when":{"field":"category","op":"is","value":"news"}}`)

	editCategory(s, ada, post, "news")
	s.WantPostStatus(ada, post, domain.Held)
	s.WantSameReplay(s.LastDecision(post.ID).ID)

	// Once a category is deleted, the gateway supplies the facts for the rules.
	s.Do(s.Operator.Token(), "DELETE", "/api/categories/"+addCategory(s, "Old"), "").Want(204)
	must(ada.EditPost(s.Ctx, post.ID, "*", "Putting", "A later edit keeps the request."))
	s.WantPostStatus(ada, post, domain.Held)
	wantCategoryCounts(s, "help:1/0 news:0/0")

	ticket := s.TicketAbout(post.ID)
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "moves the topic to the category <bdi>News")
	s.Decide(post.ID, "approve", "")
	wantCategoryCounts(s, "help:0/0 news:1/0")

	must(s.Operator.Undo(s.Ctx, ticket.ID))
	wantCategoryCounts(s, "help:1/0 news:0/0")
}

func TestCategorySlugsInOtherScripts(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	addCategory(s, "Помощь")
	addCategory(s, "Νέα")
	s.Do(s.Operator.Token(), "POST", "/admin/categories", "name=帮助&slug=Bang+Zhu").WantRedirect()
	s.Do(s.Operator.Token(), "PATCH", "/api/categories/nea", `{"slug":"news"}`).Want(400)
	wantCategoryCounts(s, "pomoshch:0/0 nea:0/0 bang-zhu:0/0")
}
