package authoring

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
)

const rustTarget = "wasm32-unknown-unknown"

// compileRust builds with cargo. It uses the crate's own target directory, so rebuilds are incremental.
func compileRust(ctx context.Context, j job) ([]byte, error) {
	if _, err := exec.LookPath("cargo"); err != nil {
		return nil, errors.New("cargo is not installed; get Rust from https://rustup.rs and run: rustup target add " +
			rustTarget + " (on Debian or Ubuntu: apt-get install cargo libstd-rust-dev-wasm32 lld)")
	}
	c := exec.CommandContext(ctx, "cargo", "build", "--lib", "--release", "--quiet", "--target", rustTarget,
		"--message-format", "json-render-diagnostics")
	var diagnostics strings.Builder
	c.Dir = j.dir
	c.Stderr = &diagnostics
	if err := remapPaths(ctx, c); err != nil {
		return nil, err
	}
	messages, err := c.Output()
	if err != nil {
		return nil, cargoError(diagnostics.String(), err)
	}
	warnOfOutput("cargo", diagnostics.String(), j.warn)

	path := wasmArtifact(messages)
	if path == "" {
		return nil, fmt.Errorf(`cargo built no WebAssembly module; add crate-type = ["cdylib"] under [lib] in %s`,
			filepath.Join(j.dir, "Cargo.toml"))
	}
	return ReadModule(path)
}

// cargoError replaces the hundreds of errors that an incomplete toolchain causes with the command that completes it.
func cargoError(diagnostics string, err error) error {
	switch {
	case strings.Contains(diagnostics, "`"+rustTarget+"` target may not be installed"):
		return errors.New("the Rust target " + rustTarget + " is not installed; run: rustup target add " + rustTarget +
			" (with the Rust of Debian or Ubuntu: apt-get install libstd-rust-dev-wasm32 lld)")
	case strings.Contains(diagnostics, "linker `rust-lld` not found"):
		return errors.New("the linker rust-lld is not installed; on Debian or Ubuntu: apt-get install lld")
	}
	return &ToolError{Tool: "cargo", Said: strings.TrimSpace(diagnostics), Err: err}
}

// wasmArtifact returns the last module that cargo's JSON messages name. Dependencies are built before the plugin.
func wasmArtifact(messages []byte) (path string) {
	for line := range bytes.Lines(messages) {
		var artifact struct{ Filenames []string }
		if json.Unmarshal(line, &artifact) != nil {
			continue // procedural macros may print anything
		}
		for _, name := range artifact.Filenames {
			if filepath.Ext(name) == ".wasm" {
				path = name
			}
		}
	}
	return path
}
