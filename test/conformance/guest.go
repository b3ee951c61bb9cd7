package conformance

import (
	"os"
	"path/filepath"
	"testing"

	"ticketing/plugins/abi"
	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/toolchain"
)

// Module returns a language's guest with its manifest in it. The one in Go is built: it is too big to be
// committed, and Go is there. Guests in other languages than Go and C replace the source of a new plugin.
func Module(t testing.TB, lang string) []byte {
	t.Helper()
	dir := checkout.Path("test/conformance/" + lang)
	if lang != "go" && lang != "c" {
		return toolchain.Build(t, toolchain.Project(t, lang, dir))
	}
	manifest, err := abi.ReadManifest(os.DirFS(dir))
	if err != nil {
		t.Fatal(err)
	}
	var code []byte
	if lang == "go" {
		code = hosttest.BuildGo(t, dir)
	} else if code, err = os.ReadFile(filepath.Join(dir, "guest.wasm")); err != nil {
		t.Fatal(err)
	}
	module, err := abi.AppendManifest(code, manifest)
	if err != nil {
		t.Fatal(err)
	}
	return module
}
