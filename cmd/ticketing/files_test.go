package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"ticketing/client"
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
		const want = "1 caught, 0 missed, 0 wrongly stopped, 1 passed\nrows without a text or a label are left out: 1\n"
		if out := succeed(t, "", with(flags)...); !strings.Contains(out, want) {
			t.Errorf("%s: %s", flags, out)
		}
	}
	for flags, want := range map[string]string{"--label score": "--bad or --threshold", "--threshold 50": "up to 1"} {
		if said := fail(t, "", with(flags)...); !strings.Contains(said, want) {
			t.Errorf("%s: %s", flags, said)
		}
	}
}

func TestTableIsNoJSONLines(t *testing.T) {
	for first, table := range map[string]bool{"id,text": true, `"id";"text"`: true,
		`{"a":1,"b":2}`: false, "// a, b": false} {
		if err := otherKind([]byte(first)); (err != nil) != table {
			t.Errorf("%s: %v", first, err)
		}
	}
}

// A text that the rules have judged is corrected by a later file, too, and judged anew.
func TestImportOfCorrectedTexts(t *testing.T) {
	l := server(t)
	const rows = `{"type":"post","key":"p","title":"Peas","body":"They WORD."}
{"type":"comment","key":"c","post":"p","text":"Mine WORD as well."}`
	for i, word := range []string{"grow", "climb", "climb"} {
		s := decode[importSummary](t, succeed(t, strings.ReplaceAll(rows, "WORD", word), "import", "jsonl", "-", "--json"))
		if s.Posts.Changed != i%2 || s.Comments.Changed != i%2 {
			t.Fatalf("file %d: %+v", i, s)
		}
		for end, tick := time.Now().Add(2*time.Minute), time.Tick(10*time.Millisecond); ; <-tick {
			found, err := l.api.Search(t.Context(), word, client.Page{})
			if err != nil || time.Now().After(end) {
				t.Fatalf("%s: %+v, %v", word, found, err)
			}
			if len(found.Items) == 2 {
				break
			}
		}
	}
}
