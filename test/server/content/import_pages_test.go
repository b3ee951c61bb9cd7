package content_test

import (
	"bytes"
	"compress/gzip"
	"html"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

// browser submits forms without scripts, with the hidden fields of the page that it is on.
type browser struct {
	*widgetauth.Browser
	t          *testing.T
	path, page string
	status     int
}

func signIn(t *testing.T, s *testserver.Site) *browser {
	return &browser{Browser: s.Browser(t, testserver.OperatorEmail, testserver.OperatorPassword), t: t}
}

func (b *browser) show(r widgetauth.Response) { b.path, b.page, b.status = r.Path, r.Body, r.Status }

func (b *browser) open(path string) { b.show(b.Do("GET", path, "")) }

var hiddenField = regexp.MustCompile(`type="hidden" name="(csrf_token|preview)" value="([^"]*)"`)

func (b *browser) submit(path string, file []byte, fields ...string) {
	b.t.Helper()
	values := map[string]string{}
	for _, m := range hiddenField.FindAllStringSubmatch(b.page, -1) {
		values[m[1]] = html.UnescapeString(m[2])
	}
	for i := 0; i < len(fields); i += 2 {
		values[fields[i]] = fields[i+1]
	}
	fields = nil
	for name, value := range values {
		fields = append(fields, name, value)
	}
	body, contentType := testserver.Multipart("<i>garden.csv", file, fields...)
	b.show(b.Do("POST", path, body, "Content-Type", contentType, "Origin", b.Server))
}

// await reloads the page until no job is running, and checks that it has the texts.
func (b *browser) await(texts ...string) {
	b.t.Helper()
	for end, tick := time.Now().Add(2*time.Minute), time.Tick(50*time.Millisecond); strings.Contains(b.page,
		"<progress") && time.Now().Before(end); <-tick {
		b.open(b.path)
	}
	for _, text := range texts {
		if !strings.Contains(b.page, text) {
			_, main, _ := strings.Cut(b.page, "<main")
			b.t.Fatalf("%q is missing from %s (%d):\n%s", text, b.path, b.status, main)
		}
	}
	if strings.Contains(b.page, "<i>garden") || strings.Contains(b.page, "<script>alert") {
		b.t.Errorf("text from the file became markup on %s", b.path)
	}
}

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
	if _, err := s.Operator.CreateSpace(t.Context(), "blog", "Blog"); err != nil {
		t.Fatal(err)
	}
	b := signIn(t, s)
	b.open("/admin/imports")
	b.submit("/admin/imports", nil, "format", "csv", "source", "garden")
	b.await("Choose a file.", `value="garden"`)

	const file = "title,author,inhalt,ip\nRoses,Ann,<script>alert(1)</script>,1\nRoses,Bob,Second,2\n,Cy,Lost,3\n"
	b.submit("/admin/imports", gzipped(file, 1), "format", "csv", "space", "blog")
	b.await("missing column text", `<option value="=inhalt"`)
	here := b.path
	b.submit(here, nil, "do", "confirm")
	b.await("has changed in the meantime")

	b.submit(here, nil, "format", "csv", "space", "blog", "column-text", "=inhalt")
	b.await("<dt>new comments</dt><dd>2</dd>", "2 approved", "&lt;script&gt;alert(1)", "Line 4:", "<code>ip</code>")
	b.submit(here, nil, "do", "confirm", "preview", "1") // the options have changed since that preview
	b.await("has changed in the meantime")
	b.submit(here, nil, "do", "confirm")
	b.await("finished", "<dt>comments</dt><dd>2</dd>", "<dt>accounts</dt><dd>3</dd>", "<bdi>Blog</bdi>")
	id, _ := domain.ParseID(here[strings.LastIndex(here, "/")+1:])
	if _, err := s.Node.Services().Imports.ImportFile(t.Context(), id); domain.KindOf(err) != domain.NotFound {
		t.Errorf("the file is still stored: %v", err)
	}

	b.open(here + "/undo")
	b.await("<strong>2 comments</strong>", "<strong>1 post</strong>")
	b.submit(here+"/undo", nil)
	b.await("Deleted by the undo: 2 comments, 1 post, 3 accounts.")
	b.open("/admin/imports")
	b.await("&lt;i&gt;garden.csv", "undone")
}

func TestUploadReportsAndMapsPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	settings := domain.EmbedSettings{Origins: []string{"https://blog.example"}}
	if _, err := s.Operator.SetEmbedSettings(t.Context(), settings); err != nil {
		t.Fatal(err)
	}
	const file = "link,title,closed,text\n/a,,1,one\nhttp://old.example/a,<script>alert,,two\n/b,,,\n"
	b := signIn(t, s)
	b.open("/admin/imports")
	b.submit("/admin/imports", []byte(file), "format", "csv", "mapUrl", "old.example")
	b.await("of the form OLD=NEW", ">old.example</textarea>")
	b.submit("/admin/imports", []byte(file), "format", "csv")
	b.await("closed in the file: 1", "no page will show: 1", "<code>http://old.example/a</code>", "their replies: 1")
	here := b.path
	b.submit(here, nil, "format", "csv", "mapUrl", "\r\nold.example = https://blog.example\r\n")
	b.await("another topic of their page: 1", "https://blog.example</textarea>")
	b.submit(here, nil, "do", "confirm")
	b.await("finished", "another topic of their page: 1", "closed in the file: 1")
}

func TestUploadLimits(t *testing.T) {
	t.Parallel()
	b := signIn(t, testserver.Start(t))
	b.open("/admin/imports")
	b.submit("/admin/imports", make([]byte, domain.MaxImportUpload+1), "format", "csv")
	b.await("larger than 15 MB")
	b.submit("/admin/imports", gzipped(strings.Repeat(" ", 1<<20), 129), "format", "jsonl")
	b.await("larger than 128 MiB")
	for range 3 {
		b.submit("/admin/imports", []byte("title,text\n"), "format", "csv")
	}
	last := b.path
	b.submit("/admin/imports", []byte("title,text\n"), "format", "csv")
	b.await("4 uploads are already waiting")
	b.submit(last, nil, "do", "discard")
	if b.open(last); b.status != http.StatusNotFound {
		t.Errorf("a discarded upload has status %d", b.status)
	}
}
