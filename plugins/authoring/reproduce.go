package authoring

import (
	"context"
	"fmt"
	"path/filepath"

	"ticketing/domain"
)

// Reproduce runs a plugin that Build has built, and returns a test with its result for the item of a decision.
// recorded has the state and settings of the version that ran in the decision, and is nil if none did. Both tests must
// have the real identifiers. If the plugin fails, the result has no more of recorded than the failure needs.
func Reproduce(ctx context.Context, built Built, item domain.GoldenTest, recorded *domain.GoldenTest,
	keepIdentifiers bool) (t domain.DecisionTest, err error) {
	dir := filepath.Dir(built.Path)
	module, err := ReadModule(built.Path)
	if err != nil {
		return t, err
	}
	b, err := open(module)
	if err != nil {
		return t, fmt.Errorf("%s: %s", dir, message(err))
	}
	defer b.close()

	if item.Config, err = new(Data).config(dir); err != nil {
		return t, err
	}
	candidates := []domain.GoldenTest{item}
	if recorded != nil {
		item.Item.State = recorded.Item.State
		item.Lists = recorded.Lists
		candidates = append(candidates, item)

		item.Config = recorded.Config
		candidates = append(candidates, item)
	}

	if t, err = b.host.ReproduceWith(ctx, module, candidates, keepIdentifiers); err != nil {
		return t, fmt.Errorf("%s: %s", dir, message(err))
	}
	if sameJSON(t.Test.Config, candidates[0].Config) {
		t.Test.Config = nil
	}
	return t, nil
}
