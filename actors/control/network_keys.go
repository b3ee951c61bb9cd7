package control

import (
	"context"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Anyone with a network key can try all IPv4 addresses. The keys are therefore replaced regularly, and a backup has
// them only among its encrypted keys.

// tableNetworkKeys has one row: networkKeys.
const tableNetworkKeys = 'W'

type networkKeys struct {
	Keys  [][]byte  `cbor:"1,keyasint,omitempty"` // the current one first
	Until time.Time `cbor:"2,keyasint,omitzero"`  // when the current one is replaced
}

// current reports whether the first key is still in use. A key from a clock that was far ahead is replaced early.
func (k *networkKeys) current(now time.Time) bool {
	return domain.WithinLifetime(now, k.Until, 2*domain.LinkLife)
}

type rotateNetworkKeyCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Key         []byte `cbor:"2,keyasint"`
}

// rotateNetworkKey replaces the current key if it is due. The reply has no keys, because replies are backed up.
func rotateNetworkKey(tx *shard.Tx, c *rotateNetworkKeyCommand) (done struct{}, err error) {
	old, _ := readNetworkKeys(&tx.View, nil)
	if old.current(tx.At()) {
		return done, nil
	}
	next := networkKeys{[][]byte{c.Key}, tx.At().Add(domain.LinkLife)}
	if tx.At().Before(old.Until.Add(domain.LinkLife)) {
		next.Keys = append(next.Keys, old.Keys[0])
	}
	tx.Put(at(tableNetworkKeys), &next)
	return done, nil
}

func readNetworkKeys(v *shard.View, _ *nothing) (k networkKeys, _ error) {
	v.Get(at(tableNetworkKeys), &k)
	return k, nil
}

// NetworkKeyCache is a node's copy of the network keys. The first node that needs a new key creates it.
type NetworkKeyCache struct {
	Control Client
	Now     func() time.Time
	keys    atomic.Pointer[networkKeys]
}

// NetworkKeys implements domain.NetworkKeySource.
func (c *NetworkKeyCache) NetworkKeys(ctx context.Context) ([][]byte, error) {
	if k := c.keys.Load(); k != nil && k.current(c.Now()) {
		return k.Keys, nil
	}
	sys := c.Control.sys
	rotate := &rotateNetworkKeyCommand{Key: secret()}
	if _, _, err := system.Command[struct{}](ctx, sys, Name, 0, opRotateNetworkKey, rotate); err != nil {
		return nil, err
	}
	k, err := system.Query[networkKeys](ctx, sys, Name, 0, opNetworkKeys, &nothing{})
	if err == nil {
		c.keys.Store(&k)
	}
	return k.Keys, err
}
