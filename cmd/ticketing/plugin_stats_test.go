package main

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/plugins/abi"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

func TestStatsShowAShadowsDisagreements(t *testing.T) {
	r := newRulesRepo(t)
	plugin := func(args ...string) string {
		return succeed(t, "", append(append([]string{"plugin"}, args...), "--url", r.URL, "--token", r.token)...)
	}
	plugin("push", "strict", write(t, "strict.wasm", string(hosttest.RejectAll)))
	plugin("shadow", "strict", "v1")
	if out := plugin("stats", "strict"); !strings.Contains(out, "shadow v1 has not evaluated any content yet") {
		t.Errorf("before any content:\n%s", out)
	}

	r.Post(r.Member("Ann"), "", "The tomatoes are ripe.")
	r.Until("the shadow has a result", func() bool {
		return len(decode[[]client.RuleStats](t, plugin("stats", "strict", "--json"))) > 0
	})
	out := plugin("stats", "strict")
	for _, want := range []string{"shadow v1 agrees on 0.0", "of 1 item", " → reject  post ", "The tomatoes are ripe."} {
		if !strings.Contains(out, want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}
}

func TestEveryPathNotesUndeclaredFields(t *testing.T) {
	r := newRulesRepo(t)
	module := testserver.Must(abi.AppendManifest(hosttest.Probe, []byte(`{"name": "probe", "abi": "ticketing/1",
		"fields": ["title", "author"], "capabilities": ["log", "match", "regex", "counters", "time"],
		"golden": [{"name": "asks", "item": {"title": "add text", "text": "x"}, "want": {"action": "none"}}]}`)))
	r.write("plugins/probe.wasm", string(module))

	const note = "the rule reads fields that its manifest does not declare, so it does not receive them: text"
	r.ok("apply --dry-run", note)
	path := r.dir + "/plugins/probe.wasm"
	for _, args := range [][]string{
		{"plugin", "test", path},
		{"plugin", "push", "probe", path, "--url", r.URL, "--token", r.token},
	} {
		if code, out, errs := command(t, "", args...); code != 0 || !strings.Contains(out+errs, note) {
			t.Errorf("%s: exit code %d\n%s%s", args[1], code, out, errs)
		}
	}
}
