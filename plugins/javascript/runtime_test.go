package javascript_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/javascript"
)

func TestLimitsEndOnlyTheItem(t *testing.T) {
	r := start(t, domain.ScriptProject{Script: `const commands = {
		loop() { for (;;) try { for (;;); } catch {} },
		recursion: function f() { return 1 + f() },
		callbacks: function f() { return [1].map(f) },
		nesting: () => JSON.parse("[".repeat(100000)),
		buffers() { for (const all = [];;) all.push(new ArrayBuffer(100000)) },
		objects() { for (const all = [];;) all.push(new Uint8Array(4000)) },
		huge: () => new ArrayBuffer(2 ** 30 + 1),
		regex: () => /^(a+)+$/.test("a".repeat(60) + "!"),
		chatter() { for (;;) Math.random() },
		harmless: () => ({ action: "flag", code: "x".repeat(200000).length }),
	}
	export default item => commands[item.text]()`})
	want := r.run("harmless")
	for _, c := range []struct{ command, failure, log string }{
		{"loop", "fuel", "rule.js:2: the script ran out of fuel near this line"},
		{"recursion", "trap", "rule.js:3: RangeError: Maximum call stack size exceeded"},
		{"callbacks", "call depth", "rule.js:4: the call depth limit was exceeded near this line"},
		{"nesting", "call depth", "rule.js:5: the call depth limit was exceeded near this line"},
		{"buffers", "memory", "rule.js:6: InternalError: out of memory"},
		{"objects", "memory", "rule.js:7: InternalError: out of memory"},
		{"huge", "trap", "rule.js:8: InternalError: out of memory"},
		{"regex", "fuel", "rule.js:9: the script ran out of fuel near this line"},
		{"chatter", "too many host calls", "rule.js:10: the script made too many host calls near this line"},
	} {
		o := r.run(c.command)
		if !strings.HasPrefix(o.Failure, c.failure) || o.Action != domain.ActionHold || r.log() != c.log {
			t.Errorf("%s: failure %q, action %v, log %q", c.command, o.Failure, o.Action, r.log())
		}
		if o := r.run("harmless"); o.Action != domain.ActionFlag || o.Fuel != want.Fuel {
			t.Errorf("after %s: %+v, want %+v", c.command, o, want)
		}
	}
}

// The search for the line runs code that the script can replace. That code must not affect the outcome or the state.
func TestFindingTheLineHasNoEffects(t *testing.T) {
	const manifest = `{"name": "test", "abi": "ticketing/1", "limits": {"fuel": 1000000}}`
	for _, find := range []string{`kv.set("k", 1)`, `for (;;);`, `throw 1`} {
		r := start(t, domain.ScriptProject{Manifest: manifest, Script: `import { kv } from "ticketing"
		export default item => {
			if (item.text === "read") return { code: kv.get("k") ?? 7 }
			Array.prototype.find = () => { ` + find + ` }
			for (;;);
		}`})
		if o := r.run("loop"); o.Failure != "fuel" || o.Fuel != 1_000_000 || r.log() != "The rule failed: fuel" {
			t.Errorf("%s: %+v, log %q", find, o, r.log())
		}
		if o := r.run("read"); o.Code != 7 {
			t.Errorf("after %s: %+v", find, o)
		}
	}
}

// Release 916abab runs a script with 10 million units of fuel, and does not record that as a limit.
func TestReplayOfAScriptThatHadLessFuel(t *testing.T) {
	r := start(t, domain.ScriptProject{Script: `export default () => { for (let i = 0; i < 50000; i++) Math.abs(i) }`})
	stored := r.run("x")
	if stored.Failure != "" || stored.Fuel <= 10_000_000 {
		t.Fatalf("the script must need more than the older limit: %+v", stored)
	}
	stored.Failure, stored.Action, stored.Fuel = "fuel", domain.ActionHold, 10_000_000
	if got, err := r.host.Replay(t.Context(), comment("x"), stored, nil, nil); err != nil || !got.SameFuel {
		t.Errorf("got %+v, %v", got, err)
	}
}

func TestNoStateSurvivesAnItem(t *testing.T) {
	p := domain.ScriptProject{Config: `{"n": 0}`, Script: `import { config } from "ticketing"
	let calls = 0
	const seen = new Map(), pattern = /x/g
	export default item => {
		const detail = [calls++, config.n++, seen.size, pattern.lastIndex, globalThis.g, [].p, Math.random()].join()
		seen.set(item.text, new ArrayBuffer(Number(item.text)))
		pattern.test("xx")
		globalThis.g = Array.prototype.p = 1
		Promise.resolve().then(() => calls++)
		return { detail }
	}`}
	used := start(t, p)
	for _, size := range []string{"10", "3000000", "10", "900000", "5000000", "3000000"} {
		got, want := used.run(size), start(t, p).run(size)
		if !strings.HasPrefix(got.Detail, "0,0,0,0,,,0.") || got.Detail != want.Detail || got.Fuel != want.Fuel {
			t.Errorf("%s bytes: %+v, but %+v on a fresh instance", size, got, want)
		}
	}
}

func TestTimeAndRandomnessComeFromTheItem(t *testing.T) {
	r := start(t, domain.ScriptProject{Script: `const loaded = Date.now()
	export default () => ({
		labels: [String(loaded), new Date().toISOString(), String(new Date().getHours()), typeof performance],
		detail: String(Math.random()),
	})`})
	o := r.run("x")
	if want := []string{"0", "2026-01-02T03:04:05.000Z", "3", "undefined"}; !slices.Equal(o.Labels, want) {
		t.Errorf("got %+v, want the labels %q", o, want)
	}
	edit := comment("x")
	edit.Rev++
	if again, other := r.run("x"), r.evaluate(edit); again.Detail != o.Detail || other.Detail == o.Detail {
		t.Errorf("random numbers: %s, then %s, and %s for an edit", o.Detail, again.Detail, other.Detail)
	}
}

func TestItemAndHelpers(t *testing.T) {
	r := start(t, domain.ScriptProject{Config: `{"match": [["unused"], {"label": "fruit", "words": ["fig", "pear"]}]}`,
		Script: `import { findWord, findWords, increment, kv } from "ticketing"
		export default ({ id, author, authorAge, parent, title }) => {
			kv.set("k", { n: [1] })
			const counts = [increment("a", 60), increment("b", 60, { amount: 5 }), increment("a", 60)]
			const hits = findWords("fruit").map(m => m.entry + "@" + m.index)
			return { detail: JSON.stringify([id, author, authorAge, parent, title, kv.get("k"), counts, hits,
				findWord("fruit", "title")]) }
		}`})
	item := comment("é😀 pear, fig")
	want := fmt.Sprintf(`["%v","%v",1099511627776,null,"",{"n":[1]},[1,5,2],["1@4","0@10"],null]`, item.ID, item.Author.ID)
	if o := r.evaluate(item); o.Detail != want {
		t.Errorf("got %s (%s %s), want %s", o.Detail, o.Failure, r.log(), want)
	}
}

func TestFindWordsFindsWhatFindWordFinds(t *testing.T) {
	const script = `import { findWord, findWords } from "ticketing"
		const show = m => m.entry + "@" + m.index
		export default () => ({ detail: show(findWord(0)) + ": " + findWords(0).map(show).join(" ") })`
	for _, tc := range []struct {
		name    string
		project domain.ScriptProject
		text    string
		want    string
	}{
		{"disguised set", domain.ScriptProject{Config: `{"match": [{"words": ["casino", "poker"], "disguised": true}]}`},
			"é c4sino, poker, c a s i n o", "1@10: 0@2 1@10 0@17"},
		{"plain set", domain.ScriptProject{Config: `{"match": [["casino", "poker"]]}`}, "c4sino poker", "1@7: 1@7"},
		{"listed disguise", domain.ScriptProject{
			Config:   `{"match": [["c a s i n o", "poker"]]}`,
			Manifest: `{"name": "test", "abi": "ticketing/1", "config": {"type": "object", "x-fold-letters": true}}`,
		}, "try c a s i n o today, poker", "1@18: 0@4 1@18"},
	} {
		tc.project.Script = script
		if o := start(t, tc.project).run(tc.text); o.Detail != tc.want {
			t.Errorf("%s: got %q (%s), want %q", tc.name, o.Detail, o.Failure, tc.want)
		}
	}
}

func TestLongTextsAreTruncatedAtACharacter(t *testing.T) {
	r := start(t, domain.ScriptProject{Script: `export default item => ({ labels: [item.text] })`})
	for _, filler := range []string{"a", "é", "世", "😀"} {
		for length := abi.MaxLabel - 8; length <= abi.MaxLabel+1; length++ {
			text := strings.Repeat("x", length) + filler + filler
			want := text[:min(len(text), abi.MaxLabel)]
			for !utf8.ValidString(want) {
				want = want[:len(want)-1]
			}
			if o := r.run(text); !slices.Equal(o.Labels, []string{want}) {
				t.Errorf("%q became %q (%s)", text, o.Labels, o.Failure)
			}
		}
	}
}

func TestErrorsNameTheLineAndTheCause(t *testing.T) {
	const manifest = `{"name": "test", "abi": "ticketing/1", "fields": ["text"], "capabilities": ["match"]}`
	for _, c := range []struct{ statement, failure, log string }{
		{`item.nothing.more`, "trap", "rule.js:3: TypeError: cannot read property 'more' of undefined"},
		{`item.authorAge`, "trap", `rule.js:3: Error: add "author_age" to "fields" in plugin.json`},
		{`t.findWord(0, "title")`, "trap", `rule.js:3: Error: add "title" to "fields" in plugin.json`},
		{`t.kv.get("k")`, "trap", `rule.js:3: Error: add "kv" to "capabilities" in plugin.json`},
		{`t.findWord("pets")`, "trap", `rule.js:3: Error: "match" in the configuration has no set "pets"`},
		{`throw "text"`, "trap", `rule.js:3: uncaught text`},
		{"try { null.x } catch {}\nthrow { code: 1 }", "trap", `rule.js:4: uncaught {"code":1}`},
		{`return { action: "block" }`, "bad output", "action must be one of none, allow, flag, hold, reject, not block"},
		{`return { label: "x" }`, "bad output", "a property must be one of action, labels,"},
		{`return { score: 0.5 }`, "bad output", "score must be an integer from 0 to 10000, not 0.5"},
		{`return "hold"`, "bad output", `it must be an object such as {action: "hold"}`},
		{`return Promise.resolve()`, "bad output", "must not be async"},
	} {
		r := start(t, domain.ScriptProject{Manifest: manifest, Config: `{"match": [["a"]]}`,
			Script: "import * as t from 'ticketing'\nexport default item => {\n" + c.statement + "\n}"})
		if o := r.run("x"); !strings.HasPrefix(o.Failure, c.failure) || !strings.Contains(r.log(), c.log) {
			t.Errorf("%s: failure %q, log %q", c.statement, o.Failure, r.log())
		}
	}
}

func TestInvalidScriptsAreRefused(t *testing.T) {
	for script, want := range map[string]string{
		"export default () => {\n\n\tlet = = 1\n}":                "rule.js:3: SyntaxError",
		"\nexport default () => /(/":                              "rule.js:2: SyntaxError",
		"\nwhile (Date.now() === 0);\nexport default () => {}":    "rule.js:2: the script ran out of fuel",
		"export const rule = () => {}":                            "the script must export a function",
		"import { typo } from 'ticketing'; export default typo":   "Could not find export 'typo'",
		"import fs from 'node:fs'; export default () => fs.there": "node:fs",
	} {
		for _, tests := range []string{"", `[{"name": "any", "item": {"text": "x"}, "want": {}}]`} {
			module := build(t, domain.ScriptProject{Script: script, Tests: tests})
			_, err := newHost(t, module).Probe(t.Context(), domain.DigestOf(module))
			if domain.KindOf(err) != domain.Invalid || !strings.Contains(err.Error(), want) {
				t.Errorf("%q: got %v, want %s", script, err, want)
			}
		}
	}
}

func TestFailedGoldenTestNamesTheLine(t *testing.T) {
	module := build(t, domain.ScriptProject{Script: "export default () => {\n\treturn missing\n}",
		Tests: `[{"name": "any", "item": {"text": "x"}, "want": {}}]`})
	faults, err := newHost(t, module).Probe(t.Context(), domain.DigestOf(module))
	if err != nil || len(faults) != 1 || !strings.Contains(faults[0].Got, "rule.js:2: ReferenceError") {
		t.Errorf("got %+v, %v", faults, err)
	}
}

func TestTopLevelCodeCanRejectTheConfiguration(t *testing.T) {
	module := build(t, domain.ScriptProject{Script: `import { config } from "ticketing"
		if (!config.limit) throw new Error("set a limit")
		export default () => {}`})
	_, err := newHost(t, module).Open(t.Context(), ruleSet(module, `{}`))
	if domain.KindOf(err) != domain.Invalid || !strings.Contains(err.Error(), "rule.js:2: Error: set a limit") {
		t.Errorf("got %v", err)
	}
	startModule(t, module, `{"limit": 1}`)
}

func TestDefaultLimitsSuitTheLargestScriptAndPost(t *testing.T) {
	script := `export default item => {
		let spaces = 0
		for (const c of item.text) if (c === " ") spaces++
		return { code: spaces + /\bspam\b/i.test(item.text) }
	}
	`
	body := strings.Repeat("\tif (text.length > 100) return [text.toLowerCase()]\n", 10)
	for i := 0; len(script) < javascript.MaxScript-1000; i++ {
		script += fmt.Sprintf("export function f%d(text) {\n%s}\n", i, body)
	}
	r := start(t, domain.ScriptProject{Script: script})
	if o := r.run(strings.Repeat("wörd ", domain.MaxBody/5)); o.Code != domain.MaxBody/5 {
		t.Errorf("got %+v", o)
	}
}

// The script grows, shrinks and frees blocks of all sizes in a fixed random order, and checks that none overlap.
func TestHeapKeepsBlocksApart(t *testing.T) {
	r := start(t, domain.ScriptProject{Script: `export default () => {
		let seed = 1, checked = 0
		const next = n => (seed = seed * 48271 % 2147483647) % n
		const blocks = Array.from({ length: 64 }, () => new ArrayBuffer(0))
		for (let step = 0; step < 1500; step++) {
			const i = next(blocks.length), old = new Uint8Array(blocks[i])
			for (const at of [0, old.length >> 1, old.length - 1]) {
				if (old.length && old[at] !== i + 1) throw new Error("block " + i + " was overwritten")
			}
			const size = 1 + next(2 ** next(13))
			blocks[i] = next(2) ? blocks[i].transfer(size) : new ArrayBuffer(size)
			new Uint8Array(blocks[i]).fill(i + 1)
			checked++
		}
		return { code: checked }
	}`})
	if o := r.run("x"); o.Code != 1500 {
		t.Errorf("failure %q, log %q", o.Failure, r.log())
	}
}

func TestScriptsKeepTheirOwnMemoryLimits(t *testing.T) {
	const script = `export default () => ({ code: new ArrayBuffer(40 << 20).byteLength >> 20 })`
	small := start(t, domain.ScriptProject{Script: script})
	large := start(t, domain.ScriptProject{Script: script,
		Manifest: `{"name": "test", "abi": "ticketing/1", "limits": {"memoryPages": 1024}}`})
	if o := large.run("x"); o.Code != 40 {
		t.Errorf("with 64 MiB: %+v", o)
	}
	if o := small.run("x"); o.Failure != "memory" {
		t.Errorf("with 32 MiB: %+v", o)
	}
}
