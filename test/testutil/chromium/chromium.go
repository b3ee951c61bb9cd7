// Package chromium starts Chromium for browser tests.
package chromium

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/tool"
)

// Start starts a browser with a fresh profile, and returns its first tab. Its flags isolate it from the network and
// from the user's own profile. It runs until the test ends or stop is called.
func Start(tb testing.TB) (tab context.Context, stop func()) {
	tb.Helper()
	Need(tb)

	alloc, end := chromedp.NewExecAllocator(context.Background(),
		chromedp.ExecPath(program()), chromedp.Headless, chromedp.NoSandbox, chromedp.DisableGPU, chromedp.NoFirstRun,
		chromedp.UserDataDir(newProfile(tb)),
		chromedp.Flag("disable-quic", true), chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.Flag("disable-sync", true), chromedp.Flag("disable-background-timer-throttling", true),
		chromedp.Flag("disable-renderer-backgrounding", true),
		chromedp.Flag("disable-backgrounding-occluded-windows", true), chromedp.Flag("disable-dev-shm-usage", true),
		chromedp.Flag("hide-scrollbars", true), chromedp.Flag("lang", "en-GB"),
		// Parts of the browser's UI are web pages with their own processes. Tests do not need them.
		chromedp.Flag("disable-features",
			"WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,PreloadTopChromeWebUI,SpareRendererForSitePerProcess"),
		chromedp.WindowSize(1280, 900), chromedp.WSURLReadTimeout(time.Minute))
	tab, endTab := chromedp.NewContext(alloc)
	stop = func() { endTab(); end() }
	tb.Cleanup(stop)
	return tab, stop
}

// newProfile creates a user data directory that allows third-party cookies, as the headless shell does. Debian's full
// Chromium blocks them by default, and the DevTools protocol can only add that restriction, not lift it.
func newProfile(tb testing.TB) string {
	tb.Helper()
	const preferences = `{"profile": {"cookie_controls_mode": 0}}`
	dir := tb.TempDir()
	err := os.Mkdir(filepath.Join(dir, "Default"), 0o700)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "Default", "Preferences"), []byte(preferences), 0o600)
	}
	if err != nil {
		tb.Fatal(err)
	}
	return dir
}

// Need is [tool.Need] for Chromium. Call it first in a test that starts a server before the browser.
func Need(tb testing.TB) {
	tb.Helper()
	tool.Need(tb, program())
}

// program returns the browser's name. It prefers the headless shell that .ci/deps installs, which has no UI to render.
func program() string {
	for _, name := range []string{"chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"} {
		if _, err := exec.LookPath(name); err == nil {
			return name
		}
	}
	return "chromium"
}
