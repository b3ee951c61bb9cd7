package javascript_test

import (
	"os"
	"strings"
	"testing"

	"ticketing/domain"
)

func TestWebClassesMatchNode(t *testing.T) {
	probe, err := os.ReadFile("testdata/web/probe.mjs")
	if err != nil {
		t.Fatal(err)
	}
	recorded, err := os.ReadFile("testdata/web/node.jsonl")
	if err != nil || len(recorded) == 0 {
		t.Fatalf("no recorded results: %v", err)
	}

	r := start(t, domain.ScriptProject{Script: string(probe) + `export default item => {
		const [call, want] = JSON.parse(item.text)
		const got = JSON.stringify(probe(call))
		return got === JSON.stringify(want) ? { code: 1 } : { detail: got }
	}`})
	for line := range strings.Lines(string(recorded)) {
		if o := r.run(line); o.Code != 1 {
			t.Errorf("%s: got %s%s", strings.TrimSpace(line), o.Detail, o.Failure)
		}
	}
}

func TestOnlyNamedClassesAreIncluded(t *testing.T) {
	for name, want := range map[string]string{"": "false,false", "TextDecoder": "true,false", "URL": "true,true"} {
		r := start(t, domain.ScriptProject{Script: name + `
			export default () => ({ detail: ["Text" + "Encoder", "U" + "RL"].map(name => name in globalThis).join() })`})
		if o := r.run("x"); o.Detail != want {
			t.Errorf("a script that names %q: got %+v, want %s", name, o, want)
		}
	}
}

// Any text parses within the default limits or is invalid, and a parsed URL parses to itself.
func FuzzURL(f *testing.F) {
	for _, filler := range []string{"a", " ", "/..", "%ff", "1.", "é", "é.", "@", "a@", "?a&", "\\"} {
		f.Add("http://a" + strings.Repeat(filler, domain.MaxComment/len([]rune(filler))-10) + "x")
	}
	var distinct []rune
	for c := range rune(domain.MaxComment - 10) {
		distinct = append(distinct, '一'+c)
	}
	f.Add("http://" + string(distinct))
	f.Add("https://u:p@[::1.2.3.4]:8/a/../b?c#d")

	r := start(f, domain.ScriptProject{Script: `export default item => {
		const href = URL.parse(item.text)?.href
		if (href?.length < 1000 && new URL(href).href !== href) return { detail: href }
	}`})
	f.Fuzz(func(t *testing.T, text string) {
		runes := []rune(text)
		if o := r.run(string(runes[:min(len(runes), domain.MaxComment)])); o.Failure != "" || o.Detail != "" {
			t.Errorf("%.40q: failure %q, unstable result %q", text, o.Failure, o.Detail)
		}
	})
}
