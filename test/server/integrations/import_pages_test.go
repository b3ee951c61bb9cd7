package integrations_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func gzipped(text string, times int) []byte {
	var member bytes.Buffer
	w := gzip.NewWriter(&member)
	_, _ = io.WriteString(w, text)
	_ = w.Close()
	return bytes.Repeat(member.Bytes(), times)
}

func TestStoryUploadPreviewImportAndUndo(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateSpace(s.Ctx, "blog", "Blog"))
	tab := newUploadTab(s)
	tab.open("/admin/imports")
	tab.submit("/admin/imports", nil, "format", "csv", "source", "garden")
	tab.await("Choose a file.", `value="garden"`)

	const file = "title,author,inhalt,ip\nRoses,Ann,<script>alert(1)</script>,1\nRoses,Bob,Second,2\n,Cy,Lost,3\n"
	tab.submit("/admin/imports", gzipped(file, 1), "format", "csv", "space", "blog")
	tab.await("missing column text", `<option value="=inhalt"`)

	here := tab.page.Path
	tab.submit(here, nil, "do", "confirm")
	tab.await("has changed in the meantime")

	tab.submit(here, nil, "format", "csv", "space", "blog", "column-text", "=inhalt")
	tab.await("<dt>new comments</dt><dd>2</dd>", "2 approved", "&lt;script&gt;alert(1)", "Line 4:", "<code>ip</code>")

	tab.submit(here, nil, "do", "confirm", "preview", "1") // the options have changed since that preview
	tab.await("has changed in the meantime")

	tab.submit(here, nil, "do", "confirm")
	tab.await("finished", "<dt>comments</dt><dd>2</dd>", "<dt>accounts</dt><dd>3</dd>", "<bdi>Blog</bdi>")

	id, _ := domain.ParseID(here[strings.LastIndex(here, "/")+1:])
	if _, err := s.Node.Services().Imports.ImportFile(s.Ctx, id); domain.KindOf(err) != domain.NotFound {
		t.Errorf("the file is still stored: %v", err)
	}

	tab.open(here + "/undo")
	tab.await("<strong>2 comments</strong>", "<strong>1 post</strong>")

	tab.submit(here+"/undo", nil)
	tab.await("Deleted by the undo: 2 comments, 1 post, 3 accounts.")

	tab.open("/admin/imports")
	tab.await("&lt;i&gt;garden.csv", "undone")
}

func TestUploadReportsAndMapsPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	settings := domain.EmbedSettings{Origins: []string{"https://blog.example"}}
	must(s.Operator.SetEmbedSettings(s.Ctx, settings))

	const file = "link,title,closed,text\n/a,,1,one\nhttp://old.example/a,<script>alert,,two\n/b,,,\n"
	tab := newUploadTab(s)
	tab.open("/admin/imports")
	tab.submit("/admin/imports", []byte(file), "format", "csv", "mapUrl", "old.example")
	tab.await("of the form OLD=NEW", ">old.example</textarea>")

	tab.submit("/admin/imports", []byte(file), "format", "csv")
	tab.await("closed in the file: 1", "no page will show: 1", "<code>http://old.example/a</code>", "their replies: 1")

	here := tab.page.Path
	tab.submit(here, nil, "format", "csv", "mapUrl", "\r\nold.example = https://blog.example\r\n")
	tab.await("another one on their page: 1", "https://blog.example</textarea>")

	tab.submit(here, nil, "do", "confirm")
	tab.await("finished", "another one on their page: 1", "closed in the file: 1")
}

func TestUploadLimits(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	tab := newUploadTab(s)
	tab.open("/admin/imports")
	tab.submit("/admin/imports", make([]byte, domain.MaxImportUpload+1), "format", "csv")
	tab.await("larger than 15 MB")

	tab.submit("/admin/imports", gzipped(strings.Repeat(" ", 1<<20), 129), "format", "jsonl")
	tab.await("larger than 128 MiB")

	for range 3 {
		tab.submit("/admin/imports", []byte("title,text\n"), "format", "csv")
	}

	last := tab.page.Path
	tab.submit("/admin/imports", []byte("title,text\n"), "format", "csv")
	tab.await("4 uploads are already waiting")

	tab.submit(last, nil, "do", "discard")
	tab.open(last)
	tab.page.Want(http.StatusNotFound)
}

func TestUploadDetectsTheFormatAndListsNewCategories(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("News")}))
	tab := newUploadTab(s)
	tab.open("/admin/imports")
	tab.await(`<option value="detect">`)

	tab.submit("/admin/imports", gzipped(forumCSV, 1), "format", "detect")
	tab.await(`<option value="csv" selected>`, "choose the format “CSV of a forum”")

	tab.submit(tab.page.Path, nil, "format", "forum-csv")
	tab.await("<dt>new posts</dt><dd>2</dd>", `New categories:</span> <bdi class="badge plain">Help</bdi> </p>`)
}
