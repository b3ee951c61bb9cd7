package control

import (
	"bytes"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Limits for pending uploads, whose chunks are stored but not registered yet.
const (
	keepUpload = time.Hour // measured from the latest chunk
	// maxUploads is the limit per operator. The oldest upload is evicted first. Each holds at most domain.MaxModule
	// bytes plus one chunk.
	maxUploads = 4
)

// storedUpload tracks a pending upload. An interrupted upload remains until it is swept.
type storedUpload struct {
	By    domain.ID `cbor:"1,keyasint,omitzero"`
	At    time.Time `cbor:"2,keyasint"`           // time of the latest chunk
	Parts uint32    `cbor:"3,keyasint,omitempty"` // highest chunk number plus one
}

func uploadKey(d domain.Digest) shard.Key { return at(tableUpload, d[:]) }

func chunkKey(d domain.Digest, n uint32) shard.Key { return at(tableChunk, d[:], number(n)) }

// isRegistered reports whether a digest belongs to a plugin version or a list. It reads only keys.
func isRegistered(v *shard.View, d domain.Digest) (found bool) {
	if v.Has(listKey(d)) {
		return true
	}
	v.Scan(at(tableDigest), func(k shard.Key, _ func(any)) bool {
		found = bytes.HasSuffix(k, append([]byte{0}, d[:]...))
		return !found
	})
	return found
}

// putChunk stores one chunk of a module. An unregistered module is not in use, so its chunks can be overwritten. Chunks
// of a registered module are left unchanged.
func (s *service) putChunk(tx *shard.Tx, c *putChunk) (struct{}, error) {
	if len(c.Bytes) > chunkSize || c.Number >= domain.MaxModule/chunkSize+1 {
		return struct{}{}, domain.Errorf(domain.TooLarge, "A module must be at most %d bytes.", domain.MaxModule)
	}

	var u storedUpload
	if !tx.Get(uploadKey(c.Digest), &u) {
		if isRegistered(&tx.View, c.Digest) {
			return struct{}{}, nil
		}
		evictUploads(tx, c.By)
	}

	tx.Put(uploadKey(c.Digest), &storedUpload{By: c.By, At: tx.At(), Parts: max(u.Parts, c.Number+1)})
	tx.Put(chunkKey(c.Digest, c.Number), c.Bytes)
	return struct{}{}, nil
}

// A pendingUpload is a module that is not registered.
type pendingUpload struct {
	digest domain.Digest
	storedUpload
}

// pendingUploads lists the unregistered uploads, ordered by digest.
func pendingUploads(v *shard.View) (all []pendingUpload) {
	v.Scan(at(tableUpload), func(k shard.Key, decode func(any)) bool {
		p := pendingUpload{digest: domain.Digest(k[len(k)-len(domain.Digest{}):])}
		decode(&p.storedUpload)
		all = append(all, p)
		return true
	})
	return all
}

// evictUploads deletes expired uploads. If by is not zero, it also evicts that operator's oldest uploads until a new
// one fits the limit. It returns the number of deleted uploads.
func evictUploads(tx *shard.Tx, by domain.ID) (gone int) {
	all := pendingUploads(&tx.View)
	kept := all[:0]
	for _, p := range all {
		if tx.At().Sub(p.At) >= keepUpload {
			deleteUpload(tx, &p)
			gone++
		} else if p.By == by {
			kept = append(kept, p)
		}
	}

	for ; !by.IsZero() && len(kept) >= maxUploads; gone++ {
		oldest := 0
		for i := range kept {
			if kept[i].At.Before(kept[oldest].At) {
				oldest = i
			}
		}
		deleteUpload(tx, &kept[oldest])
		kept = append(kept[:oldest], kept[oldest+1:]...)
	}
	return gone
}

// deleteUpload deletes a pending upload. It keeps the chunks if the module has since been registered by a release that
// does not track uploads.
func deleteUpload(tx *shard.Tx, p *pendingUpload) {
	tx.Delete(uploadKey(p.digest))
	if isRegistered(&tx.View, p.digest) {
		return
	}
	for n := range p.Parts {
		tx.Delete(chunkKey(p.digest, n))
	}
}

type sweepUploads struct {
	domain.Meta `cbor:"1,keyasint"`
}

// markRecorded is set once all unregistered chunks have an upload record. Only early releases left chunks without one.
const markRecorded = "parts of modules are recorded"

// sweepUploads deletes expired uploads. Its first run creates records for untracked chunks, so that these expire too.
func (s *service) sweepUploads(tx *shard.Tx, _ *sweepUploads) (int, error) {
	if !tx.Has(at(tableMark, []byte(markRecorded))) {
		recordParts(tx)
		tx.Put(at(tableMark, []byte(markRecorded)), true)
	}
	return evictUploads(tx, domain.ID{}), nil
}

// recordParts creates an upload record for every unregistered module that has none.
func recordParts(tx *shard.Tx) {
	parts := map[domain.Digest]uint32{}
	var order []domain.Digest
	tx.Scan(at(tableChunk), func(k shard.Key, _ func(any)) bool {
		end := len(k) - 4
		d := domain.Digest(k[end-len(domain.Digest{}) : end])
		parts[d]++
		if parts[d] == 1 {
			order = append(order, d)
		}
		return true
	})
	for _, d := range order {
		if !tx.Has(uploadKey(d)) && !isRegistered(&tx.View, d) {
			tx.Put(uploadKey(d), &storedUpload{At: tx.At(), Parts: domain.MaxModule/chunkSize + 1})
		}
	}
}

// oldestUpload returns the earliest last-chunk time among pending uploads, or the zero time if there are none. It
// returns the Unix epoch if untracked chunks may exist.
func (s *service) oldestUpload(v *shard.View, _ *nothing) (oldest time.Time, err error) {
	if !v.Has(at(tableMark, []byte(markRecorded))) {
		return time.Unix(0, 0), nil
	}
	for _, p := range pendingUploads(v) {
		if oldest.IsZero() || p.At.Before(oldest) {
			oldest = p.At
		}
	}
	return oldest, nil
}

// SweepUploads deletes expired uploads that were never registered, and returns their number.
func (c Client) SweepUploads(ctx context.Context, now time.Time) (gone int, err error) {
	oldest, err := system.Query[time.Time](ctx, c.sys, Name, 0, opOldestUpload, &nothing{})
	if err != nil || oldest.IsZero() || now.Sub(oldest) < keepUpload {
		return 0, err
	}
	gone, _, err = system.Command[int](ctx, c.sys, Name, 0, opSweepUploads,
		&sweepUploads{Meta: domain.Meta{At: now.UTC().Truncate(time.Millisecond)}})
	return gone, err
}
