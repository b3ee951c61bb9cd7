// Package sdk embeds the plugin SDKs. "ticketing plugin new" copies one into a new plugin's directory, because they are
// not published to any package registry.
package sdk

import (
	"embed"
	"io/fs"
	"strings"
)

// The patterns leave out what cargo and npm write next to the sources.
//
//go:embed go c rust/Cargo.toml rust/src assemblyscript/*.ts assemblyscript/asconfig.json assemblyscript/package.json
var files embed.FS

// Go returns the files of the Go package "rule" by name, without its tests. Callers must not modify the contents.
func Go() (map[string][]byte, error) { return read("go") }

// C returns the files of the C SDK by name. Callers must not modify the contents.
func C() (map[string][]byte, error) { return read("c") }

// Rust returns the files of the Rust crate by slash-separated path.
func Rust() (map[string][]byte, error) { return read("rust") }

// AssemblyScript returns the files of the AssemblyScript package by name.
func AssemblyScript() (map[string][]byte, error) { return read("assemblyscript") }

func read(dir string) (map[string][]byte, error) {
	out := map[string][]byte{}
	err := fs.WalkDir(files, dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasSuffix(path, "_test.go") {
			return err
		}
		out[strings.TrimPrefix(path, dir+"/")], err = files.ReadFile(path)
		return err
	})
	return out, err
}
