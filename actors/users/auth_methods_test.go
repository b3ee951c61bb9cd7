package users

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"testing"
	"time"
)

// Sessions are created only by createSession. Every caller has to check the second factor first.
func TestEverySessionIsAuthenticated(t *testing.T) {
	files, _ := filepath.Glob("*.go")
	callers := 0
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, decl := range file.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok || fn.Body == nil {
				continue
			}
			checked := false
			ast.Inspect(fn.Body, func(n ast.Node) bool {
				id, _ := n.(*ast.Ident)
				checked = checked || id != nil && id.Name == "authenticate"
				if sel, ok := n.(*ast.SelectorExpr); ok && sel.Sel.Name == "createSession" {
					if callers++; !checked {
						t.Errorf("%s opens a session without calling authenticate", fn.Name.Name)
					}
				}
				return true
			})
		}
	}
	if callers == 0 {
		t.Error("found no function that opens a session")
	}
}

// The guide states these numbers.
func TestThrottleBoundsGuesses(t *testing.T) {
	start := time.Unix(1_700_000_000, 0)
	var limit throttle
	var perDay [2]int
	for now := start; now.Sub(start) < 48*time.Hour; now = now.Add(limit.wait(now)) {
		limit.fail(now)
		perDay[now.Sub(start)/(24*time.Hour)]++
	}
	if perDay != [2]int{34, 24} {
		t.Errorf("guesses per day: %v", perDay)
	}
}
