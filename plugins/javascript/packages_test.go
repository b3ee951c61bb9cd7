package javascript_test

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
	"ticketing/test/testutil/hosttest"
)

// packages are small imitations of what npm has.
func packages() map[string]string {
	return map[string]string{
		// The field "browser" removes a Node.js module. The general build of its dependency bundles, but does not run.
		"field/package.json":  `{"browser": {"path": false}}`,
		"field/index.js":      `require("path"); module.exports = "field+" + require("colors") + "+" + process.env.NODE_ENV`,
		"colors/package.json": `{"browser": "./browser.js"}`,
		"colors/index.js":     `module.exports = process.platform`,
		"colors/browser.js":   `module.exports = typeof self`,

		"omitted/package.json": `{"browser": {"./node.js": false}}`,
		"omitted/index.js":     `require("./node.js"); module.exports = "omitted"`,
		"omitted/node.js":      `require("path")`,

		"condition/package.json": `{"exports": {"worker": "./worker.js", "browser": "./dom.js", "default": "./node.js"}}`,
		"condition/node.js":      `export { default } from "node:stream"`,
		"condition/dom.js":       `export default document.title`,
		"condition/worker.js":    `export default "worker"`,

		// Only the general build of this package runs without a DOM.
		"general/package.json": `{"browser": {"./name.js": "./dom.js"}}`,
		"general/index.js":     `export { default } from "./name.js"`,
		"general/name.js":      `export default "general"`,
		"general/dom.js":       `export default document.title`,

		"@db/client/index.js": `require("os"); module.exports = require("socket")`,
		"socket/index.js":     `require("node:net"); require("tls"); require("node:tls")`,
		"dynamic/index.js":    `module.exports = require(["pa", "th"].join(""))`,
		"buffers/index.js":    `export default Buffer.from("x")`,
		"collator/index.js":   `export default text => text.localeCompare("b", "sv")`,
		"huge/index.js":       `export default "` + strings.Repeat("x", javascript.MaxScript) + `"`,
		"table/index.js":      `export default [new Uint8Array(20 << 20), "` + strings.Repeat("x", 200) + `"]`,
		"deep/index.js":       `export default function deep(n) { return n && [n - 1].map(deep)[0] }`,
	}
}

// newPluginWithPackages returns a project that has all packages installed.
func newPluginWithPackages(t *testing.T, script string) string {
	files := map[string]string{"rule.js": script, "plugin.json": manifestWith(""), "golden.json": oneTest}
	for name, text := range packages() {
		files["node_modules/"+name] = text
	}
	return newPlugin(t, "javascript", files)
}

func TestBrowserBuildsReplaceOnlyThoseThatFail(t *testing.T) {
	for imports, want := range map[string]string{
		"general":                 "general",
		"field":                   "field+object+production",
		"omitted":                 "omitted",
		"condition":               "worker",
		"general field condition": "general field+object+production worker",
	} {
		var script string
		for name := range strings.FieldsSeq(imports) {
			script += "import " + name + ` from "` + name + "\"\n"
		}
		script += `export default () => ({ detail: [` + strings.ReplaceAll(imports, " ", ",") + `].join(" ") })`

		r := startModule(t, buildDir(t, newPluginWithPackages(t, script)), "{}")
		if o := r.run("x"); o.Detail != want {
			t.Errorf("%s: got %+v, log %q; want %q", imports, o, r.log(), want)
		}
	}
}

func TestFailuresNameThePackageAndTheNextStep(t *testing.T) {
	for _, tc := range []struct{ from, use, want string }{
		{"@db/client", "x", "the package @db/client needs Node.js modules (net, os, tls) in its own code or its " +
			"dependencies (socket), and has no browser build without them; import a part of the package"},
		{"fs", "x", `rule.js:1:15: Could not resolve "fs"; scripts cannot use Node.js modules`},
		{"absent", "x", "install it with: npm install absent"},
		{"huge", "x", "The package huge takes 1048"},
		{"buffers", "x", "The package buffers needs Buffer, which scripts do not have. Import a part"},
		{"dynamic", "x", "A package computes the name of a module that it requires"},
		{"collator", `x("a")`, "The package collator needs Intl, which scripts do not have."},
		{"table", "x", `largest package is table. Request more with "limits": {"memoryPages": 1024} in plugin.json.`},
		{"deep", "x(140)", `in the package deep. Request more with "limits": {"callDepth": 4096} in plugin.json.`},
	} {
		script := `import x from "` + tc.from + `"` + "\nexport default () => { " + tc.use + ".length }"
		report, err := authoring.Test(t.Context(), newPluginWithPackages(t, script), nil)

		var got string
		if err != nil {
			got = err.Error()
		} else {
			got = report.Golden[0].Got
		}
		if !strings.Contains(got, tc.want) || strings.Contains(got, "request is not valid") {
			t.Errorf("%s: got %q, want %q", tc.from, got, tc.want)
		}
	}
}

const deepFunction = "function deep(n) { return n && [n - 1].map(deep)[0] }\n"

func TestRequestedLimitsPassTestsButNeedAGrant(t *testing.T) {
	for _, tc := range []struct {
		limits, script, failure string
		grant                   domain.RuleLimits
	}{
		{`"callDepth": 9999`, deepFunction + `export default () => { deep(140) }`, "call depth",
			domain.RuleLimits{CallDepth: 4096}},
		{`"hostCalls": 3000`, `export default () => { for (let i = 0; i < 2000; i++) console.log() }`,
			"too many host calls", domain.RuleLimits{HostCalls: 3000}},
	} {
		report, err := testScript(t, tc.script, tc.limits)
		if err != nil || report.Failed > 0 || report.Budget.Grant != tc.grant {
			t.Fatalf("%s: %+v, %+v, %v", tc.limits, report.Golden, report.Budget, err)
		}
		if got := strings.Join(report.Budget.Warnings, "\n"); !strings.Contains(got, "activate test VERSION --limit ") {
			t.Errorf("%s: the warnings do not name the grant: %q", tc.limits, got)
		}

		module := build(t, domain.ScriptProject{Manifest: manifestWith(tc.limits), Script: tc.script})
		r := startModule(t, module, "")
		if o := r.run("x"); o.Failure != tc.failure {
			t.Errorf("%s without a grant: %+v", tc.limits, o)
		}

		rule := ruleSet(module, "").Rules[0]
		rule.Limits = tc.grant
		if o, _, err := r.host.Try(t.Context(), rule, comment("x")); err != nil || o.Failure != "" {
			t.Errorf("%s with a grant: %+v, %v", tc.limits, o, err)
		}
	}
}

func TestUploadGetsRequestedLimits(t *testing.T) {
	const deepStart = deepFunction + "deep(140)\nexport default () => {}"
	const deepCall = deepFunction + "export default () => { deep(140) }"
	for _, tc := range []struct {
		name, script, tests string
	}{
		{"a deep start", deepStart, oneTest},
		{"a deep start without tests", deepStart, ""},
		{"a deep call", deepCall, oneTest},
		{"a request that no test needs", "export default () => {}", oneTest},
	} {
		module := build(t, domain.ScriptProject{
			Manifest: manifestWith(`"callDepth": 2048`),
			Script:   tc.script,
			Tests:    tc.tests,
		})
		h := host.New(hosttest.NewSource(module), host.Options{})
		t.Cleanup(h.Close)

		faults, err := h.Probe(t.Context(), domain.DigestOf(module))
		if len(faults) > 0 || err != nil {
			t.Errorf("%s: %+v, %v", tc.name, faults, err)
		}
	}
}

func TestRequestedMemoryLetsAScriptStart(t *testing.T) {
	const script = "const table = new Uint8Array(20 << 20)\nexport default () => ({ code: table.length })"
	if report, err := testScript(t, script, `"memoryPages": 1024`); err != nil || len(report.Budget.Warnings) > 0 {
		t.Errorf("got %+v, %v", report.Budget, err)
	}
}
