package control

import (
	"crypto/ed25519"
	"errors"

	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// redact removes the cluster's secrets from a backup, because they would let its reader sign in as any user. It keeps
// only the key that hashes email addresses to slots, which is needed to find accounts.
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
	return wire.Marshal(&Keys{Slot: keys.Slot}), nil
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
	if k.Table() != tableKeys {
		return value, nil
	}

	var keys Keys
	if err := wire.Unmarshal(value, &keys); err != nil {
		return nil, err
	}
	if secrets == nil {
		return wire.Marshal(&Keys{Kid: newKid(), Seed: secret(), Slot: keys.Slot, Mac: secret()}), nil
	}

	var saved Keys
	if err := wire.Unmarshal(secrets, &saved); err != nil {
		return nil, err
	}
	if len(saved.Seed) != ed25519.SeedSize || saved.Kid == "" || len(saved.Mac) == 0 {
		return nil, errors.New("control: the saved keys are incomplete")
	}

	saved.Slot = keys.Slot
	return wire.Marshal(&saved), nil
}
