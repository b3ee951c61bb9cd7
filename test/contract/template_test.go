package contract

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// template is the data directory of a server after its first start. A start from a copy takes about a quarter of the
// CPU time, because the built-in rules are already compiled and tested.
var template struct {
	sync.Mutex
	dir string
}

// fitsTemplate reports whether a start in dir with env would be a first start that stores what the template has.
func fitsTemplate(dir string, env []string) bool {
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) > 0 {
		return false
	}

	for _, operator := range operatorEnv() {
		if !slices.Contains(env, operator) {
			return false
		}
	}
	return !slices.ContainsFunc(env, func(setting string) bool { return strings.HasPrefix(setting, "TICKETING_SHARDS=") })
}

// copyTemplate fills an empty data directory. The first call creates the template, beside the binary.
func copyTemplate(t *testing.T, program, dir string) {
	t.Helper()
	template.Lock()
	defer template.Unlock()
	if template.dir == "" {
		first := filepath.Join(buildDir, "template")
		start(t, first, http.DefaultClient, operatorEnv(), serveCommand(t, program, first)...).stop()

		// Each server creates its own disk reserve and socket.
		err := errors.Join(os.RemoveAll(filepath.Join(first, "reserve")), os.RemoveAll(filepath.Join(first, "status.sock")))
		if err != nil {
			t.Fatal(err)
		}
		template.dir = first
	}

	if err := os.CopyFS(dir, os.DirFS(template.dir)); err != nil {
		t.Fatal(err)
	}
}
