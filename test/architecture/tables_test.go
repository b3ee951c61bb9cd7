package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"
)

// TestTablesAreDistinct: two tables of one service under the same letter would read each other's values.
func TestTablesAreDistinct(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("..", "..", "actors", "*", "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	tables := 0
	letters := map[string]string{} // service and letter → table
	for _, path := range files {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(f, func(n ast.Node) bool {
			s, ok := n.(*ast.ValueSpec)
			if !ok || len(s.Values) != 1 || !isKeyPrefix(path, s.Names[0].Name) {
				return true
			}
			letter, ok := s.Values[0].(*ast.BasicLit)
			if !ok || letter.Kind != token.CHAR {
				return true
			}
			tables++
			key := filepath.Base(filepath.Dir(path)) + " " + letter.Value
			if other := letters[key]; other != "" {
				t.Errorf("%s: %s has the letter %s, which is %s's", path, s.Names[0].Name, letter.Value, other)
			}
			letters[key] = s.Names[0].Name
			return true
		})
	}
	if tables < 30 {
		t.Fatalf("only %d tables were found", tables)
	}
}

// isKeyPrefix reports whether a constant in a file names the first byte of a table's keys. The read model calls its
// tables kinds.
func isKeyPrefix(path, name string) bool {
	if filepath.Base(filepath.Dir(path)) == "query" {
		return strings.HasPrefix(name, "kind")
	}
	return strings.HasPrefix(name, "table")
}
