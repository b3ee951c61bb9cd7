package control

import (
	"context"
	"crypto/ed25519"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Limits for trusted signing keys.
const (
	maxSigners    = 100
	maxSignerName = 100 // bytes
)

func signerKey(id string) shard.Key { return at(tableSigner, []byte(id)) }

// signers lists the trusted signing keys, ordered by ID.
func (s *service) signers(v *shard.View, _ *nothing) ([]domain.SignerKey, error) {
	keys := []domain.SignerKey{}
	v.Scan(at(tableSigner), func(_ shard.Key, decode func(any)) bool {
		var k domain.SignerKey
		decode(&k)
		keys = append(keys, k)
		return true
	})
	return keys, nil
}

// setSigner adds or removes a trusted key. Removing a key also removes its signatures from all versions.
func (s *service) setSigner(tx *shard.Tx, c *domain.SetSigner) ([]domain.SignerKey, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return nil, domain.Errorf(domain.Forbidden, "Only an operator can manage trusted signing keys.")
	}
	if len(c.Key.Public) != ed25519.PublicKeySize {
		return nil, domain.InvalidField("publicKey", "The public key must be %d bytes.", ed25519.PublicKeySize)
	}

	key := signerKey(c.Key.ID())
	if c.Remove {
		if !tx.Has(key) {
			return nil, domain.Errorf(domain.NotFound, "Signing key not found.")
		}
		tx.Delete(key)
		unsign(tx, c.Key.ID())
		return s.signers(&tx.View, nil)
	}
	if n := len(c.Key.Name); n == 0 || n > maxSignerName {
		return nil, domain.InvalidField("name", "The key name must be 1 to %d bytes.", maxSignerName)
	}
	if have, _ := s.signers(&tx.View, nil); !tx.Has(key) && len(have) >= maxSigners {
		return nil, domain.Errorf(domain.Conflict, "The limit of %d signing keys has been reached.", maxSigners)
	}

	k := c.Key
	k.AddedBy = c.By.ID
	k.AddedAt = tx.At()
	tx.Put(key, &k)
	return s.signers(&tx.View, nil)
}

// unsign removes a key's signatures from all versions.
func unsign(tx *shard.Tx, id string) {
	var changed []domain.PluginVersion
	tx.Scan(at(tableVersion), func(_ shard.Key, decode func(any)) bool {
		var p domain.PluginVersion
		decode(&p)
		n := len(p.Signatures)
		p.Signatures = slices.DeleteFunc(p.Signatures, func(s domain.Signature) bool { return s.Key == id })
		if len(p.Signatures) < n {
			changed = append(changed, p)
		}
		return true
	})
	for i := range changed {
		var n uint32
		tx.Get(digestKey(changed[i].Name, changed[i].Digest), &n)
		tx.Put(versionKey(changed[i].Name, n), &changed[i])
	}
}

// sign attaches a signature to a version, replacing any earlier one by the same key. This may allow a rule to fall back
// to the version again.
func (s *service) sign(tx *shard.Tx, c *domain.SignVersion) (domain.PluginVersion, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return domain.PluginVersion{}, domain.Errorf(domain.Forbidden, "Only an operator can attach a signature.")
	}

	set := currentRuleSet(&tx.View)
	p, n, ok := findVersion(&tx.View, &set, c.Name, c.Digest)
	if !ok {
		return p, domain.Errorf(domain.NotFound, "Plugin %s has no version with this digest.", c.Name)
	}

	var k domain.SignerKey
	if !tx.Get(signerKey(c.Signature.Key), &k) {
		return p, domain.InvalidField("key", "Signing key %q not found. An operator can add it.", c.Signature.Key)
	}
	if !k.Verify(c.Signature.Sig, p.Digest, p.Name, p.Manifest.Version) {
		return p, domain.InvalidField("signature", "The signature is not valid for %s %s and signing key %s.", p.Name,
			p.Version, k.Name)
	}

	p.Signatures = slices.DeleteFunc(p.Signatures, func(s domain.Signature) bool { return s.Key == c.Signature.Key })
	p.Signatures = append(p.Signatures, domain.Signature{Key: c.Signature.Key, Sig: c.Signature.Sig, Name: k.Name})
	stored := p
	if stored.ChangedAt.IsZero() {
		stored.State = domain.VersionAdmitted // keep the legacy record's state; see stateOf
	}
	tx.Put(versionKey(p.Name, n), &stored)
	_, err := s.restoreFallback(tx, set, &p, changeCause{by: c.By.ID, why: "signed"})
	return p, err
}

// signed reports whether a version satisfies a signature requirement. Built-in versions always do.
func signed(p *domain.PluginVersion) bool { return p.Builtin || len(p.Signatures) > 0 }

// Sign attaches a signature to a version.
func (c Client) Sign(ctx context.Context, cmd domain.SignVersion) (domain.PluginVersion, error) {
	v, _, err := system.Command[domain.PluginVersion](ctx, c.sys, Name, 0, opSign, &cmd)
	return v, err
}

// Signers lists the trusted signing keys.
func (c Client) Signers(ctx context.Context) ([]domain.SignerKey, error) {
	return system.Query[[]domain.SignerKey](ctx, c.sys, Name, 0, opSigners, &nothing{})
}

// SetSigner adds or removes a trusted signing key.
func (c Client) SetSigner(ctx context.Context, cmd domain.SetSigner) ([]domain.SignerKey, error) {
	keys, _, err := system.Command[[]domain.SignerKey](ctx, c.sys, Name, 0, opSetSigner, &cmd)
	return keys, err
}
