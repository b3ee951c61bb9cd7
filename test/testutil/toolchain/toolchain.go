// Package toolchain creates and builds plugins as an author does, outside the repository, with the compilers that
// .ci/deps installs.
package toolchain

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/checkout"
	"ticketing/test/testutil/tool"
)

var setPath = sync.OnceValue(func() error {
	dirs := []string{checkout.Path(".ci/rust/bin"), checkout.Path(".ci/assemblyscript/node_modules/.bin"),
		os.Getenv("PATH")}
	return os.Setenv("PATH", strings.Join(dirs, string(os.PathListSeparator)))
})

// Need is [tool.Need] for the compilers of C, Rust and AssemblyScript.
func Need(tb testing.TB) {
	tb.Helper()
	tool.Need(tb, "clang", "wasm-ld", "cargo", ".ci/assemblyscript/node_modules/.bin/asc")
}

// Use puts the compilers on the PATH for the rest of the process.
func Use(tb testing.TB) {
	tb.Helper()
	if err := setPath(); err != nil {
		tb.Fatal(err)
	}
}

// Project creates a plugin named "guest" from a language's template, copies the files of the directory overlay over it,
// and returns its directory. An overlay with its own manifest also discards the template's tests and configuration.
func Project(tb testing.TB, lang, overlay string) string {
	tb.Helper()
	dir := filepath.Join(tb.TempDir(), "guest")
	if _, err := authoring.New(dir, lang); err != nil {
		tb.Fatal(err)
	}
	if _, err := os.Stat(filepath.Join(overlay, abi.ManifestFile)); err == nil {
		err := errors.Join(os.Remove(filepath.Join(dir, abi.GoldenFile)), os.Remove(filepath.Join(dir, abi.ConfigFile)))
		if err != nil {
			tb.Fatal(err)
		}
	}
	err := fs.WalkDir(os.DirFS(overlay), ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(overlay, path))
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(dir, path), content, 0o644)
	})
	if err != nil {
		tb.Fatal(err)
	}
	return dir
}

// Build returns the module of the plugin in dir.
func Build(tb testing.TB, dir string) []byte {
	tb.Helper()
	Use(tb)
	built, err := authoring.Build(tb.Context(), dir)
	if err != nil {
		tb.Fatal(err)
	}
	module, err := os.ReadFile(built.Path)
	if err != nil {
		tb.Fatal(err)
	}
	return module
}
