package main

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// The subtests share a server; each uses posts of its own.
func TestImportUndo(t *testing.T) {
	l := server(t)
	t.Run("dry run", func(t *testing.T) { testImportDryRun(t, l) })
	t.Run("corrected file", func(t *testing.T) { testUndoAndCorrect(t, l) })
	t.Run("replies", func(t *testing.T) { testUndoKeepsOthers(t, l) })
	t.Run("spaces", func(t *testing.T) { testImportIntoSpaces(t, l) })
	t.Run("pages", func(t *testing.T) { testImportReportsPages(t, l) })
}

// The server refuses to record an import while it undoes another one.
func TestImportStopsWithoutARecord(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/api/imports":
			w.WriteHeader(http.StatusConflict)
		case "/api/import":
			t.Error("the import sends its rows")
		}
	}))
	defer s.Close()

	code, out, errs := command(t, `{"type":"user","key":"a","name":"Ann"}`, "import", "jsonl", "-",
		"--url", s.URL, "--token", "x")
	if code != 1 || !strings.Contains(errs, "Conflict") {
		t.Errorf("exit code %d: %s %s", code, out, errs)
	}
}

func undo(t *testing.T, id domain.ID) string {
	t.Helper()
	code, out, errs := command(t, "", "import", "undo", id.String(), "--yes")
	if code != 0 {
		t.Fatalf("exit code %d: %s %s", code, out, errs)
	}
	return out
}

func wantText(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("%q is missing from:\n%s", part, got)
		}
	}
}

func testImportDryRun(t *testing.T, l *local) {
	const file = "id,title,author,when,status,text,\x1b[31mip\n1,Dry,Ann,04/05/2021,approved,one\x1b[2J\u009b,x\n" +
		"2,Dry,Bob,05/05/2021,spam,two,x\n3,Dry,Bob,soon,approved,three,x\n"
	flags := []string{"--column", "date=when", "--date-order", "dmy"}
	code, out, errs := command(t, file, append([]string{"import", "csv", "-", "--dry-run"}, flags...)...)
	wantText(t, out, "date      when", "Ignored columns:", "approved     1", "rejected     1",
		"line 2: approved, 2021-05-04 00:00, Ann, in “Dry”", "6 new: 3 users, 1 post, 2 comments")
	if code != exitPartly || !strings.Contains(errs, "-:4:") || strings.ContainsAny(out+errs, "\x1b\u009b") {
		t.Errorf("exit code %d: %q %q", code, out, errs)
	}
	if all, err := l.api.Imports(t.Context()); err != nil || len(all) > 0 {
		t.Errorf("a dry run was recorded: %+v, %v", all, err)
	}
	if s := runImport(t, exitPartly, "csv", file, flags...); s.Fresh() != 6 {
		t.Errorf("the dry run created something: %+v", s)
	}
	if s := runImport(t, exitPartly, "csv", file, append(flags, "--dry-run")...); s.Fresh() != 0 || s.Done() != 6 {
		t.Errorf("the dry run missed the stored rows: %+v", s)
	}
}

func testUndoAndCorrect(t *testing.T, l *local) {
	const file = "id,title,author,when,status,text\n1,Fix,Cy,2021-03-04,approved,one\n2,Fix,Di,2021-03-05,pending,two\n"
	log, err := l.api.CreateWebhook(t.Context(), client.NewWebhook{Events: &[]string{domain.HookItemDeleted}})
	if err != nil {
		t.Fatal(err)
	}
	wrong := runImport(t, 0, "csv", file, "--source", "fix")
	handle := poll(t, func() (string, error) { return published(t, l, "Fix", 1)[0].Author.Handle, nil },
		func(h string) bool { return h != "" })
	openTickets(t, l, 1)
	if again := runImport(t, 0, "csv", file, "--source", "fix"); !again.Import.IsZero() {
		t.Errorf("an import that changed nothing has a record: %+v", again)
	}
	if code, out, _ := command(t, "", "import", "undo", wrong.Import.String()); code == 0 {
		t.Errorf("undone without a confirmation: %s", out)
	}
	wantText(t, undo(t, wrong.Import), "deletes 2 comments, 1 post and up to 3", "Deleted 2 comments, 1 post, 3 users")
	openTickets(t, l, 0)

	if s := runImport(t, 0, "csv", file, "--source", "fix", "--column", "date=when"); s.Fresh() != 6 {
		t.Errorf("the second import: %+v", s)
	}
	first := poll(t, func() (client.Comment, error) { return published(t, l, "Fix", 1)[0], nil },
		func(c client.Comment) bool { return c.Author.Handle != "" })
	if first.CreatedAt.Year() != 2021 || first.Author.Handle != handle {
		t.Errorf("the corrected comment: %+v", first)
	}
	wantNoChange(t, runImport(t, 0, "csv", file, "--source", "fix", "--column", "date=when"))
	_, out, _ := command(t, "", "import", "list")
	wantText(t, out, wrong.Import.String(), "undone", "2 comments, 1 post, 3 users")

	// Only this deletion belongs in the webhook's log.
	runImport(t, 0, "csv", strings.Replace(file, "approved", "deleted", 1), "--source", "fix", "--column", "date=when")
	events, err := l.api.WebhookEvents(t.Context(), log.ID, 0, client.Page{})
	if err != nil || len(events.Items) != 1 || events.Items[0].Event.Subject != first.ID.String() {
		t.Errorf("the undo sent webhooks: %+v, %v", events.Items, err)
	}
}

func testUndoKeepsOthers(t *testing.T, l *local) {
	const earlier = "id,title,author,text\n1,Earlier,Eve,old\n"
	const file = earlier + "2,Earlier,Fay,later\n3,Replied,Fay,question\n4,Silent,Gus,alone\n"
	runImport(t, 0, "csv", earlier, "--source", "keep")
	s := runImport(t, 0, "csv", file, "--source", "keep")
	question := published(t, l, "Replied", 1)[0]
	reply, err := l.api.CreateComment(t.Context(), "", question.PostID, question.ID, "An answer from a member.")
	if err != nil {
		t.Fatal(err)
	}
	published(t, l, "Replied", 2)
	wantText(t, undo(t, s.Import), "It keeps 1 comment from members or other imports, and 1 imported post",
		"Deleted 3 comments, 1 post, 2 users")
	wantComments(t, l, "Earlier", "Eve: old")
	shows := func(texts ...string) {
		t.Helper()
		list, err := l.api.Comments(t.Context(), question.PostID, client.Page{})
		var got []string
		for _, c := range list.Items {
			if c.Text != "" {
				got = append(got, c.Text)
			}
		}
		if err != nil || !slices.Equal(got, texts) {
			t.Errorf("the thread shows %q, want %q: %v", got, texts, err)
		}
	}
	shows(reply.Text)

	if s := runImport(t, 0, "csv", file, "--source", "keep"); s.Comments.New != 3 || s.Posts.New != 1 {
		t.Errorf("the second import: %+v", s)
	}
	wantComments(t, l, "Earlier", "Eve: old", "Fay: later")
	shows("question", reply.Text)
}

func testImportIntoSpaces(t *testing.T, l *local) {
	const file = `<disqus xmlns:dsq="x"><thread dsq:id="1"><id>post-7</id><link>http://blog.example/7/</link>
<title>Seven</title></thread><post dsq:id="2"><message>Hello</message><thread dsq:id="1"/></post></disqus>`
	if code, _, errs := command(t, file, "import", "disqus", "-", "--space", "blog", "--dry-run"); code != 1 ||
		!strings.Contains(errs, `no space "blog"`) {
		t.Errorf("an unknown space: exit code %d, %s", code, errs)
	}
	for _, slug := range []string{"blog", "shop"} {
		if _, err := l.api.CreateSpace(t.Context(), slug, slug); err != nil {
			t.Fatal(err)
		}
		in, err := client.New(l.url, client.Options{Token: l.api.Token(), Space: slug})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := in.SetEmbedSettings(t.Context(),
			domain.EmbedSettings{Origins: []string{"https://blog.example"}}); err != nil {
			t.Fatal(err)
		}
		for round := range 2 {
			s := runImport(t, 0, "disqus", file, "--space", slug)
			if s.Posts.New != 1 || s.Comments.New != 1 {
				t.Fatalf("%s: %+v", slug, s)
			}
			counts, err := in.EmbedCounts(t.Context(), client.EmbedPage{URL: "https://blog.example/7"},
				client.EmbedPage{URL: "https://blog.example/moved", Key: "post-7"})
			if err != nil || !slices.Equal(counts, []int{1, 1}) {
				t.Fatalf("%s: the counts are %v: %v", slug, counts, err)
			}
			if round > 0 || slug == "blog" {
				break
			}
			undo(t, s.Import)
		}
	}
	feed, err := l.api.Feed(t.Context(), client.Page{Limit: 100})
	if err != nil || slices.ContainsFunc(feed.Items, func(p client.Post) bool { return p.Title == "Seven" }) {
		t.Errorf("the default space has the post: %v", err)
	}
}

func testImportReportsPages(t *testing.T, l *local) {
	const file = "link,title,closed,text\nhttps://pages.example/a/,,,one\n" +
		"https://pages.example/a/index.html,,yes,two\nhttp://old.example/b,Old\u009b,,three\n/c,,,\n"
	if _, err := l.api.CreateSpace(t.Context(), "pages", "Pages"); err != nil {
		t.Fatal(err)
	}
	run := func(flags ...string) string {
		_, _, errs := command(t, file, append([]string{"import", "csv", "-", "--space", "pages"}, flags...)...)
		return errs
	}
	wantText(t, run("--dry-run"), "3 threads, because the space has no sites", "not a full URL", "-:5: /c\n")
	in, err := client.New(l.url, client.Options{Token: l.api.Token(), Space: "pages"})
	if err == nil {
		_, err = in.SetEmbedSettings(t.Context(), domain.EmbedSettings{Origins: []string{"https://pages.example"}})
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, errs := range []string{run("--dry-run"), run()} {
		wantText(t, errs, "merged: 1 thread", "locked: 1 thread", "placeholders: 1 comment", "--map-url OLD=NEW",
			"-:4: http://old.example/b “Old")
	}
	wantText(t, run("--map-url", "old.example"), "must have the form OLD=NEW")
	if errs := run("--map-url", "old.example=https://pages.example"); strings.Contains(errs, "warning") {
		t.Errorf("after mapping the link: %s", errs)
	}
}
