package spaces_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func (s *site) addCategory(name string) string {
	return must(s.Operator.CreateCategory(s.ctx, client.CategoryChange{Name: &name})).Slug
}

func (s *site) postInCategory(by person, slug, title string) client.Post {
	return s.decidedPost(must(by.CreatePostInCategory(s.ctx, "", slug, title, "More about "+title)))
}

// categoryCounts returns each category's slug, topics and comments, such as "help:1/2".
func (s *site) categoryCounts() (all []string) {
	for _, c := range must(s.as("", "").Categories(s.ctx)) {
		all = append(all, fmt.Sprintf("%s:%d/%d", c.Slug, c.Topics, c.Comments))
	}
	return all
}

func TestStoryCategorySharesTheForumsModeration(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moderator, owner := s.person("ada", ""), s.serverModerator(), s.Operator.Token()
	s.setRules("", `{"name":"golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	s.expect(moderator.Token(), "POST", "/admin/categories", "name=Help", 403)
	s.expect(owner, "POST", "/admin/categories", "name=Help&description=Ask+<here>", 303)
	s.expect(owner, "POST", "/admin/categories", "name=+HELP&description=Kept", 400, "already exists", "Kept")
	s.expect(owner, "POST", "/admin/categories", "name=Main+Forum", 400, "already exists")

	s.expect(ada.Token(), "GET", "/?category=help", "", 200, "Ask &lt;here&gt;", `href="/new?category=help"`)
	s.expect(ada.Token(), "GET", "/new?category=help", "", 200, `value="/help" selected`)
	s.expect(ada.Token(), "POST", "/new", "space=/gone&title=Putting&body=How+far", 400, "Category not found", "How far")
	s.expect(ada.Token(), "POST", "/new", "space=/help&title=Putting&body=How+far", 303)
	post := must(ada.CategoryTopics(s.ctx, "help", client.Page{})).Items[0].Post
	for _, path := range []string{"/", "/categories", "/posts/" + post.ID.String(), "/search?q=putting"} {
		s.expect("", "GET", path, "", 200, "Putting", `href="/?category=help"`)
	}

	held := s.comment(ada, post.ID, "Mind the bunker")
	s.equal("the forum's rule", held.Status, domain.Held)
	must(moderator.RejectViolation(s.ctx, s.openTicketAbout(moderator, held.ID).ID, "", "spam", ""))
	s.removeFor(ada, "", "spam", "Outside every category")
	s.equal("strike records", len(must(s.Operator.Strikes(s.ctx, ada.id))), 1)
	s.expect(owner, "GET", "/admin/audit", "", 200, "added the category")
}

func TestCategoryListsFollowTheirTopics(t *testing.T) {
	t.Parallel()
	s := newPublicSite(t)
	ada, visitor := s.person("ada", "member", "chess"), s.as("", "")
	help, news := s.addCategory("Help"), s.addCategory("News")
	s.setRules("", `{"name":"golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	first, second := s.postInCategory(ada, help, "Putting"), s.postInCategory(ada, help, "Driving")
	s.postInCategory(ada, help, "Bunker")
	must(s.Operator.PinPost(s.ctx, s.post(ada, "", "Welcome").ID))
	s.comment(ada, first.ID, "Keep your wrists still")
	lists := func(slug string) []any {
		return []any{titlesOf(visitor.CategoryTopics(s.ctx, slug, client.Page{})),
			titlesOf(visitor.CategoryTopics(s.ctx, slug, client.Page{Active: true})),
			len(s.atom("/feed.atom?category=" + slug).Items),
			strings.Contains(s.page("", "/api/search?q=wrists&category="+slug), "wrists")}
	}
	s.equal("the lists", lists(help), "[[Driving Putting] [Putting Driving] 2 true]")
	s.equal("the author's list", titlesOf(ada.CategoryTopics(s.ctx, help, client.Page{})), "[Bunker Driving Putting]")
	s.equal("the counts", s.categoryCounts(), "[help:2/1 news:0/0]")
	s.expect("", "GET", "/categories", "", 200, "3 topics", "2 topics")
	next := must(visitor.CategoryTopics(s.ctx, help, client.Page{Limit: 1})).Next
	s.equal("the second page", titlesOf(visitor.CategoryTopics(s.ctx, help, client.Page{Cursor: next})), "[Putting]")

	must(s.Operator.PinPost(s.ctx, first.ID))
	s.equal("with a pin", lists(help), "[[Putting Driving] [Putting Driving] 2 true]")
	s.equal("a member's move", statusOf(ada.MovePostToCategory(s.ctx, first.ID, news)), 403)
	s.expect(s.Operator.Token(), "POST", "/posts/"+first.ID.String()+"/move", "space=/news", 303)
	s.equal("the old category", lists(help), "[[Driving] [Driving] 1 false]")
	s.equal("the new category", lists(news), "[[Putting] [Putting] 1 true]")
	s.equal("decisions after a move", len(must(s.Operator.Decisions(s.ctx, first.ID))), 1)
	s.expect(ada.Token(), "GET", "/dashboard/notices", "", 200, "moved your topic to the category", "News")
	s.equal("a move to its own space", must(s.Operator.MovePost(s.ctx, first.ID, "")).Category, news)

	must(s.Operator.MergeThread(s.ctx, first.ID, second.ID))
	s.equal("the counts after a merge", s.categoryCounts(), "[help:1/1 news:0/0]")
	s.equal("the lists after a merge", lists(news), "[[] [] 0 false]")
	s.expect(s.Operator.Token(), "DELETE", "/api/posts/"+first.ID.String()+"/merge", "", 200)
	s.equal("the counts after its undo", s.categoryCounts(), "[help:1/0 news:1/1]")

	s.equal("the category in a private space", must(s.Operator.MovePost(s.ctx, first.ID, "chess")).Category, "")
	s.equal("the lists without it", lists(news), "[[] [] 0 false]")
	must(s.Operator.MovePostToCategory(s.ctx, first.ID, help))
	must(ada.DeletePost(s.ctx, second.ID, "*"))
	s.equal("the lists at the end", lists(help), "[[Putting] [Putting] 1 true]")
	s.equal("the counts at the end", s.categoryCounts(), "[help:1/1 news:0/0]")
	s.expect(ada.Token(), "POST", "/api/posts", `{"space":"chess","category":"help","title":"A","body":"B"}`, 400)
	s.equal("another tenant's key", statusOf(s.as(s.key("chess", "read").Key, "").Categories(s.ctx)) >= 400, true)
}

func TestDeletingACategoryKeepsItsTopics(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, owner := s.person("ada", ""), s.Operator.Token()
	s.equal("slugs", []string{s.addCategory("C++"), s.addCategory("Über & Größe"), s.addCategory("Помощь")},
		"[c uber-grosse category]")
	s.postInCategory(ada, "c", "Templates")

	s.expect(owner, "POST", "/admin/categories/c", "delete=1", 303)
	s.expect("", "GET", "/?category=c", "", 404)
	s.equal("the forum", titlesOf(ada.Topics(s.ctx, client.Page{})), "[Templates]")
	s.equal("a link to the deleted category", strings.Contains(s.page("", "/"), `category=c"`), false)
	s.addCategory("C#")
	s.addCategory("c++")
	s.expect(owner, "POST", "/admin/categories/c", "name=Native&position=x", 400, "position must be", "Native")
	s.expect(owner, "POST", "/admin/categories/c", "name=Native&position=1", 303)
	s.equal("after the undo", s.categoryCounts(), "[c:1/0 uber-grosse:0/0 category:0/0 c-2:0/0]")
	s.expect("", "GET", "/?category=c", "", 200, "Native", "Templates")
}
