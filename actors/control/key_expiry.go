package control

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// cleanup returns the service's [shard.Spec.Tidy].
func (s *service) cleanup() func(*shard.Tx) (more bool) {
	sweepMemberships := membershipSweep()
	return func(tx *shard.Tx) bool {
		s.expireKeys(tx, func(deadline time.Time) bool { return !tx.At().Before(deadline) })
		return sweepMemberships(tx)
	}
}

// expireKeys records the expiry of API keys and signing keys, so that setting the clock back does not undo it. It also
// shortens the overlap of a key that was replaced while the clock was ahead.
func (s *service) expireKeys(tx *shard.Tx, passed func(time.Time) bool) {
	apiKeys, _ := s.apiKeys(&tx.View, nil)
	for _, k := range apiKeys {
		expireAPIKey(tx, k, passed)
	}
	expireSigningKeys(tx, passed)
}

func expireAPIKey(tx *shard.Tx, k domain.APIKey, passed func(time.Time) bool) {
	before := k
	if !k.ExpiresAt.IsZero() && passed(k.ExpiresAt) {
		k.Expired = true
	}
	if passed(k.FormerEnd) {
		k.Former = domain.Digest{}
	}
	if !tx.ClockInDoubt() {
		domain.CapTime(&k.FormerEnd, tx.At().Add(domain.MaxOverlap))
		domain.CapTime(&k.UsedAt, tx.At())
	}

	if k != before {
		tx.Put(apiKeyKey(k.ID), &k)
	}
}

func expireSigningKeys(tx *shard.Tx, passed func(time.Time) bool) {
	var k Keys
	tx.Get(at(tableKeys), &k)
	count := len(k.Past)
	k.Past = slices.DeleteFunc(k.Past, func(p PastKey) bool { return passed(p.Until) })

	changed := len(k.Past) < count
	for i := range k.Past {
		changed = domain.CapTime(&k.Past[i].Until, tx.At().Add(keyLife)) || changed
	}
	if changed {
		tx.Put(at(tableKeys), &k)
	}
}
