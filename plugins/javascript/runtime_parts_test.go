package javascript

import (
	"regexp"
	"strings"
	"testing"
)

// This check is stricter than runtimeFor, and does not share its idea of a declaration or of their order.
func TestRuntimeKeepsEveryNameThatItUses(t *testing.T) {
	declared := regexp.MustCompile(`(?m)^(export )?(?:const|function|class) (\w+)`)
	comments := regexp.MustCompile(`(?s)/\*.*?\*/|// [^\n]*`)
	all := declared.FindAllStringSubmatch(runtime, -1)

	for _, imported := range append(all, []string{"", "export ", "nothing"}) {
		if imported[1] == "" {
			continue
		}

		source := runtimeFor(`import { ` + imported[2] + ` } from "ticketing"`)
		if !strings.Contains(source, imported[0]) {
			t.Errorf("%s is missing", imported[2])
		}

		code := comments.ReplaceAllString(source, "")
		for _, d := range all {
			isDeclared := regexp.MustCompile(`(?m)^` + d[0] + `\b`).MatchString(code)
			if !isDeclared && regexp.MustCompile(`[^.\w"]`+d[2]+`[(.\[]`).MatchString(code) {
				t.Errorf("with %s, the runtime uses %s but lacks it", imported[2], d[2])
			}
		}
	}
}

func TestRuntimeIsCompleteUnlessAScriptNamesItsImports(t *testing.T) {
	for script, complete := range map[string]bool{
		`import * as all from "ticketing"`:         true,
		`import*as all from"ticketing"`:            true,
		`export * from "ticketing"`:                true,
		`const all = await import("ticketing")`:    true,
		`import { findWord } from "ticketing"`:     false,
		`export default ({ text }) => text.length`: false,
	} {
		if got := runtimeFor(script) == runtime; got != complete {
			t.Errorf("%s: the runtime is complete: %v", script, got)
		}
	}
}
