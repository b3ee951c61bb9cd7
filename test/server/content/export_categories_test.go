package content_test

import (
	"testing"

	"ticketing/client"
)

func TestExportKeepsCategories(t *testing.T) {
	t.Parallel()
	from, to := newExportSite(t), newExportSite(t)
	must(from.Operator.CreateCategory(from.ctx, client.CategoryChange{Name: new("C++"), Description: new("Native")}))
	must(from.Operator.CreateCategory(from.ctx, client.CategoryChange{Name: new("News")}))
	must(to.Operator.CreateCategory(to.ctx, client.CategoryChange{Name: new("C#")}))
	id := must(from.signUp("Ann").CreatePostInCategory(from.ctx, "", "c", "Templates", "How do they work?")).ID
	must(from.signUp("Bob").FollowCategory(from.ctx, "news"))

	to.restore(from.export(from.Operator, ""), nil)
	to.equal("the categories", must(to.Operator.Categories(to.ctx)),
		"[{c C#  0 0} {c-2 C++ Native 1 0} {news News  0 0}]")
	wantText(t, to.export(to.Operator, ""), true, `Z","category":"News"}]`)

	must(to.Operator.ChangeCategory(to.ctx, "news", client.CategoryChange{Name: new("Updates")}))
	must(0, to.Operator.DeleteCategory(to.ctx, "c-2"))
	must(from.Operator.MovePostToCategory(from.ctx, id, "news"))
	to.restore(from.export(from.Operator, ""), nil)
	to.equal("after a second import", must(to.Operator.Categories(to.ctx)), "[{c C#  0 0} {news Updates  1 0}]")
}
