package forum_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func categoryColors(s *testserver.Site) map[string]string {
	colors := map[string]string{}
	for _, c := range must(s.Operator.Categories(s.Ctx)) {
		colors[c.Slug] = c.Color
	}
	return colors
}

func TestCategoryColors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	owner := s.Operator.Token()
	postInCategory(s, s.Member("ada"), addCategory(s, "Help"), "Putting")
	addCategory(s, "News")
	defaults := map[string]string{"help": "#2f6bc6", "news": "#e07b00"}
	assert.Equal(t, "the defaults", categoryColors(s), defaults)

	must(s.Operator.ChangeCategory(s.Ctx, "news", client.CategoryChange{Position: new(1)}))
	assert.Equal(t, "in another order", categoryColors(s), defaults)

	s.Do(owner, "POST", "/admin/categories/help", "name=Help&color=%23AA00FF").WantRedirect()
	for _, path := range []string{"/", "/categories", "/admin/categories"} {
		s.Get(owner, path).Want(200, `fill="#aa00ff"`)
	}
	s.Do(owner, "POST", "/admin/categories/help", "name=Kept&color=red").Want(400, "Enter a color", "Kept")
	s.Do(owner, "PATCH", "/api/categories/help", `{"color":"#12345\""}`).Want(400, "Enter a color")

	s.Do(owner, "DELETE", "/api/categories/help", "").Want(204)
	_, form := s.Get(owner, "/admin/categories").Want(200).Form("/admin/categories")
	form.Set("name", "Help")
	s.Do(owner, "POST", "/admin/categories", form.Encode()).WantRedirect()
	assert.Equal(t, "a restored category", categoryColors(s)["help"], "#aa00ff")

	reset := must(s.Operator.ChangeCategory(s.Ctx, "help", client.CategoryChange{Color: new("")}))
	assert.Equal(t, "an empty color", reset.Color, defaults["help"])
}

func TestCategoryForTopicsByStaff(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	moderator := s.Moderator("sid")
	help := addCategory(s, "Help")
	s.Do(s.Operator.Token(), "POST", "/admin/categories", "name=News&threads=staff").WantRedirect()
	const refusal = "Only moderators can start topics in this category."

	s.Get(ada.Token(), "/?category=news").Want(200, "You can reply").Lacks(`href="/new?category=news"`)
	s.Get(ada.Token(), "/new").Want(200, `value="/help"`).Lacks(`value="/news"`)
	s.Get(ada.Token(), "/new?category=news").Want(403, refusal)
	s.Do(ada.Token(), "POST", "/new", "space=/news&title=Putting&body=How+far").Want(403, refusal, "How far")
	s.Do(ada.Token(), "POST", "/api/posts", `{"category":"news","title":"A","body":"B"}`).Want(403, refusal)

	s.Get(moderator.Token(), "/?category=news").Want(200, `href="/new?category=news"`)
	s.Comment(ada, postInCategory(s, moderator, "news", "Opening hours").ID, "Thank you")

	post := postInCategory(s, ada, help, "Putting")
	path := "/posts/" + post.ID.String() + "/edit"
	_, form := s.Get(ada.Token(), path).Want(200).Lacks(`value="/news"`).Form(path)
	form.Set("title", post.Title)
	form.Set("body", post.Body)
	form.Set("space", "/news")
	s.Do(ada.Token(), "POST", path, form.Encode()).Want(403, refusal)
	assert.Equal(t, "an edit through the API", editCategory(s, ada, post, "news"), 403)
	wantCategoryCounts(s, "help:1/0 news:1/1")

	must(moderator.MovePostToCategory(s.Ctx, post.ID, "news"))
	must(ada.EditPost(s.Ctx, post.ID, "*", "Putting", "How far is too far?"))
	assert.Equal(t, "an edit that names the same category", editCategory(s, ada, post, "news"), 200)
	wantCategoryCounts(s, "help:0/0 news:2/1")
}

func TestTopicStaysInCategoryThatIsLimitedLater(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	post := postInCategory(s, ada, addCategory(s, "News"), "Putting")
	must(s.Operator.ChangeCategory(s.Ctx, "news", client.CategoryChange{StaffThreads: new(true)}))

	path := "/posts/" + post.ID.String() + "/edit"
	_, form := s.Get(ada.Token(), path).Want(200, `value="/news" selected`).Form(path)
	form.Set("title", post.Title)
	form.Set("body", "How far is too far?")
	form.Set("space", "/news")
	s.Do(ada.Token(), "POST", path, form.Encode()).WantRedirect()
	wantCategoryCounts(s, "news:1/0")

	assert.Equal(t, "leaving it", editCategory(s, ada, post, "-"), 200)
	assert.Equal(t, "returning", editCategory(s, ada, post, "news"), 403)
}

func TestHeldEditDoesNotCarryATopicIntoACategoryForStaff(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	post := postInCategory(s, ada, addCategory(s, "Help"), "Putting")
	news := addCategory(s, "News")
	edit := func(body string) browser.Response {
		return s.Do(ada.Token(), "PATCH", "/api/posts/"+post.ID.String(), body, "If-Match", "*")
	}

	edit(`{"category":"news","body":"` + testserver.HeldText + `"}`).Want(200)
	s.WantPostStatus(ada, post, domain.Held)
	s.Do(s.Operator.Token(), "PATCH", "/api/categories/"+news, `{"staffThreads":true}`).WantSuccess()

	edit(`{"category":"news","body":"All is fine now."}`).Want(403)
	edit(`{"body":"All is fine now."}`).Want(200)
	s.WantPostStatus(ada, post, domain.Approved)
	wantCategoryCounts(s, "help:1/0 news:0/0")
}
