package authoring

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func newPlugin(t *testing.T, lang string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "my-rule")
	if _, err := New(dir, lang); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestMissingToolchainsNameTheInstallCommand(t *testing.T) {
	const noTarget = "error[E0463]: can't find crate for `core`\n" +
		"  = note: the `wasm32-unknown-unknown` target may not be installed"
	for _, tc := range []struct{ lang, tool, stderr, want string }{
		{"rust", "", "", "cargo is not installed; get Rust from https://rustup.rs"},
		{"rust", "cargo", noTarget, "is not installed; run: rustup target add wasm32-unknown-unknown"},
		{"rust", "cargo", "error: linker `rust-lld` not found", "apt-get install lld"},
		{"assemblyscript", "", "", "node is not installed"},
		{"assemblyscript", "node", "", "compiler is not installed; run: npm install --prefix"},
	} {
		bin := t.TempDir()
		t.Setenv("PATH", bin)
		t.Setenv("STDERR", tc.stderr)
		if tc.tool != "" {
			script := "#!/bin/sh\necho \"$STDERR\" >&2\nexit 1\n"
			if err := os.WriteFile(filepath.Join(bin, tc.tool), []byte(script), 0o755); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := Build(t.Context(), newPlugin(t, tc.lang)); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s with %q: got %v, want %q", tc.lang, tc.tool, err, tc.want)
		}
	}
}

func TestLanguageIsDetected(t *testing.T) {
	for _, lang := range Languages() {
		if got, err := languageOf(newPlugin(t, lang)); err != nil || got.name != lang {
			t.Errorf("%s is detected as %q: %v", lang, got.name, err)
		}
	}
	dir := newPlugin(t, "rust")
	if err := os.WriteFile(filepath.Join(dir, "main.go"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := languageOf(dir); err == nil || !strings.Contains(err.Error(), "both main.go and Cargo.toml") {
		t.Errorf("two languages: %v", err)
	}
	if _, err := languageOf(t.TempDir()); err == nil || !strings.Contains(err.Error(), "no source files") {
		t.Errorf("an empty directory: %v", err)
	}
}
