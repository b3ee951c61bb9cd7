package control

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// changeCredential changes an API key or an app.
func changeCredential(tx *shard.Tx, c *domain.ChangeCredential) (struct{}, error) {
	if err := checkCredentialAdmin(c.By); err != nil {
		return struct{}{}, err
	}
	if err := domain.NeedsFormat(tx.Format(), c.Format()); err != nil {
		return struct{}{}, err
	}

	var k domain.APIKey
	var a domain.App
	switch adopts := c.Action == domain.AdoptCredential; {
	case tx.Get(apiKeyKey(c.ID), &k) && c.By.Operates(k.Space):
		if adopts {
			k.Custody = domain.Custody{Holder: c.By.ID}
		} else if !k.Former.IsZero() {
			k.Former = domain.Digest{}
			k.FormerEnd = tx.At()
		}
		tx.Put(apiKeyKey(k.ID), &k)
	case adopts && tx.Get(appKey(c.ID), &a) && c.By.Operates(a.Space):
		a.Custody = domain.Custody{Holder: c.By.ID}
		tx.Put(appKey(a.ID), &a)
	default:
		return struct{}{}, errNoKey
	}
	return struct{}{}, nil
}

func recordCustody(tx *shard.Tx, c *domain.RecordCustody) (struct{}, error) {
	var k domain.APIKey
	if tx.Get(apiKeyKey(c.ID), &k) && k.Custody.Holder == c.Replaces {
		k.Custody = c.Custody
		tx.Put(apiKeyKey(k.ID), &k)
	}

	var a domain.App
	if tx.Get(appKey(c.ID), &a) && a.Custody.Holder == c.Replaces {
		a.Custody = c.Custody
		tx.Put(appKey(a.ID), &a)
	}
	return struct{}{}, nil
}

// ChangeCredential adopts an API key or an app, or ends a key's previous secret.
func (c Client) ChangeCredential(ctx context.Context, cmd domain.ChangeCredential) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opChangeCredential, &cmd)
	return err
}

// RecordCustody replaces the custody of an API key or an app.
func (c Client) RecordCustody(ctx context.Context, cmd domain.RecordCustody) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opRecordCustody, &cmd)
	return err
}
