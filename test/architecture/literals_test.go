package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
)

func TestLiteralsHaveOneFieldPerLine(t *testing.T) {
	forEachSourceFile(t, func(files *token.FileSet, file *ast.File) {
		for _, position := range crowdedLiterals(files, file) {
			t.Errorf("%s: write one field per line in a literal that spans lines", position)
		}
	})
}

func TestCrowdedLiterals(t *testing.T) {
	for source, want := range map[string]int{
		"T{A: 1, B: 2}":                   0,
		"T{\nA: 1,\nB: 2,\n}":             0,
		"[]T{\n{A: 1, B: 2,\nC: 3},\n}":   0,
		"T{A: 1, B: 2,\nC: 3}":            1,
		"T{\nA: U{B: 2, C: 3,\nD: 4},\n}": 1,
	} {
		files := token.NewFileSet()
		expr, err := parser.ParseExprFrom(files, "", source, 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(crowdedLiterals(files, expr)); got != want {
			t.Errorf("%q: got %d reports, want %d", source, got, want)
		}
	}
}

// crowdedLiterals finds the struct literals that span lines and have two fields on one. It skips the rows of tables,
// which are the literals without a type.
func crowdedLiterals(files *token.FileSet, root ast.Node) (found []token.Position) {
	line := func(p token.Pos) int { return files.Position(p).Line }
	ast.Inspect(root, func(node ast.Node) bool {
		literal, ok := node.(*ast.CompositeLit)
		if !ok {
			return true
		}
		if literal.Type == nil || line(literal.Lbrace) == line(literal.Rbrace) {
			return false
		}

		for i := 1; i < len(literal.Elts); i++ {
			if isField(literal.Elts[i]) && line(literal.Elts[i].Pos()) == line(literal.Elts[i-1].End()) {
				found = append(found, files.Position(literal.Pos()))
				break
			}
		}
		return true
	})
	return found
}

func isField(element ast.Expr) bool {
	pair, ok := element.(*ast.KeyValueExpr)
	if !ok {
		return false
	}
	_, named := pair.Key.(*ast.Ident)
	return named
}
