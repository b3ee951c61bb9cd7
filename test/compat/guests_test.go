package compat_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/memstate"
	"ticketing/plugins/rules"
	"ticketing/test/compat"
	"ticketing/test/conformance"
	"ticketing/test/testutil/hosttest"
)

// Rules that were compiled then load, take the configurations of then, pass their golden tests, and answer the same.
func TestGuestsStay(t *testing.T) {
	for _, release := range compat.Releases(t) {
		if compat.Recording() {
			keepGuests(t, release)
		}
		files, err := filepath.Glob(release.Path("guests/*.wasm"))
		if err != nil || len(files) == 0 {
			t.Fatal("no guests", err)
		}
		var answers []string
		for _, file := range files {
			answers = append(answers, answersOf(t, release, file)...)
		}
		for _, verdict := range release.Missing(t, "verdicts.txt", answers) {
			t.Errorf("a module of release %s no longer answers: %s", release, verdict)
		}
	}
}

// keepGuests copies a module of every kind: the built-in rules, small ones that need neither manifest nor memory, and
// the one that does what a text says, through every function of the host.
func keepGuests(t *testing.T, release compat.Release) {
	t.Helper()
	for _, r := range rules.Builtin() {
		if len(r.Module) > 64<<10 {
			continue // it holds a model, and asks no more of the host than the others
		}
		release.Write(t, "guests/"+r.Name+".wasm", r.Module)
		release.Write(t, "guests/"+r.Name+".json", r.Config)
	}
	release.Write(t, "guests/reject_all.wasm", hosttest.RejectAll)
	release.Write(t, "guests/words.wasm", hosttest.Words)
	release.Write(t, "guests/words.json", []byte(`{"match": [["free", "gift"]]}`))
	release.Write(t, "guests/conformance.wasm", conformance.Module(t, "c"))
	release.Write(t, "guests/conformance.json", []byte(conformance.Config))
}

// texts are what the rules judge, with a title and without.
var texts = [][2]string{
	{"", "What a fine day for a walk."}, {"", "Check out my channel http://spam.example and SUBSCRIBE!!!"},
	{"", "a FREE gift"}, {"", "You can write to me at ann.lee@example.org"},
	{"", "p\u0430ypal.com is not what it looks like: https://xn--pypal-4ve.com/login"},
	{"A title", "Ich fände es schön, wenn alle kämen. 我觉得第二章最好。"},
	{"", "What a fine day for a walk."}, {"", ""},
}

// questions are what a module is asked: what it was asked then.
func questions(t *testing.T, release compat.Release, name string) (all [][2]string) {
	t.Helper()
	if compat.Recording() && name != "conformance" {
		return texts
	}
	if compat.Recording() {
		for _, c := range conformance.Cases() {
			all = append(all, [2]string{c.Title, c.Text})
		}
		for _, title := range conformance.Equal() {
			all = append(all, [2]string{title, "The quick brown fox jumps over the lazy dog"})
		}
		return all
	}
	for line := range strings.Lines(string(release.Read(t, "verdicts.txt"))) {
		var of, title, text string
		var i int
		if _, err := fmt.Sscanf(line, "%s %d %q %q", &of, &i, &title, &text); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		if of == name {
			all = append(all, [2]string{title, text})
		}
	}
	return all
}

// answersOf returns what a module says, a line for each text.
func answersOf(t *testing.T, release compat.Release, file string) (lines []string) {
	t.Helper()
	module, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	config, err := os.ReadFile(strings.TrimSuffix(file, "wasm") + "json")
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	name := strings.TrimSuffix(filepath.Base(file), ".wasm")
	slow := domain.RuleLimits{WallMicros: 30_000_000} // the machine may be
	h := host.New(hosttest.NewSource(module), host.Options{Usual: slow, Most: slow})
	defer h.Close()
	faults, err := h.Probe(t.Context(), domain.DigestOf(module))
	if err != nil || len(faults) > 0 {
		t.Errorf("the golden tests of %s: %v %v", name, faults, err)
	}
	judge, err := h.Open(t.Context(),
		domain.RuleSet{Rules: []domain.Rule{{Name: name, Version: "v1", Active: domain.DigestOf(module),
			Config: config}}})
	if err != nil {
		t.Errorf("%s is refused: %v", name, err)
		return nil
	}
	defer judge.Close()
	state, at := memstate.New(), time.Unix(1_767_268_800, 0)
	for i, text := range questions(t, release, name) {
		item := &domain.Item{Kind: domain.KindComment, ID: domain.NewID(1, at, uint64(i)), Rev: 1,
			Post: domain.NewID(1, at, 99), Title: text[0], Text: text[1],
			Author: domain.Author{ID: domain.NewID(1, at, 3), Name: "Ann"}, Counts: domain.Counts{Approved: 4},
			At: at.Add(time.Duration(i) * time.Second)}
		o := judge.Judge(item, state).Outcomes[0]
		state.Settle()
		lines = append(lines, fmt.Sprintf("%s %02d %q %q: %s", name, i, text[0], text[1], verdict(&o)))
	}
	return lines
}

// verdict is an outcome on a line. Of a failure only the cause counts: what else it says is for people.
func verdict(o *domain.RuleOutcome) string {
	if o.Failure != "" {
		cause, _, _ := strings.Cut(o.Failure, ":")
		return "fails: " + cause
	}
	return fmt.Sprintf("%v score=%d severity=%d code=%d abstains=%t labels=%q detail=%q", o.Action, o.Score, o.Severe,
		o.Code, o.Abstain, o.Labels, o.Detail)
}
