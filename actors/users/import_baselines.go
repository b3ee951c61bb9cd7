package users

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableBaseline maps an owner's ID and a kind of row to what the last import of an export brought.
const tableBaseline = 'B'

// Kinds of rows in tableBaseline.
const (
	rowAccount     = 'a' // → accountBaseline
	rowPreferences = 'p' // → preferencesBaseline
	rowSetting     = 's' // name → domain.ImportBaseline; the owner can also be a post, a space or an exported user
)

var _ domain.AccountRestorer = Client{}

func baselineKey(owner domain.ID, row byte) shard.Key {
	return shard.KeyOf(tableBaseline, owner, []byte{row})
}

func settingKey(b *domain.ImportBaseline) shard.Key {
	return append(baselineKey(b.Owner, rowSetting), b.Name...)
}

func importBaseline(v *shard.View, q *domain.ImportBaseline) (domain.ImportBaseline, error) {
	b := *q
	v.Get(settingKey(q), &b)
	return b, nil
}

type saveBaselineCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Baseline    domain.ImportBaseline `cbor:"2,keyasint"`
}

func saveImportBaseline(tx *shard.Tx, c *saveBaselineCommand) (struct{}, error) {
	tx.Put(settingKey(&c.Baseline), &c.Baseline)
	return struct{}{}, nil
}

// eraseBaselines deletes the baselines of a deleted account. Only the link to the exported user stays, so that a later
// import does not create the account again.
func eraseBaselines(tx *shard.Tx, user domain.ID) {
	var base accountBaseline
	imported := tx.Get(baselineKey(user, rowAccount), &base)
	tx.Scan(shard.KeyOf(tableBaseline, user), func(k shard.Key, _ func(any)) bool {
		tx.Delete(k)
		return true
	})
	if imported {
		tx.Put(baselineKey(user, rowAccount), &accountBaseline{Source: base.Source})
	}
}

// ImportBaseline implements domain.ImportBaselineService.
func (c Client) ImportBaseline(ctx context.Context, owner domain.ID, name string) (domain.ImportBaseline, error) {
	q := &domain.ImportBaseline{Owner: owner, Name: name}
	return system.Query[domain.ImportBaseline](ctx, c.sys, Name, owner.Slot(), opImportBaseline, q)
}

// SaveImportBaseline implements domain.ImportBaselineService.
func (c Client) SaveImportBaseline(ctx context.Context, m domain.Meta, b domain.ImportBaseline) error {
	cmd := &saveBaselineCommand{m, b}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, b.Owner.Slot(), opSaveImportBaseline, cmd)
	return err
}
