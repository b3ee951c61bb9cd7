// Package sdk embeds the Go and C plugin SDKs. "ticketing plugin new" copies them into a new plugin's directory, so
// the plugin builds with its language's standard toolchain and no downloads.
package sdk

import (
	"embed"
	"io/fs"
	"strings"
)

//go:embed go c
var files embed.FS

// Go returns the files of the Go package "rule" by name, without its tests. Nobody may change their bytes.
func Go() (map[string][]byte, error) { return read("go") }

// C returns the files for rules in C by name. Nobody may change their bytes.
func C() (map[string][]byte, error) { return read("c") }

func read(dir string) (map[string][]byte, error) {
	entries, err := fs.ReadDir(files, dir)
	if err != nil {
		return nil, err
	}
	out := map[string][]byte{}
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), "_test.go") {
			continue
		}
		if out[e.Name()], err = fs.ReadFile(files, dir+"/"+e.Name()); err != nil {
			return nil, err
		}
	}
	return out, nil
}
