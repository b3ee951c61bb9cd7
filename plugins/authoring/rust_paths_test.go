package authoring_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/test/testutil/tool"
	"ticketing/test/testutil/toolchain"
)

// The crate is in cargo's home directory, as a downloaded one is, and the module contains the path of its source.
func TestRustBuildsDoNotDependOnDirectories(t *testing.T) {
	tool.Need(t, "cargo")
	const source = `[source.crates-io]
replace-with = "local"
[source.local]
directory = "HOME/crates"
`
	build := func(t *testing.T, config string) []byte {
		home := t.TempDir()
		t.Setenv("CARGO_HOME", home)
		dir := toolchain.Project(t, "rust", t.TempDir())
		manifest, err := os.ReadFile(filepath.Join(dir, "Cargo.toml"))
		if err != nil {
			t.Fatal(err)
		}

		for path, text := range map[string]string{
			home + "/config.toml":                       strings.Replace(source, "HOME", home, 1) + config,
			home + "/crates/place/.cargo-checksum.json": `{"files": {}}`,
			home + "/crates/place/Cargo.toml":           "[package]\nname = \"place\"\nversion = \"1.0.0\"\n",
			home + "/crates/place/src/lib.rs":           "#[cfg(own_flag)]\npub fn file() -> &'static str { file!() }",
			dir + "/src/lib.rs": "#[no_mangle]\npub extern \"C\" fn file() -> *const u8 " +
				"{ place::file().as_ptr() }",
			dir + "/Cargo.toml": strings.Replace(string(manifest), "[dependencies]\n", "[dependencies]\nplace = \"1\"\n", 1),
		} {
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		return toolchain.Build(t, dir)
	}

	// The crate compiles only if the author's own flag is kept, wherever that is set.
	for name, tc := range map[string]struct{ variable, value, config string }{
		"target table": {config: "[target.wasm32-unknown-unknown]\nrustflags = [\"--cfg\", \"own_flag\"]"},
		"build table":  {config: "[build]\njobs = 1\nrustflags = \"--cfg own_flag\""},
		"variable":     {variable: "RUSTFLAGS", value: "--cfg own_flag"},
		"encoded":      {variable: "CARGO_ENCODED_RUSTFLAGS", value: "--cfg\x1fown_flag"},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.variable != "" {
				t.Setenv(tc.variable, tc.value)
			}
			module := build(t, tc.config)
			if !bytes.Contains(module, []byte("/cargo/crates/place/src/lib.rs")) {
				t.Error("the module lacks the remapped path")
			}
			if name == "target table" && !bytes.Equal(module, build(t, tc.config)) {
				t.Error("other directories give another module")
			}
		})
	}
}
