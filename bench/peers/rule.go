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

// A Verdict is the result of evaluating a text. Word is empty if the text is approved.
type Verdict struct {
	Rejected bool
	Word     string
}

// A Rule is one engine's implementation of the rule. It is not safe for concurrent use.
type Rule interface {
	Judge(text string) (Verdict, error)
	Close()
}

// timeLimit is the call timeout for engines that enforce one. Its length does not affect the overhead. It is generous
// because Extism closes an instance permanently after a timeout, which a busy machine could cause.
const timeLimit = 5 * time.Second

//go:embed guests/*.wasm
var guests embed.FS

// guest returns an embedded module. It panics if the module is missing, which the tests would catch.
func guest(name string) []byte {
	b, err := guests.ReadFile("guests/" + name + ".wasm")
	if err != nil {
		panic("peers: " + err.Error())
	}
	return b
}

// rejected returns the verdict for a match of words[number].
func rejected(words []string, number uint64) Verdict {
	return Verdict{Rejected: true, Word: words[number]}
}
