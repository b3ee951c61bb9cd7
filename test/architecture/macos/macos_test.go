package macos

import (
	"os"
	"testing"

	"golang.org/x/tools/go/packages"

	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

// TestCompilesForMacOS checks only the types, because compiling would take minutes.
func TestCompilesForMacOS(t *testing.T) {
	racerun.Skip(t, "type-checks only, with one goroutine of ours")
	shortrun.Skip(t, "type-checks the server and its dependencies")
	all, err := packages.Load(&packages.Config{
		Mode: packages.NeedName | packages.NeedCompiledGoFiles | packages.NeedImports | packages.NeedDeps |
			packages.NeedTypes | packages.NeedTypesSizes | packages.NeedSyntax,
		Env: append(os.Environ(), "GOOS=darwin", "CGO_ENABLED=0"),
	}, "ticketing/cmd/ticketing")
	if err != nil {
		t.Fatal(err)
	}
	packages.Visit(all, nil, func(p *packages.Package) {
		for _, err := range p.Errors {
			t.Error(err)
		}
	})
}
