package host_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

const goManifest = `{"name": "go", "abi": "ticketing/1", "fields": ["title", "text"], "capabilities": ["wasi", "log", "time"], "limits": {"memoryPages": 512, "fuel": 50000000}}`

// goGuest builds the guest in stock Go, with the given manifest.
func goGuest(t testing.TB, manifest string) []byte {
	t.Helper()
	module, err := abi.AppendManifest(hosttest.GoGuest(t), []byte(manifest))
	if err != nil {
		t.Fatal(err)
	}
	return module
}

// A rule in stock Go runs, and the world around it is empty.
func TestStockGoGuest(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "it compiles Go's standard library to WebAssembly")
	module := goGuest(t, goManifest)
	h := newHost(t, module)
	j := openIn(t, h, ruleSet(1, uploaded("go", module, "")))
	if o := one(t, j, titled("", "much spam"), nil); o.Failure != "" || o.Action != domain.ActionHold {
		t.Fatalf("%+v", o)
	}
	if o := one(t, j, titled("", "fine"), nil); o.Failure != "" || o.Action != domain.ActionNone || o.Fuel == 0 {
		t.Fatalf("%+v", o)
	}
	world := fmt.Sprintf("0 args, 0 env, host %q, file false, unix %d, random ", "wasip1", noon.Unix())
	first := one(t, j, titled("world", "x"), nil)
	if !strings.HasPrefix(first.Detail, world) {
		t.Errorf("%+v\nwant %q", first, world)
	}
	other := openIn(t, newHost(t, module), ruleSet(1, uploaded("go", module, "")))
	if again := one(t, other, titled("world", "x"), nil); again.Detail != first.Detail {
		t.Errorf("on another host: %q, was %q", again.Detail, first.Detail)
	}
	one(t, j, titled("print", "hello"), nil)
	lines := h.Logs("go", 10)
	if len(lines) != 2 || lines[0].Text != "hello" || lines[0].Level != "info" || lines[1].Level != "warn" {
		t.Errorf("%+v", lines)
	}
	for range 300 { // the collector of the guest runs, and its memory stays within the limit
		if o := one(t, j, titled("garbage", "x"), nil); o.Failure != "" {
			t.Fatalf("%+v", o)
		}
	}
	one(t, j, titled("panic", "x"), nil)
	if lines := h.Logs("go", 100)[2:]; len(lines) < 3 || !strings.HasPrefix(lines[0].Text, "panic: ") ||
		lines[1].Text != "goroutine 1 [running]:" {
		t.Errorf("a panic says %+v", lines)
	}
	for title, want := range map[string]string{"exit": "exit 3", "panic": "trap: unreachable",
		"wait": "too many host calls"} {
		if o := one(t, j, titled(title, "x"), nil); o.Failure != want || o.Action != domain.ActionHold {
			t.Errorf("%s: %+v, want %q", title, o, want)
		}
		if o := one(t, j, titled("", "much spam"), nil); o.Failure != "" || o.Action != domain.ActionHold {
			t.Errorf("after %s: %+v", title, o)
		}
	}
}

// Without the words for it there is no time and no log.
func TestWASIGivesWhatTheManifestNames(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "compiles a guest with the Go runtime")
	module := goGuest(t, strings.Replace(goManifest, `, "log", "time"`, "", 1))
	h := newHost(t, module)
	j := openIn(t, h, ruleSet(1, uploaded("go", module, "")))
	one(t, j, titled("print", "hello"), nil)
	if lines := h.Logs("go", 10); len(lines) != 0 {
		t.Errorf("%+v", lines)
	}
	if o := one(t, j, titled("world", "x"), nil); !strings.Contains(o.Detail, "unix 0,") {
		t.Errorf("%q", o.Detail)
	}
	_, err := h.Check(goGuest(t, strings.Replace(goManifest, `"wasi", `, "", 1)))
	refused(t, err, `must declare the capability "wasi"`)
}

// Fuel is not a verdict: the collector of stock Go runs now and then, and such a rule passes.
func TestGoldenLetsFuelDiffer(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "compiles a guest with the Go runtime")
	got := trials(t, hosttest.GoGuest(t), `{"name": "go", "abi": "ticketing/1", "fields": ["title", "text"], "capabilities": ["wasi", "time", "log"],
		"limits": {"memoryPages": 512}, "golden": [
		{"name": "garbage", "item": {"title": "garbage", "text": "spam", "repeat": 200}, "want": {"action": "hold"}},
		{"name": "world", "item": {"title": "world", "text": "x"}, "want": {"action": "none"}}
	]}`)
	differs := false
	for _, trial := range got {
		differs = differs || trial.Used != trial.Outcome.Fuel
		if trial.Fault != nil || trial.Used == 0 {
			t.Errorf("%+v", trial)
		}
	}
	if !differs {
		t.Errorf("the collector never runs: %+v", got)
	}
}
