package authoring

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

var (
	rustcCommit = regexp.MustCompile(`(?m)^commit-hash: ([0-9a-f]{40})`)
	// buildRustflags matches a cargo configuration that sets build.rustflags.
	buildRustflags = regexp.MustCompile(`(?m)^\s*build\.rustflags\b|^\s*\[build\].*\n(?:[^\[\n].*\n|\n)*?\s*rustflags\b`)
)

// remapPaths makes a cargo command build the same module in every directory and for every user. Panic messages contain
// the absolute paths of crates' source files.
func remapPaths(ctx context.Context, cargo *exec.Cmd) error {
	dir, err := filepath.Abs(cargo.Dir)
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil {
		return err
	}

	home := cargoHome(dir)
	flags := []string{remapFlag(dir, "."), remapFlag(home, "/cargo")} // the last one that matches applies
	if from, to := standardLibraryPaths(ctx, dir); from != "" {
		flags = append(flags, remapFlag(from, to))
	}
	addRustflags(cargo, flags, setsBuildRustflags(dir, home))
	return nil
}

func remapFlag(from, to string) string { return "--remap-path-prefix=" + from + "=" + to }

// cargoHome returns the directory into which cargo downloads crates when it runs in dir.
func cargoHome(dir string) string {
	user, _ := os.UserHomeDir() // cargo reports that it is missing
	home := cmp.Or(os.Getenv("CARGO_HOME"), filepath.Join(user, ".cargo"))
	if !filepath.IsAbs(home) {
		return filepath.Join(dir, home)
	}
	return filepath.Clean(home)
}

// standardLibraryPaths returns the path that rustc records for the standard library if the component rust-src is
// installed, and the one that it records otherwise. Both are empty if rustc does not tell.
func standardLibraryPaths(ctx context.Context, dir string) (installed, otherwise string) {
	ask := func(arg string) string {
		c := exec.CommandContext(ctx, cmp.Or(os.Getenv("RUSTC"), "rustc"), arg)
		c.Dir = dir          // it can select a toolchain
		out, _ := c.Output() // cargo reports a broken toolchain
		return strings.TrimSpace(string(out))
	}

	commit := rustcCommit.FindStringSubmatch(ask("-vV"))
	sysroot := ask("--print=sysroot")
	if commit == nil || sysroot == "" {
		return "", ""
	}
	return filepath.Join(sysroot, "lib", "rustlib", "src", "rust"), "/rustc/" + commit[1]
}

// setsBuildRustflags reports whether the configuration that cargo reads in dir has build.rustflags.
func setsBuildRustflags(dir, home string) bool {
	folders := []string{home, filepath.Join(dir, ".cargo")}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		folders = append(folders, filepath.Join(filepath.Dir(dir), ".cargo"))
	}

	for _, folder := range folders {
		for _, name := range []string{"config.toml", "config"} {
			if text, err := os.ReadFile(filepath.Join(folder, name)); err == nil && buildRustflags.Match(text) {
				return true
			}
		}
	}
	return os.Getenv("CARGO_BUILD_RUSTFLAGS") != ""
}

// addRustflags passes flags to rustc for every crate. Cargo uses only the first of its four sources of flags that is
// set, so they are added to the source that has the author's own.
func addRustflags(cargo *exec.Cmd, flags []string, inBuildTable bool) {
	const separator = "\x1f"
	setenv := func(name, value string) { cargo.Env = append(cargo.Environ(), name+"="+value) }
	encoded, hasEncoded := os.LookupEnv("CARGO_ENCODED_RUSTFLAGS")
	plain, hasPlain := os.LookupEnv("RUSTFLAGS")

	switch {
	case hasEncoded:
		setenv("CARGO_ENCODED_RUSTFLAGS", strings.TrimPrefix(encoded+separator, separator)+strings.Join(flags, separator))
	case hasPlain:
		setenv("CARGO_ENCODED_RUSTFLAGS", strings.Join(append(strings.Fields(plain), flags...), separator))
	case inBuildTable: // only the variable merges with both a string and an array, but it is split at spaces
		flags = slices.DeleteFunc(flags, func(f string) bool { return strings.ContainsFunc(f, unicode.IsSpace) })
		setenv("CARGO_BUILD_RUSTFLAGS", os.Getenv("CARGO_BUILD_RUSTFLAGS")+" "+strings.Join(flags, " "))
	default:
		list, _ := json.Marshal(flags) // also valid as TOML
		cargo.Args = append(cargo.Args, "--config", "target.'cfg(all())'.rustflags="+string(list))
	}
}
