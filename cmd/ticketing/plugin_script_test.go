package main

import (
	"os"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/racerun"
)

func TestScriptOnAServer(t *testing.T) {
	racerun.Skip(t, "compiling the engine may exceed the compiler's CPU time limit")
	l := server(t)
	t.Chdir(t.TempDir())
	succeed(t, "", "plugin", "new", "script", "--lang", "javascript")
	build := func(script string) {
		t.Helper()
		if err := os.WriteFile("script/rule.js", []byte(script), 0o644); err != nil {
			t.Fatal(err)
		}
		succeed(t, "", "plugin", "build", "script")
	}
	if err := os.Remove("script/golden.json"); err != nil {
		t.Fatal(err)
	}

	build("export default item =>\n\t/(/.test(item.text)") // only the engine parses regular expressions
	if got := fail(t, "", "plugin", "push", "script", "script/script.wasm"); !strings.Contains(got, "rule.js:2: Syntax") {
		t.Errorf("pushing a syntax error: %s", got)
	}

	build(`export default item => {
		if (item.text === "loop") for (;;);
		for (let i = 0; i < 100000; i++); // more than the default fuel of other plugins
		return { action: "reject" }
	}`)
	succeed(t, "", "plugin", "push", "script", "script/script.wasm")
	succeed(t, "", "space", "create", "chess")
	succeed(t, "", "plugin", "activate", "script", "v2", "--space", "chess")
	for _, c := range []struct{ text, want string }{{"Good game.", "reject"}, {"loop", "hold"}} {
		text := client.JudgedText{ID: c.want, Text: c.text}
		text.Author.ID = "ann"
		v, err := l.api.Judge(t.Context(), "chess", text)
		if err != nil || v.Action != c.want {
			t.Errorf("%s: %+v, %v; want %s", c.text, v, err, c.want)
		}
	}
}
