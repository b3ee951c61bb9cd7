package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/rules"
	wait "ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
)

// Every deployment comes from a new clone, as in CI.
func TestRulesDeployAndRevertFromGit(t *testing.T) {
	r := newRulesRepo(t)
	ann := r.Member("Ann")
	r.readOnly(0, "apply", "No changes.")
	r.script("garden", `if (item.text.includes("tulips")) return { action: "hold" }`)
	r.commit()
	r.clone().ok("apply", "create   rule garden")
	stale := r.clone()
	oldJob := r.clone("--depth=1")
	r.saveInBuilder("By a moderator", "nettles")

	r.script("garden", `if (item.text.includes("roses")) return { action: "hold" }`)
	r.write("conditions/weeds.json", wordCondition("Weeds", "thistles"))
	r.commit()
	r.clone("--depth=1").ok("apply --prune", "Applied 2 changes.", "By a moderator (added on the server)")
	r.clone().readOnly(0, "apply --prune", "No changes.")
	stale.readOnly(1, "apply --prune", "which this checkout does not include")
	oldJob.readOnly(1, "apply --prune", "which this checkout does not include")
	r.posts(ann, "The roses are out.", domain.Held)
	r.posts(ann, "The thistles are back.", domain.Held)

	r.git("revert", "--no-edit", "HEAD")
	r.clone().ok("apply", "Applied 1 change.", "pass --prune")
	r.clone().ok("apply --prune --force", "delete   condition Weeds")
	r.posts(ann, "I cut the roses and the thistles.", domain.Approved)
	r.posts(ann, "The tulips are late.", domain.Held)
	r.posts(ann, "The nettles sting.", domain.Held)

	r.git("revert", "--no-edit", "HEAD")
	r.clone().ok("apply", "create   condition Weeds")
	why := testserver.Must(r.Operator.RuleRevisions(t.Context(), "garden"))[0].Why
	if !strings.HasPrefix(why, "applied from commit ") {
		t.Errorf("the history says %q", why)
	}
}

func TestRulesRevertRemovesANewPlugin(t *testing.T) {
	r := newRulesRepo(t)
	r.commit()
	r.script("garden", `return { action: "hold" }`)
	r.commit()
	r.ok("apply")
	r.git("revert", "--no-edit", "HEAD")
	r.readOnly(0, "apply", "counts as removed", "pass --prune")
	r.ok("apply --prune", "turn off rule garden")
	r.posts(r.Member("Ann"), "The roses are out.", domain.Approved)

	// If an operator turns it on again, a pull restores the project beside the leftovers.
	version := testserver.Must(r.Operator.Plugins(t.Context()))
	i := slices.IndexFunc(version, func(v domain.PluginVersion) bool { return v.Name == "garden" })
	succeed(t, "", "plugin", "activate", "garden", version[i].Version, "--url", r.URL, "--token", r.token)
	r.token = r.Operator.Token()
	r.ok("pull", "create   rule garden")
	wantAll(t, r.read("plugins/garden/rule.js"), `"hold"`)

	r.remove("plugins/garden/plugin.json")
	r.readOnly(1, "apply --prune", "plugin.json")
}

func TestRulesApplyWarns(t *testing.T) {
	r := newRulesRepo(t)
	r.write("condition/weeds.json", wordCondition("Weeds", "thistles"))
	r.readOnly(0, "apply --dry-run", "condition/weeds.json looks like a condition, but is ignored", "No changes.")
	r.remove("condition")

	r.script("garden", `if (item.text.length > 6000) for (let i = 0; i < 50000; i++);`)
	r.write("settings/garden.json", `{"scope": ["comment"], "limits": {"fuel": 15000000}}`)
	const warning = "plugins/garden: the rule runs out of fuel on a comment of about 6000 characters"
	r.readOnly(0, "apply --dry-run", warning)
	out := r.ok("apply", warning)
	advice := regexp.MustCompile(`("limits": \S+) in \S+settings/garden.json\n`).FindStringSubmatch(out)
	if advice == nil || strings.Contains(out, "on a post") {
		t.Fatalf("the warnings do not follow the settings:\n%s", out)
	}

	r.write("settings/garden.json", "{"+advice[1]+"}")
	if out := r.ok("apply", "Applied 1 change."); strings.Contains(out, "runs out of fuel") {
		t.Errorf("with the suggested fuel:\n%s", out)
	}
}

// The limit for uploads fits a first deployment, and stops a later one before its first write.
func TestRulesApplyAndTheUploadLimit(t *testing.T) {
	t.Parallel()
	r := (&rulesRepo{t: t, dir: t.TempDir()}).on(testserver.Start(t, testserver.WithRateLimits()))
	r.ok("pull")
	addPlugins := func(prefix string, n int) {
		for i := range n {
			r.write(fmt.Sprintf("plugins/%s-%d.wasm", prefix, i), string(rules.Named("repeat").Module))
		}
	}
	addPlugins("first", 12)
	r.ok("apply", "Applied 12 changes.")

	for range 50 {
		if _, _, err := r.Client(r.token, "").Upload(t.Context(), "other", []byte("not a module")); err == nil {
			t.Fatal("a text was accepted as a module")
		}
	}
	addPlugins("second", 9)
	for _, line := range []string{"apply --dry-run", "apply"} {
		r.readOnly(1, line, "more uploads (9) than are left of the limit of 64 per hour. Try again in")
	}
}

func TestRulesConflicts(t *testing.T) {
	r := newRulesRepo(t)
	r.saveInBuilder("../Weeds", "nettles")
	r.ok("pull", "create   condition ../Weeds")
	r.saveInBuilder("../Weeds", "thistles")
	r.readOnly(0, "apply", "keep     condition ../Weeds (changed on the server)")

	r.write("lists/herbs.words.txt", "# From the kitchen\nmint\nsage\n")
	r.remove("conditions/weeds.json")
	r.readOnly(1, "apply --prune", "1 conflict")
	r.write("conditions/weeds.json", wordCondition("../Weeds", "clover"))
	r.readOnly(1, "apply", "1 conflict", "thistles", "clover")
	r.run(1, "pull", "1 conflict")
	r.ok("pull --force", "keep     list herbs", "Pulled 1 change.")
	r.ok("apply", "Applied 1 change.")

	other := r.elsewhere()
	other.ok("pull")
	other.write("lists/herbs.words.txt", "sage\ndill\n")
	other.ok("apply")
	r.readOnly(0, "apply", "keep     list herbs")
	r.ok("pull")
	if got := r.read("lists/herbs.words.txt"); got != "# From the kitchen\nsage\ndill\n" {
		t.Errorf("the pulled list is %q", got)
	}

	r.saveInBuilder("../Weeds", "moss")
	r.ok("apply --force", "update   condition ../Weeds")
}

// The server's own fallback does not block a fix, but an operator's rollback does.
func TestRulesAfterAFallback(t *testing.T) {
	r := newRulesRepo(t)
	for _, body := range []string{"return", `throw new Error("broken")`} {
		r.script("garden", body)
		r.ok("apply")
	}
	for _, name := range []string{"Ann", "Ben", "Cem", "Dora", "Eli"} {
		r.posts(r.Member(name), "Hello from "+name, domain.Approved)
	}
	wait.Until(t, "the fallback", func() bool {
		return testserver.Must(r.Operator.Rule(t.Context(), "garden")).Version == "v1"
	})
	r.script("garden", `return { action: "flag" }`)
	r.ok("apply", "update   rule garden")

	testserver.Must(r.Operator.Rollback(t.Context(), "garden", ""))
	r.script("garden", `return { action: "hold" }`)
	r.readOnly(1, "apply", "1 conflict")
	r.ok("pull --force", "remove it to deploy your code")
	r.readOnly(0, "apply", "is not used", "No changes.")
	r.remove("settings/garden.json")
	r.ok("apply", "update   rule garden")
}

func TestRulesAreCheckedBeforeTheFirstWrite(t *testing.T) {
	r := newRulesRepo(t)
	r.write("lists/a-valid.words.txt", "mint\n")
	const when = `"when": {"field": "text", "op": "containsWord", "value": ["x"]}`
	for _, tc := range []struct{ file, text, want string }{
		{"settings/links.json", "{\n\"onFailure\": \"maybe\"}", "line 2, column 1: Unknown failure policy"},
		{"settings/links.json", "{\n\"scop\": []}", `line 2, column 1: unknown field "scop"`},
		{"settings/links.json", "{\"signed\": true,\n\"signed\": false}", "line 2"},
		{"settings/links.json", "{\n\"limits\": {\"fuel\": 900000000000}}", "line 2"},
		{"settings/repeat.json", "{\"config\": {\n\n\"nonsense\": 1}}", "line 3"},
		{"settings/nothing.json", "{}", "not a built-in rule"},
		{"settings/links.yaml", "", "ends with .json"},
		{"conditions/x.json", "{\"name\": \"X\",\n" + strings.Replace(when, "text", "txet", 1) + "}", "line 2, column 10"},
		{"conditions/x.json", "{\"name\": \"X\",\n" + `"when": {"field": "text", "op": "inList", "value": "gone"}}`,
			"line 2, column 43: There is no list"},
		{"conditions/x.json", `{"name": "X", ` + when + ",\n" + `"tests": [{"item": {"text": "y"}, "match": true}]}`,
			"line 2"},
		{"conditions/x.json", "{\"name\": \"X\",\n\"acton\": 1}", "line 2, column 1: unknown property"},
		{"conditions/x.json", "{\"name\": \"X\",\n\"order\": \"10\"}", "line 2, column 1: the order must be a whole number"},
		{"lists/x.domains.txt", "example.org\nnot a domain\n", "line 2"},
		{"lists/x.words.txt", "a\n<<<<<<< HEAD\n", "line 2, column 1: resolve this merge conflict"},
		{"policies/x.json", "{\"name\": \"X\",\n\"weight\": 900}", "line 2, column 1: The weight"},
		{"policies/x.json", r.read("policies/spam.json"), "same reason"},
		{"plugins/x.wasm", "not a module", "odule"},
	} {
		r.write(tc.file, tc.text)
		r.readOnly(1, "apply", tc.file+": ", tc.want)
		r.remove(tc.file)
	}

	r.script("garden", "return")
	r.write("plugins/garden/golden.json", `[{"name": "is held", "item": {"text": "a"}, "want": {"action": "hold"}}]`)
	r.readOnly(1, "apply", "plugins/garden", "is held")
}

func TestRulesDryRun(t *testing.T) {
	r := newRulesRepo(t)
	ann := r.Member("Ann")
	for _, plant := range []string{"tulips", "roses", "nettles", "beans", "pears"} {
		r.posts(ann, "The "+plant+" grow well this year.", domain.Approved)
	}

	// Two rules that hold the same item count once, and an unchanged rule keeps holding what another releases.
	r.write("lists/plants.words.txt", "tulips\nroses\n")
	r.write("conditions/plants.json", `{"name": "Plants", "when": {"field": "text", "op": "inList", "value": "plants"}}`)
	r.script("garden", `if (item.text.includes("roses")) throw new Error(item.text)`)
	out := r.readOnly(0, "apply --dry-run --max-changed 40%", "+ entries: tulips", r.URL+"/decisions/",
		"Of the last 5 items, this would newly hold 2 and release 0.", "would fail on 1 of them; today they fail on 0")
	out += r.readOnly(1, "apply --max-changed 39% --json", "2 of 5 items (40%)", `"evaluated": 5`)
	if strings.Contains(out, "grow well") {
		t.Errorf("a member's text was printed:\n%s", out)
	}
	r.ok("apply")
	out = succeed(t, "", "plugin", "backtest", "garden", "v1", "--cpu", "1", "--url", r.URL, "--token", r.token)
	if !strings.Contains(out, "1 failed\n  decision ") {
		t.Errorf("the backtest names no failed decision:\n%s", out)
	}

	r.remove("lists/plants.words.txt")
	r.readOnly(1, "apply --prune", "conditions/plants.json: line 1")
	r.write("lists/plants.words.txt", "nettles\n")
	r.readOnly(0, "apply --dry-run --show-text", "hold 1 and release 1.", "The nettles grow well")
	r.script("garden", `if (increment("posts", 3600) > 4) return { action: "reject" }`)
	r.readOnly(0, "apply --dry-run --show-text", "hold 1, reject 1 and release 2.", "today they fail on 1", "pears")
	r.readOnly(0, "apply --dry-run --items 2", "Of the last 2 items, this would newly hold 0 and release 0")
}

// The response to each write in turn is lost. The list and the test that depends on it change together.
func TestRulesApplyResumes(t *testing.T) {
	r := newRulesRepo(t)
	var left atomic.Int64
	proxy := &httputil.ReverseProxy{Rewrite: func(p *httputil.ProxyRequest) { p.SetURL(testserver.Must(url.Parse(r.URL))) }}
	proxy.ModifyResponse = func(resp *http.Response) error {
		if method := resp.Request.Method; (method == "PUT" || method == "PATCH") && left.Add(-1) == 0 {
			resp.StatusCode = http.StatusBadGateway
		}
		return nil
	}
	front := httptest.NewServer(proxy)
	defer front.Close()
	unreliable := &rulesRepo{&testserver.Site{T: t, URL: front.URL}, t, r.dir, r.token}

	const writes = 8
	for n := range writes + 1 {
		word := fmt.Sprintf("plant%c", 'a'+n)
		r.write("lists/plants.words.txt", word)
		r.write("policies/plants.json", `{"name": "No `+word+`"}`)
		r.write("conditions/plants.json", `{"name": "Plants", "when": {"field": "text", "op": "inList", "value": "plants"},
			"tests": [{"item": {"text": "`+word+`"}, "match": true}]}`)
		if n > 0 {
			left.Store(int64(n))
			unreliable.run(exitPartly, "apply", "run the command again")
		}
		r.ok("apply")
		if out := r.readOnly(0, "apply"); out != "No changes.\n" {
			t.Errorf("after write %d:\n%s", n, out)
		}
	}
}

// Files need not be in the server's normal form, and what is pulled from one server can be applied to another.
func TestRulesRoundTrip(t *testing.T) {
	r := newRulesRepo(t)
	var words []string
	for i := range 25_000 {
		words = append(words, fmt.Sprintf(`"plant%dx"`, i))
	}
	r.write("settings/blocklist.json", `{"scope": ["comment", "post"], "config": {"match": [
		{"label": "a", "action": "hold", "domains": ["https://Example.ORG/"]},
		{"label": "b", "action": "hold", "words": [`+strings.Join(words, ",")+`]}]}}`)
	r.write("settings/personal-info.json", "\ufeff{}\r\n")
	r.write("settings/toxicity.json", `{"enabled": false}`)
	r.write("conditions/short.json", `{"name": "Short", "when": {"field": "length", "op": "lt", "value": 3}}`)
	r.write("lists/shops.domains.txt", "# Description: Shops\r\nhttps://Shop.example/\r\n\r\nshop.example\r\n")
	r.write("lists/.DS_Store", "\x00")
	r.write("policies/advertising.json", r.read("policies/spam.json"))
	r.remove("policies/spam.json")
	r.write("strikes.json", `{"days": 30}`)
	r.script("garden", "return")
	r.ok("apply --prune", "Applied 9 changes.")
	if out := r.readOnly(0, "apply --prune", "No changes.") + r.ok("pull", "No changes."); strings.Contains(out, "keep") {
		t.Errorf("the files differ from what they applied:\n%s", out)
	}
	if got := testserver.Must(r.Operator.Conditions(t.Context())); !strings.Contains(string(got.Config), `"bodyOnly":true`) {
		t.Errorf("a new condition does not read the body: %s", got.Config)
	}

	r.elsewhere().ok("pull", "only a signed-in operator")
	pulled := r.elsewhere()
	pulled.token = r.Operator.Token()
	pulled.ok("pull")
	if got := pulled.read("plugins/garden/rule.js"); got != r.read("plugins/garden/rule.js") {
		t.Errorf("the pulled script is %q", got)
	}

	second := pulled.on(testserver.Start(t, testserver.WithData(t.TempDir())))
	second.saveInBuilder("Short", "nettles")
	second.readOnly(1, "apply --prune", "1 conflict")
	second.ok("apply --prune --force", "Applied 9 changes.")
	second.readOnly(0, "apply --prune", "No changes.")
}

func TestRulesOfASpace(t *testing.T) {
	r := newRulesRepo(t)
	testserver.Must(r.Operator.CreateSpace(t.Context(), "shop", "Shop"))
	r.posts(r.Member("Ann"), "The roses are out.", domain.Approved)
	text := decode[client.JudgedText](t, `{"id": "1", "text": "I like roses.", "author": {"id": "kim"}, "keep": true}`)
	testserver.Must(r.Operator.Judge(t.Context(), "shop", text))
	r.write("lists/plants.words.txt", "roses")
	r.ok("apply")

	r.on(r.Site, "--space", "shop").readOnly(1, "apply", "choose with --space")
	shop := r.elsewhere().on(r.Site, "--space", "shop")
	shop.ok("pull")
	shop.write("conditions/plants.json", `{"name": "Plants", "when": {"field": "text", "op": "inList", "value": "plants"}}`)
	shop.readOnly(0, "apply --dry-run", "Of the only item, this would newly hold 1 and release 0", "?space=shop")
	shop.ok("apply")
	shop.script("garden", "return")
	shop.readOnly(1, "apply --dry-run", "only an operator of the server")
	shop.on(r.Site).ok("apply --space shop", "create   rule garden")
	shop.remove("plugins/garden")

	r.write("lists/plants.words.txt", "tulips")
	r.readOnly(0, "apply --dry-run", "Of the last 2 items, this would newly hold 0 and release 1", "shop/conditions")
	r.remove("lists/plants.words.txt")
	r.readOnly(1, "apply --prune", "shop/Plants")
	shop.remove("conditions/plants.json")
	shop.ok("apply --prune")
	r.ok("apply --prune", "delete   list plants")
}

func TestUnchangedPushesAreNotUploads(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithRateLimits())
	module := rules.Named("links").Module
	for range 66 {
		if _, existed, err := s.Operator.Upload(t.Context(), "links", module); err != nil || !existed {
			t.Fatal(existed, err)
		}
	}

	var err error
	for range 65 {
		_, _, err = s.Operator.Upload(t.Context(), "links", []byte("not a module"))
	}
	if err == nil || !strings.Contains(err.Error(), "429") {
		t.Errorf("the 65th new module: %v", err)
	}
}
