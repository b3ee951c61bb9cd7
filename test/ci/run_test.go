package ci

import (
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/tool"
)

// runScript runs .ci/run with a Makefile in which each stage only prints its name. The named stages fail.
func runScript(t *testing.T, option string, failing ...string) (stages []string, output string) {
	t.Helper()
	tool.Need(t, "make")

	dir := t.TempDir()
	write(t, dir, ".ci/run", read(t, ".ci/run"))
	for _, script := range []string{".ci/unchanged-checks", ".ci/deps", ".ci/php/mago", "bin/go"} {
		write(t, dir, script, "#!/bin/sh\n")
	}
	write(t, dir, "Makefile", "test test-rest: build\n"+
		"build verify check deps test test-rest test-quick-start test-full test-integration:\n"+
		"\t@echo ran $@; test -z '$(filter $@,"+strings.Join(failing, " ")+")'\n")

	output = shell(t, dir, `PATH="$PWD/bin:$PATH" .ci/run `+option+` && echo passed || echo "failed with $?"`)
	for line := range strings.Lines(output) {
		if name, ok := strings.CutPrefix(strings.TrimSpace(line), "ran "); ok {
			stages = append(stages, name)
		}
	}
	return stages, output
}

func TestEveryStageRunsOnceEvenAfterAFailure(t *testing.T) {
	for option, want := range map[string][]string{
		"":      {"build", "verify", "check", "test", "test-rest", "test-quick-start"},
		"--all": {"build", "verify", "test", "deps", "test-full", "test-integration", "check"},
	} {
		stages, output := runScript(t, option)
		if !slices.Equal(stages, want) || !strings.HasSuffix(output, "passed\n") {
			t.Errorf(".ci/run %s, want the stages %v:\n%s", option, want, output)
		}

		for _, failing := range want {
			stages, output := runScript(t, option, failing)
			if !slices.Equal(stages, want) || !strings.Contains(output, "Failed stage: make "+failing) ||
				!strings.HasSuffix(output, "failed with 1\n") {
				t.Errorf(".ci/run %s, in which %s fails:\n%s", option, failing, output)
			}
		}
	}
}
