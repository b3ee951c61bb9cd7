package javascript_test

import (
	"strconv"
	"testing"

	"ticketing/domain"
)

// Each item runs on a new instance, as in a replay, and on one that has been through all earlier failures.
func TestFailuresNeitherRestartAScriptNorAffectLaterItems(t *testing.T) {
	module := build(t, domain.ScriptProject{Manifest: manifestWith(`"fuel": 5000000, "memoryPages": 64`), Script: `
		const seen = new Map([["first", 1]])
		const recurse = () => recurse() + 1
		export default ({ text }) => {
			seen.set(text, 1)
			if (text === "throw") decodeURIComponent("100% cotton")
			if (text === "recurse") recurse()
			if (text === "verdict") return { action: "unknown" }
			while (text === "memory") seen.set(new ArrayBuffer(100000), 1)
			for (let i = 0; i < Number(text); i++) seen.delete(i) // varies where the next loop is stopped
			while (Number(text)) seen.set({}, text + seen.size)
			return { code: seen.size }
		}`})
	used := startModule(t, module, "")
	compare := func(text string) domain.RuleOutcome {
		want, _, err := used.host.Try(t.Context(), ruleSet(module, "").Rules[0], comment(text))
		if err != nil {
			t.Fatal(err)
		}

		judged := used.judge.Judge(comment(text), nil)
		got := judged.Outcomes[0]
		if got.Failure != want.Failure || got.Fuel != want.Fuel || got.Code != want.Code {
			t.Errorf("%s: got %+v, want %+v", text, got, want)
		}
		if (judged.RestartFuel > 0) != (got.Failure != "") || judged.RestartFuel > 1_000_000 {
			t.Errorf("%s: %d fuel for restarts, with the failure %q", text, judged.RestartFuel, got.Failure)
		}
		return got
	}

	texts := []string{"memory", "throw", "recurse", "verdict"}
	for i := range 8 {
		texts = append(texts, strconv.Itoa(i+1))
	}
	for _, text := range texts {
		if compare(text).Failure == "" || compare("harmless").Code != 2 {
			t.Errorf("%s must fail, and the next item must pass", text)
		}
	}
	if _, instances := used.host.Holds(); instances != 1 {
		t.Errorf("%d instances are live", instances)
	}
}

func TestMissedStartupDeadlineIsExtended(t *testing.T) {
	r := start(t, domain.ScriptProject{Manifest: manifestWith(`"initMicroseconds": 1`),
		Script: `export default () => ({ code: 7 })`})
	if o := r.run("x"); o.Code != 7 {
		t.Errorf("got %+v", o)
	}
}
