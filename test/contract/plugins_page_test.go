package contract

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

// An operator uploads a module in the browser, activates it, sees what is wrong with a config or with labels beside it,
// starts a backtest, rolls back and retires; the same works without scripts.
func TestPluginsInBrowser(t *testing.T) {
	t.Parallel()
	s := serve(t, t.TempDir())
	dir := t.TempDir()
	file := func(name string, code []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, code, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	good, bad := file("good.wasm", hosttest.ApproveAll), file("bad.wasm", []byte("this is no module"))
	labels, noLabels := file("labels.csv", []byte("key,label\nk,spam\n")), file("texts.csv", []byte("text\nhello\n"))
	for _, scripts := range []bool{true, false} {
		b := s.open(t)
		name := "fromform"
		if scripts {
			name = "fromscript"
		} else {
			b.without()
		}
		b.signIn(operatorEmail, operatorPassword)
		look := func(what string) {
			t.Helper()
			if !scripts {
				return
			}
			for _, width := range []int64{1280, 360} {
				b.dress(width, "light")
				b.inspect(fmt.Sprintf("%s (%d px)", what, width))
				b.picture(fmt.Sprintf("%s-light-%d", strings.ReplaceAll(what, " ", "-"), width))
			}
		}
		upload := func(file string) {
			t.Helper()
			b.visit("/plugins")
			b.fill("name", name)
			b.choose("#f-file", file)
			b.run(chromedp.Click(chromedp.CSS("#upload button"), chromedp.NodeVisible))
		}
		upload(bad)
		if scripts {
			b.shows("#notice .bad", "odule")
		} else {
			b.shows("#e-file", "odule")
		}
		upload(good)
		b.arrives("/plugins/" + name + "?version=*")
		b.shows("#notice", "It has no effect until you activate it.")
		if !scripts {
			b.goes("#rollout-effect a", "/plugins/"+name+"?version=*")
		}
		b.shows("#rollout-effect", "There is no stored content yet")
		look("rollout")
		b.visit("/plugins/" + name)
		b.fill("config", "{nonsense")
		b.goes("form[action$='/rule'] button", "/plugins/"+name+"/rule")
		b.shows("#e-config", "This is not valid JSON")
		if !b.is(`document.querySelector("#f-config").value === "{nonsense"`) {
			t.Error("the config was not kept")
		}
		b.fill("config", "{}")
		b.fill("limits.fuel", "20000000")
		b.goes("form[action$='/rule'] button", "/plugins/"+name)
		b.shows("h1", "active: v1")
		b.shows("[id='h-limits.fuel']", "Effective: 20,000,000. Maximum: 5,000,000,000")
		look("limits")
		b.goes(".actions a[href*='?version=']", "/plugins/"+name+"?version=*")
		b.click("#rollout > details > summary")
		b.choose("#f-labels", noLabels)
		b.goes("#labels button", "/plugins/"+name+"/backtest?version=*")
		b.shows("#e-labels", "missing column label")
		look("wrong labels")
		b.choose("#f-labels", labels)
		b.goes("#labels button", "/plugins/backtests/*")
		b.shows("main", "1 label provided.")
		if scripts {
			b.shows(".badge", "done") // the page loads itself again then, which would come between it and the next one
		}
		b.visit("/plugins/" + name)
		b.goes("a[href$='/retire']", "/plugins/"+name+"/change/retire")
		b.shows("main", "will stop evaluating")
		b.goes("main form button", "/plugins/"+name)
		b.shows("h1 .badge", "off")
		b.goes("a[href$='/rollback']", "/plugins/"+name+"/change/rollback")
		b.goes("main form button", "/plugins/"+name)
		b.shows("h1", "active: v1")
		b.visit("/plugins/links") // a built-in rule of which nothing has judged yet
		b.click(".advanced > summary")
		b.goes(".actions a[href*='?version=']", "/plugins/links?*")
		b.shows("#rollout", "the default of the built-in rule")
		if !scripts { // it is of use as it comes
			b.goes("#rollout a[href*='/change/activate']", "/plugins/links/change/activate?*")
			b.goes("main form button", "/plugins/links")
			b.shows("h1", "active: v1")
			r := s.operator().must(t, 200, "GET", "/api/rules/links", nil)
			var active domain.Digest
			var own any
			if active.UnmarshalText([]byte(r.str("active"))) != nil || json.Unmarshal(rules.ConfigOf(active), &own) != nil ||
				!reflect.DeepEqual(r.body["config"], own) {
				t.Errorf("it judges with %s", r.raw)
			}
		}
		b.calm()
	}
}

// choose puts a file into a field.
func (b *tab) choose(selector, path string) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if err := chromedp.Do(ctx, chromedp.SetUploadFiles(chromedp.CSS(selector), []string{path})); err != nil {
		b.fatal(err)
	}
}

func TestRuleSearchFiltersWhileTyping(t *testing.T) {
	t.Parallel()
	b := serve(t, t.TempDir()).open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/plugins?q=no-such-rule")
	b.shows("#found-count", "No rule matches")

	b.retype("#rule-search [name=q]", "duplicate")
	b.shows("#found-count", "Showing 1 of")
	b.shows("#found-rules", "Near-duplicates")
	if !b.is(`document.activeElement.name === "q"`) {
		t.Error("the search field has lost the focus")
	}
	b.review("rule-search")
	b.calm()
}
