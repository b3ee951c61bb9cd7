// Package peers implements one moderation rule on several engines: our plugin host, Extism's Go SDK, OPA's Go evaluator
// and plain Go. Its test checks that they agree on real comments, and its benchmarks measure what each costs. It is a
// separate module so that the product does not depend on the other engines.
//
// The rule rejects a text for the first of 20 words that it contains, ignoring case, if the word is not adjacent to an
// ASCII letter or digit. It approves everything else. Each engine receives the words as data, and may preprocess them.
package peers

import (
	"embed"
	"time"
)

// A Verdict is what a rule says about a text. The word is empty for a text that is approved.
type Verdict struct {
	Rejected bool
	Word     string
}

// A Rule is the rule in one engine. It serves one goroutine.
type Rule interface {
	Judge(text string) (Verdict, error)
	Close()
}

// timeLimit is how long a call may take, for engines that watch it. Being watched is what costs; it is long because
// Extism closes an instance for good when a busy machine lets a call wait.
const timeLimit = 5 * time.Second

//go:embed guests/*.wasm
var guests embed.FS

// guest returns an embedded module; that it is there is checked when the package is built and tested.
func guest(name string) []byte {
	b, err := guests.ReadFile("guests/" + name + ".wasm")
	if err != nil {
		panic("peers: " + err.Error())
	}
	return b
}

// rejected is the verdict for the word of a number.
func rejected(words []string, number uint64) Verdict {
	return Verdict{Rejected: true, Word: words[number]}
}
