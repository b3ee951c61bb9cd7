// Package credentials caches the data that a node needs to authenticate a request locally: token signing keys, API keys
// and revoked sessions. Each cache reflects changes in the cluster within a few seconds.
package credentials

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/gateway"
)

const (
	// keysEvery is the interval at which a node checks for a key rotation.
	keysEvery = 2 * time.Second
	// RotationDelay is the time between a rotation and the first use of the new key, so that every node can verify its
	// tokens.
	RotationDelay = 5 * time.Second
)

// SigningKeys are the keys with which the cluster signs and verifies tokens.
type SigningKeys struct {
	control control.Client
	now     func() time.Time
	log     *slog.Logger
	set     atomic.Pointer[keySet]
}

// keySet is an immutable snapshot of the keys between two rotations.
type keySet struct {
	kid     string
	private ed25519.PrivateKey
	signs   time.Time // when private starts signing; until then before signs, if set
	before  *keySet
	past    []control.PastKey
	mac     []byte

	restored map[domain.DurableKey][]byte
}

var (
	_ gateway.Keys = (*SigningKeys)(nil)
)

// NewSigningKeys returns a cache that starts with the keys k.
func NewSigningKeys(c control.Client, k control.Keys, now func() time.Time, log *slog.Logger) (*SigningKeys, error) {
	ks := &SigningKeys{control: c, now: now, log: log}
	return ks, ks.take(k)
}

// take installs the cluster's keys, unless the cache already has the same or newer ones.
func (ks *SigningKeys) take(k control.Keys) error {
	if len(k.Seed) != ed25519.SeedSize || k.Kid == "" || len(k.Mac) < 32 {
		return fmt.Errorf("node: the cluster's keys are incomplete")
	}
	for {
		old := ks.set.Load()
		if old != nil && old.kid == k.Kid {
			if len(k.Past) < len(old.past) { // some have expired
				next := *old
				next.past = k.Past
				ks.set.CompareAndSwap(old, &next) // otherwise the next poll tries again
			}
			return nil
		}
		next := &keySet{
			kid:      k.Kid,
			private:  ed25519.NewKeyFromSeed(k.Seed),
			past:     k.Past,
			mac:      k.Mac,
			restored: k.Restored,
		}
		if old != nil {
			if slices.ContainsFunc(old.past, func(p control.PastKey) bool { return p.Kid == k.Kid }) {
				return nil // another goroutine has installed newer keys
			}
			now := ks.now() // its monotonic reading keeps a step of the clock from extending the delay
			next.signs = now.Add(min(k.Made.Sub(now), 0) + RotationDelay)
			signing := old.signing(now) // not old itself if its RotationDelay is still running
			next.before = &keySet{kid: signing.kid, private: signing.private}
		}
		if ks.set.CompareAndSwap(old, next) {
			return nil
		}
	}
}

// Run polls for key rotations until ctx ends.
func (ks *SigningKeys) Run(ctx context.Context) {
	t := time.NewTicker(keysEvery)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			k, err := ks.control.Keys(ctx)
			if err == nil {
				err = ks.take(k)
			}
			if err != nil && ctx.Err() == nil {
				ks.log.Error("failed to read signing keys", "error", err)
			}
		}
	}
}

// Signing implements gateway.Keys.
func (ks *SigningKeys) Signing() (string, ed25519.PrivateKey) {
	s := ks.set.Load().signing(ks.now())
	return s.kid, s.private
}

// signing returns the set whose key signs at the given time.
func (s *keySet) signing(now time.Time) *keySet {
	if s.before != nil && now.Before(s.signs) {
		return s.before
	}
	return s
}

// Verifying implements gateway.Keys.
func (ks *SigningKeys) Verifying(kid string) (ed25519.PublicKey, bool) {
	s := ks.set.Load()
	if kid == s.kid {
		return s.private.Public().(ed25519.PublicKey), true
	}
	for i := range s.past {
		if p := &s.past[i]; p.Kid == kid && ks.now().Before(p.Until) {
			return p.Public, true
		}
	}
	return nil, false
}

// Published implements gateway.Keys.
func (ks *SigningKeys) Published() []gateway.PublicKey {
	s := ks.set.Load()
	all := []gateway.PublicKey{{Kid: s.kid, Key: s.private.Public().(ed25519.PublicKey)}}
	for _, p := range s.past {
		if ks.now().Before(p.Until) {
			all = append(all, gateway.PublicKey{Kid: p.Kid, Key: p.Public})
		}
	}
	return all
}

// Rotate implements gateway.Keys.
func (ks *SigningKeys) Rotate(ctx context.Context, by domain.Principal, m domain.Meta) (string, error) {
	const op = "node.Rotate"
	kid, err := ks.control.RotateKeys(ctx, by, m)
	if err != nil {
		return "", domain.Wrap(op, err)
	}
	k, err := ks.control.Keys(ctx)
	if err == nil {
		err = ks.take(k)
	}
	return kid, domain.Wrap(op, err)
}

// RestoredKey implements edge.Keys.
func (ks *SigningKeys) RestoredKey(name domain.DurableKey) []byte {
	return ks.set.Load().restored[name]
}

// Secret implements gateway.Keys.
func (ks *SigningKeys) Secret() []byte { return ks.set.Load().mac }
