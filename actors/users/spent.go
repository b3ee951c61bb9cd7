package users

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// These tables record the use of single-use credentials: SSO JWTs, widget sign-in codes and passkey challenges. A use
// is remembered beyond the credential's expiry, because a clock that is set back undoes that expiry.
const (
	tableSpent        = 'u' // slot, hash of the credential → its expiration time
	tableSpentArchive = 'U' // slot → Hash64 of each key that has left tableSpent, oldest first
)

// maxSpentArchive limits a slot's archive, so that all slots together take about 1 MiB.
const maxSpentArchive = 128

func spentKey(user domain.ID, hash []byte) shard.Key {
	return shard.KeyAt(tableSpent, user.Slot(), hash)
}

// spentArchive returns the key and the content of the archive for a spentKey.
func spentArchive(tx *shard.Tx, spent shard.Key) (key shard.Key, hashes []uint64) {
	key = shard.KeyAt(tableSpentArchive, spent.Slot())
	tx.Get(key, &hashes)
	return key, hashes
}

func isSpent(tx *shard.Tx, spent shard.Key) bool {
	_, archived := spentArchive(tx, spent)
	return tx.Has(spent) || slices.Contains(archived, domain.Hash64(spent))
}

// archiveSpent moves a row of tableSpent to the archive once it is old enough.
func archiveSpent(tx *shard.Tx, spent shard.Key, decode func(any)) {
	var expires time.Time
	decode(&expires)
	if tx.At().Sub(expires) < domain.MaxZoneOffset {
		return
	}

	tx.Delete(spent)
	key, hashes := spentArchive(tx, spent)
	hashes = append(hashes, domain.Hash64(spent))
	tx.Put(key, hashes[max(0, len(hashes)-maxSpentArchive):])
}
