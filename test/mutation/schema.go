package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
)

// activeMutantEnv holds the ID of the mutant that is active in a shared build. Child processes inherit it.
const activeMutantEnv = "ACTIVE_MUTANT"

// A schema is a source file that contains several mutants, so that they share one compilation. A mutated function
// starts with a branch for each of its mutants, and then continues with its original body:
//
//	func limit(n int) int {
//		if mutant7 { return func(n int) int { return n }(n) }
//		return min(n, 10)
//	}
//
// Unlike a block, the function literal keeps the parameters, the results and the labels in the body's own scope.
type schema struct {
	original *goFile        // nil if the file is not Go source
	branches map[int]string // by the index of the function
	ids      []int
}

func newSchema(path, text string) *schema {
	return &schema{original: parseGo(path, text), branches: map[int]string{}}
}

// add adds a mutated version of the file. It returns false if the mutant needs a build of its own.
func (s *schema) add(id int, text string) bool {
	if s.original == nil {
		return false
	}

	mutated := parseGo(s.original.path, text)
	if mutated == nil || !slices.Equal(mutated.outsideBodies(), s.original.outsideBodies()) {
		return false
	}

	branches := map[int]string{}
	for i, f := range mutated.functions {
		body := mutated.textOf(f.Body)
		if body == s.original.textOf(s.original.functions[i].Body) {
			continue
		}

		// recover has no effect in a function that a deferred function calls.
		if strings.Contains(body, "recover()") || shadowsOwnTypes(f) {
			return false
		}
		branches[i] = fmt.Sprintf("if mutant%d { %s };", id, mutated.callAndReturn(f))
	}

	for i, branch := range branches {
		s.branches[i] += branch
	}
	s.ids = append(s.ids, id)
	return true
}

// source returns the file with all of its mutants.
func (s *schema) source() string {
	var out strings.Builder
	file := s.original
	next := file.syntax.Name.End()
	out.WriteString(file.between(file.syntax.FileStart, next) + `; import mutantOS "os"`)

	for i, f := range file.functions {
		if branches, ok := s.branches[i]; ok {
			start := f.Body.Lbrace + 1
			out.WriteString(file.between(next, start) + branches + file.lineDirective(start))
			next = start
		}
	}
	out.WriteString(file.between(next, file.syntax.FileEnd))

	for _, id := range s.ids {
		fmt.Fprintf(&out, "\nvar mutant%d = mutantOS.Getenv(%q) == \"%d\"\n", id, activeMutantEnv, id)
	}
	return out.String()
}

// shadowsOwnTypes reports whether a signature such as (shard shard.ID) cannot be repeated in the function's body.
func shadowsOwnTypes(f *ast.FuncDecl) bool {
	declared := map[string]bool{}
	var used []string
	for _, list := range []*ast.FieldList{f.Recv, f.Type.Params, f.Type.Results} {
		if list == nil {
			continue
		}

		for _, field := range list.List {
			for _, name := range field.Names {
				declared[name.Name] = true
			}
			for node := range ast.Preorder(field.Type) {
				if name, ok := node.(*ast.Ident); ok {
					used = append(used, name.Name)
				}
			}
		}
	}
	return slices.ContainsFunc(used, func(name string) bool { return declared[name] })
}

// A goFile is a parsed source file.
type goFile struct {
	path      string
	text      string
	positions *token.FileSet
	syntax    *ast.File
	functions []*ast.FuncDecl // only those with a body
}

// parseGo returns nil if text is not valid Go.
func parseGo(path, text string) *goFile {
	positions := token.NewFileSet()
	syntax, err := parser.ParseFile(positions, path, text, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}

	file := &goFile{path: path, text: text, positions: positions, syntax: syntax}
	for _, declaration := range syntax.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil {
			file.functions = append(file.functions, f)
		}
	}
	return file
}

func (g *goFile) between(start, end token.Pos) string {
	return g.text[start-g.syntax.FileStart : end-g.syntax.FileStart]
}

func (g *goFile) textOf(n ast.Node) string { return g.between(n.Pos(), n.End()) }

// outsideBodies returns the text before, between and after the bodies of the functions.
func (g *goFile) outsideBodies() []string {
	var parts []string
	next := g.syntax.FileStart
	for _, f := range g.functions {
		parts = append(parts, g.between(next, f.Body.Pos()))
		next = f.Body.End()
	}
	return append(parts, g.between(next, g.syntax.FileEnd))
}

// lineDirective makes compiler errors and stack traces show the position that the following code has in this file.
func (g *goFile) lineDirective(pos token.Pos) string {
	p := g.positions.Position(pos)
	return fmt.Sprintf("/*line :%d:%d*/", p.Line, p.Column)
}

// callAndReturn returns statements that run f's body as a function literal, and return its results.
func (g *goFile) callAndReturn(f *ast.FuncDecl) string {
	fields := f.Type.Params.List
	if f.Recv != nil {
		fields = slices.Concat(f.Recv.List, fields)
	}

	var parameters, arguments []string
	for _, field := range fields {
		typeName := g.textOf(field.Type)
		if variadic, ok := field.Type.(*ast.Ellipsis); ok {
			typeName = "[]" + g.textOf(variadic.Elt)
		}

		for _, name := range field.Names {
			if name.Name != "_" {
				parameters = append(parameters, name.Name+" "+typeName)
				arguments = append(arguments, name.Name)
			}
		}
	}

	results := f.Type.Params.End()
	call := fmt.Sprintf("func(%s)%s%s(%s)", strings.Join(parameters, ", "), g.lineDirective(results),
		g.between(results, f.End()), strings.Join(arguments, ", "))
	if f.Type.Results == nil {
		return call + "; return"
	}
	return "return " + call
}
