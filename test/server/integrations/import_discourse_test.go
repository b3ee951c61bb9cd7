package integrations_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/tool"
)

func convertDiscourse(t *testing.T, path string) (rows, notes string, err error) {
	var stderr strings.Builder
	script := exec.CommandContext(t.Context(), "python3", "-B", "../../../examples/discourse/to_jsonl.py",
		"--site", "https://old.example", path)
	script.Stderr = &stderr
	out, err := script.Output()
	return string(out), stderr.String(), err
}

func TestDiscourseForumMovesIn(t *testing.T) {
	tool.Need(t, "python3")
	t.Parallel()
	s := testserver.Start(t)
	rows, notes, err := convertDiscourse(t, "testdata/discourse")
	if err != nil {
		t.Fatal(err, notes)
	}
	assert.Contains(t, "the notes", notes, "private topics, which are left out: 1")

	assert.Equal(t, "new rows", importNDJSON(s, rows).Created, 7)
	assert.Equal(t, "new rows of a second import", importNDJSON(s, rows).Created, 0)
	assert.Equal(t, "the topics", filedTopics(s), []string{
		"About the Tours category: Tours []",
		"Hello:  []",
		"Tubeless tires: Räder & Reifen [gravel how-to]",
	})

	topic := must(s.Operator.CategoryTopics(s.Ctx, "rader-reifen", client.Page{})).Items[0].Post
	s.Get("", "/posts/"+topic.ID.String()).Want(200, "2024-03-01T10:02", "<blockquote", "— ann", "ben_b",
		"<code>$p_1 * 2$</code>", "[quote] &lt;b&gt;stays&lt;/b&gt;", "2 * 3",
		`href="https://old.example/uploads/short-url/abc.png"`).Lacks("[/quote]", "[code]", "deleted by author")
}

func TestLongDiscoursePostContinuesInReplies(t *testing.T) {
	tool.Need(t, "python3")
	t.Parallel()
	s := testserver.Start(t)
	var code strings.Builder
	for line := range 3000 {
		fmt.Fprintf(&code, "line %d;\n", line)
	}
	file := filepath.Join(t.TempDir(), "post.json")
	post := must(json.Marshal(map[string]any{
		"id": 1, "topic_id": 1, "post_number": 1, "created_at": "2024-03-01T10:00:00Z",
		"raw": "```" + strings.Repeat("a code span ", 10) + "```\n\n```\n" + code.String() + "```",
	}))
	must(0, os.WriteFile(file, post, 0o600))

	rows, _, err := convertDiscourse(t, file)
	result := importNDJSON(s, must(rows, err))
	page := s.Get("", "/posts/"+result.Items[0].ID.String()).Want(200, "line 2999;").Lacks("```")
	assert.Equal(t, "failed rows", result.Failed, 0)
	assert.Equal(t, "blocks of code", strings.Count(page.Body, "<pre"), 3)
}

func TestDiscourseBlockTagsMayShareALine(t *testing.T) {
	tool.Need(t, "python3")
	t.Parallel()
	file := filepath.Join(t.TempDir(), "post.json")
	post := must(json.Marshal(map[string]any{
		"id": 1, "topic_id": 1, "post_number": 1, "created_at": "2024-03-01T10:00:00Z",
		"raw": "<pre>\na |</pre>\nprose\n<pre>b\n</pre> more\n$$\nc$$",
	}))
	must(0, os.WriteFile(file, post, 0o600))

	rows, _, err := convertDiscourse(t, file)
	assert.Contains(t, "the rows", must(rows, err), `~~~~\na |\n~~~~\nprose\n~~~~\nb\n~~~~\nmore\n~~~~latex\nc\n~~~~"`)
}

func TestDiscourseScriptNamesABrokenFile(t *testing.T) {
	tool.Need(t, "python3")
	t.Parallel()
	for _, content := range []string{"<html>", "[1]", `{"post_number": 1}`, `{"id": 1, "post_number": 1}`} {
		file := filepath.Join(t.TempDir(), "broken.json")
		must(0, os.WriteFile(file, []byte(content), 0o600))

		rows, notes, err := convertDiscourse(t, file)
		if err == nil || rows != "" || !strings.HasPrefix(notes, file) {
			t.Errorf("%s: %v, %q, %q", content, err, rows, notes)
		}
	}
}
