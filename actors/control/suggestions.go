package control

import (
	"context"
	"crypto/sha256"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Tables of score suggestions.
const (
	tableSuggestion = 'o' // id → Suggestion
	tableSuggested  = 'i' // hash of a text and its community → id
	tableStock      = 'j' // → stock
)

// stock holds the number and size of the stored suggestions.
type stock struct {
	Count int    `cbor:"1,keyasint"`
	Bytes int    `cbor:"2,keyasint"` // total size of the texts
	Ever  uint64 `cbor:"3,keyasint"` // count of all suggestions ever stored; orders IDs within a millisecond
}

func suggestionKey(id domain.ID) shard.Key { return at(tableSuggestion, id[:]) }

func suggestedKey(s *domain.Suggestion) shard.Key {
	hash := sha256.Sum256([]byte(s.Community + "\x00" + s.Text))
	return at(tableSuggested, hash[:16])
}

func (s *service) suggestionHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opSuggest, s.suggest), shard.Query(opSuggestions, s.suggestions),
		shard.Command(opForgetSuggestions, s.forgetSuggestions)}
}

// suggest stores a suggestion, replacing any earlier one for the same text and community. It evicts the oldest
// suggestions if a limit is exceeded.
func (s *service) suggest(tx *shard.Tx, c *domain.Suggest) (struct{}, error) {
	one := c.Suggestion
	if len(one.Text) > domain.MaxSuggestionBytes {
		return struct{}{}, domain.InvalidField("text", "The text is too long.")
	}

	var all stock
	tx.Get(at(tableStock), &all)
	all.Ever++
	one.ID = domain.NewID(0, tx.At(), all.Ever)
	one.At = tx.At()
	var before domain.ID
	if tx.Get(suggestedKey(&one), &before) {
		var old domain.Suggestion
		tx.Get(suggestionKey(before), &old)
		old.ID = before
		dropSuggestion(tx, &old, &all)
	}

	all.Count++
	all.Bytes += len(one.Text)
	trimSuggestions(tx, &all)
	tx.Put(suggestionKey(one.ID), &one)
	tx.Put(suggestedKey(&one), &one.ID)
	tx.Put(at(tableStock), &all)
	return struct{}{}, nil
}

// trimSuggestions deletes the oldest suggestions until the rest fit the limits.
func trimSuggestions(tx *shard.Tx, all *stock) {
	var oldest []domain.Suggestion
	count := all.Count - domain.MaxSuggestions
	bytes := all.Bytes - domain.MaxSuggestionBytes
	if count <= 0 && bytes <= 0 {
		return
	}

	tx.Scan(at(tableSuggestion), func(_ shard.Key, decode func(any)) bool {
		var old domain.Suggestion
		decode(&old)
		oldest = append(oldest, old)
		count--
		bytes -= len(old.Text)
		return count > 0 || bytes > 0
	})
	for i := range oldest {
		dropSuggestion(tx, &oldest[i], all)
	}
}

// dropSuggestion deletes a suggestion and updates the totals.
func dropSuggestion(tx *shard.Tx, s *domain.Suggestion, all *stock) {
	tx.Delete(suggestionKey(s.ID))
	tx.Delete(suggestedKey(s))
	all.Count--
	all.Bytes -= len(s.Text)
}

func (s *service) forgetSuggestions(tx *shard.Tx, c *domain.ForgetSuggestions) (struct{}, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return struct{}{}, domain.Errorf(domain.Forbidden, "Only an operator can delete score suggestions.")
	}
	for _, table := range [...]byte{tableSuggestion, tableSuggested} {
		tx.Scan(at(table), func(k shard.Key, _ func(any)) bool {
			tx.Delete(k)
			return true
		})
	}
	var all stock
	tx.Get(at(tableStock), &all)
	tx.Put(at(tableStock), &stock{Ever: all.Ever})
	return struct{}{}, nil
}

// whichSuggestions requests a page of suggestions.
type whichSuggestions struct {
	After domain.ID `cbor:"1,keyasint,omitzero"`
	Limit int       `cbor:"2,keyasint"`
}

func (s *service) suggestions(v *shard.View, q *whichSuggestions) ([]domain.Suggestion, error) {
	all := []domain.Suggestion{}
	v.ScanFrom(at(tableSuggestion), suggestionKey(q.After), func(_ shard.Key, decode func(any)) bool {
		var one domain.Suggestion
		decode(&one)
		if one.ID != q.After {
			all = append(all, one)
		}
		return len(all) < q.Limit
	})
	return all, nil
}

// Suggest stores a score suggestion from an external client.
func (c Client) Suggest(ctx context.Context, cmd domain.Suggest) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opSuggest, &cmd)
	return err
}

// Suggestions lists the suggestions after an ID, oldest first. The zero ID starts at the beginning, and an empty result
// marks the end.
func (c Client) Suggestions(ctx context.Context, after domain.ID, limit int) ([]domain.Suggestion, error) {
	return system.Query[[]domain.Suggestion](ctx, c.sys, Name, 0, opSuggestions, &whichSuggestions{after, limit})
}

// ForgetSuggestions deletes all suggestions. It returns Forbidden unless the caller is an operator.
func (c Client) ForgetSuggestions(ctx context.Context, cmd domain.ForgetSuggestions) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opForgetSuggestions, &cmd)
	return err
}
