// Command buildwasm builds every C module in the repository and writes it next to its source: the built-in rules with
// their manifests, and the guests for the host, meter and conformance tests and the comparison benchmarks.
// With the argument "engine", it builds the JavaScript engine instead.
//
// Stored data refers to modules by digest, so the committed modules must be reproducible. The command refuses to run
// with any compiler version other than the one that built them.
package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"

	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
)

// toolchainVersion is the version of clang and lld that built the committed modules.
const toolchainVersion = "14.0.6"

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "guests:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	if ok, err := toolchainMatches(ctx); err != nil || !ok {
		return errors.Join(err, fmt.Errorf("the committed modules were built with clang and lld %s, and yours differ; "+
			"set CLANG=clang-14 to select the compiler (Debian packages clang-14 and lld-14)", toolchainVersion))
	}
	if len(os.Args) > 1 && os.Args[1] == "engine" {
		return writeEngine(ctx)
	}
	sources, err := sources(".")
	if err != nil {
		return err
	}
	for _, source := range sources {
		module, err := build(ctx, ".", source, func(warning string) { fmt.Fprintln(os.Stderr, warning) })
		if err != nil {
			return err
		}
		if err := os.WriteFile(committed(source), module, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// toolchainMatches reports whether the installed compiler and linker have toolchainVersion.
func toolchainMatches(ctx context.Context) (bool, error) {
	clang, linker, err := authoring.Clang(ctx)
	if err != nil {
		return false, err
	}
	for _, tool := range []string{clang, linker} {
		said, err := exec.CommandContext(ctx, tool, "--version").Output()
		if err != nil {
			return false, fmt.Errorf("%s --version: %w", tool, err)
		}
		if !strings.Contains(string(said), " "+toolchainVersion) {
			return false, nil
		}
	}
	return true, nil
}

// sources returns the paths of the modules' C sources below the repository root.
func sources(root string) (found []string, err error) {
	for _, pattern := range []string{
		"plugins/rules/*/*.c", "test/testutil/hosttest/testdata/*.c", "test/conformance/c/*.c",
		"plugins/trainer/toxicity/c/*.c", "plugins/meter/testdata/*.c", "bench/peers/guests/*.c",
	} {
		files, err := filepath.Glob(filepath.Join(root, pattern))
		if err != nil {
			return nil, err
		}
		if len(files) == 0 {
			return nil, fmt.Errorf("%s: no sources; run this at the root of the repository", pattern)
		}
		found = append(found, files...)
	}
	return found, nil
}

// committed returns the path of the committed module for a source file.
func committed(source string) string { return strings.TrimSuffix(source, ".c") + ".wasm" }

// build compiles a source file, and appends the manifest from its directory if there is one.
func build(ctx context.Context, root, source string, warn func(string)) ([]byte, error) {
	dir, err := os.MkdirTemp("", "guests-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	out := filepath.Join(dir, "guest.wasm")
	include := []string{filepath.Dir(source), filepath.Join(root, "plugins/sdk/c"), filepath.Join(root, "plugins/rules")}
	if err := authoring.CompileC(ctx, out, include, []string{source}, warn); err != nil {
		return nil, fmt.Errorf("%s: %w", source, err)
	}
	module, err := os.ReadFile(out)
	if err != nil {
		return nil, err
	}
	manifest, err := abi.ReadManifest(os.DirFS(filepath.Dir(source)))
	if errors.Is(err, fs.ErrNotExist) {
		return module, nil
	}
	if err != nil {
		return nil, err
	}
	return abi.AppendManifest(module, manifest)
}
