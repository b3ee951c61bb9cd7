package contract

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// A driver controls the windows of Chromium or Firefox.
type driver interface {
	Windows() ([]string, error)
	// Evaluate runs an expression that yields a string, as if in response to a click.
	Evaluate(window, expression string) (string, error)
}

// chromiumDriver adapts a tab's browser. Its first window is the tab.
type chromiumDriver struct {
	*tab
	first    string
	contexts map[string]context.Context
}

func newChromiumDriver(b *tab) *chromiumDriver {
	id := string(chromedp.FromContext(b.ctx).Target.TargetID)
	return &chromiumDriver{b, id, map[string]context.Context{id: b.ctx}}
}

func (d *chromiumDriver) blockThirdPartyCookies() {
	d.run(command(network.SetCookieControls, network.SetCookieControlsParams{EnableThirdPartyCookieRestriction: true}))
}

func (d *chromiumDriver) Windows() ([]string, error) {
	targets, err := chromedp.Targets(d.ctx)
	ids := []string{d.first}
	for _, t := range targets {
		if id := string(t.TargetID); t.Type == "page" && id != ids[0] {
			ids = append(ids, id)
		}
	}
	return ids, err
}

func (d *chromiumDriver) Evaluate(window, expression string) (string, error) {
	if d.contexts[window] == nil {
		ctx, cancel := chromedp.NewContext(d.ctx, chromedp.WithTargetID(target.ID(window)))
		d.t.Cleanup(cancel)
		if err := chromedp.Do(ctx); err != nil { // attaches for the lifetime of ctx
			return "", err
		}
		d.contexts[window] = ctx
	}
	ctx, cancel := context.WithTimeout(d.contexts[window], patience)
	defer cancel()
	return chromedp.Run(ctx, chromedp.Evaluate[string](expression, chromedp.EvalAwaitPromise,
		func(p *runtime.EvaluateParams) { p.UserGesture = new(true) }))
}

// widgetHelpers are in scope for every script that a reader runs. They look into the widgets' shadow roots.
const widgetHelpers = `
const widget = document.querySelector("ticketing-comments");
const all = (selector) => [...document.querySelectorAll("ticketing-comments")]
	.flatMap(w => [...w.shadowRoot?.querySelectorAll(selector) ?? []]);
const article = (text) => all("article").find(a => a.querySelector(".text").textContent.includes(text));
const within = (text, selector) => (text ? [...article(text)?.querySelectorAll(selector) ?? []] : all(selector))
	.filter(e => e.checkVisibility());
const texts = () => all(".text").map(e => e.textContent.trim()).join("|");
const visibleText = () => all("section").map(e => e.innerText).join("\n");
const apiCalls = () => performance.getEntriesByType("resource").filter(e => e.name.includes("/api/")).length;
`

// A reader uses the blog in one browser window.
type reader struct {
	t      *testing.T
	blog   *blog
	driver driver
	window string
}

func (b *blog) reader(t *testing.T, d driver) *reader {
	t.Helper()
	windows, err := d.Windows()
	if err != nil {
		t.Fatal(err)
	}
	return &reader{t, b, d, windows[0]}
}

// step runs a part of a test, and ends the test if that fails, because later parts build on it.
func (r *reader) step(name string, part func(*reader)) {
	r.t.Helper()
	r.t.Log("step:", name)
	part(r)
	if faults := r.eval(`sessionStorage.faults ?? ""`); faults != "" {
		r.t.Fatalf("%s: the page had errors: %s", name, faults)
	}
}

func (r *reader) try(script string) (string, error) {
	return r.driver.Evaluate(r.window, "(async () => {"+widgetHelpers+"return String(await ("+script+"))})()")
}

// eval evaluates an expression. Each %s in it stands for one of the strings.
func (r *reader) eval(script string, args ...string) string {
	r.t.Helper()
	out, err := r.try(withArgs(script, args))
	if err != nil {
		r.t.Fatalf("%s: %v", script, err)
	}
	return out
}

func withArgs(script string, args []string) string {
	literals := make([]any, len(args))
	for i, arg := range args {
		literals[i] = quoted(arg)
	}
	return fmt.Sprintf(script, literals...)
}

// expect checks a condition that must hold now.
func (r *reader) expect(condition string, args ...string) {
	r.t.Helper()
	if r.eval("!!("+condition+")", args...) != "true" {
		r.t.Fatalf("false: %s\n%s", withArgs(condition, args), r.eval("visibleText()"))
	}
}

// until waits for a condition. Errors count as false, because the page may be navigating.
func (r *reader) until(condition string, args ...string) {
	r.t.Helper()
	condition = withArgs(condition, args)
	end := time.Now().Add(patience)
	if deadline, ok := r.t.Deadline(); ok && deadline.Before(end) {
		end = deadline.Add(-5 * time.Second) // leaves time to say what the page shows
	}
	for tick := time.Tick(40 * time.Millisecond); ; <-tick {
		out, err := r.try("!!(" + condition + ")")
		if out == "true" {
			return
		}
		if time.Now().After(end) {
			page, _ := r.try(`[location, document.body.innerText, visibleText(), sessionStorage.faults].join("\n")`)
			r.t.Fatalf("never true: %s (%v)\n%s", condition, err, page)
		}
	}
}

// leave runs a script that loads another page, and waits for that page. While Firefox moves a window to another
// site's process, scripts run in an empty placeholder document, which also reports that it is complete.
func (r *reader) leave(script string, args ...string) {
	r.t.Helper()
	r.eval(`(document.left = true, setTimeout(() => {`+script+`}))`, args...)
	r.until(`!document.left && document.URL !== "about:blank" && document.readyState === "complete"`)
}

func (r *reader) visit(page string) { r.t.Helper(); r.leave(`location.assign(%s)`, r.blog.origin+page) }

func (r *reader) reload() { r.t.Helper(); r.leave(`location.reload()`) }

func (r *reader) sees(text string) { r.t.Helper(); r.until(`visibleText().includes(%s)`, text) }

func (r *reader) seesNo(text string) { r.t.Helper(); r.until(`!visibleText().includes(%s)`, text) }

// seesPublished waits for a comment that has no notice about its status.
func (r *reader) seesPublished(text string) {
	r.t.Helper()
	r.until(`article(%s).querySelector(".status:empty")`, text)
}

// click clicks the last button with a label, in the comment with a text or, if that is empty, anywhere.
func (r *reader) click(comment, label string) {
	r.t.Helper()
	r.until(`(b => b && (b.focus(), b.click(), true))(within(%s, "button, summary")
		.findLast(b => (b.ariaLabel ?? b.textContent).replace(/\d+$/, "") === %s))`, comment, label)
}

func (r *reader) choose(comment, menuItem string) {
	r.t.Helper()
	r.click(comment, "More actions")
	r.click(comment, menuItem)
}

// write replaces the text of the field whose label starts with label.
func (r *reader) write(label, text string) {
	r.t.Helper()
	r.until(`(f => f && (f.focus(), f.value = %s, f.dispatchEvent(new Event("input"))))(
		within("", "textarea, input").find(f => f.ariaLabel.startsWith(%s)))`, text, label)
}

func (r *reader) hasDraft(text string) {
	r.t.Helper()
	r.until(`within("", "textarea").some(f => f.value === %s)`, text)
}

// enterPassword fills in the server's sign-in page.
func (r *reader) enterPassword(name string) {
	r.t.Helper()
	r.until(`document.readyState === "complete" && document.querySelector("main [name=password]")`)
	r.leave(`const {form} = document.querySelector("main [name=password]");
		form.email.value = %s; form.password.value = "a long passphrase"; form.requestSubmit()`, name+"@example.org")
}

// signInWithPopup clicks a button that opens the pop-up, and waits until the pop-up has closed itself.
func (r *reader) signInWithPopup(label, name string) {
	r.t.Helper()
	before, _ := r.driver.Windows()
	var opened []string
	listNew := func() int {
		now, _ := r.driver.Windows()
		opened = slices.DeleteFunc(now, func(id string) bool { return slices.Contains(before, id) })
		return len(opened)
	}
	r.click("", label)
	wait(r.t, "the pop-up opens", func() bool { return listNew() == 1 })
	popup := &reader{r.t, r.blog, r.driver, opened[0]}
	popup.enterPassword(name)
	popup.eval(`setTimeout(() => document.querySelector("[name=allow]").click())`)
	r.until(`all(".account .name")[0].textContent === %s`, name)
	wait(r.t, "the pop-up closes", func() bool { return listNew() == 0 })
}

// thirdPartyCookies sets a cookie on the server's site, and reports whether a request from the blog's site has it.
func (r *reader) thirdPartyCookies() bool {
	r.t.Helper()
	thirdParty := strings.Replace(r.blog.origin, "localhost", "127.0.0.1", 1) + "/cookies"
	r.leave(`location.assign(%s)`, thirdParty)
	r.reload()
	r.expect(`document.body.textContent !== "0 cookies"`) // as a first party, the site gets its cookie
	r.visit("/cookies")
	return r.eval(`fetch(%s, {credentials: "include"}).then(r => r.text())`, thirdParty) != "0 cookies"
}
