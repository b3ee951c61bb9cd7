package control

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// keyLife is how long a signing key is accepted after a rotation: the longest idle time of a session whose cookie it
// signed, plus a margin for clock skew.
const keyLife = domain.SessionIdle + time.Hour

// maxPast bounds how many old keys are accepted at once.
const maxPast = 16

// Keys are the cluster's secrets. They never leave the nodes.
type Keys struct {
	Kid  string    `cbor:"1,keyasint"`           // names the signing key in tokens
	Seed []byte    `cbor:"2,keyasint"`           // Ed25519 seed of the key that signs sessions
	Slot []byte    `cbor:"3,keyasint"`           // hashes email addresses to slots; must never change
	Mac  []byte    `cbor:"4,keyasint"`           // signs page cursors; other keys are derived from it
	Made time.Time `cbor:"5,keyasint,omitzero"`  // time of the last rotation, or zero
	Past []PastKey `cbor:"6,keyasint,omitempty"` // previous signing keys, newest first

	// Restored has the durable keys of the cluster that this one was restored from, if Mac was replaced. A restored
	// cluster starts in the newest format.
	Restored map[domain.DurableKey][]byte `cbor:"7,keyasint,omitempty"`
}

// PastKey verifies tokens that were signed before a rotation. Its private key has been discarded.
type PastKey struct {
	Kid    string    `cbor:"1,keyasint"`
	Public []byte    `cbor:"2,keyasint"`
	Until  time.Time `cbor:"3,keyasint"` // tokens signed with this key are rejected after this time
}

type putKeys struct {
	domain.Meta `cbor:"1,keyasint"`
	Keys        Keys `cbor:"2,keyasint"`
}

type rotateKeys struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal `cbor:"2,keyasint"`
	Kid         string           `cbor:"3,keyasint"`
	Seed        []byte           `cbor:"4,keyasint"`
}

// putKeys stores the cluster's first keys. An upgraded or restored cluster already has some, so this is also where a
// new server gets the settings that must not change on an existing one.
func (s *service) putKeys(tx *shard.Tx, c *putKeys) (struct{}, error) {
	if tx.Has(at(tableKeys)) {
		return struct{}{}, nil
	}
	tx.Put(at(tableKeys), &c.Keys)
	site := ReadSite(&tx.View)
	site.SignUps.NetworkLinks = true
	site.Perspective.DropIn = true
	site.SpamRetentionDays = domain.DefaultSpamRetentionDays
	tx.Put(at(tableSite), &site)
	tx.Emit(&domain.SiteChanged{Version: site.Moved})
	return struct{}{}, nil
}

func (s *service) keys(v *shard.View, _ *nothing) (Keys, error) {
	var k Keys
	if !v.Get(at(tableKeys), &k) {
		return k, domain.Errorf(domain.NotFound, "The cluster has no token signing keys yet.")
	}
	return k, nil
}

// rotateKeys replaces the signing key and returns the new key's ID. A retried command returns the original ID, even if
// it carries a different seed.
func (s *service) rotateKeys(tx *shard.Tx, c *rotateKeys) (string, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return "", domain.Errorf(domain.Forbidden, "Only an operator can rotate the token signing keys.")
	}
	if len(c.Seed) != ed25519.SeedSize || c.Kid == "" {
		return "", domain.Errorf(domain.BadRequest, "The signing key is not valid.")
	}

	k, err := s.keys(&tx.View, nil)
	if err != nil {
		return "", err
	}

	public := ed25519.NewKeyFromSeed(k.Seed).Public().(ed25519.PublicKey)
	past := []PastKey{{k.Kid, public, tx.At().Add(keyLife)}}
	for _, p := range k.Past {
		if tx.At().Before(p.Until) {
			past = append(past, p)
		}
	}

	if len(past) > maxPast {
		return "", domain.Errorf(domain.Conflict,
			"The keys were rotated %d times recently, and sessions still depend on each of them. Try again in a few "+
				"hours.", maxPast)
	}

	k.Kid = c.Kid
	k.Seed = c.Seed
	k.Made = tx.At()
	k.Past = past
	tx.Put(at(tableKeys), &k)
	return k.Kid, nil
}

// Keys returns the cluster's keys, and generates them on first use. Without a leader, it reads this node's replica.
func (c Client) Keys(ctx context.Context) (Keys, error) {
	ctx, _ = domain.AllowStale(ctx)
	k, err := system.Query[Keys](ctx, c.sys, Name, 0, opKeys, &nothing{})
	if domain.KindOf(err) != domain.NotFound {
		return k, err
	}
	first := Keys{Kid: newKid(), Seed: secret(), Slot: secret(), Mac: secret()}
	if _, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opPutKeys, &putKeys{Keys: first}); err != nil {
		return Keys{}, err
	}
	return system.Query[Keys](ctx, c.sys, Name, 0, opKeys, &nothing{})
}

// RotateKeys generates a new signing key and returns its ID. The previous key remains valid for [domain.SessionIdle]
// plus one hour.
func (c Client) RotateKeys(ctx context.Context, by domain.Principal, m domain.Meta) (kid string, err error) {
	kid, _, err = system.Command[string](ctx, c.sys, Name, 0, opRotateKeys,
		&rotateKeys{Meta: m, By: by, Kid: newKid(), Seed: secret()})
	return kid, err
}

func newKid() string { return rand.Text()[:8] }

func secret() []byte {
	b := make([]byte, 32)
	_, _ = rand.Read(b) // never fails
	return b
}
