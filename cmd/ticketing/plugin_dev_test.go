package main

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// rounds is an output stream that delivers the text of each round of plugin dev.
type rounds struct {
	text strings.Builder
	done chan string
}

func (r *rounds) Write(p []byte) (int, error) {
	if r.text.Write(p); strings.HasPrefix(string(p), "waiting for changes") {
		r.done <- r.text.String()
		r.text.Reset()
	}
	return len(p), nil
}

func TestPluginDev(t *testing.T) {
	t.Chdir(t.TempDir())
	wantAll(t, fail(t, "", "plugin", "dev"), "not a plugin's directory")
	succeed(t, "", "plugin", "new", "p", "--lang", "javascript")
	out := &rounds{done: make(chan string, 1)}
	d := &devCommand{app: &app{out: escapingWriter{out}, err: escapingWriter{out}}, dir: "p"}
	ctx, interrupt := context.WithCancel(t.Context())
	ticks, ended := make(chan time.Time), make(chan error, 1)
	go func() { ended <- d.run(ctx, ticks) }()
	wantAll(t, <-out.done, "golden tests passed", "built-in comments", "350 samples")
	save := func(path, text string) string {
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		ticks <- time.Time{} // the watcher sees the change
		ticks <- time.Time{} // and that it has settled
		return <-out.done
	}

	wantAll(t, save("p/samples.txt", "hello\nfree money \x1b[2J\n"), "p/samples.txt changed", "1 hold, 1 none",
		"1 verdict changed", "free money  [2J")
	wantAll(t, save("p/rule.js", "export default function (\n"), "build failed", "rule.js")
	wantAll(t, save("p/rule.js", "export default function (item) {\n"+
		`if (item.text === "hello") throw new Error("boom");`+"\n}\n"),
		"FAIL", "2 verdicts changed", "hold (needs-review)  ->", "first failure, on line 1", "boom")
	wantAll(t, save("p/samples.txt", "caf\xe9 noir"), "p/samples.txt: line 1: invalid UTF-8")
	interrupt()
	if err := <-ended; err != nil {
		t.Errorf("after Ctrl-C: %v", err)
	}
}

func TestVerdictsFollowSamplesThatMove(t *testing.T) {
	sample := func(text string) authoring.Sample { return authoring.Sample{Item: domain.TestItem{Text: text}} }
	a, b, none, hold := sample("a"), sample("b"), domain.RuleOutcome{}, domain.RuleOutcome{Action: domain.ActionHold}
	history, _ := verdictHistory{}.update([]authoring.Sample{a, a}, []domain.RuleOutcome{none, hold})
	history, _ = history.update([]authoring.Sample{a, a}, nil) // a round that ended early
	_, changes := history.update([]authoring.Sample{b, a, a}, []domain.RuleOutcome{none, none, hold})
	if len(changes) != 0 {
		t.Errorf("got %+v", changes)
	}
}
