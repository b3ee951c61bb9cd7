package integrations_test

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"testing"

	"ticketing/internal/importer/upload"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const contentPath = "/moderation/investigate"

var (
	listedRemark = regexp.MustCompile(`<p class="text" dir="auto">(Remark \w+)`)
	olderLink    = regexp.MustCompile(`id="older" href="([^"#]+)`)
)

// listedRemarks returns the comments of a list and its older pages.
func listedRemarks(s *testserver.Site, path string) (texts []string) {
	page := s.Get(s.Operator.Token(), path).Want(200)
	for _, m := range listedRemark.FindAllStringSubmatch(page.Body, -1) {
		texts = append(texts, m[1])
	}
	if link := olderLink.FindStringSubmatch(page.Body); link != nil {
		texts = append(texts, listedRemarks(s, html.UnescapeString(link[1]))...)
	}
	return texts
}

func TestStoryNewestContentAfterAnImport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	blog.Comment(s.MemberIn("ada", "blog"), testserver.BlogPage("/a"), "Remark new")

	want := []string{"Remark new"}
	var rows []sourceThread
	for i := range 110 { // one per hour
		rows = append(rows, sourceThread{
			link:  testserver.BlogOrigin + "/old",
			title: "Tomatoes",
			text:  fmt.Sprint("Remark ", i),
		})
		want = slices.Insert(want, 1, rows[i].text)
	}

	imported := importFile(s, "csv", sourceFile("csv", rows...), upload.Options{Source: "old"})

	assert.Equal(t, "all pages", listedRemarks(s, contentPath), want)
	assert.Equal(t, "the overview", listedRemarks(s, "/admin")[:4], want[:4])
	assert.Equal(t, "two hours", listedRemarks(s, contentPath+"?from=2020-01-01T03:00&to=2020-01-01T05:00"),
		[]string{"Remark 4", "Remark 3"})
	assert.Equal(t, "the main forum", listedRemarks(s, contentPath+"?all=0"), nil)
	assert.Equal(t, "held comments", listedRemarks(s, contentPath+"?status=held&full=1"), nil)
	s.Get(s.Operator.Token(), contentPath).Want(200, "<bdi>Tomatoes</bdi>")

	undoImport(s, imported.Import)
	assert.Equal(t, "after the undo", listedRemarks(s, contentPath), want[:1])
}
