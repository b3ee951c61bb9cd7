// Package hosttest provides small plugins for tests: rules with a fixed verdict, and rules that fail in each way that
// the host must survive. Their sources are in testdata, and plugins/buildwasm builds them.
package hosttest

import (
	"context"
	_ "embed"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"ticketing/test/testutil/checkout"

	"ticketing/domain"
)

// The test modules. Callers must not modify the slices.
var (
	//go:embed testdata/approve_all.wasm
	ApproveAll []byte // allows everything
	//go:embed testdata/reject_all.wasm
	RejectAll []byte // rejects everything: score 10000, severity 255, code 7
	//go:embed testdata/hold_all.wasm
	HoldAll []byte // holds everything: code 8
	//go:embed testdata/empty.wasm
	Empty []byte // returns no action
	//go:embed testdata/trap.wasm
	Trap []byte // always traps
	//go:embed testdata/boom.wasm
	Boom []byte // fails on texts that contain "boom"; its code counts the items that the instance has seen
	//go:embed testdata/loop.wasm
	Loop []byte // loops forever
	//go:embed testdata/bomb.wasm
	Bomb []byte // runs long through function calls, without loops
	//go:embed testdata/recurse.wasm
	Recurse []byte // recurses until the stack overflows
	//go:embed testdata/grow.wasm
	Grow []byte // grows its memory by 4 MiB per item
	//go:embed testdata/bad_verdict.wasm
	BadVerdict []byte // parses the text as hexadecimal and returns it as the verdict
	//go:embed testdata/picky.wasm
	Picky []byte // initializes only with the config {"accept": 1}
	//go:embed testdata/probe.wasm
	Probe []byte // executes the instruction in the item's title
	//go:embed testdata/ask.wasm
	Ask []byte // like Probe, for the newer host functions
	//go:embed testdata/words.wasm
	Words []byte // holds texts that contain a word from its first set
	//go:embed testdata/scores.wasm
	Scores []byte // scores every text by keywords, for the toxicity labels and "spoiler"
	//go:embed testdata/hog.wasm
	Hog []byte // allocates all available memory, and then traps
)

// TwentyWords returns the word list for the benchmarks in plugins/host and bench/peers. Most of the words occur in
// examples/data, and some are prefixes of others.
func TwentyWords() []string {
	return []string{
		"cash", "channel", "check", "click", "earn", "facebook", "follow", "free", "gift", "giveaway",
		"money", "promote", "sub", "subscribe", "twitter", "visit", "vote", "website", "win", "winner",
	}
}

// Benchmark texts of 200 bytes each. Clean contains none of [TwentyWords] and triggers no built-in rule. Spam has one
// of the words near its end.
const (
	Clean = "The weather was fine and we walked along the river for hours. The weather was fine and we walked along " +
		"the river for hours. " +
		"The weather was fine and we walked along the river for hours. The weather wa"
	Spam = "The weather was fine and we walked along the river for hours. The weather was fine and we walked along " +
		"the river for hours. " +
		"The weather was fine and we walked along the river, then for FREE pizza home"
)

// GoGuest builds the rule in testdata/goguest, which is written in stock Go.
func GoGuest(t testing.TB) []byte {
	t.Helper()
	return BuildGo(t, checkout.Path("test/testutil/hosttest/testdata/goguest"))
}

// goFlags replaces the test's own flags in a build for WebAssembly. They are those of the Makefile, which package
// authoring inherits, so that Go's library is compiled once.
const goFlags = "GOFLAGS=-gcflags=all=-dwarf=false"

// BuildGo builds the rule in a directory with the stock Go toolchain.
func BuildGo(t testing.TB, dir string) []byte {
	t.Helper()
	out := filepath.Join(t.TempDir(), "guest.wasm")
	build := exec.Command("go", "build", "-buildmode=c-shared", "-ldflags=-s -w", "-trimpath", "-o", out, "main.go")
	build.Dir = dir
	build.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0", goFlags)
	if text, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	module, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}
	return module
}

// Source is a module source over a fixed list of modules.
type Source map[domain.Digest][]byte

// NewSource returns a source of the given modules.
func NewSource(modules ...[]byte) Source {
	s := Source{}
	for _, m := range modules {
		s[domain.DigestOf(m)] = m
	}
	return s
}

// Module implements domain.ModuleSource.
func (s Source) Module(_ context.Context, d domain.Digest) ([]byte, error) {
	if m, ok := s[d]; ok {
		return m, nil
	}
	return nil, domain.Errorf(domain.NotFound, "There is no module %v.", d)
}
