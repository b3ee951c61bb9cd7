//go:build peers

// Package clients_test installs the Python and TypeScript clients from their paths, and runs their tests against a
// real server.
package clients_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func must[T any](v T, err error) T { return testserver.Must(v, err) }

func inRepository(path string) string { return must(filepath.Abs(filepath.Join("../../..", path))) }

// proxy forwards requests, and misbehaves as the first segment of their path says:
//
//   - /lossy drops the connection after the server has answered a request for the first time, and then answers 503 once
//   - /down always answers 502 with HTML
//   - /future adds a field and an action that no client knows
//   - /positions returns a deletion's id as its Position, and a read's sorted positions as the item's id
func proxy(t *testing.T, server string) string {
	forward := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(must(url.Parse(server))) }}
	var mu sync.Mutex
	attempts := map[string]int{} // by idempotency key
	mux := http.NewServeMux()
	handle := func(prefix string, h http.HandlerFunc) { mux.Handle(prefix+"/", http.StripPrefix(prefix, h)) }
	handle("/lossy", func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		attempts[r.Header.Get("Idempotency-Key")]++
		attempt := attempts[r.Header.Get("Idempotency-Key")]
		mu.Unlock()
		switch attempt {
		case 1:
			forward.ServeHTTP(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		case 2:
			w.Header().Set("Retry-After", "1")
			w.WriteHeader(http.StatusServiceUnavailable)
		default:
			forward.ServeHTTP(w, r)
		}
	})
	handle("/down", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "3600")
		w.WriteHeader(http.StatusBadGateway)
		must(io.WriteString(w, "<h1>Down</h1>"))
	})
	handle("/future", func(w http.ResponseWriter, r *http.Request) {
		response := httptest.NewRecorder()
		forward.ServeHTTP(response, r)
		must(w.Write(bytes.Replace(response.Body.Bytes(), []byte(`"allow"`), []byte(`"celebrate","mood":1`), 1)))
	})
	handle("/positions", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodDelete {
			w.Header().Set("Position", r.FormValue("id"))
			w.WriteHeader(http.StatusNoContent)
			return
		}
		sent := strings.Split(strings.Join(r.Header.Values("Position"), ","), ",")
		slices.Sort(sent)
		must(io.WriteString(w, `{"id":"`+strings.Join(sent, " ")+`"}`))
	})
	s := httptest.NewServer(mux)
	t.Cleanup(s.Close)
	return s.URL
}

const cheapListings = `{"rules": [{"name": "Cheap listing after a chargeback", "when": {"all": [
	{"field": "type", "op": "equals", "value": "listing"},
	{"field": "attributes.price", "op": "lt", "value": 50},
	{"field": "author.labels", "op": "includes", "value": "chargeback"}]}}]}`

// runner starts a server, and returns a function that runs commands in a copy of testdata with access to it.
func runner(t *testing.T) func(command ...string) {
	t.Parallel()
	s, dir := testserver.Start(t), t.TempDir()
	must(s.Operator.CreateSpace(t.Context(), "my-game", "App"))
	key := must(s.Operator.CreateKey(t.Context(),
		client.NewKey{Name: "App", Space: "my-game", Scopes: []string{"judge", "moderate", "events", "rules"}}))
	space := s.Client(s.Operator.Token(), "my-game")
	must(space.SaveConditions(t.Context(), must(space.Conditions(t.Context())).ETag,
		client.ConditionsChange{Config: []byte(cheapListings)}))
	must(0, os.CopyFS(dir, os.DirFS("testdata")))
	must(0, os.WriteFile(filepath.Join(dir, "photo.jpg"), testimage.JPEG(testimage.Photo(1, 640, 480)), 0o600))
	saveExample("python", filepath.Join(dir, "example.py"), s.URL)
	saveExample("ts", filepath.Join(dir, "example.mts"), s.URL)
	env := append(os.Environ(), "SERVER="+s.URL, "PROXY="+proxy(t, s.URL), "TICKETING_KEY="+key.Key,
		"PYTHONPATH=installed")
	return func(command ...string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
		cmd.Dir, cmd.Env = dir, env
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v (did you run make test-peers?)\n%s", strings.Join(command, " "), err, out)
		}
	}
}

// saveExample writes the guide's first example in a language to a file, with the test's server.
func saveExample(language, path, server string) {
	guide := must(os.ReadFile(inRepository("docs/guides/clients.md")))
	code := regexp.MustCompile("(?s)```" + language + "\n(.*?)```").FindSubmatch(guide)[1]
	must(0, os.WriteFile(path, bytes.ReplaceAll(code, []byte("http://127.0.0.1:8080"), []byte(server)), 0o600))
}

func TestPython(t *testing.T) {
	run, python := runner(t), inRepository(".ci/peers/clients/env/bin/python")
	run(python, "-m", "pip", "install", "--no-index", "--no-deps", "--no-build-isolation", "--target", "installed",
		inRepository("client/python"))
	run(python, "-m", "mypy", "--strict", "test_client.py", "example.py")
	run(python, "-m", "unittest", "test_client")
	run(python, "example.py")
}

func TestTypeScript(t *testing.T) {
	run, modules := runner(t), inRepository(".ci/generators/node_modules")
	run("npm", "install", "--prefix", ".", "--offline", "--install-links", "--no-audit", inRepository("client/typescript"))
	run(filepath.Join(modules, ".bin/tsc"), "--strict", "--target", "es2022", "--module", "nodenext", "--types", "node",
		"--typeRoots", filepath.Join(modules, "@types"), "client.test.mts", "example.mts")
	run("node", "--test", "client.test.mjs")
	run("node", "example.mjs")
}
