// Package registrytest provides OCI registries for tests: the reference implementation, and an in-memory fake that can
// inject faults.
package registrytest

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"golang.org/x/crypto/bcrypt"

	"ticketing/internal/freeport"
	"ticketing/test/testutil/poll"
)

// Start runs Debian's docker-registry on loopback, over plain HTTP, until the test ends. It returns host:port.
func Start(tb testing.TB) string {
	tb.Helper()
	return start(tb, "")
}

// StartWithPassword is like Start, but the registry requires basic authentication.
func StartWithPassword(tb testing.TB, user, password string) string {
	tb.Helper()
	hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	if err != nil {
		tb.Fatal(err)
	}
	path := writeFile(tb, "htpasswd", fmt.Sprintf("%s:%s\n", user, hash))
	return start(tb, fmt.Sprintf("auth: {htpasswd: {realm: test, path: %q}}\n", path))
}

func start(tb testing.TB, extraConfig string) string {
	tb.Helper()
	address, err := freeport.Address()
	if err != nil {
		tb.Fatal(err)
	}
	config := fmt.Sprintf("version: 0.1\nlog: {level: error, accesslog: {disabled: true}}\n"+
		"storage: {inmemory: {}}\nhttp: {addr: %q}\n%s", address, extraConfig)
	cmd := exec.CommandContext(tb.Context(), "docker-registry", "serve", writeFile(tb, "config.yml", config))
	cmd.Stderr = tb.Output()
	if err := cmd.Start(); err != nil {
		tb.Fatalf("%v; run make deps", err)
	}
	exited := make(chan struct{})
	go func() {
		_ = cmd.Wait() // always an error: the registry runs until it is killed
		close(exited)
	}()
	tb.Cleanup(func() { <-exited })
	poll.Until(tb, "the registry listens", func() bool {
		select {
		case <-exited:
			tb.Fatal("docker-registry exited")
		default:
		}
		resp, err := http.Get("http://" + address + "/v2/")
		return err == nil && resp.Body.Close() == nil
	})
	return address
}

func writeFile(tb testing.TB, name, text string) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		tb.Fatal(err)
	}
	return path
}
