package main

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

// A script that needs more call depth to start, as one with ajv does, goes from the upload to live content.
func TestRolloutOfAVersionThatNeedsAGrant(t *testing.T) {
	racerun.Skip(t, "compiling the engine may exceed the compiler's CPU time limit")
	shortrun.Skip(t, "compiles the JavaScript engine")
	r := newRulesRepo(t)
	r.write("plugins/deep/plugin.json", `{"name": "deep", "abi": "ticketing/1", "limits": {"callDepth": 2048}}`)
	r.write("plugins/deep/golden.json", `[{"name": "any", "item": {"text": "x"}, "want": {"action": "hold"}}]`)
	r.write("plugins/deep/rule.js", "function deep(n) { return n && [n - 1].map(deep)[0] }\ndeep(140)\n"+
		`export default () => ({ action: "hold" })`)
	r.Post(r.Member("Ann"), "", "The tomatoes are ripe.")

	plugin := func(wantCode int, line, want string) string {
		t.Helper()
		args := append(strings.Fields("plugin "+line), "--url", r.URL, "--token", r.Operator.Token())
		code, out, errs := command(t, "", args...)
		if code != wantCode || !strings.Contains(out+errs, want) || strings.Contains(errs, "comparison failed") {
			t.Fatalf("%s: exit code %d, want %d and %q:\n%s%s", line, code, wantCode, want, out, errs)
		}
		return out
	}
	plugin(0, "push deep "+r.dir+"/plugins/deep", "ready to activate")
	plugin(1, "backtest deep v1", "grant it with --limit callDepth=2048")
	plugin(1, "backtest deep v1 --limit callDepth=5000", "must be a number from 1 to 4096")

	b := decode[client.Backtest](t, plugin(0, "backtest deep v1 --limit callDepth=2048 --json", ""))
	if b.Limits.CallDepth != 2048 || b.Report.Failed != 0 || b.Report.NewCaught != 1 {
		t.Errorf("limits %+v, report %+v", b.Limits, b.Report)
	}

	plugin(0, "backtest deep v1 --limit callDepth=2048", "limits: callDepth=2048")
	plugin(1, "activate deep v1", "grant it with --limit callDepth=2048")
	plugin(0, "activate deep v1 --limit callDepth=2048", "deep is active")
}
