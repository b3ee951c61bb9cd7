package doctable

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"
)

// Write replaces the marked table, and leaves the rest of the document unchanged.
func TestWrite(t *testing.T) {
	path := filepath.Join(t.TempDir(), "doc.md")
	const before, after = "# Title\n\n<!-- begin b: made so -->\n",
		"<!-- end b -->\n\n<!-- begin a -->\nkept\n<!-- end a -->\n"
	if err := os.WriteFile(path, []byte(before+"| old |\n"+after), 0o600); err != nil {
		t.Fatal(err)
	}
	table := Table{Path: path, Name: "b", Head: []string{"one", "two"}}
	table.Add("a|b", "<x> *y*\nz")
	for range 2 {
		table.Write(t)
		table.Check(t)
	}
	const want = before + "| one | two |\n|---|---|\n| a\\|b | \\<x> \\*y\\* z |\n" + after
	if got, err := os.ReadFile(path); err != nil || string(got) != want {
		t.Errorf("%v\n%s\nwant\n%s", err, got, want)
	}
}

// A table with overlong rows is rendered as a list, with the same cells in the same order.
func TestLongRowsAreAList(t *testing.T) {
	table := Table{Head: []string{"what", "how", "why"}}
	table.Add("a short row", "is", "one")
	long := strings.Repeat("word ", 23)
	table.Add("a long one", "has", long+"<end>")
	const want = "*what · how · why*\n\n* **a short row** · is · one\n* **a long one** · has · "
	got := string(table.markdown())
	if !strings.HasPrefix(got, want) || !strings.HasSuffix(got, "\n  word word word word \\<end>\n") {
		t.Errorf("%q", got)
	}
	for line := range strings.Lines(got) {
		if n := utf8.RuneCountInString(strings.TrimSuffix(line, "\n")); n > width {
			t.Errorf("%d characters: %s", n, line)
		}
	}
}

// The first differing line is reported, even if the tables have different lengths.
func TestFirstDifference(t *testing.T) {
	for _, tc := range [][3]string{
		{"a\nb", "a\nb", ""},
		{"a\nb", "a\nc", "it says: b\nit saw:  c"},
		{"a", "a\nc", "it says: \nit saw:  c"},
	} {
		if got := firstDifference([]byte(tc[0]), []byte(tc[1])); got != tc[2] {
			t.Errorf("%q, %q: %q", tc[0], tc[1], got)
		}
	}
}
