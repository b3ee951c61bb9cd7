package javascript_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
	"ticketing/plugins/javascript"
)

func TestManifestDeclaresWhatTheScriptUses(t *testing.T) {
	for _, c := range []struct{ script, fields, capabilities string }{
		{`export default () => ({ labels: [], detail: "The post was held. language matters".length })`, "", ""},
		{`export default item => item.text.length + item?.authorAge`, "text author_age", ""},
		{`export default ({ title, held: n }) => Math.random()`, "title held", "rand"},
		{`export default item => { const { approved } = item; return item["locale"] }`, "approved locale", ""},
		{`import { findWord as f, increment } from "ticketing"; f(0, 'title')`, "title text author", "match counters"},
		{`import * as t from "ticketing"; t.kv.get("a"); const explain = 1`, "", "kv"},
	} {
		module := build(t, domain.ScriptProject{Script: c.script})
		m, err := newHost(t, module).Check(module)
		if err != nil || !slices.Equal(m.Fields, strings.Fields(c.fields)) || !javascript.IsScript(m) ||
			!slices.Equal(m.Capabilities, strings.Fields(c.capabilities+" time log")) {
			t.Errorf("%s: fields %q, capabilities %q, %v", c.script, m.Fields, m.Capabilities, err)
		}
	}
}

func TestProjectReturnsTheFiles(t *testing.T) {
	want := domain.ScriptProject{Script: "// Grüße\nexport default () => {}\n", Manifest: plainManifest,
		Tests: "[ ]", Config: `{ "a": 1 }`}
	module := build(t, want)
	if got, ok := javascript.Project(module); !ok || got != want {
		t.Errorf("got %+v, %t", got, ok)
	}
	if !bytes.Equal(module, build(t, want)) {
		t.Error("two builds differ")
	}
	if _, ok := javascript.Project(javascript.Engine()); ok {
		t.Error("the bare engine has a project")
	}
}

func TestBuildNamesTheFileWithTheMistake(t *testing.T) {
	for _, c := range []struct {
		field   string
		project domain.ScriptProject
	}{
		{"script", domain.ScriptProject{Manifest: plainManifest, Script: "\n\x00"}},
		{"script", domain.ScriptProject{Manifest: plainManifest, Script: strings.Repeat(" ", javascript.MaxScript+1)}},
		{"manifest", domain.ScriptProject{Manifest: `{"name": "My Rule", "abi": "ticketing/1"}`}},
		{"manifest", domain.ScriptProject{}},
		{"tests", domain.ScriptProject{Manifest: plainManifest, Tests: `[{"nam": "x"}]`}},
		{"config", domain.ScriptProject{Manifest: plainManifest, Config: `{`}},
	} {
		_, err := authoring.BuildScript(c.project)
		if e, ok := err.(*domain.Error); !ok || len(e.Fields) != 1 || e.Fields[0].Field != c.field {
			t.Errorf("want a mistake in %s, got %v", c.field, err)
		}
	}
}

// A server that does not have a module's engine compiles the whole module, and must get the same results.
func TestModuleRunsWithoutTheSharedEngine(t *testing.T) {
	p := domain.ScriptProject{Config: `{"match": [["fig"]]}`, Script: `import { findWord } from "ticketing"
		export default item => ({ detail: item.text.slice(findWord(0).index) })`}
	module := build(t, p)
	const can = abi.CanMatch | abi.CanLog | abi.CanTellTime
	if _, ok := javascript.Payload(module, can); !ok {
		t.Fatal("the module does not use the shared engine")
	}
	other := bytes.Replace(module, []byte("invalid array length"), []byte("invalid array LENGTH"), 1)
	if _, ok := javascript.Payload(other, can); ok {
		t.Fatal("a different engine is taken for ours")
	}
	got, want := startModule(t, other, p.Config).run("a fig"), startModule(t, module, p.Config).run("a fig")
	if got.Detail != "fig" || want.Detail != "fig" || got.Fuel != want.Fuel {
		t.Errorf("got %+v, and %+v on the shared engine", got, want)
	}
}

func TestScriptsWithDifferentCapabilitiesRunSideBySide(t *testing.T) {
	first := start(t, domain.ScriptProject{Script: `export default () => ({ code: 1 })`})
	t.Run("second", func(t *testing.T) {
		script := `import { increment } from "ticketing"; export default () => ({ code: 1 + increment("n", 1) })`
		if o := start(t, domain.ScriptProject{Script: script}).run("x"); o.Code != 2 {
			t.Errorf("got %+v", o)
		}
	})
	if o := first.run("x"); o.Code != 1 {
		t.Errorf("after the second host was closed: %+v", o)
	}
}

func FuzzProject(f *testing.F) {
	f.Add([]byte("\x00asm\x01\x00\x00\x00\x0b\x0e\x01\x00\x41\x80\x80\x20\x0b\x06a\x00b\x00c\x00" +
		"\x00\x14\x11ticketing.project{}"))
	f.Fuzz(func(t *testing.T, module []byte) {
		if p, ok := javascript.Project(module); ok && !bytes.Contains(module, []byte(p.Script)) {
			t.Errorf("the script %q is not in the module", p.Script)
		}
		if _, ok := javascript.Payload(module, 0); ok && len(module) < len(javascript.Engine())/2 {
			t.Error("a small module is taken for the engine")
		}
	})
}
