package control

import (
	"context"
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"maps"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// redact removes the cluster's secrets from a backup, because they would let its reader sign in as any user. It keeps
// only the key that hashes email addresses to slots, which is needed to find accounts, and the durable keys.
func redact(k shard.Key, value []byte) ([]byte, error) {
	if k.Table() == tableNetworkKeys {
		return wire.Marshal(&networkKeys{}), nil
	}
	if k.Table() != tableKeys {
		return value, nil
	}
	var keys Keys
	if err := wire.Unmarshal(value, &keys); err != nil {
		return nil, err
	}
	return wire.Marshal(&Keys{Slot: keys.Slot, Restored: keys.durable()}), nil
}

// durable returns the durable keys, derived in the same way as the gateway derives them.
func (k *Keys) durable() map[domain.DurableKey][]byte {
	all := map[domain.DurableKey][]byte{}
	for _, name := range domain.DurableKeys() {
		mac := hmac.New(sha256.New, k.Mac)
		mac.Write([]byte(name))
		all[name] = mac.Sum(nil)
	}
	maps.Copy(all, k.Restored)
	return all
}

// savedKeys are the keys that a backup has only in encrypted form.
type savedKeys struct {
	Keys
	Network networkKeys `cbor:"100,keyasint,omitzero"`
}

// Secrets returns the encoded cluster keys for [RestoreValue]. Anyone who has them can sign in as any user.
func (c Client) Secrets(ctx context.Context) ([]byte, error) {
	keys, err := c.Keys(ctx)
	if err != nil {
		return nil, err
	}

	saved := savedKeys{Keys: keys}
	saved.Network, err = system.Query[networkKeys](ctx, c.sys, Name, 0, opNetworkKeys, &nothing{})
	if err != nil {
		return nil, err
	}
	return wire.Marshal(&saved), nil
}

// Placed reports whether a key holds cluster membership or replica placement, which a restored cluster does not
// inherit.
func Placed(k shard.Key) bool {
	switch k.Table() {
	case tableCluster, tableMember, tablePlacement, tableToken, tableFormer:
		return true
	}
	return false
}

// RestoreValue returns the value to store for a key when a backup is restored. It fills in the redacted cluster keys
// from secrets, the separately saved result of [Client.Secrets]. If secrets is nil, it generates new keys, which ends
// all sessions.
func RestoreValue(k shard.Key, value, secrets []byte) ([]byte, error) {
	if k.Table() == tableNetworkKeys && secrets != nil {
		var saved savedKeys
		err := wire.Unmarshal(secrets, &saved)
		return wire.Marshal(&saved.Network), err
	}
	if k.Table() != tableKeys {
		return value, nil
	}

	var keys Keys
	if err := wire.Unmarshal(value, &keys); err != nil {
		return nil, err
	}
	if secrets == nil {
		fresh := Keys{Kid: newKid(), Seed: secret(), Slot: keys.Slot, Mac: secret(), Restored: keys.Restored}
		return wire.Marshal(&fresh), nil
	}

	var saved savedKeys
	if err := wire.Unmarshal(secrets, &saved); err != nil {
		return nil, err
	}
	if len(saved.Seed) != ed25519.SeedSize || saved.Kid == "" || len(saved.Mac) == 0 {
		return nil, errors.New("control: the saved keys are incomplete")
	}

	saved.Slot = keys.Slot
	return wire.Marshal(&saved.Keys), nil
}
