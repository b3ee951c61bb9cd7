// Package topics generates distinct texts about a few subjects, for tests of learned policies.
package topics

import (
	"math/rand/v2"
	"strings"
)

// A Topic is a vocabulary.
type Topic string

// The topics have no words in common, and the default rules publish all of them.
const (
	Chess Topic = "knight bishop endgame opening lost yesterday club draw pawn clock blunder study board friend " +
		"played castle queen tournament puzzle rook lovely slow"
	Jobs    Topic = "hiring senior engineer remote position benefits developer team startup onsite backend equity"
	Cooking Topic = "oven butter garlic simmer recipe onion flour roast pepper saucepan dough basil"
)

// Texts returns n sentences of eight words each.
func (t Topic) Texts(seed uint64, n int) (all []string) {
	random := rand.New(rand.NewPCG(seed, 0))
	words := strings.Fields(string(t))
	for range n {
		random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
		all = append(all, strings.Join(words[:8], " ")+".")
	}
	return all
}
