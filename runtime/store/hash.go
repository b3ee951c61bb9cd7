package store

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"

	"github.com/cockroachdb/pebble/v2"
)

// Hash returns a checksum of all keys and values in a shard's replicated range. Replicas with the same applied index
// have the same hash.
func Hash(db pebble.Reader, shard ShardID) (sum [32]byte, err error) {
	return HashFunc(db, shard, func(_, value []byte) ([]byte, error) { return value, nil })
}

// HashFunc is like [Hash], but hashes what visit returns for each value. An error from visit ends the scan.
func HashFunc(db pebble.Reader, shard ShardID,
	visit func(key, value []byte) ([]byte, error)) (sum [32]byte, err error) {
	lo, hi := ShardRange(shard)
	it, err := db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		return sum, err
	}

	h := sha256.New()
	var lens [8]byte
	for ok := it.First(); ok; ok = it.Next() {
		k := it.Key()
		v, err := visit(k, it.Value())
		if err != nil {
			return sum, errors.Join(err, it.Close())
		}

		binary.BigEndian.PutUint32(lens[:4], uint32(len(k)))
		binary.BigEndian.PutUint32(lens[4:], uint32(len(v)))
		h.Write(lens[:])
		h.Write(k)
		h.Write(v)
	}

	h.Sum(sum[:0])
	return sum, errors.Join(it.Error(), it.Close())
}
