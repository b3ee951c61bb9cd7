package javascript_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/plugins/host"
)

const oneTest = `[{"name": "any", "item": {"text": "needle"}, "want": {}}]`

func manifestWith(limits string) string {
	return `{"name": "test", "abi": "ticketing/1", "limits": {` + limits + `}}`
}

func testScript(t *testing.T, script, limits string) (authoring.Report, error) {
	files := map[string]string{"rule.js": script, "plugin.json": manifestWith(limits), "golden.json": oneTest}
	return authoring.Test(t.Context(), newPlugin(t, "javascript", files), nil)
}

func TestLongestTextFindsTheLengthAndTheFuel(t *testing.T) {
	const script = `export default item => { if ([...item.text].length > 6000) for (let i = 0; i < 50000; i++); }`
	report, err := testScript(t, script, `"fuel": 15000000`)
	if err != nil {
		t.Fatal(err)
	}
	b := report.Budget
	warnings := strings.Join(b.Warnings, "\n")
	for _, want := range []string{"comment of about 6100 characters", fmt.Sprintf("--limit fuel=%d", b.Grant.Fuel)} {
		if !strings.Contains(warnings, want) {
			t.Errorf("%q lacks %q", warnings, want)
		}
	}

	report, err = testScript(t, script, fmt.Sprintf(`"fuel": %d`, b.Grant.Fuel))
	if err != nil || report.Budget.Texts[1].FailsAt != 0 {
		t.Errorf("with the suggested fuel: %+v, %v", report.Budget, err)
	}
}

func TestLongestTextIncludesTheWordsOfTheTests(t *testing.T) {
	report, err := testScript(t, `export default ({ text }) => {
		if (text.includes("needle") && text.length > 15000) throw new Error("too long")
	}`, "")
	const want = "the rule fails on a post of about 15000 characters: rule.js:2: Error: too long"
	if err != nil || report.Failed > 0 || !strings.Contains(strings.Join(report.Budget.Warnings, "\n"), want) {
		t.Errorf("got %+v, %v", report.Budget, err)
	}
}

func TestLongestTextIncludesEdits(t *testing.T) {
	report, err := testScript(t, `export default ({ text, previousSource }) => {
		if (previousSource?.length > 15000 && previousSource !== text) throw new Error("too long")
	}`, "")
	if err != nil {
		t.Fatal(err)
	}
	const want = "the rule fails on an edited post of about 15"
	if warnings := report.Budget.Warnings; len(warnings) != 1 || !strings.HasPrefix(warnings[0], want) {
		t.Errorf("got %q", warnings)
	}
}

func TestMissingStartupFuelIsNamed(t *testing.T) {
	_, err := testScript(t, `export default () => {}`, `"initFuel": 1000000`)
	if err == nil || !strings.Contains(err.Error(), "--limit initFuel=") {
		t.Errorf("got %v", err)
	}
}

func TestStartupBeyondAnyGrantIsNamed(t *testing.T) {
	module := build(t, domain.ScriptProject{Script: "\nwhile (Date.now() === 0);\nexport default () => {}"})
	h := host.New(nil, host.Options{Most: domain.RuleLimits{InitFuel: 50_000_000}})
	defer h.Close()

	_, err := h.OpenGauge(t.Context(), module, []byte("{}"))
	const want = "rule.js:2: the script ran out of fuel near this line. It used all 50000000 units of its startup fuel " +
		"(initFuel). An operator cannot grant more."
	if !errors.Is(err, host.ErrStartupFuel) || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v", err)
	}
}

func TestRequestedFuelPassesTestsButNeedsAGrant(t *testing.T) {
	module := build(t, domain.ScriptProject{Manifest: manifestWith(`"fuel": 900000000`), Tests: oneTest,
		Script: `export default () => { for (let i = 0; i < 600000; i++); }`})
	r := startModule(t, module, "")
	if faults, err := r.host.Probe(t.Context(), domain.DigestOf(module)); err != nil || len(faults) > 0 {
		t.Errorf("golden tests: %+v, %v", faults, err)
	}
	if o := r.run("x"); o.Failure != "fuel" || o.Fuel != host.LargeLimits().Fuel {
		t.Errorf("without a grant: %+v", o)
	}

	rule := ruleSet(module, "").Rules[0]
	rule.Limits.Fuel = 900_000_000
	if o, _, err := r.host.Try(t.Context(), rule, comment("x")); err != nil || o.Failure != "" {
		t.Errorf("with a grant: %+v, %v", o, err)
	}
}

func TestReleasedScriptsKeepTheirLimits(t *testing.T) {
	released := domain.Manifest{Config: []byte(`{"x-runtime": "javascript"}`)}
	l := newHost(t, nil).Effective(domain.Rule{}, released)
	if l.Fuel != 100_000_000 || l.InitFuel != 400_000_000 || l.MemoryPages != 256 {
		t.Errorf("got %+v", l)
	}
}

func TestGoldenTestsStartAScriptOncePerConfiguration(t *testing.T) {
	module := build(t, domain.ScriptProject{Script: `import { config } from "ticketing"
		console.log("started")
		export default () => ({ code: config.n++ })`, Tests: `[
		{"name": "a", "config": {"n": 1}, "item": {"text": "x"}, "want": {"code": 1}},
		{"name": "b", "config": {"n": 1}, "item": {"text": "x"}, "want": {"code": 1}},
		{"name": "c", "config": {"n": 5}, "item": {"text": "x"}, "want": {"code": 5}}]`})
	trials, err := newHost(t, module).Golden(t.Context(), domain.DigestOf(module))
	if err != nil {
		t.Fatal(err)
	}
	for i, starts := range []int{1, 0, 1} {
		if trials[i].Fault != nil || len(trials[i].Log) != starts {
			t.Errorf("got %+v, want %d starts", trials[i], starts)
		}
	}
}

// The package is larger than the engine's initial memory, and uses a name that would make the rule run on events.
func TestLargePackage(t *testing.T) {
	checkout := func(newline string) []byte {
		files := map[string]string{
			"rule.ts": "import { check } from 'big'\nexport default (item: any) => check(item.source)\n",
			"node_modules/big/index.js": "import data from './data.txt'\n/*! A\n license */\n" +
				"export function check(item) {\n\tif (item?.type) return\n\tthrow new Error(data.length)\n}\n",
			"node_modules/big/data.txt": strings.Repeat("some data\n", 70_000),
		}
		for name, text := range files {
			files[name] = strings.ReplaceAll(text, "\n", newline)
		}
		return buildDir(t, newPlugin(t, "typescript", files))
	}
	module := checkout("\n")
	if !bytes.Equal(module, checkout("\r\n")) {
		t.Error("another directory with CRLF gives a different module")
	}

	r := startModule(t, module, "{}")
	if m, err := r.host.Check(module); err != nil || strings.Join(m.Fields, " ") != "source" {
		t.Errorf("fields %q, %v", m.Fields, err)
	}
	o := r.run("x")
	if want := "node_modules/big/index.js:6: Error: 700000"; r.log() != want {
		t.Errorf("got %q, want %q", r.log(), want)
	}
	if o.Fuel > 1_000_000 {
		t.Errorf("an item costs %d fuel, as if it paid for the start", o.Fuel)
	}
}

func TestLongestTextHasTheFieldsOfTheTests(t *testing.T) {
	files := map[string]string{
		"plugin.json": manifestWith(""),
		"golden.json": `[{"name": "any", "item": {"text": "A sofa", "type": "listing"}, "want": {}}]`,
		"rule.js":     `export default item => { if (item.type === "listing" && item.text.length > 5000) throw "long" }`,
	}
	report, err := authoring.Test(t.Context(), newPlugin(t, "javascript", files), nil)
	if err != nil || !strings.Contains(strings.Join(report.Budget.Warnings, "\n"), "fails on a comment of about 5") {
		t.Errorf("got %+v, %v", report.Budget, err)
	}
}
