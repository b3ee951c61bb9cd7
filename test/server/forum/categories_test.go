package forum_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func addCategory(s *testserver.Site, name string) string {
	return must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: &name})).Slug
}

func postInCategory(s *testserver.Site, by testserver.Member, slug, title string) client.Post {
	return decidedPost(s, must(by.CreatePost(s.Ctx, "", title, "More about "+title, client.WithCategory(slug))))
}

// categoryCounts returns each category's slug, topics and comments, such as "help:1/2".
func categoryCounts(s *testserver.Site) (all []string) {
	for _, c := range must(s.Client("", "").Categories(s.Ctx)) {
		all = append(all, fmt.Sprintf("%s:%d/%d", c.Slug, c.Topics, c.Comments))
	}
	return all
}

func TestStoryCategorySharesTheForumsModeration(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	moderator := s.Moderator("sid")
	owner := s.Operator.Token()
	s.SetRules("", `{"name":"golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)

	s.Do(moderator.Token(), "POST", "/admin/categories", "name=Help").Want(403)
	s.Do(owner, "POST", "/admin/categories", "name=Help&description=Ask+<here>").WantRedirect()
	s.Do(owner, "POST", "/admin/categories", "name=+HELP&description=Kept").Want(400, "already exists", "Kept")
	s.Do(owner, "POST", "/admin/categories", "name=Main+Forum").Want(400, "already exists")

	s.Get(ada.Token(), "/?category=help").Want(200, "Ask &lt;here&gt;", `href="/new?category=help"`)
	s.Get(ada.Token(), "/new?category=help").Want(200, `value="/help" selected`)
	s.Do(ada.Token(), "POST", "/new", "space=/gone&title=Putting&body=How+far").
		Want(400, "Category not found", "How far")
	s.Do(ada.Token(), "POST", "/new", "space=/help&title=Putting&body=How+far").WantRedirect()
	post := must(ada.CategoryTopics(s.Ctx, "help", client.Page{})).Items[0].Post
	for _, path := range []string{"/", "/categories", "/posts/" + post.ID.String(), "/search?q=putting"} {
		s.Get("", path).Want(200, "Putting", `href="/?category=help"`)
	}

	held := s.Comment(ada, post.ID, "Mind the bunker")
	assert.Equal(t, "the forum's rule", held.Status, domain.Held)
	must(moderator.RejectViolation(s.Ctx, ticketInQueue(s, moderator, held.ID).ID, "", "spam", ""))

	outside := s.Post(ada, "", "Outside every category")
	report := must(s.Operator.ReportViolation(s.Ctx, domain.KindPost, outside.ID, "spam", ""))
	must(s.Operator.RejectViolation(s.Ctx, report.ID, "", "spam", ""))
	s.WantPostStatus(ada, outside, domain.Rejected)
	assert.Equal(t, "strike records", len(must(s.Operator.Strikes(s.Ctx, ada.ID))), 1)
	s.Get(owner, "/admin/audit").Want(200, "added the category")
}

func TestCategoryListsFollowTheirTopics(t *testing.T) {
	t.Parallel()
	s := startWithPublicURL(t)
	ada := s.MemberOf("ada", "member", "chess")
	visitor := s.Client("", "")
	help := addCategory(s, "Help")
	news := addCategory(s, "News")
	s.SetRules("", `{"name":"golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	first := postInCategory(s, ada, help, "Putting")
	second := postInCategory(s, ada, help, "Driving")
	postInCategory(s, ada, help, "Bunker")
	must(s.Operator.PinPost(s.Ctx, s.Post(ada, "", "Welcome").ID))
	s.Comment(ada, first.ID, "Keep your wrists still")

	type categoryLists struct {
		newest, active []string
		feedEntries    int
		findsComment   bool
	}

	lists := func(slug string) categoryLists {
		return categoryLists{
			newest:       titlesOf(visitor.CategoryTopics(s.Ctx, slug, client.Page{})),
			active:       titlesOf(visitor.CategoryTopics(s.Ctx, slug, client.Page{Active: true})),
			feedEntries:  len(atomFeed(s, "/feed.atom?category="+slug).Items),
			findsComment: strings.Contains(s.Get("", "/api/search?q=wrists&category="+slug).Want(200).Body, "wrists"),
		}
	}

	assert.Equal(t, "the lists", lists(help),
		categoryLists{[]string{"Driving", "Putting"}, []string{"Putting", "Driving"}, 2, true})
	assert.Equal(t, "the author's list", titlesOf(ada.CategoryTopics(s.Ctx, help, client.Page{})),
		[]string{"Bunker", "Driving", "Putting"})
	assert.Equal(t, "the counts", categoryCounts(s), []string{"help:2/1", "news:0/0"})
	s.Get("", "/categories").Want(200, "3 topics", "2 topics")

	next := must(visitor.CategoryTopics(s.Ctx, help, client.Page{Limit: 1})).Next
	assert.Equal(t, "the second page",
		titlesOf(visitor.CategoryTopics(s.Ctx, help, client.Page{Cursor: next})), []string{"Putting"})

	must(s.Operator.PinPost(s.Ctx, first.ID))
	assert.Equal(t, "with a pin", lists(help),
		categoryLists{[]string{"Putting", "Driving"}, []string{"Putting", "Driving"}, 2, true})
	assert.Equal(t, "a member's move", testserver.StatusOf(ada.MovePostToCategory(s.Ctx, first.ID, news)), 403)
	s.Do(s.Operator.Token(), "POST", "/posts/"+first.ID.String()+"/move", "space=/news").WantRedirect()
	assert.Equal(t, "the old category", lists(help), categoryLists{[]string{"Driving"}, []string{"Driving"}, 1, false})
	assert.Equal(t, "the new category", lists(news), categoryLists{[]string{"Putting"}, []string{"Putting"}, 1, true})
	assert.Equal(t, "decisions after a move", len(must(s.Operator.Decisions(s.Ctx, first.ID))), 1)
	s.Get(ada.Token(), "/dashboard/notices").Want(200, "moved your topic to the category", "News")
	assert.Equal(t, "a move to its own space", must(s.Operator.MovePost(s.Ctx, first.ID, "")).Category, news)

	must(s.Operator.MergeThread(s.Ctx, first.ID, second.ID))
	assert.Equal(t, "the counts after a merge", categoryCounts(s), []string{"help:1/1", "news:0/0"})
	assert.Equal(t, "the lists after a merge", lists(news), categoryLists{})
	s.Do(s.Operator.Token(), "DELETE", "/api/posts/"+first.ID.String()+"/merge", "").Want(200)
	assert.Equal(t, "the counts after its undo", categoryCounts(s), []string{"help:1/0", "news:1/1"})

	assert.Equal(t, "the category in a private space", must(s.Operator.MovePost(s.Ctx, first.ID, "chess")).Category, "")
	assert.Equal(t, "the lists without it", lists(news), categoryLists{})
	must(s.Operator.MovePostToCategory(s.Ctx, first.ID, help))
	must(ada.DeletePost(s.Ctx, second.ID, "*"))
	assert.Equal(t, "the lists at the end", lists(help),
		categoryLists{[]string{"Putting"}, []string{"Putting"}, 1, true})
	assert.Equal(t, "the counts at the end", categoryCounts(s), []string{"help:1/1", "news:0/0"})
	s.Do(ada.Token(), "POST", "/api/posts", `{"space":"chess","category":"help","title":"A","body":"B"}`).Want(400)

	tenant := s.Client(s.Key("chess", "read").Key, "")
	assert.Equal(t, "another tenant's key is refused", testserver.StatusOf(tenant.Categories(s.Ctx)) >= 400, true)
}

func TestDeletingACategoryKeepsItsTopics(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	owner := s.Operator.Token()

	assert.Equal(t, "slugs", []string{addCategory(s, "C++"), addCategory(s, "Über & Größe"), addCategory(s, "Помощь")},
		[]string{"c", "uber-grosse", "pomoshch"})
	postInCategory(s, ada, "c", "Templates")

	s.Do(owner, "POST", "/admin/categories/c", "delete=1").WantRedirect()
	s.Get("", "/?category=c").Want(404)
	assert.Equal(t, "the forum", titlesOf(ada.Topics(s.Ctx, client.Page{})), []string{"Templates"})
	assert.Lacks(t, "a link to the deleted category", s.Get("", "/").Want(200).Body, `category=c"`)
	addCategory(s, "C#")
	addCategory(s, "c++")
	s.Do(owner, "POST", "/admin/categories/c", "name=Native&position=x").Want(400, "position must be", "Native")
	s.Do(owner, "POST", "/admin/categories/c", "name=Native&position=1").WantRedirect()
	assert.Equal(t, "after the undo", categoryCounts(s),
		[]string{"c:1/0", "uber-grosse:0/0", "pomoshch:0/0", "c-2:0/0"})
	s.Get("", "/?category=c").Want(200, "Native", "Templates")
}

func TestSpacesAsCategories(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ann := s.MemberOf("Ann", "member", "chess", "golf")
	operator := s.Operator.Token()
	s.Post(ann, "golf", "About putting.")

	s.Do(operator, "PATCH", "/api/spaces/golf", `{"description":"Clubs & <balls>","order":1}`).Want(200, `"order":1`)
	s.Do(operator, "PATCH", "/api/spaces/golf", `{"description":"`+strings.Repeat("x", 201)+`"}`).Want(400)
	assert.ContainsInOrder(t, "the list of spaces", s.Get(ann.Token(), "/spaces").Body,
		"Main forum", "The golf club", "Clubs &amp; &lt;balls&gt;", "1 topic", `href="/posts/`, "The chess club")
	s.Get("", "/spaces").Lacks("golf")
	s.Get(ann.Token(), "/?space=").Want(200, "Main forum", "No topics yet")

	must(s.Operator.CreateSpaceWith(s.Ctx, client.NewSpace{
		Slug:    "app",
		Name:    "App",
		Purpose: domain.PurposeModeration,
	}))
	s.Do(operator, "PATCH", "/api/spaces/golf", `{"imageUploads":false}`).Want(200)
	assert.Equal(t, "uploads before the site allows them", must(s.Operator.Space(s.Ctx, "chess")).ImageUploads, false)

	must(s.Operator.ChangeSite(s.Ctx, must(s.Operator.Site(s.Ctx)).Version, client.SiteChange{ImageUploads: new(true)}))
	for slug, want := range map[string]bool{"chess": true, "golf": false, "app": false} {
		assert.Equal(t, "uploads in "+slug, must(s.Operator.Space(s.Ctx, slug)).ImageUploads, want)
	}
}
