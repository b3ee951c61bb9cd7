package gateway

import (
	"bytes"
	"context"
	"crypto/ed25519"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// keyring has the current signing key and the previous one.
type keyring struct {
	kid  string
	keys map[string]ed25519.PrivateKey
}

func newKeyring() *keyring {
	k := &keyring{kid: "k2", keys: map[string]ed25519.PrivateKey{}}
	for _, kid := range []string{"k1", "k2"} {
		k.keys[kid] = ed25519.NewKeyFromSeed(bytes.Repeat([]byte(kid), ed25519.SeedSize/2))
	}
	return k
}

func (k *keyring) Signing() (string, ed25519.PrivateKey) { return k.kid, k.keys[k.kid] }

func (k *keyring) Verifying(kid string) (ed25519.PublicKey, bool) {
	key, ok := k.keys[kid]
	if !ok {
		return nil, false
	}
	return key.Public().(ed25519.PublicKey), true
}

func (k *keyring) Secret() []byte { return bytes.Repeat([]byte{7}, 32) }

func (k *keyring) RestoredKey(domain.DurableKey) []byte { return nil }

func (k *keyring) Published() []edge.PublicKey {
	return []edge.PublicKey{{Kid: "k2", Key: k.keys["k2"].Public().(ed25519.PublicKey)},
		{Kid: "k1", Key: k.keys["k1"].Public().(ed25519.PublicKey)}}
}

func (k *keyring) Rotate(context.Context, domain.Principal, domain.Meta) (string, error) {
	k.kid = "k1"
	return k.kid, nil
}
