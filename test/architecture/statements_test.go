package architecture

import (
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestConditionsAreReadable(t *testing.T) {
	forEachSourceFile(t, func(files *token.FileSet, file *ast.File) {
		for node := range ast.Preorder(file) {
			if advice := unclearCondition(node); advice != "" {
				t.Errorf("%s: %s", files.Position(node.Pos()), advice)
			}
		}
	})
}

// forEachSourceFile parses all Go files except tests.
func forEachSourceFile(t *testing.T, visit func(*token.FileSet, *ast.File)) {
	t.Helper()
	const root = "../.."
	checked := 0
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && slices.Contains([]string{".ci", ".git", "bin", "node_modules", "testdata"}, entry.Name()) {
			return fs.SkipDir
		}
		if filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return nil
		}

		files := token.NewFileSet()
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		visit(files, file)
		checked++
		return nil
	})
	if err != nil || checked < 1000 {
		t.Fatalf("checked %d files: %v", checked, err)
	}
}

func TestUnclearCondition(t *testing.T) {
	for header, want := range map[string]bool{
		"err := f(); err != nil":  false,
		"v, ok := m[k]; ok":       false,
		"q.err = f(); q.err != e": false,
		"a || (b && c)":           false,
		"f(); ok":                 true,
		"n++; n > 1":              true,
		"n += 2; n > 1":           true,
		"q.count = 1; q.full":     true,
		"a || b && c":             true,
		"a && b || c":             true,
	} {
		expr, err := parser.ParseExpr("func() { if " + header + " {} }")
		if err != nil {
			t.Fatal(err)
		}
		got := false
		for node := range ast.Preorder(expr) {
			got = got || unclearCondition(node) != ""
		}
		if got != want {
			t.Errorf("if %s: reported is %v, want %v", header, got, want)
		}
	}
}

// unclearCondition returns advice if an if header hides a statement, or if && meets || without parentheses.
func unclearCondition(node ast.Node) string {
	switch node := node.(type) {
	case *ast.IfStmt:
		if node.Init != nil && !testsResult(node.Cond, node.Init) {
			return "move the statement out of the if header"
		}
	case *ast.BinaryExpr:
		if node.Op == token.LOR && (isAnd(node.X) || isAnd(node.Y)) {
			return "put parentheses where && meets ||"
		}
	}
	return ""
}

func isAnd(expr ast.Expr) bool {
	binary, ok := expr.(*ast.BinaryExpr)
	return ok && binary.Op == token.LAND
}

// testsResult reports whether a statement is a plain assignment to something that the condition reads.
func testsResult(condition ast.Expr, statement ast.Stmt) bool {
	assignment, ok := statement.(*ast.AssignStmt)
	if !ok || (assignment.Tok != token.ASSIGN && assignment.Tok != token.DEFINE) {
		return false
	}
	for node := range ast.Preorder(condition) {
		expr, ok := node.(ast.Expr)
		if ok && anyMatches(assignment.Lhs, func(target string) bool { return target == sourceOf(expr) }) {
			return true
		}
	}
	return false
}

// sourceOf prints an expression. It avoids go/types, which would take longer to compile than these tests take to run.
func sourceOf(expr ast.Expr) string {
	switch expr := expr.(type) {
	case nil:
		return ""
	case *ast.Ident:
		return expr.Name
	case *ast.SelectorExpr:
		return sourceOf(expr.X) + "." + expr.Sel.Name
	case *ast.FuncLit:
		return "func"
	}

	var text strings.Builder
	_ = printer.Fprint(&text, token.NewFileSet(), expr) // a Builder does not fail
	return text.String()
}
