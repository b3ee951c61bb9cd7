package authoring

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
)

// compileAssemblyScript builds with asc, which reads the entry file and the options from asconfig.json.
func compileAssemblyScript(ctx context.Context, j job) ([]byte, error) {
	if _, err := exec.LookPath("node"); err != nil {
		return nil, errors.New("node is not installed; AssemblyScript needs Node.js 26 or later from https://nodejs.org")
	}
	asc, err := findAsc(j.dir)
	if err != nil {
		return nil, err
	}
	out := filepath.Join(j.tmp, "rule.wasm")
	c := exec.CommandContext(ctx, asc, "--outFile", out, "--noColors")
	c.Dir = j.dir
	if err := runTool(c, j.warn); err != nil {
		return nil, err
	}
	return ReadModule(out)
}

// findAsc prefers the compiler that the plugin's package.json pins to one on the PATH. It never installs anything.
func findAsc(dir string) (string, error) {
	local, err := filepath.Abs(filepath.Join(dir, "node_modules", ".bin", "asc"))
	if err != nil {
		return "", err
	}
	for _, name := range []string{local, "asc"} {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("the AssemblyScript compiler is not installed; run: npm install --prefix %q", dir)
}
