package edge

import "ticketing/domain"

// DurableKey returns a key that stays the same after any restore.
func DurableKey(k Keys, name domain.DurableKey) []byte {
	if key := k.RestoredKey(name); key != nil {
		return key
	}
	return Derive(k.Secret(), string(name))
}
