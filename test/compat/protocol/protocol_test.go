package protocol

import (
	"fmt"
	"go/ast"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/tools/go/packages"

	"ticketing/test/compat"
)

// enumerations names one member of each block of constants whose values are sent to other nodes.
var enumerations = []string{
	"control.JobBegin",
	"moderation.ImageStored",
	"node.exportEvents",
	"node.logTrimmed",
	"node.wholeNo",
	"placement.Assign",
	"replica.metaVersion",
	"store.KindMeta",
	"system.flagRetry",
	"system.isRequest",
	"users.throttleUnknown",
	"wire.OpSet",
}

// sizes share a block with an enumeration, but may change.
var sizes = []string{"maxExportFrame", "throttleKinds"}

// operationName matches the constants that hold a service's operation codes.
var operationName = regexp.MustCompile(`^op[A-Z]`)

var loadOnce = sync.OnceValues(func() ([]*packages.Package, error) {
	mode := packages.NeedName | packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesInfo
	return packages.Load(&packages.Config{Mode: mode}, "ticketing/actors/...", "ticketing/runtime/...", "ticketing/node")
})

func load(t *testing.T) []*packages.Package {
	t.Helper()
	all, err := loadOnce()
	if err != nil {
		t.Fatal(err)
	}
	if packages.PrintErrors(all) > 0 {
		t.Fatal("the packages do not compile")
	}
	return all
}

// An operation is a code with the handler that is registered for it.
type operation struct {
	code  *types.Const
	types string // the type arguments of the registration: the request and the reply
}

// operations finds the calls that register a handler: shard.Command and its relatives, and answer in package node.
func operations(pkg *packages.Package) []operation {
	var found []operation
	for _, file := range pkg.Syntax {
		for node := range ast.Preorder(file) {
			call, ok := node.(*ast.CallExpr)
			if !ok || len(call.Args) == 0 {
				continue
			}

			var argument ast.Expr
			switch {
			case pkg.TypesInfo.TypeOf(call).String() == "ticketing/runtime/shard.Handler":
				argument = call.Args[0]
			case pkg.Name == "node" && types.ExprString(call.Fun) == "answer":
				argument = call.Args[1]
			}
			code, ok := pkg.TypesInfo.Uses[identifier(argument)].(*types.Const)
			if !ok {
				continue
			}

			function := identifier(call.Fun)
			var names []string
			for typ := range pkg.TypesInfo.Instances[function].TypeArgs.Types() {
				names = append(names, types.TypeString(typ, (*types.Package).Name))
			}
			names = names[:min(len(names), 2)] // a third argument is the pointer to the request
			found = append(found, operation{code, strings.Join(names, " -> ")})
		}
	}
	return found
}

// identifier returns the name in an expression such as f, pkg.F or pkg.F[T], or nil for any other expression.
func identifier(expr ast.Expr) *ast.Ident {
	switch expr := expr.(type) {
	case *ast.Ident:
		return expr
	case *ast.SelectorExpr:
		return expr.Sel
	case *ast.IndexExpr:
		return identifier(expr.X)
	case *ast.IndexListExpr:
		return identifier(expr.X)
	}
	return nil
}

// A constant is a package-level constant with its declaration.
type constant struct {
	*types.Const
	spec  *ast.ValueSpec
	block *ast.GenDecl
}

func constants(pkg *packages.Package) []constant {
	var found []constant
	for _, file := range pkg.Syntax {
		for _, decl := range file.Decls {
			block, ok := decl.(*ast.GenDecl)
			if !ok {
				continue
			}
			for _, spec := range block.Specs {
				spec, ok := spec.(*ast.ValueSpec)
				if !ok {
					continue
				}
				for _, name := range spec.Names {
					if c, ok := pkg.Types.Scope().Lookup(name.Name).(*types.Const); ok {
						found = append(found, constant{c, spec, block})
					}
				}
			}
		}
	}
	return found
}

func describe(c *types.Const) string {
	return fmt.Sprintf("%s.%s = %s", c.Pkg().Name(), c.Name(), c.Val())
}

func TestProtocolNumbersStay(t *testing.T) {
	var offered []string
	for _, pkg := range load(t) {
		for _, op := range operations(pkg) {
			offered = append(offered, describe(op.code)+": "+op.types)
		}

		all := constants(pkg)
		for _, member := range all {
			if !slices.Contains(enumerations, pkg.Name+"."+member.Name()) {
				continue
			}
			for _, c := range all {
				if c.block == member.block && !slices.Contains(sizes, c.Name()) {
					offered = append(offered, describe(c.Const))
				}
			}
		}
	}

	compat.Keep(t, "protocol.txt", offered)
}

// A literal cannot be renumbered by a line that is inserted above it, and one file shows which numbers are free.
func TestOperationCodesAreDistinctLiterals(t *testing.T) {
	for _, pkg := range load(t) {
		registered := map[string]*types.Const{} // by value
		for _, op := range operations(pkg) {
			value := op.code.Val().String()
			if other := registered[value]; other != nil {
				t.Errorf("%s has the same code as %s", describe(op.code), other.Name())
			}
			registered[value] = op.code
		}
		if !strings.HasPrefix(pkg.PkgPath, "ticketing/actors/") {
			continue
		}

		for _, c := range constants(pkg) {
			if !operationName.MatchString(c.Name()) {
				continue
			}
			if registered[c.Val().String()] == nil {
				t.Errorf("%s has no handler that this test recognizes", describe(c.Const))
			}
			if len(c.spec.Values) != 1 || types.ExprString(c.spec.Values[0]) != c.Val().String() {
				t.Errorf("%s must be written as a decimal literal", describe(c.Const))
			}
			if filepath.Base(pkg.Fset.Position(c.Pos()).Filename) != "operations.go" {
				t.Errorf("%s belongs in operations.go", describe(c.Const))
			}
		}
	}
}
