// Package firefox starts Firefox for browser tests, and drives it with WebDriver BiDi.
package firefox

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/net/websocket"
)

const timeout = 3 * time.Minute

// preferences block all third-party cookies, and keep the browser from using the network on its own.
const preferences = `
user_pref("network.cookie.cookieBehavior", 1);
user_pref("network.dns.disablePrefetch", true);
user_pref("network.trr.mode", 5);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("app.normandy.enabled", false);
user_pref("app.update.disabledForTesting", true);
user_pref("browser.newtabpage.enabled", false);
user_pref("browser.newtab.preload", false);
user_pref("browser.region.network.url", "");
user_pref("browser.safebrowsing.update.enabled", false);
user_pref("browser.startup.page", 0);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("datareporting.healthreport.uploadEnabled", false);
user_pref("dom.ipc.processPrelaunch.enabled", false);
user_pref("dom.push.connection.enabled", false);
user_pref("extensions.update.enabled", false);
user_pref("extensions.systemAddon.update.enabled", false);
user_pref("media.gmp-manager.updateEnabled", false);
user_pref("services.settings.server", "data:,#remote-settings-dummy/v1");
`

// A Browser is a headless Firefox with an empty profile. It is not safe for concurrent use.
type Browser struct {
	conn   *websocket.Conn
	lastID int
}

// Start starts a browser that ends with the test.
func Start(tb testing.TB) *Browser {
	tb.Helper()
	conn, err := websocket.Dial(launch(tb)+"/session", "", "http://127.0.0.1")
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { _ = conn.Close() })
	b := &Browser{conn: conn}
	if err := b.call("session.new", map[string]any{"capabilities": struct{}{}}, nil); err != nil {
		tb.Fatal(err)
	}
	return b
}

// launch starts the process, and returns its WebSocket URL.
func launch(tb testing.TB) string {
	tb.Helper()
	path, err := exec.LookPath("firefox-esr")
	if err != nil {
		if path, err = exec.LookPath("firefox"); err != nil {
			tb.Fatal("Firefox is not installed: run make deps")
		}
	}
	profile := tb.TempDir()
	if err := os.WriteFile(filepath.Join(profile, "user.js"), []byte(preferences), 0o600); err != nil {
		tb.Fatal(err)
	}
	cmd := exec.Command(path, "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0",
		"--remote-allow-origins", "http://127.0.0.1", "about:blank")
	cmd.Env = append(os.Environ(), "HOME="+profile, "MOZ_REMOTE_SETTINGS_DEVTOOLS=1", "MOZ_CRASHREPORTER_DISABLE=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	stderr, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		tb.Fatal(err)
	}
	kill := func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	tb.Cleanup(func() { kill(); _ = cmd.Wait() })
	defer time.AfterFunc(timeout, kill).Stop()
	var log strings.Builder
	for lines := bufio.NewScanner(stderr); lines.Scan(); log.WriteString(lines.Text() + "\n") {
		if url, ok := strings.CutPrefix(lines.Text(), "WebDriver BiDi listening on "); ok {
			go func() { _, _ = io.Copy(io.Discard, stderr) }()
			return url
		}
	}
	tb.Fatalf("Firefox did not start:\n%s", &log)
	return ""
}

// Windows returns the IDs of all open tabs and pop-ups.
func (b *Browser) Windows() (ids []string, err error) {
	var tree struct{ Contexts []struct{ Context string } }
	err = b.call("browsingContext.getTree", map[string]any{"maxDepth": 0}, &tree)
	for _, c := range tree.Contexts {
		ids = append(ids, c.Context)
	}
	return ids, err
}

// Evaluate runs an expression as if in response to a click. The expression must yield a string, or a promise of one.
func (b *Browser) Evaluate(window, expression string) (string, error) {
	var out struct {
		Result           struct{ Value string }
		ExceptionDetails *struct{ Text string }
	}
	err := b.call("script.evaluate", map[string]any{
		"expression":     expression,
		"awaitPromise":   true,
		"userActivation": true,
		"target":         map[string]string{"context": window},
	}, &out)
	if err == nil && out.ExceptionDetails != nil {
		err = errors.New(out.ExceptionDetails.Text)
	}
	return out.Result.Value, err
}

func (b *Browser) call(method string, params, result any) error {
	b.lastID++
	err := errors.Join(b.conn.SetDeadline(time.Now().Add(timeout)),
		websocket.JSON.Send(b.conn, map[string]any{"id": b.lastID, "method": method, "params": params}))
	var response struct {
		ID             int
		Error, Message string
		Result         json.RawMessage
	}
	for err == nil && response.ID != b.lastID {
		response.Error = ""
		err = websocket.JSON.Receive(b.conn, &response)
	}
	if err == nil && response.Error != "" {
		err = fmt.Errorf("%s: %s: %s", method, response.Error, response.Message)
	}
	if err != nil || result == nil {
		return err
	}
	return json.Unmarshal(response.Result, result)
}
