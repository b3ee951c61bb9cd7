package main

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// TestLargeModulesAreDescribed: also of a module that most servers do not take, inspect says what is in it.
func TestLargeModulesAreDescribed(t *testing.T) {
	large := slices.Concat(hosttest.HoldAll, []byte{0, 0x85, 0x80, 0xc0, 4, 4}, []byte("name"),
		make([]byte, domain.DefaultModuleSize+1<<20)) // a section of 9 MiB that no machine reads
	module := filepath.Join(t.TempDir(), "large.wasm")
	if err := os.WriteFile(module, large, 0o644); err != nil {
		t.Fatal(err)
	}
	var out, errs bytes.Buffer
	if code := run([]string{"plugin", "inspect", module}, nil, &out, &errs); code != 0 ||
		!strings.Contains(out.String(), "too large for most servers") || !strings.Contains(out.String(), "tk_eval") {
		t.Errorf("exit code %d\n%s%s", code, &out, &errs)
	}

	const warning = "warning: the module is 9.0 MiB, and a server accepts at most 8 MiB by default"
	if code, _, stderr := command(t, "", "plugin", "test", module); code != 0 || !strings.Contains(stderr, warning) {
		t.Errorf("plugin test: exit code %d\n%s", code, stderr)
	}
}
