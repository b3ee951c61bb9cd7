package contract

import (
	"context"
	_ "embed"
	"encoding/json"
	"flag"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"ticketing/test/testutil/chromium"
)

// images is the directory for screenshots. If it is empty, none are saved.
var images = flag.String("images", "", "folder for pictures of every page")

// axe is the axe-core accessibility checker. It is used only by tests, and is not part of the binary.
//
//go:embed testdata/axe.min.js
var axe string

// patience is the timeout for one browser step.
const patience = 3 * time.Minute

// tab is a browser tab. Each browser starts with an empty profile, so no user is signed in.
type tab struct {
	t      *testing.T
	ctx    context.Context
	url    string
	mu     sync.Mutex
	close  func()
	faults []string // script errors, Content Security Policy violations and dialogs
}

// open starts a browser.
func (s *server) open(t *testing.T) *tab {
	t.Helper()
	b := &tab{t: t, url: s.url}
	b.ctx, b.close = chromium.Start(t)
	if err := chromedp.Listen(b.ctx, b.hear); err != nil { // starts the browser, which lives as long as the context
		t.Fatal(err)
	}
	return b
}

// another opens a second tab of the same browser.
func (b *tab) another() *tab {
	b.t.Helper()
	o := &tab{t: b.t, url: b.url}
	o.ctx, o.close = chromedp.NewContext(b.ctx)
	b.t.Cleanup(o.close)
	if err := chromedp.Listen(o.ctx, o.hear); err != nil { // the tab lives as long as the context
		b.t.Fatal(err)
	}
	return o
}

// hear records uncaught exceptions, Content Security Policy violations and JavaScript dialogs.
func (b *tab) hear(ev any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch ev := ev.(type) {
	case *runtime.EventExceptionThrown:
		details := ev.ExceptionDetails
		fault := fmt.Sprintf("%s:%d: %s", details.URL, details.LineNumber+1, details.Text)
		if details.Exception != nil {
			fault += " " + details.Exception.Description
		}
		// Chromium reports this if a test turns scripts off while the page still waits for its Web Lock.
		if !strings.Contains(fault, "The provided callback is no longer runnable") {
			b.faults = append(b.faults, fault)
		}
	case *log.EventEntryAdded:
		if strings.Contains(ev.Entry.Text, "Content Security Policy") || strings.Contains(ev.Entry.Text, "Refused to") {
			b.faults = append(b.faults, ev.Entry.Text)
		}
	case *page.EventJavascriptDialogOpening:
		b.faults = append(b.faults, "a dialog opened: "+ev.Message)
	}
}

// calm reports the recorded browser errors as test failures, and clears them.
func (b *tab) calm() {
	b.t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, f := range b.faults {
		b.t.Errorf("the browser complains: %s", f)
	}
	b.faults = nil
}

// run performs actions in the tab, and fails the test on an error or a timeout.
func (b *tab) run(actions ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if err := chromedp.Do(ctx, actions...); err != nil {
		b.fatal(err)
	}
}

// fatal fails the test with the error and the page's URL and text.
func (b *tab) fatal(err error) {
	b.t.Helper()
	at, _ := chromedp.Run(b.ctx, chromedp.Location())
	text, _ := chromedp.Run(b.ctx, chromedp.Evaluate[string](`document.body.innerText`))
	b.t.Fatalf("%v\nat %s\n%s", err, at, text)
}

// ask evaluates an expression, or a promise, in the page.
func ask[T any](b *tab, script string) T {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	v, err := chromedp.Run(ctx, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise))
	if err != nil {
		b.fatal(err)
	}
	return v
}

// command returns an action for a DevTools protocol command that has no result.
func command[P any](cmd cdp.Command[P, cdp.Empty], params P) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, cmd, params)
		return err
	})
}

// visit opens a page, and returns the path and status after any redirects.
func (b *tab) visit(path string) (at string, status int64) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	resp, err := chromedp.RunResponse(ctx, chromedp.Navigate(b.url+path))
	if err != nil {
		b.t.Fatalf("%s: %v", path, err)
	}
	if resp != nil {
		status = resp.Status
	}
	return b.at(), status
}

// at returns the path and query of the tab's page.
func (b *tab) at() string {
	b.t.Helper()
	at, err := chromedp.Run(b.ctx, chromedp.Location())
	if err != nil {
		b.t.Fatal(err)
	}
	return strings.TrimPrefix(at, b.url)
}

// goes clicks an element and waits for the navigation to the given path.
func (b *tab) goes(selector, to string) {
	b.t.Helper()
	ask[string](b, `document.left = location.href`) // marks the old document, because the new one may have the same URL
	b.run(chromedp.Click(chromedp.CSS(selector), chromedp.NodeVisible))
	b.arrives(to)
}

// arrives waits until the tab has loaded the given path. A trailing "*" matches any suffix.
func (b *tab) arrives(to string) {
	b.t.Helper()
	wait(b.t, "the browser arrives at "+to, func() bool {
		ctx, cancel := context.WithTimeout(b.ctx, 10*time.Second)
		defer cancel()
		at, err := chromedp.Run(ctx, chromedp.Evaluate[string](
			`document.readyState === "complete" && document.left !== location.href ? location.href : ""`))
		if err != nil {
			return false
		}
		at = strings.TrimPrefix(at, b.url)
		prefix, open := strings.CutSuffix(to, "*")
		at, _, _ = strings.Cut(at, "#")
		return at == to || open && strings.HasPrefix(at, prefix)
	})
}

// fill replaces the value of a form field.
func (b *tab) fill(name, value string) {
	b.t.Helper()
	sel := fmt.Sprintf(`main [name=%q]`, name)
	if !ask[bool](b,
		fmt.Sprintf(`(e => { if (e) { e.focus(); e.value = %s; } return e !== null })(document.querySelector(%s))`,
			quoted(value), quoted(sel))) {
		b.fatal(fmt.Errorf("there is no field %s", name))
	}
}

// shows waits until an element that matches selector contains text.
func (b *tab) shows(selector, text string) {
	b.t.Helper()
	script := fmt.Sprintf(`[...document.querySelectorAll(%s)].some(e => e.textContent.includes(%s))`, quoted(selector),
		quoted(text))
	wait(b.t, fmt.Sprintf("%s says %q", selector, text), func() bool { return b.is(script) })
}

// is evaluates a condition in the page. Errors count as false, because the page may be navigating.
func (b *tab) is(script string) bool {
	ctx, cancel := context.WithTimeout(b.ctx, 10*time.Second)
	defer cancel()
	yes, err := chromedp.Run(ctx, chromedp.Evaluate[bool](script))
	return err == nil && yes
}

func quoted(s string) string {
	j, err := json.Marshal(s)
	if err != nil {
		panic(err) // marshaling a string cannot fail
	}
	return string(j)
}

// signIn signs in through the page.
func (b *tab) signIn(email, password string) {
	b.t.Helper()
	b.visit("/login")
	b.fill("email", email)
	b.fill("password", password)
	b.goes("main form button", "/dashboard")
}

// without disables JavaScript.
func (b *tab) without() {
	b.run(command(emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true}))
}

// dress sets the viewport width and the color scheme, and requests reduced motion.
func (b *tab) dress(width int64, theme string) {
	b.t.Helper()
	b.run(command(emulation.SetDeviceMetricsOverride,
		emulation.SetDeviceMetricsOverrideParams{Width: width, Height: 900, DeviceScaleFactor: 1}),
		command(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
			{Name: "prefers-color-scheme", Value: theme}, {Name: "prefers-reduced-motion", Value: "reduce"}}}))
}

// inspect checks the page against WCAG 2.2 AA with axe, and for horizontal overflow.
func (b *tab) inspect(what string) {
	b.t.Helper()
	type violation struct {
		ID    string `json:"id"`
		Help  string `json:"help"`
		Nodes []struct {
			Target         []any  `json:"target"`
			HTML           string `json:"html"`
			FailureSummary string `json:"failureSummary"`
		} `json:"nodes"`
	}
	if !ask[bool](b, `"axe" in window`) {
		ask[bool](b, axe+";true")
	}

	found := ask[[]violation](b, runAxe)
	for _, v := range found {
		for _, n := range v.Nodes {
			b.t.Errorf("%s: %s (%s): %v %s\n%s", what, v.Help, v.ID, n.Target, n.HTML, n.FailureSummary)
		}
	}
	if over := ask[string](b, overflow); over != "" {
		b.t.Errorf("%s %s", what, over)
	}
}

// runAxe is a script that returns the page's violations.
//
// A sticky element lies over whatever has scrolled beneath it, which depends on details such as the width of a date.
// axe would report a control that happens to be partly covered, so sticky elements stay in the flow for the check.
const runAxe = `(async () => {
	const within = root => [...root.querySelectorAll("*")].flatMap(e => e.shadowRoot ? [e, ...within(e.shadowRoot)] : e);
	const sticky = within(document).filter(e => getComputedStyle(e).position === "sticky");
	for (const e of sticky) Object.assign(e.style, {position: "relative", inset: "auto"});

	const result = await axe.run(document, {runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"],
		resultTypes: ["violations"]}); // omits the details of passing checks

	for (const e of sticky) Object.assign(e.style, {position: "", inset: ""});
	return result.violations;
})()`

// overflow is a script that says by how much the page is wider than the window, and which elements stick out. It tries
// the page's own font, and then fonts that are wider than any that a system uses for its interface.
const overflow = `(() => {
	const root = document.documentElement, found = [];
	for (const [font, spacing] of [["", ""], ["DejaVu Sans", ".06em"], ["DejaVu Sans Mono", ".06em"]]) {
		root.style.setProperty("--pico-font-family", font);
		root.style.letterSpacing = spacing;
		const over = root.scrollWidth - root.clientWidth;
		const sticksOut = e => e.getBoundingClientRect().right > root.clientWidth + .5 && !e.closest("nav, .overflow-auto");
		if (over > 0) {
			const culprits = [...document.querySelectorAll("body *")].filter(sticksOut).slice(-3);
			found.push("is " + over + " px wider than the window in " + (font || "its own font") + ": " +
				culprits.map(e => e.outerHTML.slice(0, 120)).join(" "));
		}
	}
	root.removeAttribute("style");
	return found.join("; ");
})()`

// picture saves a full-page screenshot if -images is set.
func (b *tab) picture(name string) {
	b.t.Helper()
	if *images == "" {
		return
	}
	png, err := chromedp.Run(b.ctx, chromedp.FullScreenshot(100))
	if err != nil {
		b.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(*images, name+".png"), png, 0o644); err != nil {
		b.t.Fatal(err)
	}
}

func escaped(s string) string { return url.QueryEscape(s) }
