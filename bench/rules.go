package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"

	"ticketing/domain"

	"ticketing/client"
	"ticketing/plugins/rules"
)

// wordsPerRule is how many words each rule of [Options.Rules] looks for.
const wordsPerRule = 20

// maxRules leaves space in the rule set for the built-in rules, which stay active until their replacements are.
const maxRules = domain.MaxRules - 5

// wordRules replaces the active rules with n copies of the built-in blocklist, each with its own words that never
// match. Runs with different numbers of rules thus make the same decisions, and differ only in evaluation cost.
func wordRules(ctx context.Context, operator *client.Client, n int) error {
	present, err := operator.Rules(ctx)
	if err != nil {
		return err
	}
	for i := range n {
		name := fmt.Sprintf("bench-%d", i+1)
		v, _, err := operator.Upload(ctx, name, rules.Builtin()[0].Module)
		if err != nil {
			return fmt.Errorf("uploading rule %s: %w", name, err)
		}
		config, err := randomWordsConfig(uint64(i))
		if err != nil {
			return err
		}
		change := client.RuleChange{Active: v.Digest.String(), Config: config}
		if _, err := operator.SetRule(ctx, name, "", change); err != nil {
			return fmt.Errorf("rule %s: %w", name, err)
		}
	}
	for _, r := range present {
		if r.Active == "" {
			continue
		}
		if _, err := operator.Retire(ctx, r.Name, r.ETag, ""); err != nil {
			return fmt.Errorf("retiring rule %s: %w", r.Name, err)
		}
	}
	return nil
}

// randomWordsConfig returns a blocklist config of random words. The seed determines the words.
func randomWordsConfig(seed uint64) (json.RawMessage, error) {
	r := rand.New(rand.NewPCG(seed, 0))
	words := make([]string, wordsPerRule)
	for i := range words {
		w := make([]byte, 8+r.IntN(5))
		for k := range w {
			w[k] = byte('a' + r.IntN(26))
		}
		words[i] = string(w)
	}
	return json.Marshal(map[string]any{"match": []any{map[string]any{"words": words}}})
}
