package integrations_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestExportKeepsCategories(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	must(from.Operator.CreateCategory(from.Ctx, client.CategoryChange{Name: new("C++"), Description: new("Native")}))
	must(from.Operator.CreateCategory(from.Ctx, client.CategoryChange{
		Name:         new("News"),
		Color:        new("#123456"),
		StaffThreads: new(true),
	}))
	must(to.Operator.CreateCategory(to.Ctx, client.CategoryChange{Name: new("C#")}))
	id := must(from.Member("Ann").CreatePost(from.Ctx, "", "Templates", "How do they work?", client.WithCategory("c"))).ID
	must(from.Member("Bob").FollowCategory(from.Ctx, "news"))

	importExport(to, exportOf(from, ""))
	assert.Equal(t, "the categories", must(to.Operator.Categories(to.Ctx)), []client.Category{
		{Slug: "c", Name: "C#", Color: "#2f6bc6"},
		{Slug: "c-2", Name: "C++", Description: "Native", Topics: 1, Color: "#e07b00"}, // its own color is taken
		{Slug: "news", Name: "News", Color: "#123456", StaffThreads: true},
	})
	assert.Contains(t, "the export", exportOf(to, ""), `Z","category":"News"}]`)

	must(to.Operator.ChangeCategory(to.Ctx, "news", client.CategoryChange{Name: new("Updates")}))
	must(0, to.Operator.DeleteCategory(to.Ctx, "c-2"))
	must(from.Operator.MovePostToCategory(from.Ctx, id, "news"))
	importExport(to, exportOf(from, ""))
	assert.Equal(t, "after a second import", must(to.Operator.Categories(to.Ctx)), []client.Category{
		{Slug: "c", Name: "C#", Color: "#2f6bc6"},
		{Slug: "news", Name: "Updates", Topics: 1, Color: "#123456", StaffThreads: true},
	})
}

func TestImportedContentKnowsItsCategory(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	must(from.Operator.CreateCategory(from.Ctx, client.CategoryChange{Name: new("News")}))
	ann := from.Member("Ann")
	from.Comment(ann, must(ann.CreatePost(from.Ctx, "", "Release", "It is out.", client.WithCategory("news"))).ID, "Enjoy it.")
	from.Comment(ann, from.Post(ann, "", "Something else").ID, "Anyone?")

	importExport(to, exportOf(from, ""))
	preview := must(to.Operator.PreviewConditions(to.Ctx,
		[]byte(`{"rules": [{"name": "r", "when": {"field": "category", "op": "is", "value": "news"}}]}`)))
	assert.Equal(t, "the evaluated and the matched items", []uint64{preview.Evaluated, preview.Matched}, []uint64{4, 2})
}
