package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
)

// A replica can stop between two calls of Shard.Local, so a nil check of one call does not protect the next one.
// Test harnesses are checked too, because their goroutines run during a shutdown.
func TestLocalReplicaIsLoadedOnce(t *testing.T) {
	for _, dir := range []string{"actors", "node", "runtime"} {
		err := filepath.WalkDir("../../"+dir, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(path) != ".go" {
				return err
			}
			if strings.HasSuffix(path, "_test.go") && entry.Name() != "harness_test.go" {
				return nil
			}
			files := token.NewFileSet()
			file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			ast.PreorderStack(file, nil, func(n ast.Node, parents []ast.Node) bool {
				if !isLocalCall(n) {
					return true
				}
				switch parents[len(parents)-1].(type) {
				case *ast.AssignStmt, *ast.BinaryExpr:
				default:
					t.Errorf("%s: assign the result of Local, and check it for nil", files.Position(n.Pos()))
				}
				return true
			})
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func isLocalCall(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok || len(call.Args) > 0 {
		return false
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	return ok && method.Sel.Name == "Local"
}
