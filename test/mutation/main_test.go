package main

import (
	"strings"
	"testing"
	"time"

	"ticketing/test/testutil/shortrun"
)

// The mutants run seldom, so this test checks that each of them still applies.
func TestBreaksFollowTheCode(t *testing.T) {
	shortrun.Skip(t, "only make mutants depends on it")
	t.Chdir("../..")
	for _, m := range mutants {
		if original, mutated, err := m.sources(); err != nil || mutated == original {
			t.Errorf("%s (%v)", m.what, err)
		}
	}
}

func TestOnlyAFailedTestKillsAMutant(t *testing.T) {
	const (
		failure    = "--- FAIL: TestA (0.1s)\n    --- FAIL: TestA/b (0.1s)\n        a_test.go:3: lost\nFAIL\n"
		crash      = "panic: boom\n\ngoroutine 1:\n"
		timeout    = "panic: test timed out after 5m0s\n\trunning tests:\n"
		buildError = "./a.go:3:2: undefined: b\nFAIL\tticketing/a [build failed]\n"
		signal     = "signal: killed\nFAIL\tticketing/a\t0.1s\n"
	)

	for output, want := range map[string]result{
		failure:           {killed, "a_test.go:3: lost"},
		failure + timeout: {killed, "a_test.go:3: lost"},
		crash:             {killed, "panic: boom"},
		timeout:           {timedOut, ""},
		buildError:        {notTested, buildError},
		signal:            {notTested, signal},
	} {
		if got := classifyFailure(output); got != want {
			t.Errorf("%q: got %v, want %v", output, got, want)
		}
	}
}

func TestSelectMutants(t *testing.T) {
	all := []mutant{
		{what: "A", pkg: "./node", file: "runtime/log.go"},
		{what: "B", pkg: "./node/backup", test: "TestRestore"},
		{what: "C", pkg: "./nodes"},
	}

	for patterns, want := range map[string]string{
		"":               "ABC",
		"./node":         "A",
		"./node/...":     "AB",
		"./node ./nodes": "AC",
		"log.go Restore": "AB",
		"./node typo":    "",
	} {
		selected, err := selectMutants(all, strings.Fields(patterns))
		got := ""
		for _, m := range selected {
			got += m.what
		}

		if got != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q, %v; want %q", patterns, got, err, want)
		}
	}
}

func sampleMutant(from, to string) mutant {
	return mutant{
		what: to,
		file: "testdata/sample/sample.go",
		from: from,
		to:   to,
		pkg:  "./testdata/sample",
		test: "TestSample",
	}
}

func TestOnlyFunctionBodiesShareABuild(t *testing.T) {
	for m, want := range map[mutant]bool{
		sampleMutant("+= value", "-= value"):             true,
		sampleMutant("limit = 10", "limit = 11"):         false,
		sampleMutant("_ = recover()", "recover()"):       false,
		sampleMutant("return counter.total", "return 0"): false,
		sampleMutant("+= value", "+= (value"):            false,
	} {
		jobs, err := plan(t.Context(), t.TempDir(), []mutant{m}, options{})
		if err != nil {
			t.Fatal(err)
		}

		if jobs[0].shared != want {
			t.Errorf("%s: shared is %t, want %t", m.what, jobs[0].shared, want)
		}
	}
}

func TestRunReportsEachOutcome(t *testing.T) {
	shortrun.Skip(t, "links test binaries")

	misnamed := sampleMutant("n, 2", "n, 4")
	misnamed.test = "TestMissing"
	selected := []mutant{
		sampleMutant("+= value", "-= value"),
		sampleMutant("+= value¦n, 2", "= value¦n, 7"),
		sampleMutant("limit = 10", "limit = 11"),
		sampleMutant("> limit", ">= limit"),
		sampleMutant("continue values", "select {}; continue values"),
		sampleMutant("limit = 10", "limit = unknown"),
		misnamed,
	}

	var out strings.Builder
	if err := run(t.Context(), &out, selected, options{timeout: 3 * time.Second}); err == nil {
		t.Error("the run succeeded although a mutant survived")
	}

	for _, want := range []string{
		"-= value | `TestSample` | killed: sample_test.go:9: got -6 |",
		"n, 7 | `TestSample` | killed: sample_test.go:9: got 14 |",
		"limit = 11 | `TestSample` | killed: sample_test.go:9: got 28 |",
		">= limit | `TestSample` | **survived** |",
		"continue values | `TestSample` | **timed out** |",
		"undefined: unknown",
		"has no such test",
		"3 killed, 1 timed out, 1 survived, 2 not tested",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the output lacks %q:\n%s", want, &out)
		}
	}
}
