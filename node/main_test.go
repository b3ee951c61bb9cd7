package node

import (
	"fmt"
	"os"
	"testing"

	"ticketing/plugins/compile"
	"ticketing/plugins/host"
)

// compiled is the compilation cache directory. The nodes of all tests share it, so each rule is compiled only once.
var compiled string

// goldenCache is shared by the nodes of all tests.
var goldenCache host.GoldenCache

// passwordMemory, in KiB, makes password hashes cheap.
const passwordMemory = 2048

// TestMain lets the test binary act as the compiler process, as the ticketing binary does.
func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == "compile" {
		os.Exit(compile.Child(os.Args[2:], os.Stdin, os.Stdout, os.Stderr))
	}
	os.Exit(test(m))
}

func test(m *testing.M) int {
	var err error
	if compiled, err = os.MkdirTemp("", "ticketing-compiled-"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(compiled)

	code := m.Run()
	if left := runningNodes(); code == 0 && left > 0 {
		fmt.Fprintf(os.Stderr, "FAIL: the tests did not close %d of their nodes\n", left)
		return 1
	}
	return code
}

// compiler returns a compiler that uses the shared cache directory.
func compiler() *compile.Compiler {
	self, err := os.Executable()
	if err != nil {
		panic(err)
	}
	c, err := compile.New(compiled, self, "compile")
	if err != nil {
		panic(err)
	}
	return c
}
