package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/upload"
)

// Labels may be scores or names, and rows without one are counted.
func TestLabelsOfDataSets(t *testing.T) {
	file := filepath.Join(t.TempDir(), "texts.csv")
	const rows = "CONTENT;score;name\nso daft;0,89;TOXIC\nso nice;0.1;fine\nnobody looked;;\n"
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	with := func(flags string) []string {
		return append([]string{"plugin", "test", "../../plugins/rules/blocklist/blocklist.wasm", "--data", file,
			"--config", `{"match": [["daft"]]}`}, strings.Fields(flags)...)
	}
	for _, flags := range []string{"--label score --threshold 0.5", "--label name --bad insult,toxic"} {
		const want = "1 true positive, 0 false negatives, 0 false positives, 1 true negative\nrows skipped for a missing text or label: 1\n"
		if out := succeed(t, "", with(flags)...); !strings.Contains(out, want) {
			t.Errorf("%s: %s", flags, out)
		}
	}
	for flags, want := range map[string]string{"--label score": "--bad or --threshold", "--threshold 50": "at most 1"} {
		if said := fail(t, "", with(flags)...); !strings.Contains(said, want) {
			t.Errorf("%s: %s", flags, said)
		}
	}
}

// A text that the rules have judged is corrected by a later file, too, and judged anew.
func TestImportOfCorrectedTexts(t *testing.T) {
	l := server(t)
	const rows = `{"type":"post","key":"p","title":"Peas","body":"They WORD."}
{"type":"comment","key":"c","post":"p","text":"Mine WORD as well."}`
	for i, word := range []string{"grow", "climb", "climb"} {
		s := decode[upload.Summary](t, succeed(t, strings.ReplaceAll(rows, "WORD", word), "import", "jsonl", "-", "--json"))
		if s.Posts.Changed != i%2 || s.Comments.Changed != i%2 {
			t.Fatalf("file %d: %+v", i, s)
		}
		for _, hit := range found(t, l, word, 2) {
			if hit.Post != nil && !hit.Post.EditedAt.IsZero() || hit.Comment != nil && !hit.Comment.EditedAt.IsZero() {
				t.Errorf("readers hear of an edit: %+v, %+v", hit.Post, hit.Comment)
			}
		}
	}
}

// An answer whose comment was refused at first goes below it with the mended file, unless that makes a circle. The
// format of texts is corrected, too.
func TestImportOfMendedFile(t *testing.T) {
	l := server(t)
	const rows = `{"type":"post","key":"p","title":"Peas","format":"FORMAT","status":"approved"}
{"type":"comment","key":"a","post":"p","text":"peas 1","createdAt":"DAY","status":"approved"}
{"type":"comment","key":"b","post":"p","text":"peas 2","parent":"a","createdAt":"2015-03-24","status":"approved"}
{"type":"comment","key":"c","post":"p","text":"peas 3","format":"FORMAT","createdAt":"2015-03-25","status":"approved"}`
	file := func(day, format string) string {
		return strings.NewReplacer("DAY", day, "FORMAT", format).Replace(rows)
	}
	if code, _, said := command(t, file("03/04/2015", "text"), "import", "jsonl", "-"); code != exitPartly {
		t.Fatalf("%d, %s", code, said)
	}
	mended := file("2015-03-04", "markdown")
	s := decode[upload.Summary](t, succeed(t, mended, "import", "jsonl", "-", "--json"))
	if s.Posts.Changed != 1 || s.Comments.Changed != 2 {
		t.Fatalf("mended: %+v", s)
	}
	var by [4]client.Comment // by the number in their texts
	markdown := false
	for _, hit := range found(t, l, "peas", 4) {
		if c := hit.Comment; c != nil {
			by[c.Text[5]-'0'] = *c
		} else {
			markdown = hit.Post.Format == domain.Markdown
		}
	}
	if by[2].ParentID != by[1].ID || by[3].Format != domain.Markdown || !markdown {
		t.Fatalf("the comments are %+v, and the post is Markdown: %t", by, markdown)
	}
	circle := strings.Replace(mended, `"key":"a",`, `"key":"a","parentId":"`+by[2].ID.String()+`",`, 1)
	for _, again := range []string{mended, circle} {
		if s := decode[upload.Summary](t, succeed(t, again, "import", "jsonl", "-", "--json")); s.Comments.Changed > 0 {
			t.Errorf("again: %+v", s)
		}
	}
}

// The post that stands for a page is hardly more than its link. If a rule held it, nobody would see its comments.
func TestImportJudgesNoPages(t *testing.T) {
	l := server(t)
	succeed(t, "link,text,status\nhttps://garden.example/peas,Peas climb.,spam\n", "import", "csv", "-", "--judge")
	found(t, l, "climb", 1)
}

// found returns the hits of a search, of which there must be n.
func found(t *testing.T, l *local, text string, n int) []client.Hit {
	t.Helper()
	hits, err := l.api.Search(t.Context(), text, client.Page{})
	if err != nil || len(hits.Items) != n {
		t.Fatalf("%s: %+v, want %d hits: %v", text, hits, n, err)
	}
	return hits.Items
}
