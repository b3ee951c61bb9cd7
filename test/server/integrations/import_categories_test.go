package integrations_test

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/internal/importer"
	"ticketing/internal/importer/upload"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// filedTopics lists each topic with the name of its category and its tags, sorted by title.
func filedTopics(s *testserver.Site) (all []string) {
	names := map[string]string{}
	for _, c := range must(s.Operator.Categories(s.Ctx)) {
		names[c.Slug] = c.Name
	}
	for _, topic := range must(s.Operator.Topics(s.Ctx, client.Page{})).Items {
		all = append(all, fmt.Sprintf("%s: %s %v", topic.Post.Title, names[topic.Post.Category], topic.Post.Tags.List()))
	}
	slices.Sort(all)
	return all
}

// importIntoForum imports a file into the default space, and returns the messages of its faults.
func importIntoForum(s *testserver.Site, send rowServer, format, file string) (faults []string) {
	f, _ := importer.FormatNamed(format)
	summary := must(upload.Files(s.Ctx, send, []string{"export"}, &upload.Options{
		Read:     f.Read,
		Pages:    f.Pages,
		TempDir:  s.T.TempDir(),
		Open:     func(_ string, read func(io.Reader) error) error { return read(strings.NewReader(file)) },
		Progress: func(int) (func(int), func()) { return func(int) {}, func() {} },
	}))
	for _, fault := range summary.Faults {
		faults = append(faults, fault.Error)
	}
	return faults
}

// topicRow returns a line of JSON Lines with further fields.
func topicRow(title, fields string) string {
	return fmt.Sprintf(`{"type":"post","key":%q,"title":%[1]q,"body":"Text","status":"approved",%s}`+"\n", title, fields)
}

func TestImportTakesCategoriesAndTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("Club news"), StaffThreads: new(true)}))
	file := `{"type":"user","key":"ann","name":"Ann"}` + "\n" +
		topicRow("A", `"author":"ann","category":"club-news","tags":["Road Bikes","#gravel"]`) +
		topicRow("B", `"category":" Помощь ","tags":"one, two"`) +
		topicRow("C", `"category":"помощь","tags":["fine","<b>"]`) +
		topicRow("D", `"category":"Main forum","tags":null`)

	previewed := importIntoForum(s, s.Operator.PreviewImport, "jsonl", file)
	assert.Equal(t, "categories after a preview", len(must(s.Operator.Categories(s.Ctx))), 1)

	faults := importIntoForum(s, s.Operator.Import, "jsonl", file)
	assert.Equal(t, "the preview's faults", previewed, faults)
	assert.Equal(t, "faults", len(faults), 2)
	assert.Contains(t, "a tag", faults[0], "The tag “<b>” was left out. A tag must start")
	assert.Contains(t, "a category", faults[1], "The category “Main forum” was left out.")
	assert.Equal(t, "the topics", filedTopics(s),
		[]string{"A: Club news [road-bikes gravel]", "B: Помощь [one two]", "C: Помощь [fine]", "D:  []"})
}

func TestCSVTakesCategoriesAndTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const file = "title,Category,Tags,text\n" +
		"A,Help,\"tires, tubes\",One\nA,Help,,Two\nB,Help,a|b;c,Three\nC,NULL,\"{x,\"\"y z\"\"}\",Four\n"

	assert.Equal(t, "faults", importIntoForum(s, s.Operator.Import, "csv", file), nil)
	assert.Equal(t, "the topics", filedTopics(s), []string{"A: Help [tires tubes]", "B: Help [a b c]", "C:  [x y-z]"})
}

func TestSeparateSiteImportsTopicsWithoutTheirCategory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	rows := []client.Row{{Type: "post", Key: "a", Title: "A", Category: "Help"}}

	result := must(s.In("chess", s.Operator).Import(s.Ctx, rows))[0]
	assert.Equal(t, "created", result.Created, true)
	assert.Contains(t, "the warning", result.Warning, "Only topics of the main forum have a category.")
	assert.Equal(t, "categories", len(must(s.Operator.Categories(s.Ctx))), 0)
}

func TestRepeatedImportKeepsChoicesOfStaff(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	bare := topicRow("A", `"tags":[]`) + topicRow("B", `"tags":[]`) + topicRow("C", `"tags":[]`)
	filed := topicRow("A", `"category":"Help","tags":["x"]`) + topicRow("B", `"category":"Help"`) +
		topicRow("C", `"category":"Old"`)

	first := importNDJSON(s, bare)
	importNDJSON(s, filed)
	importNDJSON(s, bare)
	assert.Equal(t, "after an import that adds them", filedTopics(s), []string{"A: Help [x]", "B: Help []", "C: Old []"})
	assert.Equal(t, "topics in Help", must(s.Operator.Categories(s.Ctx))[0].Topics, 2)

	must(s.Operator.ChangeCategory(s.Ctx, "help", client.CategoryChange{Name: new("Questions")}))
	must(s.Operator.MovePostToCategory(s.Ctx, first.Items[1].ID, ""))
	must(0, s.Operator.DeleteCategory(s.Ctx, "old"))
	for _, row := range importNDJSON(s, filed).Items {
		assert.Equal(t, "changed", row.Changed, false)
	}
	assert.Equal(t, "after changes here", filedTopics(s), []string{"A: Questions [x]", "B:  []", "C:  []"})

	importNDJSON(s, topicRow("D", `"category":"Old"`))
	assert.Equal(t, "after a new topic", filedTopics(s)[2:], []string{"C: Old []", "D: Old []"})
}

func TestUndoneImportLeavesItsCategoriesEmpty(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	id := must(s.Operator.StartImport(s.Ctx, client.NewImport{Name: "forum"})).ID
	must(s.Operator.ImportInto(s.Ctx, id, []client.Row{{Type: "post", Key: "a", Title: "A", Category: "Help"}}))
	must(s.Operator.FinishImport(s.Ctx, id))

	undoImport(s, id)
	assert.Equal(t, "topics", must(s.Operator.Categories(s.Ctx))[0].Topics, 0)
}

func TestImportNamesEveryLostTag(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)

	faults := importIntoForum(s, s.Operator.Import, "csv", "title,tags,text\nA,\"q&a, ci/cd, 日本語、質問\",One\n")
	assert.Contains(t, "the warning", strings.Join(faults, ""), "“q&a”", "“ci/cd”")
	assert.Equal(t, "the topics", filedTopics(s), []string{"A:  [日本語 質問]"})
}

const forumCSV = "title,author,date,category,tags,text\n" +
	"Hello,Ann,2024-01-01,Help,tires,Opening\nHello,Ben,2024-01-02,,,Reply\nHello,Ben,2024-01-03,News,,Other\n"

func TestForumCSVHasOpeningPosts(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)

	for range 2 {
		assert.Equal(t, "faults", importIntoForum(s, s.Operator.Import, "forum-csv", forumCSV), nil)
		assert.Equal(t, "the topics", filedTopics(s), []string{"Hello: Help [tires]", "Hello: News []"})
	}
	topic := must(s.Operator.CategoryTopics(s.Ctx, "help", client.Page{})).Items[0].Post
	assert.Equal(t, "the opening post", topic.Body, "Opening")
	s.Get("", "/posts/"+topic.ID.String()).Want(200, "Ann", "Ben", "2024-01-01", "2024-01-02").Lacks("2024-01-03")
}
