package main

import (
	"bytes"
	"io"
	"strings"
	"testing"
)

func TestExportImportAndDelete(t *testing.T) {
	server(t)
	succeed(t, "", "space", "create", "blog")
	runImport(t, 0, "csv", "id,link,author,status,text\n1,https://blog.example/a,Ann,approved,one\n"+
		"2,https://blog.example/a,Bob,rejected,two\n", "--space", "blog")
	refusal := fail(t, "", "space", "delete", "blog", "--confirm", "blog")
	if !strings.Contains(refusal, "Export the space") {
		t.Error(refusal)
	}
	code, export, errs := command(t, "", "export", "--space", "blog")
	if code != 0 || !strings.Contains(errs, "1 post, 2 comments") || !strings.Contains(export, `"type":"page"`) {
		t.Fatalf("exit code %d: %s%s", code, export, errs)
	}
	for where, text := range map[string]string{
		"the export":               errs,
		"the export's help":        succeed(t, "", "export", "--help"),
		"the deletion's help":      succeed(t, "", "space", "delete", "--help"),
		"the refused deletion":     refusal,
		"the unconfirmed deletion": fail(t, "", "space", "delete", "blog"),
	} {
		if !strings.Contains(text, "does not contain Moderation API items") || !strings.Contains(text, "a backup") {
			t.Errorf("%s does not say what an export omits: %s", where, text)
		}
	}

	truncated := export[:strings.LastIndex(export, `{"type":"end"`)]
	if errs := fail(t, truncated, "import", "jsonl", "-", "--space", "copy"); !strings.Contains(errs, "incomplete") {
		t.Error(errs)
	}
	if err := (&app{out: io.Discard, err: new(bytes.Buffer)}).copyExport(strings.NewReader(truncated)); err == nil {
		t.Error("export succeeds with a truncated response")
	}
	file := write(t, "blog.jsonl", "\ufeff"+strings.ReplaceAll(export, "\n", "\r\n"))
	_, preview, _ := command(t, "", "import", "jsonl", file, "--space", "copy", "--dry-run")
	if !strings.Contains(preview, "rejected") || !strings.Contains(preview, "0 users, 1 post, 2 comments") {
		t.Error(preview)
	}
	wantDryRuns(t, export)
	if out := succeed(t, "", "space", "list"); strings.Contains(out, "copy") {
		t.Errorf("a refused import or a dry run created the space: %s", out)
	}
	if s := runImport(t, 0, "jsonl", export, "--space", "copy"); s.Posts.New != 1 || s.Comments.New != 2 ||
		s.Import.IsZero() {
		t.Errorf("%+v", s)
	}
	wantNoChange(t, runImport(t, 0, "jsonl", export, "--space", "copy"))

	succeed(t, "", "space", "set", "blog", "--public")
	if errs := fail(t, export, "import", "jsonl", "-"); !strings.Contains(errs, "private in the export") {
		t.Error(errs)
	}
	if errs := fail(t, "", "space", "delete", "blog"); !strings.Contains(errs, "--confirm blog") {
		t.Error(errs)
	}
	succeed(t, "", "space", "delete", "blog", "--confirm", "blog")
	fail(t, "", "export", "--space", "blog")
}

// wantDryRuns checks the previews of an export of this server, and of one whose users come from another.
func wantDryRuns(t *testing.T, export string) {
	t.Helper()
	if _, out, _ := command(t, export, "import", "jsonl", "-", "--dry-run"); !strings.Contains(out, " 0 new") {
		t.Error(out)
	}
	const stranger = `{"type":"export","version":2}
{"type":"user","id":"0d8g38g88vz00mpm4aw6ne0za4","name":"Another Ann","handle":"Ann"}
{"type":"end","records":1}`
	_, out, errs := command(t, stranger, "import", "jsonl", "-", "--dry-run")
	if !strings.Contains(out, "1 new: 1 user") || !strings.Contains(errs, "@Ann is taken") {
		t.Error(out, errs)
	}
	if _, _, errs := command(t, stranger, "import", "jsonl", "-"); !strings.Contains(errs, "@Ann is @another_ann") {
		t.Error(errs)
	}
	for _, flags := range [][]string{nil, {"--dry-run"}} {
		errs := fail(t, "\n", append([]string{"import", "jsonl", "-"}, flags...)...)
		if !strings.Contains(errs, "empty") {
			t.Error(errs)
		}
	}
}
