// Package replay prepares stored content for evaluation by a configuration other than the one that decided it.
// Backtests, previews, investigations and tuning share it, so that they all give a rule the same input.
package replay

import (
	"bytes"
	"context"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// Accounts reads an account from the read model.
type Accounts func(ctx context.Context, id domain.ID) (domain.User, error)

// HandleFiller returns a function that gives an item its author's current handle if none was stored with it, as for
// content from before cluster format 7. For a configuration that does not test handles, the function does nothing.
func (account Accounts) HandleFiller(ctx context.Context, config []byte) func(*domain.Item) {
	if account == nil || !bytes.Contains(config, []byte(conditions.FieldHandle)) {
		return func(*domain.Item) {}
	}
	return func(item *domain.Item) {
		if item.ExternalAuthor != "" || (item.Signals != nil && item.Signals.Handle != "") {
			return
		}
		if u, err := account(ctx, item.Author.ID); err == nil { // otherwise the handle stays unknown
			domain.AuthorEmail{Handle: u.Handle}.AddTo(item)
		}
	}
}

// ReadsOutcomes reports whether a config has a condition on the labels or scores of other rules.
func ReadsOutcomes(config []byte) bool {
	c, err := conditions.Decode(config)
	return err == nil &&
		(c.Uses(conditions.FieldLabels) || c.Uses(conditions.FieldScore) || c.Uses(conditions.FieldLabelScore))
}
