package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"ticketing/domain"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/checkout"
)

// Code may check only for the format after the last release's. CONTRIBUTING.md says how to raise the floor.
func TestThereIsOneGateConstant(t *testing.T) {
	files, err := filepath.Glob(checkout.Path("domain/*.go"))
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}

	gate := regexp.MustCompile(`^(Format\d+|\w+Format)$`)
	allowed := map[string]bool{"FirstFormat": true, "FloorFormat": true}
	allowed["Format"+strconv.Itoa(domain.FloorFormat+1)] = true
	for _, file := range files {
		f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(f) {
			if spec, ok := n.(*ast.ValueSpec); ok {
				for _, name := range spec.Names {
					if name.IsExported() && gate.MatchString(name.Name) && !allowed[name.Name] {
						t.Errorf("domain.%s is a second gate constant", name.Name)
					}
				}
			}
		}
	}

	if newest := wire.Formats().Newest; newest > domain.FloorFormat+1 {
		t.Errorf("format %d is more than one above the floor, %d", newest, domain.FloorFormat)
	}
}
