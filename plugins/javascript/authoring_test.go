package javascript_test

import (
	"bytes"
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"ticketing/plugins/authoring"
)

// The tests of the plugin commands for scripts are in this package, where the engine is compiled anyway.

const examples = "../../examples/plugins"

func exampleNames(t testing.TB) (names []string) {
	scripts, _ := filepath.Glob(examples + "/*/rule.js")
	for _, script := range scripts {
		names = append(names, filepath.Base(filepath.Dir(script)))
	}
	if len(names) < 3 {
		t.Fatalf("found only the examples %q", names)
	}
	return names
}

func passes(t *testing.T, dir string) {
	t.Helper()
	report, err := authoring.Test(t.Context(), dir, nil)
	if err != nil || len(report.Golden) == 0 {
		t.Fatalf("%s: %d tests, %v", dir, len(report.Golden), err)
	}
	for _, c := range report.Golden {
		if !c.Passed {
			t.Errorf("%s: want %s, got %s", c.Name, c.Want, c.Got)
		}
	}
}

func TestExamplesPassTheirTests(t *testing.T) {
	for _, name := range exampleNames(t) {
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS(filepath.Join(examples, name))); err != nil {
			t.Fatal(err)
		}
		passes(t, dir)
	}
}

func newPlugin(t *testing.T, lang string, files map[string]string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "test")
	if _, err := authoring.New(dir, lang); err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func buildDir(t *testing.T, dir string) []byte {
	t.Helper()
	built, err := authoring.Build(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	module, err := os.ReadFile(built.Path)
	if err != nil {
		t.Fatal(err)
	}
	return module
}

func TestTemplatesNeedNoTools(t *testing.T) {
	t.Setenv("PATH", "")
	passes(t, newPlugin(t, "javascript", nil))
	passes(t, newPlugin(t, "typescript", nil))
}

func TestEncodingsGiveTheSameModule(t *testing.T) {
	dir := newPlugin(t, "javascript", map[string]string{"rule.js": "// 😀\nexport default () => ({ detail: `é\n` })\n"})
	p, err := authoring.ReadScriptProject(os.DirFS(dir))
	if err != nil {
		t.Fatal(err)
	}
	wide := func(order binary.ByteOrder) string {
		b, _ := binary.Append(nil, order, utf16.Encode([]rune("\ufeff"+p.Script)))
		return string(b)
	}
	for name, text := range map[string]string{
		"UTF-8": p.Script, "BOM": "\ufeff" + p.Script, "CRLF": strings.ReplaceAll(p.Script, "\n", "\r\n"),
		"UTF-16LE": wide(binary.LittleEndian), "UTF-16BE": wide(binary.BigEndian),
	} {
		if !bytes.Equal(buildDir(t, newPlugin(t, "javascript", map[string]string{"rule.js": text})), build(t, p)) {
			t.Errorf("%s gives a different module than the editor", name)
		}
	}
}

func TestBundledErrorsNameTheOriginalLine(t *testing.T) {
	dir := newPlugin(t, "typescript", map[string]string{
		"rule.ts": `import { check } from "./check"
			import limits from "./limits.json"
			interface Unused {
				a: number
			}

			export default function (item: { text: string }) {
				check(item.text)
				throw new Error("limit " + limits.max)
			}`,
		"check.ts":    "type Text = string\n\n\nexport function check(text: Text) {\n\tif (text === 'bad') missing()\n}",
		"limits.json": `{"max": 3}`,
	})
	r := startModule(t, buildDir(t, dir), "{}")
	for text, want := range map[string]string{"bad": "check.ts:5: ReferenceError", "ok": "rule.ts:9: Error: limit 3"} {
		if r.run(text); !strings.HasPrefix(r.log(), want) {
			t.Errorf("got %q, want %q", r.log(), want)
		}
	}
}

func TestBuildRefusesBrokenScripts(t *testing.T) {
	for script, want := range map[string]string{
		"export default () => {\n\tlet = = 1\n}":           "rule.js:2:",
		"\nimport x from './missing.js'; export default x": "rule.js:2:",
		"// caf\xe9\nexport default () => {}":              "line 1",
		strings.Repeat("// A long script.\n", 60_000):      "at most 1048576",
	} {
		_, err := authoring.Build(t.Context(), newPlugin(t, "javascript", map[string]string{"rule.js": script}))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got %v, want %s", script, err, want)
		}
	}
}

func TestErrorWithoutALineNamesTheEntryPoint(t *testing.T) {
	r := startModule(t, buildDir(t, newPlugin(t, "typescript", map[string]string{
		"rule.ts":  "import { check } from './check'\nexport default async () => check()\n",
		"check.ts": "export function check() { return { code: 1 } }\n",
	})), "{}")
	r.run("x")
	if want := "rule.ts: invalid verdict: the exported function must not be async"; r.log() != want {
		t.Errorf("got %q, want %q", r.log(), want)
	}
}
