package control

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableAPIKey holds API keys: ID → APIKey.
const tableAPIKey = 'a'

func apiKeyKey(id domain.ID) shard.Key { return at(tableAPIKey, id[:]) }

// usedKeys is the command that records when API keys were last used.
type usedKeys struct {
	domain.Meta `cbor:"1,keyasint"`
	Keys        []domain.KeyUse `cbor:"2,keyasint"`
}

func (s *service) apiKeyHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opCreateKey, s.createKey), shard.Query(opAPIKeys, s.apiKeys),
		shard.Command(opRotateKey, s.rotateKey), shard.Command(opEndKey, s.revokeKey), shard.Command(opUsedKeys, s.usedKeys)}
}

// checkCredentialAdmin returns an error unless the caller is an operator.
func checkCredentialAdmin(by domain.Principal) error {
	if !by.Roles.Has(domain.RoleOperator) {
		return domain.Errorf(domain.Forbidden, "Only an operator can manage API keys and SSO apps.")
	}
	return nil
}

var errNoKey = domain.Errorf(domain.NotFound, "API key not found.")

func (s *service) createKey(tx *shard.Tx, c *domain.CreateKey) (domain.APIKey, error) {
	k := c.Key
	if err := checkCredentialAdmin(c.By); err != nil {
		return k, err
	}
	if k.Over(tx.At()) {
		return k, domain.InvalidField("expiresAt",
			"The expiration time must be in the future. Omit it for an API key that never expires.")
	}
	if !c.By.Operates(k.Space) {
		return k, domain.Errorf(domain.Forbidden, "Only an operator can manage API keys and SSO apps.")
	}

	total, inSpace := countKeys(&tx.View, k.Space)
	if total >= domain.MaxKeys {
		return k, domain.Errorf(domain.Conflict, "The limit of %d API keys has been reached. Revoke unused keys first.",
			domain.MaxKeys)
	}
	if inSpace >= domain.MaxSpaceKeys {
		return k, domain.Errorf(domain.Conflict, "The limit of %d API keys has been reached. Revoke unused keys first.",
			domain.MaxSpaceKeys)
	}

	k.CreatedAt = tx.At()
	k.CreatedBy = c.By.ID
	k.Custody = domain.Custody{Holder: c.By.ID}
	tx.Put(apiKeyKey(k.ID), &k)
	return k, nil
}

// countKeys counts all API keys, and those of a space unless it is empty. It decodes only what it needs.
func countKeys(v *shard.View, space string) (total, inSpace int) {
	var key struct {
		Space string `cbor:"4,keyasint,omitempty"` // as in domain.APIKey
	}
	v.Scan(at(tableAPIKey), func(_ shard.Key, decode func(any)) bool {
		total++
		if space == "" {
			return true
		}

		key.Space = ""
		decode(&key)
		if key.Space == space {
			inSpace++
		}
		return true
	})
	return total, inSpace
}

// apiKeys lists the API keys, ordered by ID.
func (s *service) apiKeys(v *shard.View, _ *nothing) ([]domain.APIKey, error) {
	all := []domain.APIKey{}
	v.Scan(at(tableAPIKey), func(_ shard.Key, decode func(any)) bool {
		var k domain.APIKey
		decode(&k)
		all = append(all, k)
		return true
	})
	return all, nil
}

func (s *service) rotateKey(tx *shard.Tx, c *domain.RotateKey) (k domain.APIKey, err error) {
	if err := checkCredentialAdmin(c.By); err != nil {
		return k, err
	}
	if c.Overlap < 0 || c.Overlap > domain.MaxOverlap {
		return k, domain.InvalidField("overlapSeconds", "The previous key can remain valid for at most %d seconds.",
			domain.MaxOverlap/time.Second)
	}
	if !tx.Get(apiKeyKey(c.ID), &k) || !c.By.Operates(k.Space) {
		return k, errNoKey
	}

	k.Former = k.Hash
	k.FormerEnd = tx.At().Add(c.Overlap)
	k.FormerCustody = k.Custody
	k.Custody = domain.Custody{Holder: c.By.ID}
	k.Hash = c.Hash
	k.Start = c.Start
	tx.Put(apiKeyKey(k.ID), &k)
	return k, nil
}

func (s *service) revokeKey(tx *shard.Tx, c *domain.EndKey) (struct{}, error) {
	if err := checkCredentialAdmin(c.By); err != nil {
		return struct{}{}, err
	}
	if k := new(domain.APIKey); !tx.Get(apiKeyKey(c.ID), k) || !c.By.Operates(k.Space) {
		return struct{}{}, errNoKey
	}
	tx.Delete(apiKeyKey(c.ID))
	return struct{}{}, nil
}

// usedKeys advances the last-used times of API keys.
func (s *service) usedKeys(tx *shard.Tx, c *usedKeys) (struct{}, error) {
	for _, use := range c.Keys {
		var k domain.APIKey
		if tx.Get(apiKeyKey(use.ID), &k) && use.At.After(k.UsedAt) {
			k.UsedAt = use.At
			tx.Put(apiKeyKey(use.ID), &k)
		}
	}
	return struct{}{}, nil
}

// APIKeys lists all API keys.
func (c Client) APIKeys(ctx context.Context) ([]domain.APIKey, error) {
	return system.Query[[]domain.APIKey](ctx, c.sys, Name, 0, opAPIKeys, &nothing{})
}

// CreateKey creates an API key.
func (c Client) CreateKey(ctx context.Context, cmd domain.CreateKey) (domain.APIKey, error) {
	k, _, err := system.Command[domain.APIKey](ctx, c.sys, Name, 0, opCreateKey, &cmd)
	return k, err
}

// RotateKey replaces the secret of an API key.
func (c Client) RotateKey(ctx context.Context, cmd domain.RotateKey) (domain.APIKey, error) {
	k, _, err := system.Command[domain.APIKey](ctx, c.sys, Name, 0, opRotateKey, &cmd)
	return k, err
}

// EndKey revokes an API key.
func (c Client) EndKey(ctx context.Context, cmd domain.EndKey) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opEndKey, &cmd)
	return err
}

// UsedKeys records when API keys were last used.
func (c Client) UsedKeys(ctx context.Context, uses []domain.KeyUse) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opUsedKeys, &usedKeys{Keys: uses})
	return err
}
