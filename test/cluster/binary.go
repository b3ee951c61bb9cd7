package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/internal/freeport"
)

// buildDir has the binary under test, if a test has needed it.
var buildDir string

// built builds the binary under test, unless TICKETING_BINARY names one.
var built = sync.OnceValues(func() (string, error) {
	if path := os.Getenv("TICKETING_BINARY"); path != "" {
		return path, nil
	}
	dir, err := os.MkdirTemp("", "ticketing-cluster")
	if err != nil {
		return "", err
	}
	buildDir = dir
	path := filepath.Join(dir, "ticketing")
	out, err := exec.Command("go", "build", "-ldflags=-w", "-o", path, "ticketing/cmd/ticketing").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return path, nil
})

// Binary returns the path of the binary under test, which is built on first use. Run removes it.
func Binary(tb testing.TB) string {
	tb.Helper()
	path, err := built()
	if err != nil {
		tb.Fatal(err)
	}
	return path
}

// Previous returns the binary of the previous release that TICKETING_OLD_BINARY names. By default, it simulates that
// release by building the same code without the newest cluster format. The build tag appears in its version string.
func Previous(tb testing.TB) string {
	tb.Helper()
	if path := os.Getenv("TICKETING_OLD_BINARY"); path != "" {
		return path
	}
	return build(tb, fmt.Sprintf("-tags=format%d", domain.FloorFormat),
		fmt.Sprintf("-ldflags=-w -X ticketing/runtime/wire.linkedFormat=%d", domain.FloorFormat))
}

// Altered builds a variant of the binary with source as an additional file in package main, so that no other package is
// recompiled. It uses an overlay and does not modify the checkout.
func Altered(tb testing.TB, source string, flags ...string) string {
	tb.Helper()
	path, err := filepath.Abs(filepath.Join("..", "..", "cmd", "ticketing", "altered.go"))
	if err != nil {
		tb.Fatal(err)
	}
	altered := filepath.Join(tb.TempDir(), "altered.go")
	overlay := filepath.Join(tb.TempDir(), "overlay.json")
	files := inheritedOverlay(tb)
	files[path] = altered
	replace, err := json.Marshal(map[string]map[string]string{"Replace": files})
	if err != nil {
		tb.Fatal(err)
	}
	err = errors.Join(os.WriteFile(altered, []byte(source), 0o600), os.WriteFile(overlay, replace, 0o600))
	if err != nil {
		tb.Fatal(err)
	}
	return build(tb, append([]string{"-ldflags=-w", "-overlay", overlay}, flags...)...)
}

// inheritedOverlay returns the files that a mutation test replaces. The go command accepts only one overlay.
func inheritedOverlay(tb testing.TB) map[string]string {
	overlay := struct{ Replace map[string]string }{map[string]string{}}
	for flag := range strings.FieldsSeq(os.Getenv("GOFLAGS")) {
		path, ok := strings.CutPrefix(flag, "-overlay=")
		if !ok {
			continue
		}

		content, err := os.ReadFile(path)
		if err != nil {
			tb.Fatal(err)
		}
		if err := json.Unmarshal(content, &overlay); err != nil {
			tb.Fatal(err)
		}
	}
	return overlay.Replace
}

// build builds the binary with the given flags, in the test's temporary directory.
func build(tb testing.TB, flags ...string) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), "ticketing")
	args := slices.Concat([]string{"build", "-o", path}, flags, []string{"ticketing/cmd/ticketing"})
	if out, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		tb.Fatalf("%v: %s", err, out)
	}
	return path
}

// Run implements TestMain. It runs the tests, or acts as a namespace relay if detourEnv is set.
func Run(m *testing.M) int {
	if spec := os.Getenv(detourEnv); spec != "" {
		if err := handOn(spec); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
		return 0
	}
	code := m.Run()
	if buildDir != "" {
		_ = os.RemoveAll(buildDir)
	}
	return code
}

// listen opens a listener on a dedicated port, which is still free when a node restarts.
func listen(tb testing.TB) net.Listener {
	tb.Helper()
	ln, err := freeport.Listen()
	if err != nil {
		tb.Fatal(err)
	}
	return ln
}

// freeAddress returns an unused loopback address.
func freeAddress(tb testing.TB) string {
	tb.Helper()
	ln := listen(tb)
	defer ln.Close()
	return ln.Addr().String()
}

// indent formats text as a YAML block scalar.
func indent(text string) string {
	return "|\n    " + strings.ReplaceAll(strings.TrimSpace(text), "\n", "\n    ") + "\n"
}
